//! A port is published by a service that runs already.

use rustc_hash::{FxHashMap, FxHashSet};
use swarm_plan_core::cluster;
use swarm_plan_core::cluster::running::belongs_to_stack;
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::Service;
use swarm_plan_core::swarm::spec::PortConfig;
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::message_format::backticked;
use crate::rules::advice::{SuggestedAction, remove_service};
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::shared::inventory_facts::published_places;

/// The running services that publish one port, by publish mode.
#[derive(Default)]
struct PortOwners<'a> {
    ingress: Option<&'a Named<cluster::ListedService>>,
    host: Option<&'a Named<cluster::ListedService>>,
}

impl<'a> PortOwners<'a> {
    /// Returns the service because of which the manager refuses `port`. It accepts two ports in host mode.
    fn conflicting(&self, port: &PortConfig) -> Option<&'a Named<cluster::ListedService>> {
        if port.is_ingress() { self.ingress.or(self.host) } else { self.ingress }
    }
}

/// Reports each published port that conflicts with one of another running service, according to the inventory.
pub(super) fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let taken = taken_ports(deployment);

    for service in &deployment.stack.services {
        let places = published_places(service);
        let spec = deployment.spec(service);
        let ports = spec.and_then(|it| it.endpoint_spec.as_ref()).map_or(&[][..], |it| &it.ports);
        // 0 means that Swarm picks a free port.
        for port in ports.iter().filter(|it| it.published_port != 0) {
            let key = (port.published_port, port.transport());
            if let Some(other) = taken.get(&key).and_then(|owners| owners.conflicting(port)) {
                let at = places.get(&key).copied().unwrap_or(service.name.place);
                report(service, port, at, other, deployment, context);
            }
        }
    }
}

/// Returns the first running service that publishes each port in each mode, by the port's number and protocol. Port 0,
/// for which Swarm picks a free one, is left out.
fn taken_ports<'a>(deployment: &StackOnCluster<'a>) -> FxHashMap<(u32, &'a str), PortOwners<'a>> {
    // Skip the stack's own services, because the deploy updates them. Take their names from the file, because a service
    // with a mistake may have no spec.
    let keys = deployment.stack.services.iter().map(|it| &it.name.value);
    let own: FxHashSet<String> = keys.map(|it| Namespace(deployment.name).qualify(it)).collect();

    let mut taken: FxHashMap<_, PortOwners> = FxHashMap::default();
    let others = deployment.cluster.services.iter().flatten();
    for service in others.filter(|it| !own.contains(&it.name.value)) {
        let ports = service.spec.endpoint_spec.iter().flat_map(|it| &it.ports);
        for port in ports.filter(|it| it.published_port != 0) {
            let owners = taken.entry((port.published_port, port.transport())).or_default();
            let slot = if port.is_ingress() { &mut owners.ingress } else { &mut owners.host };
            slot.get_or_insert(service);
        }
    }
    taken
}

/// Reports that `service` publishes a `port` which `other`, a running service that the inventory lists, already has.
/// `at` is the port's location in the stack file.
fn report(
    service: &Named<Service>,
    port: &PortConfig,
    at: ValueLocation,
    other: &Named<cluster::ListedService>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let name = &other.name.value;
    let number = format!("{}/{}", port.published_port, port.transport());
    let message =
        format!("port {number} is already used by the running service {}", backticked(name));
    let swarm = context.swarm_selection();

    let finding = context.report(at, message);
    finding.service = Some(service.name.value.clone());
    finding.related(other.name.place.span, "the running service");

    let removal_help = |when: &str| {
        SuggestedAction::Replace(&other.spec, deployment.all)
            .help_with_caveats(remove_service(&swarm, name, None, when))
    };
    // A service with this stack's prefix is probably left over, unless another file is deployed under the same name.
    let is_orphan = Namespace(deployment.name).is_prefix_of(name)
        && deployment.stack.unknown.namesake.is_none();
    finding.help(if is_orphan {
        removal_help(" just before the deploy, if that service was removed from the stack file")
    } else if is_of_former_stack(name, deployment) {
        // The stack has a new name, and its service still runs under the old one.
        removal_help(" just before the deploy")
    } else {
        "publish a different port".into()
    });
}

/// Whether a service belongs to this stack under its old name. In a state from Git, no other stack has ports.
fn is_of_former_stack(name: &str, deployment: &StackOnCluster) -> bool {
    let from_files = deployment.cluster.running.as_ref().filter(|it| !it.is_real_swarm());
    let service = from_files.and_then(|it| it.services.get(name));
    service.is_some_and(|it| {
        it.spec.endpoint_spec.is_some() && !belongs_to_stack(&it.spec.labels, deployment.name)
    })
}
