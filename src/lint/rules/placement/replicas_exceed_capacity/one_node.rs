//! Only one node is suitable, and `max_replicas_per_node` allows fewer replicas on it.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{has_one_node, known_replica_count};
use crate::rules::framework::rule::RuleContext;

/// Reports a service that a constraint such as `node.hostname == db-1` pins to one node, but that has more replicas
/// than its `max_replicas_per_node`.
pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let FieldValue::Known(most) = service.max_replicas_per_node() else { return };
    let (Some(count), FieldValue::Known(place)) =
        (known_replica_count(service), service.replicas())
    else {
        return;
    };
    // A maximum of 0 means no limit.
    if most.value > 0 && count > most.value && has_one_node(service) {
        let waiting = count - most.value;
        let name = backticked(&service.name.value);

        let message = format!(
            "{waiting} of {count} replicas of {name} will stay pending: 1 node can run only {}",
            most.value
        );
        context
            .report(place, message)
            .related(most.span(), "the limit for each node")
            .help("run fewer replicas, or allow more nodes");
    }
}
