//! Detects a variable that is only set in `.env`, which `docker stack deploy` doesn't read.
//!
//! ## Why
//!
//! `docker compose` automatically loads the `.env` file next to your stack file, but
//! `docker stack deploy` doesn't. It treats the variables as unset, without printing an error.
//!
//! ## Example
//!
//! ```text .env
//! LEVEL=debug
//! ```
//!
//! ```yaml bad also unset-variable
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment: {LEVEL: "${LEVEL}"}
//! ```
//!
//! ## Fix
//!
//! Export the variables before you deploy, by running `set -a; . ./.env; set +a`. Alternatively,
//! write the value in the stack file, as shown here, or give the variable a default.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment: {LEVEL: "debug"}
//! ```
//!
//! ## Details
//!
//! The rule also reports a `.env` that the deploying script or job writes, unless `env_file`, a
//! build, Compose or an unknown command may read it.
//!
//! ## Source
//!
//! Docker CLI 28.2.2: `docker stack config` next to a `.env` file. Reported in moby/moby#29133.

use std::collections::BTreeSet;
use std::path::Path;

use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::loader::VariableLoss;
use swarm_plan_core::stack::{Stack, VariableUse};
use swarm_plan_core::value::shell::argument;

use crate::behavior::files::as_typed;
use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};
use crate::rules::variables::dotenv;
use crate::rules::variables::variable_not_passed::decisive_use;

pub(crate) const RULE: Rule = Rule {
    id: "dotenv-not-loaded",
    summary: "variable is set only in `.env`, which Docker ignores",
    group: Group::Variables,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    tags: &[RuleTag::LosesVariable, RuleTag::ReadsFiles],
    ..Rule::DEFAULT
};

/// The commands that export the variables of `.env`.
const IN_SHELL: &str = "set -a; . ./.env; set +a";
const IN_POWERSHELL: &str =
    r#"switch -Regex -File .env { '^(\w+)=(.*)' { Set-Item "env:$($Matches[1])" $Matches[2] } }"#;

fn check(stack: &Stack, context: &mut RuleContext) {
    let in_dotenv = dotenv::ignored_names(stack, context);
    let is_lost = |variable: &&VariableUse| {
        stack.assumed.contains(&variable.name)
            || (!variable.is_set && in_dotenv.contains(&variable.name))
    };
    let lost: Vec<_> = stack.variables.iter().filter(is_lost).collect();
    let Some(first) = lost.first() else { return check_written_file(stack, context) };

    let decisive = decisive_use(lost.iter().copied()).unwrap_or(first);
    let help = loading_help(stack, context);
    context.draft().lacking_variable(decisive).report(location(first), message(&lost)).help(help);
}

/// Says how to load the `.env` beside the stack file, which need not be in the current directory.
fn loading_help(stack: &Stack, context: &RuleContext) -> String {
    let load = if context.surroundings.method.is_in_powershell { IN_POWERSHELL } else { IN_SHELL };
    let dotenv = Path::new(&stack.working_dir).join(".env");
    let path = as_typed(&dotenv.to_string_lossy(), stack, context.sources());
    let place = path.strip_suffix("/.env").map(|it| format!(" in {}", backticked_snippet(it)));
    format!(
        "run `{load}`{} before the deploy; to check with these values, pass {} to swarm-plan",
        place.unwrap_or_default(),
        backticked_snippet(&format!("--env-file {}", argument(&path))),
    )
}

/// Reports the variables that the deploy's job only writes to `.env`. They stay unset, because `docker stack deploy`
/// doesn't read that file.
fn check_written_file(stack: &Stack, context: &mut RuleContext) {
    let written: Vec<_> = stack
        .tool
        .lost_variables
        .iter()
        .filter(|it| it.cause == VariableLoss::OnlyInWrittenDotenv)
        .collect();
    let is_lost =
        |used: &&VariableUse| !used.is_set && written.iter().any(|it| it.name == used.name);
    let lost: Vec<_> = stack.variables.iter().filter(is_lost).collect();
    let (Some(first), Some(deploy)) = (lost.first(), written.first()) else { return };
    // If a service gets `.env`, as through `env_file`, the job probably writes it for that purpose.
    if passes_dotenv_to_containers(stack) {
        return;
    }

    let deploy = backticked(&format!("{}:{}", deploy.path, deploy.line));
    context
        .draft()
        .lacking_variable(decisive_use(lost.iter().copied()).unwrap_or(first))
        .report_known_part(location(first), message(&lost))
        .note(format!("An earlier command writes `.env`, but nothing loads it for the deploy at {deploy}."))
        .help(Help::from("set the variables in the environment of the deploy command").or(format!("quote the values in `.env`, and run `{IN_SHELL}` in its directory, in the shell that deploys")));
}

/// Whether the stack itself has a use for `.env`: as an `env_file`, a mount, a config or a secret.
fn passes_dotenv_to_containers(stack: &Stack) -> bool {
    let services = || stack.services.iter().map(|it| &it.value);
    let env_files = services().flat_map(|it| &it.env_file);
    let mounts = services().flat_map(|it| &it.volumes).filter_map(|it| it.source.as_ref());
    let objects =
        stack.configs.iter().chain(&stack.secrets).filter_map(|it| it.value.file.as_ref());
    env_files.chain(mounts).chain(objects).any(|it| it.value.rsplit('/').next() == Some(".env"))
}

fn location(variable: &VariableUse) -> ValueLocation {
    ValueLocation { span: variable.span, ..variable.place }
}

/// Names the first of the `lost` variables, and counts the others.
fn message(lost: &[&VariableUse]) -> String {
    let first = backticked(lost.first().map_or("", |it| &it.name));
    let names = match lost.iter().map(|it| &it.name).collect::<BTreeSet<_>>().len() {
        0 | 1 => format!("{first} is"),
        2 => format!("{first} and 1 more variable are"),
        count => format!("{first} and {} more variables are", count - 1),
    };
    format!("{names} set only in `.env`, which `docker stack deploy` does not read")
}
