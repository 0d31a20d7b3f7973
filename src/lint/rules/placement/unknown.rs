//! Tells which parts of a simulated placement rest on an unknown value.
//!
//! The specs leave out unknown constraints, reservations and ports. That favors the service itself, but
//! its tasks can then take room from other services on a node that they would never use.

use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Port;
use swarm_plan_core::swarm::unknown::pins_to_one_node;

use crate::behavior::constraints::has_unknown_constraint;

/// Whether the number of a service's tasks is unknown.
pub(super) fn has_unknown_count(service: &Service) -> bool {
    service.mode().is_unknown() || service.replicas().is_unknown()
}

/// Whether the kind or the amount of a reserved generic resource is unknown. The spec has its stand-in.
pub(super) fn has_unknown_generic_resource(service: &Service) -> bool {
    let reservations = service.deploy.iter().flat_map(|it| &it.resources.reservations);
    let mut reserved = reservations.flat_map(|it| &it.generic);
    reserved
        .any(|it| FieldValue::of(&it.kind).is_unknown() || FieldValue::of(&it.value).is_unknown())
}

/// Whether an unknown value decides how many tasks a service has, or which nodes can run them.
pub(super) fn has_unknown_placement(service: &Service) -> bool {
    has_unknown_constraint(service) || has_unknown_size(service)
}

/// Whether an unknown value decides how many tasks a service has, or what each takes from its node.
fn has_unknown_size(service: &Service) -> bool {
    let is_unknown = |it: &Port| {
        FieldValue::of(&it.mode).is_unknown() || FieldValue::of(&it.published).is_unknown()
    };
    has_unknown_count(service)
        || has_unknown_generic_resource(service)
        || service.max_replicas_per_node().is_unknown()
        || service.cpu_reservation().is_unknown()
        || service.memory_reservation().is_unknown()
        || host_ports(service).any(is_unknown)
}

/// Whether an unknown value of a service decides how much room it leaves for other services.
pub(crate) fn disturbs_others(service: &Service) -> bool {
    let reserves = service.deploy.iter().any(|it| it.resources.reservations.is_some());
    // The simulation tries every value of `node.hostname == ${NODE}`.
    let mut unknown_constraints = service.constraints().iter().filter(|it| it.place.is_unset());
    let has_unknown_nodes = unknown_constraints.any(|it| !pins_to_one_node(&it.value));
    (reserves || host_ports(service).next().is_some())
        && (has_unknown_nodes || has_unknown_size(service))
}

/// Returns the ports that may be in host mode.
fn host_ports(service: &Service) -> impl Iterator<Item = &Port> {
    service.ports.iter().filter(|port| FieldValue::of(&port.mode).may_be(|mode| mode == "host"))
}
