//! Detects a service that doesn't reserve any memory.
//!
//! ## Why
//!
//! When Swarm chooses a node, it looks at how much memory is reserved there, not at how much is in use. Without
//! reservations, it can place as many tasks on a small node as on a large one.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//! ```
//!
//! ## Fix
//!
//! Reserve the amount of memory that the application normally uses:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       resources:
//!         reservations: {memory: 256M}
//! ```
//!
//! ## Source
//!
//! SwarmKit's `ResourceFilter` (`manager/scheduler/filter.go`); moby/moby#34934.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::service_report_location;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "no-memory-reservation",
    summary: "service does not reserve memory",
    group: Group::Resources,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    if !service.memory_reservation().is_absent() {
        return;
    }

    let name = backticked(&service.name.value);
    context
        .report(
            service_report_location(service),
            format!("Swarm might place {name} on a node that has no free memory"),
        )
        .note("Swarm compares reservations, not the memory that is in use.")
        .help(Help::naming(&name, |it| {
            format!("add `deploy.resources.reservations.memory` with the usual memory use of {it}")
        }));
}
