//! Detects a published port that Swarm needs for its own traffic.
//!
//! ## Why
//!
//! Swarm uses 2377/tcp for cluster management, and 7946/tcp and 7946/udp for node discovery. It also uses 4789/udp
//! for overlay networks, unless you chose a different data path port. If a service publishes one of these ports,
//! its tasks fail or the nodes lose contact with each other.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     ports: ["7946:80"]
//! ```
//!
//! ## Fix
//!
//! Publish a different port:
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
//! [Open protocols and ports between the
//! hosts](https://docs.docker.com/engine/swarm/swarm-tutorial/).

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

/// The ports of a swarm with the default data path port.
const RESERVED: &[(u32, &str, &str)] = &[
    (2377, "tcp", "cluster management"),
    (7946, "tcp", "node discovery"),
    (7946, "udp", "node discovery"),
    (DATA_PATH, "udp", "overlay network traffic"),
];

/// The data path port, unless `docker swarm init` got another one.
const DATA_PATH: u32 = 4789;

pub(crate) const RULE: Rule = Rule {
    id: "swarm-reserved-port",
    summary: "Swarm itself uses the published port",
    group: Group::Swarm,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports a published port that Swarm needs for its own traffic, such as 7946.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let configured =
        context.surroundings.cluster.and_then(|it| it.settings.data_path_port.as_ref());
    let data_path = configured.map_or(DATA_PATH, |it| it.value.into());
    for port in &service.ports {
        let Some(published) = &port.published else { continue };
        let protocol = port.transport();
        let number = published.value;

        // `RESERVED` has the default data path port. If the swarm uses another, that one is taken, and 4789 is free.
        let usual = match number {
            _ if number == data_path => DATA_PATH,
            DATA_PATH => continue,
            _ => number,
        };
        let known = RESERVED
            .iter()
            .find(|(reserved, transport, _)| *reserved == usual && *transport == protocol);
        let Some((_, _, purpose)) = known else { continue };

        let message = format!("Swarm itself uses port {number}/{protocol} for {purpose}");
        context.report(published.place, message).help("publish a different port");
    }
}
