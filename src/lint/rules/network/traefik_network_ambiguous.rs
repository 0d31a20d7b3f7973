//! Detects a service on several networks that doesn't tell Traefik which network to use.
//!
//! ## Why
//!
//! Unless you specify a network, Traefik picks one of the service's networks. If Traefik isn't attached to the
//! network that it picks, requests fail with `504 Gateway Timeout`. The choice can change with each deployment, so
//! a route that works today might break later.
//!
//! ## Example
//!
//! `web` is on the networks `public` and `inner`, but Traefik is only on `public`.
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375"]
//!     networks: [public]
//!   web:
//!     image: example/shop:4.2
//!     networks: [public, inner]
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! networks:
//!   public: {name: public}
//!   inner: {}
//! ```
//!
//! ## Fix
//!
//! Tell Traefik to use `public` for all services with the `--providers.swarm.network` option, as shown here. To set it
//! only for `web`, add the label `traefik.swarm.network=public` to that service instead.
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375", --providers.swarm.network=public]
//!     networks: [public]
//!   web:
//!     image: example/shop:4.2
//!     networks: [public, inner]
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! networks:
//!   public: {name: public}
//!   inner: {}
//! ```
//!
//! ## Details
//!
//! Any choice works if Traefik is on all of the service's networks. A port in the routing mesh adds `ingress` to those.
//!
//! ## Source
//!
//! Traefik's manual, "Docker Swarm" provider, option `network`.

use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::proxy_networks::{PeerService, ProxyKind, add_network_label};
use crate::behavior::services::attached_network_keys;
use crate::behavior::traefik::{TraefikProxy, labels_of, traefik_routing_table};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::network::mesh::{may_be_in_mesh, mesh_ports};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-network-ambiguous",
    summary: "Traefik can choose the wrong network",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    can_be_info: true,
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// Reports a routed service on several networks, if neither its labels nor the provider's options say which one
/// Traefik should use. Labels or options that are partly unknown (`is_open`) might say so.
fn check(stack: &Stack, context: &mut RuleContext) {
    // An option such as `--providers.swarm.network=public` chooses the network for all services. Unknown options only
    // count as that if some provider is in sight. If no proxy has one, `knows_provider` below weakens the finding.
    let may_have_default = |proxy: &TraefikProxy| {
        let providers = proxy.options.below("providers");
        let may_have_more_options = proxy.is_open && !providers.is_empty();
        providers.iter().any(|it| it.has("network")) || may_have_more_options
    };
    if traefik_routing_table(stack).proxies().any(may_have_default) {
        return;
    }

    // Traefik's options may be in another repository, or in a file that was not read.
    let knows_provider = traefik_routing_table(stack).proxies().any(|it| it.provider().is_some());

    for service in &stack.services {
        let Some(labels) = labels_of(service, stack).filter(|it| it.leads_to_tasks()) else {
            continue;
        };
        let Some(first_router) = labels.router() else { continue };
        if labels.setting("network").is_some() || labels.is_open {
            continue;
        }
        // A wrong choice needs a network that Traefik isn't on. That is one of the service's own, or `ingress`, which a
        // port in the routing mesh adds.
        let has_unshared_network = attached_network_keys(service).len() > 1
            && !is_reachable_on_all_networks(service, stack);
        if !has_unshared_network && !is_on_ingress_without_traefik(service, stack) {
            continue;
        }

        let message = format!(
            "Traefik does not know which network of {} to use",
            backticked(&service.name.value)
        );
        let finding = context
            .draft()
            .assuming_if(!knows_provider, Assumption::Possible)
            .report(first_router.name_at.place, message);
        finding.service = Some(service.name.value.clone());
        if !has_unshared_network {
            let note = "Its published port puts it on the `ingress` network, without Traefik.";
            finding.essential_note(note.to_owned());
        }
        finding.note(
            "If it chooses a network that it is not on itself, requests will fail with `504 \
             Gateway Timeout`.",
        );
        finding.help(add_network_label(service, labels, stack));
    }
}

/// Whether every Traefik is on all networks of a service, so that any choice works.
fn is_reachable_on_all_networks(service: &Service, stack: &Stack) -> bool {
    let proxies = PeerService::find(stack, ProxyKind::Traefik);
    let is_shared = |key: &str| proxies.iter().all(|it| it.is_on(key, stack));
    !proxies.is_empty() && attached_network_keys(service).into_iter().all(is_shared)
}

/// Whether a port in the routing mesh attaches a service to the ingress network, while no Traefik has such a port.
fn is_on_ingress_without_traefik(service: &Service, stack: &Stack) -> bool {
    if mesh_ports(service).next().is_none() {
        return false;
    }
    let proxies = PeerService::find(stack, ProxyKind::Traefik);
    // A Traefik that shares no network with the service has a rule of its own.
    let can_reach = |proxy: &PeerService| {
        attached_network_keys(service).iter().any(|it| proxy.is_on(it, stack))
    };
    proxies.iter().any(can_reach) && !proxies.iter().any(|it| may_be_in_mesh(it.service()))
}
