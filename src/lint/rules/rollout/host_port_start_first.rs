//! Detects a `start-first` update that can't finish because the old task holds a host port.
//!
//! ## Why
//!
//! With `order: start-first`, Swarm only stops the old task once the new one is running. If both tasks need the
//! same port on the same node, the new task can never start. Swarm waits indefinitely, so the update neither
//! finishes nor rolls back.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     ports: [{target: 443, published: 443, mode: host}]
//!     deploy:
//!       mode: global
//!       update_config: {order: start-first}
//! ```
//!
//! ## Fix
//!
//! Use `order: stop-first`, so that the old task releases port 443 before the new task starts:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     ports: [{target: 443, published: 443, mode: host}]
//!     deploy:
//!       mode: global
//!       update_config: {order: stop-first}
//! ```
//!
//! ## Source
//!
//! SwarmKit's updater has no time limit for a pending task
//! (`manager/orchestrator/update/updater.go`); moby/moby#36934.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::keyword::UpdateOrder;

use crate::behavior::message_format::backticked;
use crate::behavior::services::{
    has_one_node, host_port, known_replica_count, start_first_setting,
};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "host-port-start-first",
    summary: "update waits forever for a port that the old task uses",
    group: Group::Rollout,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    tags: &[RuleTag::InPlan],
    in_table: Some("cannot finish: its port is in use"),
    ..Rule::DEFAULT
};

/// Reports `start-first` for a service with a port in host mode. The old task holds that port, so the new one needs
/// a spare node. If the files don't prove that there is none, the finding states that as an assumption.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(order) = start_first_setting(service) else { return };
    let Some(port) = service.ports.iter().find_map(host_port) else { return };

    let nodes = &stack.context.nodes;
    // A global service, or one that is pinned to one node, has no spare node in any swarm.
    let is_certain = blocked(service).is_some();
    // Otherwise, without an inventory, it may be likely that only one node can run the service, or that its replicas
    // occupy all that can.
    let assumption = match known_replica_count(service).filter(|it| *it > 0) {
        _ if is_certain => None,
        Some(_) if nodes.probably_confine(service) => Some(Assumption::OneNode),
        Some(count) if nodes.probably_fill(service, count) => Some(Assumption::NoSpareNode),
        _ => return,
    };

    let patch = context
        .editable_entry_at(order.span())
        .and_then(|it| it.replace(UpdateOrder::StopFirst.as_str()));
    let message = format!(
        "the next update of {} cannot finish: the old task still uses port {port}",
        backticked(&service.name.value)
    );
    context
        .draft()
        .assuming(assumption)
        .report(order, message)
        .help(
            SuggestedAction::StopFirst(order.place, service)
                .help_with_caveats("use `order: stop-first`"),
        )
        .note(
            "`start-first` starts a new task before it stops the old one. Swarm will wait \
             forever and will not roll back.",
        )
        .fix(Patch::risky(patch, "use `stop-first`"));
}

/// Returns the `order` setting and the host port if they block the next update on any cluster.
pub(crate) fn blocked(service: &Named<Service>) -> Option<(&Text, u32)> {
    let order = start_first_setting(service)?;
    let port = service.ports.iter().find_map(host_port)?;
    let same_node = service.is_global()
        || (has_one_node(service) && known_replica_count(service).is_some_and(|it| it > 0));
    same_node.then_some((order, port))
}
