//! Variable is set, but does not reach Docker.
//!
//! ## Why
//!
//! Docker sees only exported variables. An assignment or `source` does not export them, and `sudo`
//! drops them unless it is configured otherwise. Docker then uses the default or an empty string,
//! and prints no error.
//!
//! ## Example
//!
//! ```sh deploy.sh
//! TAG=1.28
//! docker stack deploy -c stack.yml shop
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: "nginx:${TAG:-1.27}"
//! ```
//!
//! ## Fix
//!
//! Export the variable. Run `set -a` before `source`, and use `sudo -E` instead of `sudo`:
//!
//! ```sh deploy.sh good
//! export TAG=1.28
//! docker stack deploy -c stack.yml shop
//! ```
//!
//! The rule also reports a variable without a default that the env file of one environment sets, and that
//! of another does not.
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/command/stack/loader/loader.go`, and `env_reset` in sudoers(5).

use swarm_plan_core::source::Place;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::loader::Loss;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::words::code;

pub(crate) const RULE: Rule = Rule {
    id: "variable-not-passed",
    summary: "variable is set, but does not reach Docker",
    group: Group::Variables,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;

fn check(stack: &Stack, found: &mut Findings) {
    for lost in &stack.tool.lost_variables {
        let Some(used) = stack.variables.iter().find(|it| it.name == lost.name) else { continue };
        let (name, command) = (code(&lost.name), code(&format!("{}:{}", lost.path, lost.line)));
        let (message, help) = match lost.cause {
            Loss::NotExported => (
                format!("variable {name} is set but not exported, so Docker does not see it"),
                "add `export`, or run `set -a` before it is assigned or sourced",
            ),
            Loss::Forgotten => {
                forgotten(&lost.name, &command, stack, found);
                continue;
            }
            Loss::Sudo => (
                format!("`sudo` does not pass variable {name} to Docker"),
                "use `sudo -E`, or name the variable in `--preserve-env`",
            ),
        };
        let instead = if used.has_default { "the default" } else { "an empty string" };
        found
            .report(Place { span: used.span, ..used.place }, message)
            .note(format!("The deploy at {command} gets {instead} instead."))
            .help(help);
    }
}

/// Reports a variable that only the env file of another environment sets, at the place `other`.
fn forgotten(name: &str, other: &str, stack: &Stack, found: &mut Findings) {
    let Some(used) =
        stack.variables.iter().find(|it| it.name == name && !it.is_set && !it.has_default)
    else {
        return;
    };
    found
        .report(
            Place { span: used.span, ..used.place },
            format!("the env file of this deploy does not set variable {}", code(name)),
        )
        .note(format!("Another deploy of these files gets it from {other}."))
        .help("set it in each environment, or write a default");
}
