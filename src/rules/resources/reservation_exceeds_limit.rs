//! Reservation is larger than the limit.
//!
//! ## Why
//!
//! Swarm reserves the full amount on the node, but the container can use only its limit. No other
//! service can reserve the difference. Often, the 2 values are swapped.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       resources:
//!         limits: {memory: 256M}
//!         reservations: {memory: 512M}
//! ```
//!
//! ## Fix
//!
//! Reserve the limit or less:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       resources:
//!         limits: {memory: 512M}
//!         reservations: {memory: 256M}
//! ```
//!
//! ## Source
//!
//! The Engine sends only the limits to the container
//! (`daemon/cluster/executor/container/container.go`).

use swarm_plan_core::amount::{cpus_named, memory, memory_next_to};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::Field;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::cpus;

use crate::models::words::code;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "reservation-exceeds-limit",
    summary: "reservation is larger than the limit",
    group: Group::Resources,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_NOTHING;

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let name = code(&service.name.value);
    let lost =
        |it: String| format!("No other service can reserve the {it} that {name} cannot use.");
    if let (Field::Known(limit), Field::Known(it)) =
        (service.memory_limit(), service.memory_reservation())
        && it.value > limit.value
        && limit.value > 0
    {
        let much = memory_next_to(it.value, limit.value);
        let most = memory_next_to(limit.value, it.value);
        found
            .report(it, format!("{name} reserves {much} of memory, but its limit is {most}"))
            .related(limit.span(), "the limit")
            .note(lost(memory(it.value - limit.value)))
            .help(format!("reserve {most} or less"));
    }
    let nano = |it: &Text| cpus::read(&it.value).ok();
    if let (Field::Known(limit), Field::Known(it)) =
        (service.cpu_limit(), service.cpu_reservation())
        && let (Some(most), Some(much)) = (nano(limit), nano(it))
        && much > most
        && most > 0
    {
        found
            .report(
                it,
                format!(
                    "{name} reserves {}, but its limit is {}",
                    cpus_named(much),
                    cpus_named(most)
                ),
            )
            .related(limit.span(), "the limit")
            .note(lost(cpus_named(much - most)))
            .help(format!("reserve {} or less", cpus_named(most)));
    }
}
