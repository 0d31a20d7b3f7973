//! Traefik and the service do not share a network.
//!
//! ## Why
//!
//! Traefik finds the service through Docker and sends requests to it, but the requests never
//! arrive. The browser gets `504 Gateway Timeout`. The same happens if they share a network, but a label
//! or an option makes Traefik use another one.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: [--providers.swarm]
//!     networks: [public]
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//!     deploy: {placement: {constraints: [node.role == manager]}}
//!   shop:
//!     image: example/shop:4.2
//!     networks: [inner]
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! networks:
//!   public: {}
//!   inner: {}
//! ```
//!
//! ## Fix
//!
//! Add the service to a network of Traefik:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: [--providers.swarm]
//!     networks: [public]
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//!     deploy: {placement: {constraints: [node.role == manager]}}
//!   shop:
//!     image: example/shop:4.2
//!     networks: [public]
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! networks:
//!   public: {}
//! ```
//!
//! Traefik can be in another stack of the same swarm.
//!
//! ## Source
//!
//! Docker's manual, "Manage swarm service networks"; Traefik's manual, "Docker Swarm" provider, option
//! `network`.

use swarm_plan_core::source::{Named, Place};
use swarm_plan_core::stack::field::Field;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::reach::{Peer, is_called};
use crate::rules::services::{named, networks, replicas};
use crate::rules::traefik::{
    first_router, has_open_label, of_service, provider_option, skipped, swarm_proxies,
};
use crate::rules::words::{code, listed};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-network-unshared",
    summary: "Traefik and the service do not share a network",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_all_files: true, ..Traits::BREAKS };

fn check(stack: &Stack, found: &mut Findings) {
    let proxies = swarm_proxies(stack);
    for service in stack.services.iter().filter(|_| !proxies.is_empty()) {
        let Some(router) = first_router(service).filter(|_| gets_requests(service)) else {
            continue;
        };
        let readers = proxies.iter().filter(|it| skipped(it.service(), service).is_none());
        let faults: Option<Vec<_>> =
            readers.map(|it| fault(*it, service, router.name.place, stack)).collect();
        let Some((place, message, help)) = faults.and_then(|it| it.into_iter().next()) else {
            continue;
        };
        let finding = found.report(place, message);
        finding.service = Some(service.name.value.clone());
        finding.note("Requests fail with `504 Gateway Timeout`.").help(help);
    }
}

/// Whether Traefik connects to the tasks of the service. Some services only carry labels for
/// another server.
fn gets_requests(service: &Service) -> bool {
    let labels = of_service(service);
    let values = |ending: &'static str| {
        labels.iter().filter(move |it| it.name.value.to_ascii_lowercase().ends_with(ending))
    };
    let foreign = values(".service")
        .filter(|it| it.value.value.ends_with("@internal") || it.value.value.ends_with("@file"));
    replicas(service) != Some(0)
        && values(".server.url").count() == 0
        && foreign.count() < values(".rule").count().max(1)
}

/// Returns the location, message and help for a finding if `proxy` cannot connect to the service.
fn fault(
    proxy: Peer,
    service: &Named<Service>,
    router: Place,
    stack: &Stack,
) -> Option<(Place, String, String)> {
    let (name, keys) = (named(service), networks(service));
    let shared: Vec<_> = keys.iter().filter(|it| proxy.may_be_on(it, stack)).collect();
    if shared.is_empty() {
        let help = match proxy.network_names() {
            names if names.is_empty() => {
                format!("add {name} and Traefik to the same external network")
            }
            names => format!("add {name} to a network of Traefik: {}", listed(names)),
        };
        return Some((
            router,
            format!("Traefik cannot connect to {name}, because they do not share a network"),
            help,
        ));
    }
    if shared.len() == keys.len() {
        return None;
    }
    let is_shared = |network: &str| shared.iter().any(|key| is_called(key, network, stack));
    let label = of_service(service).into_iter().find(|label| {
        let name = label.name.value.to_ascii_lowercase();
        matches!(name.as_str(), "traefik.docker.network" | "traefik.swarm.network")
    });
    if let Some(label) = label {
        let network = &label.value;
        let is_attached = keys.iter().any(|key| is_called(key, &network.value, stack));
        let message = format!(
            "Traefik is not on the network {}, which it must use for {name}",
            code(&network.value)
        );
        let help = "name a network that both Traefik and this service are on".to_owned();
        let is_wrong =
            !Field::of(network).is_unknown() && is_attached && !is_shared(&network.value);
        return is_wrong.then_some((network.place, message, help));
    }
    if has_open_label(service) {
        return None;
    }
    let (network, option) = provider_option(proxy.service(), "network")?;
    let is_attached = keys.iter().any(|key| is_called(key, network, stack));
    let message = format!(
        "Traefik can choose the wrong network of {name}, because they do not share {}",
        code(network)
    );
    let help = "add the label `traefik.swarm.network=NETWORK` (Traefik 2: `traefik.docker.network=NETWORK`)";
    // `traefik-network-unknown` reports a default that is a key instead of a name.
    let is_key = !is_attached && keys.contains(&network);
    (!Field::of(option).is_unknown() && !is_shared(network) && !is_key)
        .then(|| (router, message, help.to_owned()))
}
