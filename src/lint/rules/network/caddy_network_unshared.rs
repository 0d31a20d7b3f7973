//! Detects a service that has Caddy labels but doesn't share a network with Caddy.
//!
//! ## Why
//!
//! `caddy-docker-proxy` replaces `{{upstreams}}` with the service's addresses on Caddy's own networks, or on the
//! networks listed in `CADDY_INGRESS_NETWORKS`. If the service isn't on any of those networks, Caddy has nowhere to
//! send requests, and they fail with status 503.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   caddy:
//!     image: lucaslorentz/caddy-docker-proxy:2.10
//!     networks: [edge]
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         caddy: shop.example.org
//!         caddy.reverse_proxy: "{{upstreams 80}}"
//! networks:
//!   edge: {external: true}
//! ```
//!
//! ## Fix
//!
//! Add `web` to the `edge` network, which Caddy uses:
//!
//! ```yaml good
//! services:
//!   caddy:
//!     image: lucaslorentz/caddy-docker-proxy:2.10
//!     networks: [edge]
//!   web:
//!     image: example/shop:4.2
//!     networks: [edge]
//!     deploy:
//!       labels:
//!         caddy: shop.example.org
//!         caddy.reverse_proxy: "{{upstreams 80}}"
//! networks:
//!   edge: {external: true}
//! ```
//!
//! In `CADDY_INGRESS_NETWORKS`, write the full name of a network, such as `shop_edge`.
//!
//! ## Source
//!
//! Reported in lucaslorentz/caddy-docker-proxy#228.

use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::networks::{DEFAULT_NETWORK, SwarmName, has_key, swarm_name};
use crate::behavior::execution;
use crate::behavior::message_format::{backticked, backticked_sorted_list};
use crate::behavior::proxy_networks::{PeerService, ProxyKind, described_name, is_called};
use crate::behavior::services::{
    attached_network_keys, backticked_name, known_env_value, service_report_location,
};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::caddy::{is_label, proxies};

pub(crate) const RULE: Rule = Rule {
    id: "caddy-network-unshared",
    summary: "Caddy and the service do not share a network",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Service(check), Check::Service(check_short_names)]),
    absence: Absence::Common,
    ..Rule::DEFAULT
};

const INGRESS_VARIABLE: &str = "CADDY_INGRESS_NETWORKS";

/// Reports a service whose label asks Caddy to proxy to `{{upstreams}}`, although Caddy uses none of its networks.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let labels = || service.deploy.iter().flat_map(|it| &it.labels);
    let Some(label) =
        labels().find(|it| is_label(&it.name.value) && it.value.value.contains("upstreams"))
    else {
        return;
    };
    // This label replaces the networks of Caddy.
    if labels().any(|it| it.name.value == "caddy_ingress_network") {
        return;
    }

    let proxies = proxies(stack);
    let Some(&proxy) = proxies.first() else { return };
    if proxies.iter().any(|it| may_reach(*it, service, stack)) {
        return;
    }

    // The two may share a network after all, which `CADDY_INGRESS_NETWORKS` calls by a short name such as `edge`
    // instead of `shop_edge`. That name is then what needs to change.
    let is_shared = |it: &ShortName| service.is_on_network(it.key);
    match (short_names(proxy, stack).into_iter().find(is_shared), proxy) {
        // For a Caddy in this stack, `check_short_names` reports it once, for all services.
        (Some(_), PeerService::Own(_)) => {}
        (Some(short), PeerService::Neighbor(_)) => short.report(label.value.place, stack, context),
        (None, _) => report(service, &label.value, proxy, stack, context),
    }
}

/// Reports the ingress networks of a Caddy in this stack that are named by their keys.
fn check_short_names(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if !ProxyKind::Caddy.runs_in(service) {
        return;
    }
    let place = known_env_value(service, INGRESS_VARIABLE)
        .map_or_else(|| service_report_location(service), |it| it.place);
    for short in short_names(PeerService::Own(service), stack) {
        short.report(place, stack, context);
    }
}

/// An ingress network that Caddy cannot find, because Docker knows it under another name than its stack file does.
struct ShortName<'a> {
    written: String,
    /// The key of the network in the stack that is checked.
    key: &'a str,
}

