//! Empty variables that get the value of the shell.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::rule::RuleContext;

/// Reports an empty value in `environment`, such as `DEBUG: ""` or `- DEBUG=`, that Docker replaces with the value of
/// the same variable in the shell that deploys.
pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for variable in service.environment.iter().filter(|it| it.from_shell) {
        let name = variable.name.value.as_str();
        let written = context.text(variable.place.span);
        // A bare `NAME` or a null value requests the shell's value on purpose.
        let is_empty = matches!(written, "\"\"" | "''")
            || written.trim_matches(['"', '\'']) == format!("{name}=");
        // In an env file, an empty value is a blank for the user to fill in.
        if is_empty && variable.env_file.is_none() {
            let message = format!(
                "{} will get its value from the shell, because its own value is empty",
                backticked(name)
            );
            context.report(variable.place, message).help(format!(
                "run {} before the deploy, or remove the line",
                backticked(&format!("unset {name}"))
            ));
        }
    }
}
