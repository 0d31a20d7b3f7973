//! Detects a password, token or key that is written in plain text in an env file.
//!
//! ## Why
//!
//! When you deploy, Docker copies the variables from an `env_file` into the service definition. Anyone who can run
//! `docker service inspect` can then read the secret.
//!
//! ## Example
//!
//! ```yaml stack.yml
//! services:
//!   db:
//!     image: postgres:17
//!     env_file: db.env
//! ```
//!
//! ```env db.env bad
//! POSTGRES_USER=shop
//! POSTGRES_PASSWORD=Kx9-vTq27LmW
//! ```
//!
//! ## Fix
//!
//! Store the password in a Docker secret with `docker secret create postgres_password FILE`. Many images can read
//! the secret from a path that you pass in a `_FILE` variable:
//!
//! ```env db.env
//! POSTGRES_USER=shop
//! POSTGRES_PASSWORD_FILE=/run/secrets/postgres_password
//! ```
//!
//! Then give the service access to the secret:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     env_file: db.env
//!     secrets: [postgres_password]
//! secrets:
//!   postgres_password:
//!     external: true
//! ```
//!
//! ## Details
//!
//! The rule also checks a committed `.env`, and any other committed env file that your deploy script loads, for the
//! variables that the stack or the script uses. Before you remove a variable from such a file, remove its uses from the
//! stack, because Docker rejects `${NAME:?}` without a value. If a script of the deploy reads the variable too, the help
//! names that line.
//!
//! ## Source
//!
//! [Manage sensitive data with Docker secrets](https://docs.docker.com/engine/swarm/secrets/).
//! Reported in goharbor/harbor#16557.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};

use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Grouping, Rule, RuleContext, RuleImpact};
use crate::rules::secrets::leak::{is_only_for_script, report};
use crate::rules::secrets::variable_help::variable_help;

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-env-file",
    summary: "env file contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Exposure(check),
    grouping: Grouping::Alike,
    can_be_info: true,
    ..Rule::DEFAULT
};

fn check(exposure: &Exposure, stack: &Stack, context: &mut RuleContext) {
    if exposure.section != Section::EnvFile {
        return;
    }
    let help = if is_only_for_script(exposure, stack, context) {
        SuggestedAction::UntrackEnvFiles(1).help_with_caveats("keep this env file out of Git")
    } else {
        variable_help(exposure, stack, context)
    };
    report(exposure, stack, help, context);
}
