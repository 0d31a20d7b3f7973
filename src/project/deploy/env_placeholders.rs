//! Applies the placeholders of env files to the variables of a deploy.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use swarm_plan_core::source;
use swarm_plan_core::stack::env_placeholders::{EnvPlaceholders, TemplateValue};
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_lint::deploy_tools::shell_file::env_assignment;

use crate::deploy::{InputError, StackDeploy, Workspace, full_path};
use crate::repository::discovery::env_files_in;
use crate::repository::disk::normalize_path;

/// Records in the `environment` which values of env files have placeholders, as `REGION={{ region }}` does, and makes
/// a variable unknown if the deploy fills in its value. The placeholders come from discovery and from the settings.
pub(super) fn with_env_placeholders(
    environment: Environment,
    deploy: &StackDeploy,
    workspace: &Workspace,
) -> Result<Environment, InputError> {
    // In strict mode, the files on this machine are those that Docker gets.
    let mut placeholders = if deploy.options.strict {
        EnvPlaceholders::default()
    } else {
        deploy.source.method.env_placeholders.clone()
    };
    if !deploy.source.rendering.placeholders.is_empty() {
        add_declared(&mut placeholders, deploy, &deploy.directory()?, workspace);
    }
    Ok(with_filled_unknown(environment.with_env_placeholders(placeholders), workspace))
}

/// Searches the env files of a deploy and of its services for the `placeholders` that the settings declare, such as
/// `{{ region }}`, and records them in `templates`. These are parts of values that the deploy fills in.
fn add_declared(
    EnvPlaceholders(templates): &mut EnvPlaceholders,
    deploy: &StackDeploy,
    working_dir: &Path,
    workspace: &Workspace,
) {
    // Loading the stack reports a file that cannot be read.
    let read =
        |path: &Path| source::FileKind::Other.decode(&workspace.files.read_hint(path).ok()?).ok();
    // A stack file from a pipe can be read only once, so it is not searched for `env_file` entries.
    let stack_texts = deploy
        .source
        .files
        .iter()
        .filter(|_| deploy.is_repeatable())
        .filter_map(|it| read(&full_path(it)));
    let of_services = stack_texts.flat_map(|it| env_files_in(&it));
    // A file is *loaded* if the deploy interpolates the stack with it, which it doesn't with the `env_file` of a
    // service. If a path occurs several times, the last entry wins.
    let is_loaded_by_path: BTreeMap<_, _> = of_services
        .map(|it| (working_dir.join(it), false))
        .chain(templates.iter().map(|(path, it)| (path.clone(), it.is_loaded)))
        .chain(deploy.all_env_files().map(|it| (full_path(it), true)))
        .map(|(path, is_loaded)| (normalize_path(&path), is_loaded))
        .collect();

    for (path, is_loaded) in is_loaded_by_path {
        let Some(text) = read(&path) else { continue };
        let template = templates.entry(path).or_default();
        template.is_loaded = is_loaded;
        for (name, written) in text.lines().filter_map(env_assignment) {
            for mark in deploy.source.rendering.marks_in(written) {
                let value = template.values.entry(name.to_owned()).or_default();
                value.marks.push(mark.to_owned());
                // The user has confirmed the placeholder, so it doesn't matter which step fills it in.
                value.unknown_fill_step = None;
            }
        }
    }
}

/// Makes the variables unknown whose values the deploy fills in.
fn with_filled_unknown(environment: Environment, workspace: &Workspace) -> Environment {
    let loaded = environment.env_placeholders().loaded();
    let filled: BTreeSet<String> = loaded
        .filter(|(name, value)| value.is_filled() && !workspace.variables.contains_key(*name))
        .filter(|(name, value)| environment.get(*name).is_none_or(|it| may_come_from(it, value)))
        .map(|(name, _)| name.clone())
        .collect();
    if filled.is_empty() { environment } else { environment.with_unknown_values(&filled) }
}

/// Whether the final `value` of a variable can be that of a template, which a later assignment would have replaced.
fn may_come_from(value: &str, template: &TemplateValue) -> bool {
    // A shell cuts `{{ region }}` off at the space, and expands `$REGION`.
    let is_left = |mark: &String| {
        mark.starts_with('$') || value.contains(mark.split(' ').next().unwrap_or(mark))
    };
    value.is_empty() || !template.conditions.is_empty() || template.marks.iter().any(is_left)
}
