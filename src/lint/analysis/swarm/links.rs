//! Collects what the files of a swarm's stacks say about who needs whom. `FailureModel` decides the effects.

use std::sync::Arc;

use swarm_plan_core::image::image_repository_name;
use swarm_plan_core::plan::Plan;
use swarm_plan_core::plan::needs::{KnownLinks, RouteLinks};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::derived::DerivedCache;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::analysis::PreparedDeploy;
use crate::behavior::calls::{Balancing, CallSource, ConfiguredProgram, ServiceCall};
use crate::behavior::traefik;

/// The hosts and the proxies in the files of one stack.
#[derive(Debug)]
pub struct StackLinks {
    name: String,
    services: Vec<NamedHosts>,
    /// Its Traefik services, with their options and files.
    routing: DerivedCache,
}

/// The hosts without which one service does not work.
#[derive(Debug, Default, PartialEq, Eq)]
struct NamedHosts {
    /// The full name of the service.
    service: String,
    in_settings: Vec<String>,
    in_configs: Vec<String>,
    /// Those to which it forwards the clients of its published ports.
    forwarded: Vec<String>,
}

impl StackLinks {
    /// Takes a deploy that was prepared at least to the depth `Configs`.
    pub fn of(prepared: &PreparedDeploy, sources: &Sources) -> Self {
        let calls = prepared.calls(sources);
        let services = prepared.specs.services.iter().map(|(key, spec)| {
            let has_ports = prepared.stack.service(key).is_some_and(|it| !it.ports.is_empty());
            NamedHosts::of(spec, calls.of(key), has_ports)
        });
        Self {
            name: prepared.context.request.stack_name.to_owned(),
            services: services.collect(),
            routing: prepared.stack.context.routing.clone(),
        }
    }

    /// Whether the services of both name the same hosts.
    pub(super) fn has_hosts_of(&self, other: &Self) -> bool {
        self.services == other.services
    }
}

impl NamedHosts {
    /// Collects the hosts that a service depends on, from the addresses in its settings and configs (`calls`).
    /// `has_ports` is whether it publishes a port.
    fn of(spec: &ServiceSpec, calls: &[ServiceCall], has_ports: bool) -> Self {
        let mut hosts = Self { service: spec.name.clone(), ..Self::default() };
        // Prometheus keeps working if a target that it scrapes is down.
        let is_needed =
            |call: &&ServiceCall| call.is_connection() && call.balancing != Balancing::Scrape;
        for call in calls.iter().filter(is_needed) {
            match call.source {
                CallSource::Config(_) => hosts.in_configs.push(call.host.clone()),
                _ => hosts.in_settings.push(call.host.clone()),
            }
            // Clients from outside reach this host through the published ports of a reverse proxy.
            if has_ports && is_upstream(call, spec) {
                hosts.forwarded.push(call.host.clone());
            }
        }
        hosts
    }
}

/// Whether a reverse proxy forwards requests to the host of a call. Those of Traefik depend on its routers.
fn is_upstream(call: &ServiceCall, spec: &ServiceSpec) -> bool {
    use ConfiguredProgram::{Caddy, HaProxy, Nginx};
    match call.source {
        CallSource::Config(Caddy | HaProxy | Nginx) => true,
        // As in `caddy reverse-proxy --to web:80`.
        CallSource::Command => {
            image_repository_name(&spec.task_template.container_spec.image) == "caddy"
        }
        _ => false,
    }
}

/// Collects which services of a `plan` call which hosts, and which proxies forward to them. These *links* decide what
/// else stops working if a service is down.
///
/// The `deployed` stacks are those that the plan deploys, so all their files count. The `running` ones are already in
/// the swarm, and their files may have been edited since. Those supply the hosts in their configs, which the swarm does
/// not show, and the routes of their proxies, but nothing to `in_settings`.
pub(in crate::analysis) fn of_swarm<'a>(
    plan: &Plan,
    deployed: impl Iterator<Item = &'a Arc<StackLinks>> + Clone,
    running: &'a [Arc<StackLinks>],
) -> KnownLinks {
    let mut links = KnownLinks::default();
    for hosts in deployed.clone().flat_map(|it| &it.services) {
        links.in_settings.insert(hosts.service.clone(), hosts.in_settings.clone());
    }

    let stacks = deployed.chain(running);
    for hosts in stacks.clone().flat_map(|it| &it.services) {
        links
            .in_configs
            .entry(hosts.service.clone())
            .or_default()
            .extend_from_slice(&hosts.in_configs);
        if !hosts.forwarded.is_empty() {
            links.routes.push(RouteLinks {
                proxy: hosts.service.clone(),
                backends: hosts.forwarded.clone(),
                ..RouteLinks::default()
            });
        }
    }

    let specs: Vec<_> = plan.services.iter().map(|it| it.spec).collect();
    traefik::links::add(stacks.map(|it| (it.name.as_str(), &it.routing)), &specs, &mut links);
    links
}
