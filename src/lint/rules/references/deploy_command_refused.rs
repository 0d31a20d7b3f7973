//! Detects a `docker stack deploy` command with arguments that Docker rejects.
//!
//! ## Why
//!
//! `docker stack deploy` takes one stack name, and has far fewer options than `docker compose`. For example, it has no
//! `--env-file`, and stack files follow `-c` instead of `-f`. With a wrong argument, Docker deploys nothing.
//!
//! ## Example
//!
//! This script tries to load `live.env` with an option that only `docker compose` has.
//!
//! ```yaml stack.yml
//! services:
//!   web:
//!     image: example/shop:4.2
//! ```
//!
//! ```text live.env
//! LEVEL=info
//! ```
//!
//! ```sh deploy.sh bad
//! docker stack deploy --env-file live.env -c stack.yml shop
//! ```
//!
//! ## Fix
//!
//! Use only the options that `docker stack deploy --help` lists. To use an env file, export its variables first:
//!
//! ```sh deploy.sh good
//! set -a; . ./live.env; set +a
//! docker stack deploy -c stack.yml shop
//! ```
//!
//! ## Details
//!
//! The finding is a warning if another command deploys the same stack. Commands in documentation aren't checked.
//!
//! ## Source
//!
//! Docker CLI 28.2.2: `docker stack deploy` with each kind of mistake.

use swarm_plan_core::shell::deploy::{CommandRefusal, option_names};
use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::{backticked, closest_spelling};
use crate::deploy_tools::DeployMethod;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "deploy-command-refused",
    summary: "Docker rejects the arguments of the deploy command",
    group: Group::References,
    severity: Severity::Error,
    impact: RuleImpact::StopsDeploy,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    let method = context.surroundings.method;
    for (span, refusal) in &stack.context.refused_commands {
        let (reason, help) = describe(refusal, method);
        context
            .draft()
            .downgrade_if(method.refused.has_alternative, Severity::Warning)
            .report_known_part(*span, format!("Docker will reject this command, because {reason}"))
            .help(help);
    }
}

/// Explains why Docker refuses the arguments of a `docker stack deploy` command in a script, such as
/// `--env-file prod.env`, which only Compose has.
///
/// Returns a clause for the message, in which "it" is Docker's command, and the help.
fn describe(refusal: &CommandRefusal, method: &DeployMethod) -> (String, String) {
    match refusal {
        CommandRefusal::UnknownOption(option) => {
            (format!("it has no option {}", backticked(option)), help_for_option(option, method))
        }
        CommandRefusal::MissingValue(option) => {
            (format!("{} has no value", backticked(option)), format!("add {}", values_of(option)))
        }
        CommandRefusal::InvalidValue(option) => (
            format!("the value of {} is invalid", backticked(option)),
            format!("use {}", values_of(option)),
        ),
        CommandRefusal::SeparateValue(option) => (
            format!("it takes the word after {} for a stack name", backticked(option)),
            format!("replace the space after {} with `=`", backticked(option)),
        ),
        CommandRefusal::FileWithoutOption(file) => (
            format!("it takes {} for a stack name", backticked(file)),
            "add `-c` before each stack file".to_owned(),
        ),
        CommandRefusal::SecondName(name) => (
            format!("{} is a second stack name", backticked(name)),
            "pass one stack name; the command always deploys all services of its files".to_owned(),
        ),
        CommandRefusal::NoName => {
            ("it has no stack name".to_owned(), "add the name at the end".to_owned())
        }
    }
}

fn values_of(option: &str) -> &'static str {
    match option {
        "--resolve-image" => "`always`, `changed` or `never`",
        "--compose-file" => "the path of the stack file",
        "--orchestrator" => "`swarm`",
        _ => "`true` or `false`",
    }
}

/// Says how to get the effect of an option that the command does not have. Most are those of Compose.
fn help_for_option(option: &str, method: &DeployMethod) -> String {
    let name = backticked(option);
    match option {
        "--env-file" if method.is_in_powershell => {
            "remove the option, and set the variables of that file in `$env:` first".to_owned()
        }
        "--env-file" => {
            "remove the option, and load that file first with `set -a; . ./FILE; set +a`".to_owned()
        }
        "-e" | "--env" => "remove the option, and export the variable first".to_owned(),
        "-f" | "--file" | "--compose" => format!("replace {name} with `-c`"),
        "--remove-orphans" => {
            "remove the option; only `--prune` removes services that are not in the file".to_owned()
        }
        "--wait" => format!("replace {name} with `--detach=false`"),
        "--build" => "remove the option, and build and push the images first".to_owned(),
        "-p" | "--project-name" | "--name" | "--stack" => {
            format!("remove {name}, and pass only the stack name")
        }
        "-H" | "--host" | "--context" | "--config" | "-D" | "--debug" | "--log-level" => {
            format!("move {name} between `docker` and `stack`")
        }
        _ => match closest_spelling(option, option_names()) {
            Some(known) => format!("replace {name} with {}", backticked(known)),
            None => format!("remove {name}"),
        },
    }
}
