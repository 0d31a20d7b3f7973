//! Detects a password, token or key that is written in plain text in a health check.
//!
//! ## Why
//!
//! Anyone who can run `docker service inspect`, or list the processes on the node, can read the health check's
//! command and any secret in it.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   cache:
//!     image: redis:7
//!     healthcheck:
//!       test: redis-cli -a Kx9-vTq27LmW ping
//! ```
//!
//! ## Fix
//!
//! Store the password in a Docker secret, and have the health check read it from the secret's file:
//!
//! ```yaml good
//! services:
//!   cache:
//!     image: redis:7
//!     healthcheck:
//!       test: redis-cli -a "$$(cat /run/secrets/redis)" ping
//!     secrets: [redis]
//! secrets:
//!   redis:
//!     external: true
//! ```
//!
//! ## Source
//!
//! [Manage sensitive data with Docker secrets](https://docs.docker.com/engine/swarm/secrets/).

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::secrets::leak::{report, use_secret};
use crate::rules::secrets::names::PasswordNames;

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-healthcheck",
    summary: "health check contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Exposure(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

fn check(exposure: &Exposure, stack: &Stack, context: &mut RuleContext) {
    if exposure.section != Section::Healthcheck {
        return;
    }
    let secret = PasswordNames::of(exposure, stack, context).secret;
    let step = format!("write `$$(cat /run/secrets/{secret})` for it, in a `CMD-SHELL` test");
    let help = use_secret(&secret, [step]).of_kind("read by the health check");
    report(exposure, stack, help, context);
}
