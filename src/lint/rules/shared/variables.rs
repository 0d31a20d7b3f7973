//! The variables that a container has, and that its shell commands read.

use swarm_plan_core::shell::{CommandLine, ProgramInvocation};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::{command_line, has_unknown_variable};

/// Returns whether a shell expands the variable `name` without a default, and the command does not set it itself.
/// `line` is the text that was `parsed`.
pub(crate) fn needs_variable(parsed: &CommandLine, line: &str, name: &str) -> bool {
    let words = parsed.words().chain(&parsed.assignments);
    // Keep each word from its first `$` that the shell expands, and skip words without one, such as `'$NAME'`.
    let expanded = words.filter_map(|it| it.text.get(it.expansion?..));
    // `$NAME`, `${NAME}` and `${NAME:?}` need a value, but `${NAME:-default}` and `$NAME_2` don't need this one.
    let is_reference = |after_dollar: &str| match after_dollar.strip_prefix('{') {
        Some(inner) => inner
            .strip_prefix(name)
            .is_some_and(|rest| rest.trim_start_matches(':').starts_with(['}', '?'])),
        None => {
            after_dollar.split(|it: char| !it.is_alphanumeric() && it != '_').next() == Some(name)
        }
    };

    // These commands can set any variable.
    let sets_variables =
        |it: &ProgramInvocation| matches!(it.program(), "." | "source" | "eval" | "read");
    let may_set = provides_value(line, name) || parsed.commands.iter().any(sets_variables);
    !may_set && expanded.flat_map(|it| it.split('$').skip(1)).any(is_reference)
}

/// Whether a script assigns a variable, loops over it, has a default for it, or exports what a command prints.
fn provides_value(script: &str, name: &str) -> bool {
    let is_provided = |(at, _): (usize, &str)| {
        let (before, after) = (&script[..at], &script[at + name.len()..]);
        let is_in_longer_name = before.ends_with(|it: char| it.is_alphanumeric() || it == '_');
        let has_default =
            before.ends_with("${") && after.trim_start_matches(':').starts_with(['-', '=', '+']);
        let is_loop = before.ends_with("for ") && after.starts_with(" in ");
        has_default || is_loop || (after.starts_with('=') && !is_in_longer_name)
    };
    script.match_indices(name).any(is_provided) || script.contains("export $(")
}

/// Returns `NAME` for `NAME_FILE`, for Grafana's `NAME__FILE`, and for the `FILE__NAME` of LinuxServer.io.
pub(crate) fn replaced_variable(file_variable: &str) -> Option<&str> {
    let name =
        file_variable.strip_suffix("_FILE").or_else(|| file_variable.strip_prefix("FILE__"))?;
    Some(name.trim_end_matches('_')).filter(|it| !it.is_empty())
}

/// Whether the container may have the variable, or Docker replaces it in the health check or the command during the deploy.
pub(crate) fn may_be_set(name: &str, service: &Named<Service>, stack: &Stack) -> bool {
    let words = service.healthcheck.iter().flat_map(|it| &it.test).chain(command_line(service));
    let spans: Vec<_> = words.map(|it| it.place.span).collect();
    let mut uses = stack.variables.iter().filter(|it| it.name == name);

    has_unknown_variable(service)
        || service.environment.iter().any(|it| it.name.value == name)
        || stack.images.config(service).is_some_and(|it| it.environment.contains_key(name))
        || uses.any(|it| spans.contains(&it.place.span))
}
