//! Detects a rolling update that might stop most of a cluster's members at the same time.
//!
//! ## Why
//!
//! A cluster such as etcd only works while more than half of its members are available. During an update, Swarm stops
//! the next replica as soon as the previous one's process is running, even if that member hasn't rejoined the cluster
//! yet. Too many members can then be unavailable at the same time, which takes the whole cluster down.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   etcd:
//!     image: quay.io/coreos/etcd:v3.5.18
//!     deploy:
//!       replicas: 3
//!       placement: {max_replicas_per_node: 1}
//! ```
//!
//! ## Fix
//!
//! Set `update_config.delay` to the time that a member needs to rejoin the cluster:
//!
//! ```yaml good
//! services:
//!   etcd:
//!     image: quay.io/coreos/etcd:v3.5.18
//!     deploy:
//!       replicas: 3
//!       placement: {max_replicas_per_node: 1}
//!       update_config: {delay: 30s}
//! ```
//!
//! If you add a health check, make sure that it passes even before the member has joined the cluster. Swarm's DNS only
//! lists healthy tasks, so the members couldn't find each other otherwise.
//!
//! ## Source
//!
//! SwarmKit's updater (`manager/orchestrator/update/updater.go`); the manuals of etcd, Consul and
//! ZooKeeper on rolling upgrades.

use swarm_plan_core::image::Kind;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{
    has_known_healthcheck, known_replica_count, recognized_image, service_report_location,
    update_config_of,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "quorum-update-without-pause",
    summary: "update can stop the majority of a cluster",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    in_table: Some("can lose its quorum"),
    ..Rule::DEFAULT
};

/// Reports a cluster such as etcd, if nothing makes an update wait for one member to rejoin before it stops the next.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let needs_quorum = recognized_image(service).is_some_and(|it| it.product.kind == Kind::Quorum);
    let has_several_members = known_replica_count(service).map_or(service.is_global(), |it| it > 1);
    let delay = update_config_of(service).and_then(|it| it.delay.as_ref());
    // Swarm waits for a health check to pass, and for the `delay`, before it replaces the next task.
    let may_pause =
        || has_known_healthcheck(service, stack) || FieldValue::of(delay).may_be(|it| *it != 0);
    if needs_quorum && has_several_members && !may_pause() {
        let at = delay.map_or_else(|| service_report_location(service), |it| it.place);
        let message = format!(
            "an update might stop the majority of the {} members at the same time",
            backticked(&service.name.value)
        );
        context
            .report(at, message)
            .note(
                "Swarm replaces the next member before the previous one has joined the cluster again.",
            )
            .help("set `deploy.update_config.delay` to the time that a member needs to join, such as `30s`");
    }
}
