//! Detects a service that has a Traefik route but doesn't share a network with Traefik.
//!
//! ## Why
//!
//! Traefik discovers the service through the Docker API and creates its route, but can't connect to its tasks.
//! Requests fail with `504 Gateway Timeout`. The same happens if they do share a network, but a label or option
//! tells Traefik to use a different one.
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
//! Put `shop` on the `public` network, which Traefik uses:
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
//! ## Details
//!
//! The rule also applies if Traefik runs in another stack in the same swarm.
//!
//! ## Source
//!
//! Docker's manual, "Manage swarm service networks"; Traefik's manual, "Docker Swarm" provider, option
//! `network`.

use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::neighbors::is_certain;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::{backticked, backticked_sorted_list};
use crate::behavior::proxy_networks::{PeerService, ProxyKind, add_network_label, is_called};
use crate::behavior::services::{attached_network_keys, backticked_name, known_replica_count};
use crate::behavior::traefik::{
    ProxyView, TraefikLabels, TraefikNode, labels_of, traefik_routing_table,
};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-network-unshared",
    summary: "Traefik and the service do not share a network",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    for (service, Fault { place, message, help, is_certain }) in faults(stack) {
        let finding =
            context.draft().assuming_if(!is_certain, Assumption::Likely).report(place, message);
        finding.service = Some(service.name.value.clone());
        finding.note("Requests will fail with `504 Gateway Timeout`.").help(help);
    }
}

/// Returns the keys of the services to which Traefik certainly has no network path.
pub(crate) fn cut_off_from_traefik(stack: &Stack) -> impl Iterator<Item = &str> {
    let certain = faults(stack).into_iter().filter(|(_, fault)| fault.is_certain);
    certain.map(|(service, _)| service.name.value.as_str())
}

/// Returns each service that Traefik has routes for but can't connect to, with the reason. For example, `web` has a
/// router in its labels, but isn't on any of Traefik's networks.
///
/// If several proxies read its labels, all of them must fail, and the reason is that of the first.
fn faults(stack: &Stack) -> Vec<(&Named<Service>, Fault)> {
    let views = &traefik_routing_table(stack).views;
    let peers = PeerService::find(stack, ProxyKind::Traefik);
    if peers.is_empty() {
        return Vec::new();
    }

    let mut all = Vec::new();
    for service in stack.services.iter().filter(|it| known_replica_count(it) != Some(0)) {
        // Some services only carry labels for another server.
        let Some(labels) = labels_of(service, stack).filter(|it| it.leads_to_tasks()) else {
            continue;
        };

        // Each view is the routing table of one proxy. Only the proxies that may read the service's labels matter.
        let readers = views
            .iter()
            .filter(|view| view.entry(&service.name).is_some_and(|it| it.selection.may_be_read()));
        let is_surely_read = readers.clone().all(|view| view.reads(&service.name));
        let fault_with = |view| {
            connection_fault(
                peer_of(view, &peers)?,
                view.proxy()?.provider()?,
                service,
                labels,
                stack,
            )
        };
        // Any `None` skips the service: one proxy that can connect, or that we can't judge, is enough.
        let Some(faults) = readers.map(fault_with).collect::<Option<Vec<_>>>() else { continue };
        let Some(first) = faults.into_iter().next() else {
            continue;
        };

        all.push((service, Fault { is_certain: is_surely_read && first.is_certain, ..first }));
    }
    all
}

/// Returns the one of `peers` that is the proxy of a view.
fn peer_of<'a>(view: &ProxyView, peers: &[PeerService<'a>]) -> Option<PeerService<'a>> {
    // Of another stack, only the networks that a service lists are known.
    let proxy = &view.proxy().filter(|it| view.has_own_proxy() || !it.is_on_named_default)?.service;
    peers.iter().copied().find(|peer| {
        peer.service().name.value == proxy.name.value && peer.service().place == proxy.place
    })
}

/// Why a proxy cannot connect to a service.
struct Fault {
    place: ValueLocation,
    message: String,
    help: Help,
    /// Whether no other way can lead to the tasks.
    is_certain: bool,
}

/// Returns the fault if `proxy` cannot connect to the service.
///
/// Sharing no network is a fault, and there is none if the proxy may be on all of the service's networks. Otherwise, it
/// depends on the network that the service's label selects, or else the provider's default.
fn connection_fault(
    proxy: PeerService,
    provider: &TraefikNode,
    service: &Named<Service>,
    labels: &TraefikLabels,
    stack: &Stack,
) -> Option<Fault> {
    let router = labels.router()?.name_at.place;
    let network_keys = attached_network_keys(service);
    let shared: Vec<_> =
        network_keys.iter().copied().filter(|it| proxy.may_be_on(it, stack)).collect();

    if shared.is_empty() {
        let name = backticked_name(service);
        let message =
            format!("Traefik cannot connect to {name}, because they do not share a network");
        let help = join_help(proxy, provider, service, labels, stack);
        // They may still meet on the ingress or the host network, and the deploy may give a network another name
        // through a variable.
        let is_certain = !may_meet(proxy.service(), service, stack) && has_fixed_networks(stack);
        Some(Fault { place: router, message, help, is_certain })
    } else if shared.len() == network_keys.len() {
        None
    } else if let Some(label) = labels.setting("network") {
        label_fault(label, &shared, service, stack)
    } else {
        default_fault(provider, &shared, service, labels, stack)
    }
}

