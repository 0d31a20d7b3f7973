//! The ports of a service in the routing mesh.

use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Port;

/// Returns the TCP ports that are certainly in the routing mesh, each with its number in the container.
pub(super) fn mesh_ports(service: &Service) -> impl Iterator<Item = (&Port, u32)> {
    service.ports.iter().filter_map(|port| {
        let FieldValue::Known(target) = FieldValue::of(&port.target) else { return None };
        let is_other = FieldValue::of(&port.mode).may_be(|it| it == "host")
            || FieldValue::of(&port.protocol).may_be(|it| !it.eq_ignore_ascii_case("tcp"));
        (!is_other).then_some((port, target.value))
    })
}

/// Whether a service may have a port in the routing mesh, for any protocol.
pub(super) fn may_be_in_mesh(service: &Service) -> bool {
    service.ports.iter().any(|port| !FieldValue::of(&port.mode).is(|it| it == "host"))
}
