//! Reports a health check that reads a variable which the service has replaced with its `_FILE` form.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::behavior::services::{backticked_name, known_env_value};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::health::HealthCommand;
use crate::rules::shared::variables::{may_be_set, replaced_variable};

/// Reports a health check that reads a variable such as `DB_PASSWORD`, although the service only has
/// `DB_PASSWORD_FILE`.
pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for file_variable in service.environment.iter().map(|it| it.name.value.as_str()) {
        let Some(name) = replaced_variable(file_variable) else { continue };
        // An image can have defaults for the variables of its own check.
        let command = HealthCommand::for_service(service, stack).filter(|it| !it.is_inherited());
        let Some(command) = command else { return };

        // The check may read the file itself, or pass although a command fails.
        let may_do_without = command.line.contains(file_variable) || command.has_fallback();
        if may_do_without || !command.needs_variable(name) || may_be_set(name, service, stack) {
            continue;
        }

        // The help reads the file by its path if it is a secret, and otherwise through the variable.
        let path =
            known_env_value(service, file_variable).filter(|it| it.starts_with("/run/secrets/"));
        let file = path.map_or_else(|| format!("$${file_variable}"), |it| it.value.clone());
        let message = format!(
            "the health check of {} reads {}, which is not set",
            backticked_name(service),
            backticked(name)
        );
        // A check such as `mysqladmin ping` passes even with a wrong login.
        let assumption =
            if command.passes_without(name) { Assumption::Possible } else { Assumption::Likely };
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