/// Whether two services without a common network may still reach each other.
fn may_meet(proxy: &Service, service: &Service, stack: &Stack) -> bool {
    // Services with published ports meet on the ingress network.
    let is_in_mesh =
        |service: &Service| service.ports.iter().any(|it| text(it.mode.as_ref()) != "host");
    (is_in_mesh(service) && is_in_mesh(proxy))
        || includes(&attached_network_keys(service), "host", stack)
}

/// Returns the help for a service that shares no network with the Traefik `proxy`. It lists the proxy's networks.
///
/// If the service's label or the `provider`'s `network` option names one of them, only that is listed. If neither is
/// set, the help also asks for the label.
fn join_help(
    proxy: PeerService,
    provider: &TraefikNode,
    service: &Named<Service>,
    labels: &TraefikLabels,
    stack: &Stack,
) -> Help {
    // If the service joins another network than the one that Traefik is told to use, Traefik has to guess.
    let wanted = labels.setting("network").or_else(|| provider.get_non_empty("network"));
    let is_wanted = |network: &&str| {
        wanted.and_then(TraefikNode::text).is_some_and(|wanted| match proxy {
            PeerService::Own(_) => is_called(network, wanted, stack),
            PeerService::Neighbor(_) => *network == wanted,
        })
    };
    let mut choices = proxy.network_names();
    if choices.iter().any(is_wanted) {
        choices.retain(is_wanted);
    }

    let choices = backticked_sorted_list(choices);
    let join = Help::naming(&backticked_name(service), |name| {
        if choices.is_empty() {
            format!("add {name} and Traefik to the same external network")
        } else if matches!(proxy, PeerService::Neighbor(_)) {
            format!("add {name} to one of Traefik's networks, with `external: true`: {choices}")
        } else {
            format!("add {name} to one of Traefik's networks: {choices}")
        }
    });
    let lacks_label = labels.setting("network").is_none() && !provider.has("network");
    let help = join.and_maybe(
        lacks_label.then(|| format!("also {}", add_network_label(service, labels, stack))),
    );
    SuggestedAction::JoinNetwork { service, call: None, stack }.help_with_caveats(help)
}

/// Returns the fault if `label`, such as `traefik.swarm.network=shop_backend`, tells Traefik to reach the service over
/// a network that Traefik isn't on. `shared` has the keys of the networks that both are on.
///
/// If the service isn't on that network either, `traefik-network-unknown` reports it instead.
fn label_fault(
    label: &TraefikNode,
    shared: &[&str],
    service: &Named<Service>,
    stack: &Stack,
) -> Option<Fault> {
    let network = label.text()?;
    if !includes(&attached_network_keys(service), network, stack)
        || includes(shared, network, stack)
    {
        return None;
    }

    let name = backticked_name(service);
    let message = format!(
        "Traefik is not on the network {}, which it must use for {name}",
        backticked(network)
    );
    let help = "specify a network that both Traefik and this service are on".to_owned();
    Some(Fault {
        place: label.value_at.place,
        message,
        help: help.into(),
        is_certain: has_fixed_networks(stack),
    })
}

/// Returns the fault of a service without a network label, if Traefik's default network is not among the `shared` ones,
/// which both are on.
///
/// That default is the `network` option of the `provider`, as in `--providers.swarm.network=proxy`. Traefik might still
/// pick a shared network, so the fault is never certain.
fn default_fault(
    provider: &TraefikNode,
    shared: &[&str],
    service: &Named<Service>,
    labels: &TraefikLabels,
    stack: &Stack,
) -> Option<Fault> {
    // A label with an unknown name might select another network.
    if labels.is_open {
        return None;
    }

    let network = provider.get_non_empty("network")?.text()?;
    let keys = attached_network_keys(service);
    // `traefik-network-unknown` reports a default that is a key instead of a name.
    let is_key = !includes(&keys, network, stack) && keys.contains(&network);
    if is_key || includes(shared, network, stack) {
        return None;
    }

    let name = backticked_name(service);
    let message = format!(
        "Traefik might choose the wrong network of {name}, because they do not share {}",
        backticked(network)
    );
    Some(Fault {
        place: labels.router()?.name_at.place,
        message,
        help: add_network_label(service, labels, stack).into(),
        is_certain: false,
    })
}

/// Whether one of the networks with these keys has this name in the swarm.
fn includes(keys: &[&str], name: &str, stack: &Stack) -> bool {
    keys.iter().any(|key| is_called(key, name, stack))
}

/// Whether no name of a network rests on the default of a variable.
fn has_fixed_networks(stack: &Stack) -> bool {
    stack.networks.iter().flat_map(|it| &it.value.name).all(|it| is_certain(it.place, stack))
}
