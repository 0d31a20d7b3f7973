//! Detects a service that sets its `user` to root.
//!
//! ## Why
//!
//! An attacker who can run code in the application becomes root in the container. From there, a kernel bug can give
//! them root access to the node.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     user: root
//! ```
//!
//! ## Fix
//!
//! Set `user` to an unprivileged user that the image supports:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     user: "1000:1000"
//! ```
//!
//! ## Source
//!
//! CIS Docker Benchmark 4.1.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::{backticked_name, service_report_location};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact, RuleTag};
use crate::rules::shared::socket::user_with_socket_group;

pub(crate) const RULE: Rule = Rule {
    id: "runs-as-root",
    summary: "service runs as root",
    group: Group::Security,
    severity: Severity::Info,
    impact: RuleImpact::Exposes,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    tags: &[RuleTag::NeedsRegistry],
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let (user, place) = match (service.user(), stack.images.config(service)) {
        (FieldValue::Known(user), _) => (&user.value, user.place),
        (FieldValue::Absent, Some(config)) => (&config.user, service_report_location(service)),
        _ => return,
    };
    if matches!(user.split(':').next(), Some("root" | "0")) {
        context
            .report(place, format!("{} runs as root", backticked_name(service)))
            .note("An attacker who can run code in the application is root in the container.")
            .help(
                user_with_socket_group(service).unwrap_or(
                    "use another user that the image supports, such as `user: \"1000\"`",
                ),
            );
    }
}
