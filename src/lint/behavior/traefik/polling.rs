//! How often a Traefik reads the tasks of the swarm. Until then, it sends requests to those that have stopped.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::image::has_role;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::swarm::spec::{Data, ServiceSpec};

use crate::behavior::traefik::proxy::TraefikProxy;
use crate::behavior::traefik::running::{ConfigReader, proxy_of_spec};

/// What is known about the polling of the Traefik that serves a service.
#[derive(Clone, Debug)]
pub struct Polling {
    /// The full name of its service, if it is known.
    pub proxy: Option<String>,
    /// The time between two readings in milliseconds, if it is known.
    pub refresh: Option<u64>,
    /// The option that makes it poll every second, in the form that it uses.
    pub fast_option: String,
}

impl Polling {
    /// Reads it from a `proxy` with this `name`. Without one, only the option of the current release is known.
    pub fn of(proxy: Option<&TraefikProxy>, name: Option<String>) -> Self {
        let path = match proxy.and_then(|it| it.version.major()) {
            Some(2) => "providers.docker.swarmModeRefreshSeconds",
            _ => "providers.swarm.refreshSeconds",
        };
        let fast_option = proxy.map_or_default(|it| it.form).option(path, "1");
        Self { proxy: name, refresh: proxy.and_then(TraefikProxy::refresh), fast_option }
    }
}

/// The Traefik services of a running swarm whose interval is known, each with the names of its networks.
#[derive(Clone, Debug, Default)]
pub struct RunningProxies(Vec<(Polling, BTreeSet<String>)>);

impl RunningProxies {
    /// Finds the Traefik services in a snapshot of a swarm, and reads how often each polls for tasks.
    ///
    /// That option can be in a variable or a config, so the snapshot must not have hashes in their place yet.
    pub fn of_snapshot(snapshot: &Snapshot) -> Self {
        let services = snapshot.services.iter().flatten().filter(|service| {
            let image = service["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"].as_str();
            image.is_some_and(|it| has_role(it, Role::Traefik))
        });
        let services: Vec<_> = services.cloned().collect();
        if services.is_empty() {
            return Self::default();
        }

        let content = |name: &str| {
            let config = snapshot.configs.iter().flatten().find(|it| it["Spec"]["Name"] == name)?;
            serde_json::from_value::<Data>(config["Spec"]["Data"].clone()).ok()?.bytes()
        };
        // Convert only the proxies and the networks, instead of the whole swarm.
        let part = Snapshot {
            services: Some(services),
            networks: snapshot.networks.clone(),
            ..Snapshot::default()
        };
        Self::of_swarm(&DeployedState::of_snapshot(&part), &content)
    }

    /// Reads them from a `swarm` and the contents of its `configs`.
    pub fn of_swarm(swarm: &DeployedState, configs: ConfigReader) -> Self {
        let specs = swarm.services.values().map(|it| &it.spec);
        let specs =
            specs.filter(|it| has_role(&it.task_template.container_spec.image, Role::Traefik));
        let proxies = specs.filter_map(|spec| {
            let polling =
                Polling::of(Some(&proxy_of_spec(spec, swarm, configs)?), Some(spec.name.clone()));
            polling.refresh.is_some().then(|| (polling, networks(spec).cloned().collect()))
        });
        Self(proxies.collect())
    }

    /// Returns the slowest of the proxies that share a network with a `service`.
    pub fn serving(&self, service: &ServiceSpec) -> Option<&Polling> {
        let reaching =
            self.0.iter().filter(|(_, own)| networks(service).any(|it| own.contains(it)));
        reaching.map(|(polling, _)| polling).max_by_key(|it| it.refresh)
    }
}

fn networks(spec: &ServiceSpec) -> impl Iterator<Item = &String> {
    spec.task_template.networks.iter().map(|it| &it.target)
}
