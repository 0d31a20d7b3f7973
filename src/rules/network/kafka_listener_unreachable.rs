//! Clients outside the swarm cannot use a Kafka listener.
//!
//! ## Why
//!
//! Kafka answers each client with the advertised address of the listener that the client reached. The
//! client then connects to that address. If a published port leads to a listener for the inside, clients
//! get the name of a service, which only the swarm can resolve.
//!
//! ## Example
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
//! Publish the listener that advertises an address for the outside, under the advertised port:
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
use swarm_plan_core::stack::field::Field;
use swarm_plan_core::stack::model::Port;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::calls::{Call, Resolution};
use crate::models::services::published_at;
use crate::models::words::code;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "kafka-listener-unreachable",
    summary: "clients outside the swarm cannot use a Kafka listener",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let setting = |ending: &str| {
        let is_named = |name: &str| {
            let rest = name.strip_prefix("KAFKA_CFG_").or_else(|| name.strip_prefix("KAFKA_"));
            rest == Some(ending)
        };
        service.environment.iter().find(|it| is_named(&it.name.value))
    };
    let Some(advertised) = setting("ADVERTISED_LISTENERS") else { return };
    let listeners = setting("LISTENERS").unwrap_or(advertised);
    let Field::Known(listeners) = Field::of(&listeners.value) else {
        return;
    };
    let all = found.calls_of(service);
    // The advertised address of the listener behind a port.
    let advertised_address = |port: &Port| {
        let target = format!(":{}", port.target.as_ref()?.value);
        let listener = listeners.value.split(',').find(|it| it.trim().ends_with(&target))?;
        let name = listener.trim().split("://").next()?;
        all.iter()
            .filter(|it| !it.place.is_unset())
            .find(|it| it.setting == advertised.name.value && it.scheme.eq_ignore_ascii_case(name))
    };
    let is_inside = |call: &Call| {
        let is_hostname = call.resolution == Resolution::Itself && !call.is_loopback();
        !call.host.contains('.') && (is_hostname || call.own_service().is_some())
    };
    let works = |port: &Port| {
        let published = port.published.as_ref().map(|it| it.value);
        advertised_address(port)
            .is_none_or(|it| !is_inside(it) && it.port.map(u32::from) == published)
    };
    let is_open = |port: &Port| Field::of(&port.published).is_unknown();
    // An additional published port for the internal listener is harmless.
    let has_working_port =
        service.ports.iter().any(|it| is_open(it) || advertised_address(it).is_some() && works(it));
    let has_unread_listener = advertised.value.as_ref().is_some_and(|it| it.value.contains('{'));
    if has_working_port || has_unread_listener {
        return;
    }
    let Some((port, address)) =
        service.ports.iter().find_map(|it| Some((it, advertised_address(it)?)))
    else {
        return;
    };
    let listener = code(&address.scheme);
    let target = code(&format!("{}:{}", address.host, address.port.unwrap_or_default()));
    let (reason, help) = if is_inside(address) {
        ("only the swarm can resolve", "publish a listener that advertises an address of the nodes")
    } else {
        ("is not the published port", "advertise the port that is published")
    };
    found
        .report(
            published_at(port),
            format!("the listener {listener} sends clients to {target}, which {reason}"),
        )
        .related(address.place.span, "the advertised listeners")
        .help(help);
}
