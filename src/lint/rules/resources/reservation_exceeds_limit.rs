//! Detects a resource reservation that is larger than the service's limit.
//!
//! ## Why
//!
//! Swarm sets aside the full reservation on the node, but the container can never use more than its limit. The
//! difference is wasted, because no other service can reserve it.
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
//! Raise the limit or lower the reservation. Often, as in this example, the two values have been swapped:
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

use swarm_plan_core::amount::{format_cpus_with_unit, format_memory, memory_next_to};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::cpus;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "reservation-exceeds-limit",
    summary: "reservation is larger than the limit",
    group: Group::Resources,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    check_memory(service, context);
    check_cpus(service, context);
}

fn check_memory(service: &Named<Service>, context: &mut RuleContext) {
    let FieldValue::Known(limit) = service.memory_limit() else { return };
    let FieldValue::Known(reservation) = service.memory_reservation() else { return };
    // A limit of 0 means that there is none.
    if limit.value <= 0 || reservation.value <= limit.value {
        return;
    }

    let name = backticked(&service.name.value);
    // Format each amount precisely enough to tell it from the other.
    let reserved = memory_next_to(reservation.value, limit.value);
    let most = memory_next_to(limit.value, reservation.value);
    let message = format!("{name} reserves {reserved} of memory, but its limit is {most}");
    context
        .report(reservation, message)
        .related(limit.span(), "the limit")
        .note(waste_note(&name, &format_memory(reservation.value - limit.value)))
        .help(help(&reserved, &most));
}

fn check_cpus(service: &Named<Service>, context: &mut RuleContext) {
    let FieldValue::Known(limit) = service.cpu_limit() else { return };
    let FieldValue::Known(reservation) = service.cpu_reservation() else { return };
    let Ok(limit_nanos) = cpus::read(&limit.value) else { return };
    let Ok(reserved_nanos) = cpus::read(&reservation.value) else { return };
    // A limit of 0 means that there is none.
    if limit_nanos <= 0 || reserved_nanos <= limit_nanos {
        return;
    }

    let name = backticked(&service.name.value);
    let reserved = format_cpus_with_unit(reserved_nanos);
    let most = format_cpus_with_unit(limit_nanos);
    context
        .report(reservation, format!("{name} reserves {reserved}, but its limit is {most}"))
        .related(limit.span(), "the limit")
        .note(waste_note(&name, &format_cpus_with_unit(reserved_nanos - limit_nanos)))
        .help(help(&reserved, &most));
}

fn help(reservation: &str, limit: &str) -> Help {
    Help::from(format!("increase the limit to at least {reservation}"))
        .or(format!("reserve {limit} or less"))
}

fn waste_note(name: &str, excess: &str) -> String {
    format!("No other service can reserve the {excess} that {name} cannot use.")
}
