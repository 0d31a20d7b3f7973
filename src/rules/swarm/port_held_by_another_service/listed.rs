//! A port is published by a service that runs already.

use swarm_plan_core::source::Named;

use crate::deployers::command::Command;
use crate::models::words::code;
use crate::rules::advice::Action;
use crate::rules::framework::rule::{Deployment, Findings};
use crate::rules::shared::inventory_facts::published_places;
use rustc_hash::{FxHashMap, FxHashSet};

/// The running services that publish one port, by publish mode.
#[derive(Default)]
struct PortOwners<'a> {
    ingress: Option<&'a Named<swarm_plan_core::cluster::Service>>,
    host: Option<&'a Named<swarm_plan_core::cluster::Service>>,
}

pub(super) fn check(deployment: &Deployment, found: &mut Findings) {
    // Skip the stack's own services, because the deploy replaces them.
    let own: FxHashSet<&str> =
        deployment.specs.services.values().map(|it| it.name.as_str()).collect();
    let mut taken: FxHashMap<_, PortOwners> = FxHashMap::default();
    let others = deployment.cluster.services.iter().flatten();
    for service in others.filter(|it| !own.contains(it.name.value.as_str())) {
        let ports = service.spec.endpoint_spec.iter().flat_map(|it| &it.ports);
        for port in ports.filter(|it| it.published_port != 0) {
            let users = taken.entry((port.published_port, port.transport())).or_default();
            let slot = if port.is_ingress() { &mut users.ingress } else { &mut users.host };
            slot.get_or_insert(service);
        }
    }
    for service in &deployment.stack.services {
        let places = published_places(service);
        let spec = deployment.spec(service);
        let ports = spec.and_then(|it| it.endpoint_spec.as_ref()).map_or(&[][..], |it| &it.ports);
        for port in ports.iter().filter(|it| it.published_port != 0) {
            let Some(users) = taken.get(&(port.published_port, port.transport())) else { continue };
            let other = users.ingress.or(users.host.filter(|_| port.is_ingress()));
            let Some(other) = other else { continue };
            let name = &other.name.value;
            let number = format!("{}/{}", port.published_port, port.transport());
            let key = (port.published_port, port.transport());
            let at = places.get(&key).copied().unwrap_or(service.name.place);
            let message =
                format!("port {number} is already used by the running service {}", code(name));
            let swarm = found.swarm();
            let finding = found.report(at, message);
            finding.service = Some(service.name.value.clone());
            finding.related(other.name.place.span, "the running service");
            let is_orphan = name.starts_with(&format!("{}_", deployment.name));
            finding.help(if is_orphan && deployment.stack.unknown.namesake.is_none() {
                Action::Remove(&other.spec, deployment.all).advise(format!(
                    "run `{}` before the deploy, if that service has left the stack",
                    Command::remove_service(&swarm, name, None)
                ))
            } else {
                "publish a different port".to_owned()
            });
        }
    }
}
