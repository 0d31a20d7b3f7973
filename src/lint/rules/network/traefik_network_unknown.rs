//! Detects a Traefik label or option that names a network which the service isn't on.
//!
//! ## Why
//!
//! Traefik needs the network's full name in the swarm, which is `STACK_NETWORK` unless the network sets its own
//! `name`. If Traefik can't find the network, it picks another of the service's networks. Requests then fail with
//! `504 Gateway Timeout` if Traefik isn't attached to that network.
//!
//! ## Example
//!
//! In a stack named `shop`, this network's full name is `shop_public`, but the label says `public`:
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     networks: [public]
//!     deploy:
//!       labels:
//!         traefik.docker.network: public
//! networks:
//!   public: {}
//! ```
//!
//! ## Fix
//!
//! Change the label to `shop_public`. Alternatively, set the network's `name` to `public`, as shown here, so that
//! Docker doesn't add the stack's name.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     networks: [public]
//!     deploy:
//!       labels:
//!         traefik.docker.network: public
//! networks:
//!   public:
//!     name: public
//! ```
//!
//! ## Details
//!
//! The finding is info-level if Traefik has only one network to choose from.
//!
//! ## Source
//!
//! Traefik's manual, "Docker Swarm" provider: "Maybe you're missing the project's prefix in the
//! label?" is what it logs.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::{is_true, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::networks::has_key;
use crate::behavior::message_format::backticked;
use crate::behavior::proxy_networks::{PeerService, ProxyKind, described_name, is_called};
use crate::behavior::services::{attached_network_keys, network};
use crate::behavior::traefik::{is_traefik, labels_of, proxy_of};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-network-unknown",
    summary: "Traefik label names a network that the service is not on",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    can_be_info: true,
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// Reports a network that Traefik is told to use, but that the service isn't on. The name comes from a label such as
/// `traefik.swarm.network`, or from the `network` option of a provider if the service runs Traefik.
///
/// Traefik needs the full name in the swarm, such as `shop_public` for the key `public`. Otherwise, it picks another of
/// the service's networks, which only does no harm if there is just one.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let network_label = labels_of(service, stack).and_then(|it| it.setting("network"));
    // Traefik must itself be attached to the default network that its options name.
    let providers =
        proxy_of(service, stack).into_iter().flat_map(|it| it.options.below("providers"));

    for node in
        network_label.into_iter().chain(providers.filter_map(|it| it.get_non_empty("network")))
    {
        let Some(wanted) = node.text() else { continue };
        let place = node.value_at.narrowed(context);
        let keys = attached_network_keys(service);
        if keys.iter().any(|key| is_called(key, wanted, stack)) {
            continue;
        }

        let is_harmless = has_no_choice(service, wanted, stack);
        let message = format!(
            "{} is not on a network with the name {}",
            backticked(&service.name.value),
            backticked(wanted)
        );
        let finding =
            context.draft().downgrade_if(is_harmless, Severity::Info).report(place, message);
        // If the option is in one of Traefik's files, these add its line, and what editing that file entails.
        node.value_at.explain(finding);
        finding.help(node.value_at.advise(help(service, wanted, &keys, stack), stack));
    }
}

/// Says which name to use instead of `wanted`. The service is on the networks with these `keys`.
fn help(service: &Service, wanted: &str, keys: &[&str], stack: &Stack) -> String {
    let meant = keys.iter().filter(|key| **key == wanted || has_key(wanted, key));
    if let Some(key) = meant.max_by_key(|key| key.len()) {
        format!("use {}, its name in the swarm", described_name(key, stack))
    } else if is_traefik(service) {
        let names: Vec<_> = keys.iter().map(|it| described_name(it, stack)).collect();
        format!("use the network that Traefik shares with its services: {}", names.join(" or "))
    } else {
        "use the full name of a network that both Traefik and this service are on".to_owned()
    }
}

/// Whether it does no harm that Traefik can't find the network `wanted`, because the only one that it can fall back to
/// is the right one.
///
/// The name is in a label of `service`, or in an option if `service` runs Traefik itself.
fn has_no_choice(service: &Service, wanted: &str, stack: &Stack) -> bool {
    // A port in the routing mesh adds a second network, `ingress`.
    let has_one_network = |service: &Service| {
        attached_network_keys(service).len() == 1
            && service.ports.iter().all(|it| text(it.mode.as_ref()) == "host")
    };
    let [key] = attached_network_keys(service)[..] else { return false };
    if is_traefik(service) {
        // The option applies to all routed services. If this stack has none, it is probably meant for those of other
        // stacks, whose networks aren't checked here.
        let has_router = |other| labels_of(other, stack).is_some_and(|it| it.router().is_some());
        let mut routed = stack
            .services
            .iter()
            .filter(|&other| has_router(other) && !is_traefik(other))
            .peekable();
        return routed.peek().is_some() && routed.all(|it| has_one_network(it));
    }

    let proxies = PeerService::find(stack, ProxyKind::Traefik);
    // Traefik must be on the service's network. If no Traefik is known, assume so for a network that the label calls by
    // its key, or that is external.
    let is_shared = if proxies.is_empty() {
        key == wanted || network(stack, key).is_some_and(|it| is_true(&it.external))
    } else {
        proxies.iter().any(|it| it.may_be_on(key, stack))
    };
    has_one_network(service) && is_shared
}
