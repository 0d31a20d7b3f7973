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
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::neighbors::is_certain;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::reach::{Peer, Proxy, add_network_label, is_called};
use crate::models::services::{named, networks, replicas};
use crate::models::traefik::{Labels, Node, View, labels_of, table};
use crate::models::words::{code, listed};
use crate::rules::advice::Action;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-network-unshared",
    summary: "Traefik and the service do not share a network",
    group: Group::Network,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_all_files: true, ..Traits::BREAKS };

fn check(stack: &Stack, found: &mut Findings) {
    let views = &table(stack).views;
    let peers = Peer::find(stack, Proxy::Traefik);
    let peer = |view: &View| {
        // Of another stack, only the networks that a service lists are known.
        let proxy =
            &view.proxy().filter(|it| view.has_own_proxy() || !it.is_on_named_default)?.service;
        let is_it = |it: &Peer| {
            it.service().name.value == proxy.name.value && it.service().place == proxy.place
        };
        peers.iter().copied().find(is_it)
    };
    for service in stack.services.iter().filter(|it| !peers.is_empty() && replicas(it) != Some(0)) {
        // Some services only carry labels for another server.
        let Some(labels) = labels_of(service, stack).filter(|it| it.leads_to_tasks()) else {
            continue;
        };
        let readers = views
            .iter()
            .filter(|it| it.entry(&service.name).is_some_and(|it| it.selection.may_be_read()));
        let is_read = readers.clone().all(|it| it.reads(&service.name));
        let faults: Option<Vec<_>> = readers
            .map(|it| fault(peer(it)?, it.proxy()?.provider()?, service, labels, stack))
            .collect();
        let Some(Fault { place, message, help, is_certain }) =
            faults.and_then(|it| it.into_iter().next())
        else {
            continue;
        };
        let finding = found
            .draft()
            .assuming_if(!is_read || !is_certain, Assumption::Likely)
            .report(place, message);
        finding.service = Some(service.name.value.clone());
        finding.note("Requests fail with `504 Gateway Timeout`.").help(help);
    }
}

/// Why a proxy cannot connect to a service.
struct Fault {
    place: Place,
    message: String,
    help: String,
    /// Whether no other way can lead to the tasks.
    is_certain: bool,
}

/// Returns the fault if `proxy` cannot connect to the service.
fn fault(
    proxy: Peer,
    provider: &Node,
    service: &Named<Service>,
    labels: &Labels,
    stack: &Stack,
) -> Option<Fault> {
    let router = labels.router()?.name_at.place;
    let name = named(service);
    let keys = networks(service);
    let shared: Vec<_> = keys.iter().filter(|it| proxy.may_be_on(it, stack)).collect();
    if shared.is_empty() {
        // On any other network than the one that Traefik is told to use, it has to guess.
        let wanted = labels.setting("network").or_else(|| provider.filled("network"));
        let is_wanted = |network: &&str| {
            wanted.and_then(Node::text).is_some_and(|it| match proxy {
                Peer::Own(_) => is_called(network, it, stack),
                Peer::Neighbor(_) => *network == it,
            })
        };
        let mut choices = proxy.network_names();
        if choices.iter().any(is_wanted) {
            choices.retain(is_wanted);
        }
        let help = match choices {
            names if names.is_empty() => {
                format!("add {name} and Traefik to the same external network")
            }
            names if matches!(proxy, Peer::Neighbor(_)) => format!(
                "add {name} to a network of Traefik, with `external: true`: {}",
                listed(names)
            ),
            names => format!("add {name} to a network of Traefik: {}", listed(names)),
        };
        let help = if labels.setting("network").is_some() || provider.has("network") {
            help
        } else {
            format!("{help}; also {}", add_network_label(service, labels, stack))
        };
        let message =
            format!("Traefik cannot connect to {name}, because they do not share a network");
        // Services with published ports meet on the ingress network.
        let is_in_mesh = |it: &Service| it.ports.iter().any(|it| text(it.mode.as_ref()) != "host");
        let may_meet = is_in_mesh(service) && is_in_mesh(proxy.service())
            || keys.iter().any(|key| is_called(key, "host", stack));
        return Some(Fault {
            place: router,
            message,
            help: Action::JoinNetwork { service, call: None, stack }.advise(help),
            is_certain: !may_meet && has_fixed_networks(stack),
        });
    }
    if shared.len() == keys.len() {
        return None;
    }
    let is_shared = |network: &str| shared.iter().any(|key| is_called(key, network, stack));
    if let Some(label) = labels.setting("network") {
        let network = label.text()?;
        let is_attached = keys.iter().any(|key| is_called(key, network, stack));
        let message = format!(
            "Traefik is not on the network {}, which it must use for {name}",
            code(network)
        );
        let help = "name a network that both Traefik and this service are on".to_owned();
        let is_wrong = is_attached && !is_shared(network);
        return is_wrong.then(|| Fault {
            place: label.value_at.place,
            message,
            help,
            is_certain: has_fixed_networks(stack),
        });
    }
    if labels.is_open {
        return None;
    }
    let network = provider.filled("network")?.text()?;
    let is_attached = keys.iter().any(|key| is_called(key, network, stack));
    let message = format!(
        "Traefik can choose the wrong network of {name}, because they do not share {}",
        code(network)
    );

    // `traefik-network-unknown` reports a default that is a key instead of a name.
    let is_key = !is_attached && keys.contains(&network);
    (!is_shared(network) && !is_key).then(|| Fault {
        place: router,
        message,
        help: add_network_label(service, labels, stack),
        is_certain: false,
    })
}

/// Whether no name of a network rests on the default of a variable.
fn has_fixed_networks(stack: &Stack) -> bool {
    stack.networks.iter().flat_map(|it| &it.value.name).all(|it| is_certain(it.place, stack))
}