impl ShortName<'_> {
    fn report(&self, place: ValueLocation, stack: &Stack, context: &mut RuleContext) {
        let written = backticked(&self.written);
        let message = format!(
            "Caddy will not find its ingress network {written}, because that is not the network's full name"
        );
        let full_name = described_name(self.key, stack);
        context
            .report(place, message)
            .help(format!("replace {written} with {full_name} in Caddy's ingress networks"));
    }
}

/// Returns the entries of Caddy's `CADDY_INGRESS_NETWORKS` or `--ingress-networks` that it won't find, because they
/// have a network's key in the stack file (`edge`) instead of its name in the swarm (`shop_edge`). Only the networks
/// that `stack` has count.
fn short_names<'a>(proxy: PeerService, stack: &'a Stack) -> Vec<ShortName<'a>> {
    let declared = stack.networks.iter().map(|it| it.name.as_str()).chain([DEFAULT_NETWORK]);
    let shared: Vec<_> = declared.filter(|it| proxy.is_on(it, stack)).collect();

    let short_name = |written: String| {
        let is_found = shared.iter().any(|key| is_called(key, &written, stack));
        // Caddy finds a full name. A wrong name is only a short one if it is a key in the proxy's own `networks`.
        if is_found || !proxy.service().is_on_network(&written) {
            return None;
        }
        // Find the key that `stack` has for this network.
        let key = shared.iter().find(|key| match (proxy, swarm_name(key, stack)) {
            (PeerService::Own(_), _) => **key == written,
            // The proxy's key belongs to another stack. This one knows the network only by its full name, such as
            // `proxy_edge`, so that name has to be known.
            (PeerService::Neighbor(_), SwarmName::Exact(name)) => has_key(name, &written),
            (PeerService::Neighbor(_), _) => false,
        })?;
        Some(ShortName { written, key })
    };
    ingress_networks(proxy).into_iter().filter_map(short_name).collect()
}

fn may_reach(proxy: PeerService, service: &Named<Service>, stack: &Stack) -> bool {
    let ingress = ingress_networks(proxy);
    attached_network_keys(service).iter().any(|key| {
        proxy.may_be_on(key, stack)
            && (ingress.is_empty() || ingress.iter().any(|it| is_called(key, it, stack)))
    })
}

/// Reports a service with a Caddy `label` that `proxy` can't reach. The help names the networks that the proxy is
/// configured to use, or else all that it is on.
fn report(
    service: &Named<Service>,
    label: &Text,
    proxy: PeerService,
    stack: &Stack,
    context: &mut RuleContext,
) {
    let name = backticked_name(service);
    let ingress = ingress_networks(proxy);
    let names = if ingress.is_empty() {
        proxy.network_names()
    } else {
        ingress.iter().map(String::as_str).collect()
    };
    let networks = backticked_sorted_list(names);
    let help = Help::naming(&name, |it| {
        if networks.is_empty() {
            format!("add {it} and Caddy to the same external network")
        } else {
            format!("add {it} to a network that Caddy uses: {networks}")
        }
    });

    let message = format!("Caddy cannot connect to {name}, because they do not share a network");
    context
        .report(context.known_part(label.place, "upstreams"), message)
        .help(SuggestedAction::JoinNetwork { service, call: None, stack }.help_with_caveats(help));
}

/// The names in `CADDY_INGRESS_NETWORKS` or `--ingress-networks`. Empty if Caddy uses all its networks.
fn ingress_networks(proxy: PeerService<'_>) -> Vec<String> {
    let words = execution::command_words(proxy.service());
    let list = known_env_value(proxy.service(), INGRESS_VARIABLE).map(|it| it.value.as_str());
    list.or(ingress_option(&words))
        .into_iter()
        .flat_map(|it| it.split(','))
        .map(str::trim)
        .filter(|it| !it.is_empty())
        .map(str::to_owned)
        .collect()
}

/// Returns the value of `--ingress-networks`, if it is known.
fn ingress_option(words: &[Text]) -> Option<&str> {
    let mut words = words.iter();
    let (option, rest) = words.find_map(|word| {
        Some((word, word.value.trim_start_matches('-').strip_prefix("ingress-networks")?))
    })?;

    let (word, list) = match rest.strip_prefix('=') {
        Some(list) => (option, list),
        None => words.next().map(|next| (next, next.as_str()))?,
    };
    (!word.place.is_unset() && !word.contains('$')).then_some(list)
}
