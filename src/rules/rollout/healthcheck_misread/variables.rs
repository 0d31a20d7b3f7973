//! Reports a health check that reads a variable which the service has replaced with its `_FILE` form.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::message_format::{backticked, backticked_snippet};
use crate::models::services::{backticked_name, has_unknown_variable, known_env_value};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::health::HealthCommand;

pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for file_variable in service.environment.iter().map(|it| it.name.value.as_str()) {
        let Some(name) = replaced_variable(file_variable) else { continue };
        // An image can have defaults for the variables of its own check.
        let command = HealthCommand::for_service(service, stack).filter(|it| !it.is_inherited());
        let Some(command) = command else { return };

        let may_do_without = command.line.contains(file_variable) || command.has_fallback();
        if may_do_without || !command.needs_variable(name) || may_be_set(name, service, stack) {
            continue;
        }

        let path =
            known_env_value(service, file_variable).filter(|it| it.starts_with("/run/secrets/"));
        let file = path.map_or_else(|| format!("$${file_variable}"), |it| it.value.clone());
        let message = format!(
            "the health check of {} reads {}, which is not set",
            backticked_name(service),
            backticked(name)
        );
        let assumption =
            if passes_without(name, &command) { Assumption::Possible } else { Assumption::Likely };
        context
            .draft()
            .assuming(assumption)
            .report_known_part(command.place_of(name), message)
            .note(format!(
                "Health checks do not get the value that the container loads from {}.",
                backticked(file_variable)
            ))
            .help(format!(
                "replace the variable with {}",
                backticked_snippet(&format!("$$(cat {file})"))
            ));
    }
}

/// Returns `NAME` for `NAME_FILE`, for Grafana's `NAME__FILE`, and for the `FILE__NAME` of LinuxServer.io.
fn replaced_variable(file_variable: &str) -> Option<&str> {
    let name =
        file_variable.strip_suffix("_FILE").or_else(|| file_variable.strip_prefix("FILE__"))?;
    Some(name.trim_end_matches('_')).filter(|it| !it.is_empty())
}

/// Whether the container may have the variable, or Docker replaces it in the health check during the deploy.
fn may_be_set(name: &str, service: &Named<Service>, stack: &Stack) -> bool {
    let test = service.healthcheck.iter().flat_map(|it| &it.test);
    let mut uses = stack.variables.iter().filter(|it| it.name == name);

    has_unknown_variable(service)
        || service.environment.iter().any(|it| it.name.value == name)
        || stack.images.config(service).is_some_and(|it| it.environment.contains_key(name))
        || uses.any(|it| test.clone().any(|word| word.span() == it.place.span))
}

/// Whether the check only asks if the server answers, which it also does to a wrong login.
fn passes_without(name: &str, command: &HealthCommand) -> bool {
    let is_ping =
        (command.runs("mysqladmin") || command.runs("mariadb-admin")) && command.runs("ping");
    // Without quotes, an empty value leaves an option such as `-U` without its argument.
    let is_bare_word =
        [format!(" ${name}"), format!(" ${{{name}")].iter().any(|it| command.line.contains(it));
    (is_ping || command.runs("pg_isready")) && !is_bare_word && !command.runs("grep")
}
