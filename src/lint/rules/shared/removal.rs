//! When a service that has left its stack file can be removed without harm.

use swarm_plan_core::cluster::running::{DeployedState, RunningService};
use swarm_plan_core::plan::diff::{Change, Diff, Remark};
use swarm_plan_core::plan::is_system_path;
use swarm_plan_core::swarm::lifetime;
use swarm_plan_core::swarm::spec::{PortConfig, ServiceSpec, Specs};

use crate::behavior::traefik::route;

/// A service that can only start once an old one is gone.
#[derive(Clone, Copy, Debug)]
pub struct Heir<'a> {
    pub spec: &'a ServiceSpec,
    /// Whether it needs what the old tasks hold until they have stopped: their storage, or a port of their node.
    pub waits_for_tasks: bool,
}

/// Returns the services of a deploy that newly take a published port or the writable storage of an `old` one. It should
/// be removed before they start.
pub fn heirs<'a>(old: &ServiceSpec, specs: &'a Specs, running: &DeployedState) -> Vec<Heir<'a>> {
    let heirs = specs.services.values().filter_map(|spec| {
        // A port or storage that the running version already has is no new conflict.
        let today = running.service(&spec.name).map(|it| &it.spec);
        let takes_storage = written_sources(old).any(|source| {
            writes_to(spec, source) && !today.is_some_and(|it| writes_to(it, source))
        });
        let ports: Vec<_> = published_ports(old)
            .filter(|port| publishes(spec, port) && !today.is_some_and(|it| publishes(it, port)))
            .collect();

        // Removing the service frees a port of the routing mesh. Its tasks hold storage and host ports until they stop.
        let waits_for_tasks = takes_storage || ports.iter().any(|it| !it.is_ingress());
        (takes_storage || !ports.is_empty()).then_some(Heir { spec, waits_for_tasks })
    });
    heirs.collect()
}

/// Whether a `new` service writes to a volume or a directory that an `old` one needs for itself. It doesn't if another
/// service of the deploy already writes there too, unless the old one is a database.
pub fn takes_own_storage(new: &ServiceSpec, old: &RunningService, diff: &Diff) -> bool {
    let is_shared = |source: &str| {
        let mut staying =
            diff.specs.services.values().filter_map(|it| diff.running.service(&it.name));
        !old.is_database() && staying.any(|it| writes_to(&it.spec, source))
    };
    written_sources(&old.spec).any(|it| writes_to(new, it) && !is_shared(it))
}

/// Whether the version that runs before a deploy still needs the `old` service, or probably does. Unless it has
/// [`heirs`], the service should then be removed only after the deploy.
pub(crate) fn is_in_use(old: &ServiceSpec, diff: &Diff) -> bool {
    // The running versions of the services that remain in the stack.
    let staying = || diff.specs.services.values().filter_map(|it| diff.running.service(&it.name));
    let is_called = staying().any(|it| lifetime::calls(&it.spec, old));

    // Traefik routes an address to it that none of those serves.
    let is_routed = route::of_spec(old).iter().any(|own| {
        !staying().flat_map(|it| route::of_spec(&it.spec)).any(|it| it.address == own.address)
    });

    // A renamed service does its work until the deploy starts it under the new name.
    let is_rename =
        |it: &Remark| matches!(it, Remark::RenamedFrom { old: name, .. } if *name == old.name);
    // A config that the deploy replaces, such as that of a proxy, may name the service although no spec shows that.
    let replaces_config = |change: &Change| {
        change.fields.iter().any(|it| it.path.contains(".Configs[") && it.old.is_some())
    };
    is_called
        || is_routed
        || diff.changes().any(|it| it.remarks.iter().any(is_rename) || replaces_config(it))
}

fn written_sources(spec: &ServiceSpec) -> impl Iterator<Item = &str> {
    let mounts = spec.task_template.container_spec.mounts.iter().filter(|it| !it.read_only);
    mounts.map(|it| it.source.as_str()).filter(|it| !it.is_empty() && !is_system_path(it))
}

fn writes_to(spec: &ServiceSpec, source: &str) -> bool {
    written_sources(spec).any(|it| it == source)
}

/// Returns the ports of a service that have a fixed number on the nodes.
pub fn published_ports(spec: &ServiceSpec) -> impl Iterator<Item = &PortConfig> {
    spec.endpoint_spec.iter().flat_map(|it| &it.ports).filter(|it| it.published_port > 0)
}

fn publishes(spec: &ServiceSpec, port: &PortConfig) -> bool {
    published_ports(spec)
        .any(|it| (it.published_port, it.transport()) == (port.published_port, port.transport()))
}
