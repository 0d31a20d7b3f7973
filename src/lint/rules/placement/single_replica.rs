//! Detects a service that clients connect to from outside the swarm, but that has only one replica.
//!
//! ## Why
//!
//! If the replica's node fails, Swarm takes about 15 seconds to notice, and only then starts a new task. The
//! service is down in the meantime.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     ports: ["80:8080"]
//! ```
//!
//! ## Fix
//!
//! If the application supports it, run two replicas on different nodes:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     ports: ["80:8080"]
//!     deploy:
//!       replicas: 2
//!       placement: {max_replicas_per_node: 1}
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/orchestrator/restart`; the default of `replicas` is 1.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::is_true;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{
    host_port, known_replica_count, recognized_image, service_report_location,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "single-replica",
    summary: "published service has only 1 replica",
    group: Group::Placement,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// Reports a service with a published port that has only one replica, and could probably run more.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    // With only fixed ports in host mode, clients use one node's address, so a replica elsewhere wouldn't help.
    let routed = service.ports.iter().any(|it| host_port(it).is_none());
    // A second replica of a database, or of a service with a writable volume, could split or corrupt its data.
    let stateful = recognized_image(service)
        .is_some_and(|it| it.product.single_writer || it.is_stateful())
        || !service.volumes.iter().all(|it| is_true(&it.read_only));
    if known_replica_count(service) == Some(1) && routed && !stateful {
        let replicas = service.deploy.as_ref().and_then(|it| it.replicas.as_ref());
        let message = format!(
            "if its node fails, {} will be down until Swarm starts a new task",
            backticked(&service.name.value)
        );
        context
            .report(
                replicas.map_or_else(|| service_report_location(service), |it| it.place),
                message,
            )
            .help("run 2 replicas, if the application supports it");
    }
}
