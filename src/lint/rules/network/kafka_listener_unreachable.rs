//! Detects a published Kafka listener that advertises an address which outside clients can't use.
//!
//! ## Why
//!
//! When a client first connects, Kafka replies with the listener's advertised address, and the client reconnects to
//! that address. If a published port leads to an internal listener, outside clients receive a service name that
//! only resolves inside the swarm.
//!
//! ## Example
//!
//! Here, the published port 19092 leads to the `INSIDE` listener on port 9094, which advertises `broker:9094`:
//!
//! ```yaml bad
//! services:
//!   broker:
//!     image: example/kafka:4.0
//!     ports: ["19092:9094"]
//!     environment:
//!       KAFKA_LISTENERS: INSIDE://:9094,OUTSIDE://:19092
//!       KAFKA_ADVERTISED_LISTENERS: INSIDE://broker:9094,OUTSIDE://kafka.example.org:19092
//! ```
//!
//! ## Fix
//!
//! Publish the `OUTSIDE` listener instead, on the same port that it advertises:
//!
//! ```yaml good
//! services:
//!   broker:
//!     image: example/kafka:4.0
//!     ports: ["19092:19092"]
//!     environment:
//!       KAFKA_LISTENERS: INSIDE://:9094,OUTSIDE://:19092
//!       KAFKA_ADVERTISED_LISTENERS: INSIDE://broker:9094,OUTSIDE://kafka.example.org:19092
//! ```
//!
//! ## Source
//!
//! Reported in confluentinc/cp-docker-images#831.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::{Port, Text, Variable};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::{HostResolution, ServiceCall};
use crate::behavior::message_format::backticked;
use crate::behavior::services::published_port_location;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::listening::kafka_setting;

pub(crate) const RULE: Rule = Rule {
    id: "kafka-listener-unreachable",
    summary: "clients outside the swarm cannot use a Kafka listener",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports a Kafka broker that clients outside the swarm can't use through any of its published ports.
///
/// Kafka tells each client to reconnect to the listener's advertised address, so that address must lead to the
/// published port.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(advertised) = kafka_setting(service, "ADVERTISED_LISTENERS") else { return };
    // Without `LISTENERS`, assume that the broker listens on the ports that it advertises.
    let listeners = kafka_setting(service, "LISTENERS").unwrap_or(advertised);
    let FieldValue::Known(listeners) = FieldValue::of(&listeners.value) else {
        return;
    };
    let calls = context.calls_of(service);
    let address_of = |port: &Port| advertised_address(port, listeners, advertised, calls);

    // An additional published port for the internal listener is harmless.
    let has_working_port = service.ports.iter().any(|port| {
        FieldValue::of(&port.published).is_unknown()
            || address_of(port).is_some_and(|address| leads_to(address, port))
    });
    // A placeholder, such as `${HOST}` or `{{.Node.Hostname}}`, can hide the address of a listener that works.
    let has_unread_listener = advertised.value.as_ref().is_some_and(|it| it.value.contains('{'));
    if has_working_port || has_unread_listener {
        return;
    }

    if let Some((port, address)) = service.ports.iter().find_map(|it| Some((it, address_of(it)?))) {
        report(port, address, context);
    }
}

/// Returns the advertised address of the listener behind a port.
fn advertised_address<'a>(
    port: &Port,
    listeners: &Text,
    advertised: &Variable,
    calls: &'a [ServiceCall],
) -> Option<&'a ServiceCall> {
    let target = format!(":{}", port.target.as_ref()?.value);
    let listener = listeners.value.split(',').find(|it| it.trim().ends_with(&target))?;
    let name = listener.trim().split("://").next()?;
    calls
        .iter()
        .filter(|it| !it.place.is_unset())
        .find(|it| it.setting == advertised.name.value && it.scheme.eq_ignore_ascii_case(name))
}

/// Whether only the swarm can resolve an address.
fn is_inside(call: &ServiceCall) -> bool {
    let is_hostname = call.resolution == HostResolution::Itself && !call.is_loopback();
    !call.host.contains('.') && (is_hostname || call.own_service().is_some())
}

/// Whether an address leads clients outside the swarm to a published port.
fn leads_to(address: &ServiceCall, port: &Port) -> bool {
    let published = port.published.as_ref().map(|it| it.value);
    !is_inside(address) && address.port.map(u32::from) == published
}

fn report(port: &Port, address: &ServiceCall, context: &mut RuleContext) {
    let listener = backticked(&address.scheme);
    let target = backticked(&format!("{}:{}", address.host, address.port.unwrap_or_default()));
    let (reason, help) = if is_inside(address) {
        ("only the swarm can resolve", "publish a listener that advertises an address of the nodes")
    } else {
        ("is not the published port", "advertise the port that is published")
    };
    let message = format!("the listener {listener} sends clients to {target}, which {reason}");
    context
        .report(published_port_location(port), message)
        .related(address.place.span, "the advertised listeners")
        .help(help);
}
