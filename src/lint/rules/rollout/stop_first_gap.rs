//! Detects a service that clients connect to from outside the swarm, and that will be down during every update.
//!
//! ## Why
//!
//! By default, Swarm stops the old task before it starts the new one. A service with a single replica is therefore
//! down until the new task is running, including any time that the node spends pulling the image.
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
//! If two copies of the application can run at the same time, use `order: start-first` or add a second replica:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     ports: ["80:8080"]
//!     deploy:
//!       update_config: {order: start-first}
//! ```
//!
//! ## Source
//!
//! SwarmKit's updater (`manager/orchestrator/update/updater.go`); moby/moby#30321.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::is_true;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{
    host_port, known_replica_count, may_start_first, recognized_image, service_report_location,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "stop-first-gap",
    summary: "published service is down during each update",
    group: Group::Rollout,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// Reports a service with 1 replica in the routing mesh that is down during each update, unless it may write data.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let stops_only_task = known_replica_count(service) == Some(1) && !may_start_first(service);
    // Two tasks on one node can share a port of the routing mesh, but not one in host mode.
    let uses_routing_mesh = service.ports.iter().any(|it| host_port(it).is_none());
    // The help makes two tasks run at once, which can damage a database or the files on a writable mount.
    let may_write_data = recognized_image(service).is_some_and(|it| it.product.single_writer)
        || service.volumes.iter().any(|it| !is_true(&it.read_only));
    if stops_only_task && uses_routing_mesh && !may_write_data {
        let message = format!(
            "{} will be down during each update, because it has only 1 replica",
            backticked(&service.name.value)
        );
        context.report(service_report_location(service), message).help(
            Help::from("set `order: start-first` in `update_config` and `rollback_config`")
                .or("run 2 replicas"),
        );
    }
}
