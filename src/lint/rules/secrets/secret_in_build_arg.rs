//! Detects a password, token or key that is written in plain text in a build argument.
//!
//! ## Why
//!
//! Build arguments are recorded in the image's history, so anyone who can pull the image can read them. Although
//! `docker stack deploy` ignores `build`, the secret is also visible to anyone who can read the stack file.
//!
//! ## Example
//!
//! ```yaml bad also key-ignored
//! services:
//!   web:
//!     image: registry.example.com/web:1
//!     build:
//!       context: .
//!       args:
//!         NPM_PASSWORD: Kx9-vTq27LmW
//! ```
//!
//! ## Fix
//!
//! Remove the argument, and pass the secret to the build with `docker build --secret` instead:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: registry.example.com/web:1
//!     build:
//!       context: .
//! ```
//!
//! ## Source
//!
//! [Build secrets](https://docs.docker.com/build/building/secrets/). Reported in docker/docs#5219.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::secrets::leak::report;

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-build-arg",
    summary: "build argument contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Exposure(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

fn check(exposure: &Exposure, stack: &Stack, context: &mut RuleContext) {
    if exposure.section != Section::BuildArg {
        return;
    }
    report(exposure, stack, "pass the secret to the build with `docker build --secret`", context);
}
