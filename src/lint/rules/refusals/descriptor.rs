//! Relative paths in a stack that Docker gets as `-c <(…)`. They start in the directory of that file, `/dev/fd`.

use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Stack, StackProblemDetails};

use crate::behavior::message_format::backticked;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;

/// Reports the relative paths under `env_file`.
pub(super) fn check_env_files(stack: &Stack, context: &mut RuleContext) {
    report_relative(stack.services.iter().flat_map(|it| &it.env_file), stack, context);
}

/// Reports the relative paths of secrets and configs. The client doesn't read the file of a secret with a driver.
pub(super) fn check_objects(stack: &Stack, context: &mut RuleContext) {
    let objects = stack.secrets.iter().chain(&stack.configs).filter(|it| it.driver.is_none());
    report_relative(objects.filter_map(|it| it.file.as_ref()), stack, context);
}

/// Reports the relative ones among `paths`, if the deploy passes its stack file as `-c <(envsubst < stack.yml)`. Docker
/// then resolves them in `/dev/fd`.
fn report_relative<'a>(
    paths: impl Iterator<Item = &'a Text>,
    stack: &Stack,
    context: &mut RuleContext,
) {
    if !stack.tool.reads_descriptor {
        return;
    }

    for path in paths {
        let written = context.text(path.span()).trim_matches(['"', '\'']);
        // A path that starts with a variable may be absolute.
        let is_relative = written.starts_with(|it: char| it.is_alphanumeric() || it == '.');
        // If the file is unreadable in the repository too, it already has a finding.
        if !is_relative || is_unreadable(path, stack) {
            continue;
        }

        let message = format!("Docker will look for {} in `/dev/fd`", backticked(written));
        context
            .report(path.place, message)
            .note("Relative paths start in the directory of the first stack file, which the deploy passes as `<(…)`.")
            .help(
                Help::from("pipe the text to `-c -`, so that paths start in the directory of the command")
                    .or("write an absolute path"),
            );
    }
}

/// Whether the loader could not read the file at a `path`, even in the repository.
fn is_unreadable(path: &Text, stack: &Stack) -> bool {
    stack.problems.iter().filter(|it| it.span == path.span()).any(|it| {
        matches!(
            it.fact,
            StackProblemDetails::EnvFileMissing { .. } | StackProblemDetails::FileUnreadable { .. }
        )
    })
}
