//! Stack file contains a secret in plain text.
//!
//! ## Why
//!
//! Everyone who can read the file can read the secret. The history of the repository keeps it.
//!
//! ## Example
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
//! Remove the secret, replace it with a new one, and store that as a Docker secret:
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
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::secrets::leak::report;

pub(crate) const RULE: Rule = Rule {
    id: "secret-in-stack-file",
    summary: "stack file contains a secret in plain text",
    group: Group::Secrets,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Exposure(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { can_be_info: true, ..Traits::EXPOSES };

fn check(exposure: &Exposure, stack: &Stack, found: &mut Findings) {
    if !matches!(exposure.section, Section::Other | Section::Comment) {
        return;
    }
    let help = match exposure.section {
        Section::Comment => "remove the line",
        _ => "use a Docker secret instead",
    };
    report(exposure, stack, help, found);
}
