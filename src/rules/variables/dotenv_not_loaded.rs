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
//! ## Source
//!
//! Docker CLI 28.2.2: `docker stack config` next to a `.env` file. Reported in moby/moby#29133.

use std::collections::BTreeSet;

use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::{Stack, VariableUse};

use crate::models::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "dotenv-not-loaded",
    summary: "variable is set only in `.env`, which Docker ignores",
    group: Group::Variables,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    loses_variable: true,
    ..Rule::DEFAULT
};

/// The commands that export the variables of `.env`.
const IN_SHELL: &str = "set -a; . ./.env; set +a";
const IN_POWERSHELL: &str =
    r#"switch -Regex -File .env { '^(\w+)=(.*)' { Set-Item "env:$($Matches[1])" $Matches[2] } }"#;

fn check(stack: &Stack, context: &mut RuleContext) {
    let is_lost = |variable: &&VariableUse| {
        stack.assumed.contains(&variable.name)
            || !variable.is_set && stack.beside.dotenv.contains(&variable.name)
    };
    let mut lost = stack.variables.iter().filter(is_lost);
    let Some(first) = lost.next() else { return };

    let others: BTreeSet<_> = lost.map(|it| &it.name).filter(|name| **name != first.name).collect();
    let names = match others.len() {
        0 => format!("{} is", backticked(&first.name)),
        1 => format!("{} and 1 more variable are", backticked(&first.name)),
        others => format!("{} and {others} more variables are", backticked(&first.name)),
    };
    let message = format!("{names} set only in `.env`, which `docker stack deploy` does not read");
    let load = if stack.context.is_deployed_by_powershell { IN_POWERSHELL } else { IN_SHELL };
    context.report(ValueLocation { span: first.span, ..first.place }, message).help(format!(
        "run `{load}` before the deploy\n\
         pass `--env-file .env` to swarm-plan to check with these values"
    ));
}
