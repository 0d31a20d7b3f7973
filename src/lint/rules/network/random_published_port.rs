//! Detects a port that is published without a fixed port number.
//!
//! ## Why
//!
//! If you only specify the container's port, Swarm publishes it on a free port between 30000 and 32767. That port
//! can change when the service is recreated, so clients can't rely on it.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     ports: ["80"]
//! ```
//!
//! ## Fix
//!
//! Specify the published port, or remove `ports` if only other services need to connect:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     ports: ["8080:80"]
//! ```
//!
//! ## Source
//!
//! SwarmKit's port allocator (`manager/allocator/portallocator.go`).

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Grouping, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "random-published-port",
    summary: "published port has no fixed number",
    group: Group::Network,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    grouping: Grouping::OneRemedy,
    ..Rule::DEFAULT
};

/// Reports a port without a published number, as in `ports: ["80"]`, for which Swarm chooses one.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for port in &service.ports {
        // `published: 0` also lets Swarm choose.
        let may_have_number = FieldValue::of(&port.published).may_be(|it| *it != 0);
        // An invalid `published` also loads as `None`, but another rule reports it.
        let is_invalid = !port.short && context.text(port.place.span).contains("published");
        // A variable, as in `"${PORTS}"`, may have both numbers.
        let is_unknown = port.place.is_unset() || FieldValue::of(&port.target).is_unknown();
        if may_have_number || is_invalid || is_unknown {
            continue;
        }

        let target = port.target.as_ref().map_or(0, |it| it.value);
        let message = format!("Swarm will choose a published port for port {target} (30000-32767)");
        context.report(port.place, message).help(format!(
            "write `PORT:{target}` with a free port, or with the one that its clients use now"
        ));
    }
}
