//! Detects a password, token or key in an unusual place in the stack file, such as a comment or a hostname.
//!
//! ## Why
//!
//! Anyone who can read the file can see the secret. Once you commit the file, the secret also remains in your Git
//! history.
//!
//! ## Example
//!
//! A URL that contains a password has been pasted into `hostname`.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     hostname: https://shop:Kx9-vTq27LmW@example.com
//! ```
//!
//! ## Fix
//!
//! Remove the value from the file, and change the password. If the service needs the new password, store it in a
//! Docker secret:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Source
//!
//! [Manage sensitive data with Docker secrets](https://docs.docker.com/engine/swarm/secrets/).

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::exposure::{Exposure, Section};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::secrets::leak::report;

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-stack-file",
    summary: "stack file contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Exposure(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

fn check(exposure: &Exposure, stack: &Stack, context: &mut RuleContext) {
    if !matches!(exposure.section, Section::Other | Section::Comment) {
        return;
    }
    let help = match exposure.section {
        Section::Comment => "remove the line",
        _ => "use a Docker secret instead",
    };
    report(exposure, stack, help, context);
}
