//! Detects a proxy that filters clients by IP address, although the routing mesh hides their addresses.
//!
//! ## Why
//!
//! The routing mesh replaces each client's address with an address from the ingress network, such as 10.0.0.2. An
//! allow list therefore blocks every client, or admits every client if it includes a range such as `10.0.0.0/8`.
//!
//! ## Example
//!
//! nginx should only admit clients from `203.0.113.0/24`. Port 80 is published through the routing mesh, which is the
//! default, so nginx rejects everyone.
//!
//! ```nginx site.conf
//! server {
//!   allow 203.0.113.0/24;
//!   deny all;
//! }
//! ```
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: nginx:1.27
//!     ports: ["80:80"]
//!     configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
//! configs:
//!   site: {file: ./site.conf}
//! ```
//!
//! ## Fix
//!
//! Publish the port with `mode: host` to bypass the routing mesh. The port is then only open on nodes that run the
//! proxy, so run it on every node that clients connect to:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: nginx:1.27
//!     ports: [{target: 80, published: 80, mode: host}]
//!     configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
//!     deploy: {mode: global}
//! configs:
//!   site: {file: ./site.conf}
//! ```
//!
//! ## Details
//!
//! The rule checks nginx's `allow` and `deny`, Traefik's allow lists, Caddy's `remote_ip` and `client_ip`, and
//! `src` in `haproxy.cfg`. A proxy isn't reported if it gets the client's address from a header or the PROXY
//! protocol.
//!
//! ## Source
//!
//! moby/moby#25526.

mod filters;

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Port;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::proxy_networks::{PeerService, ProxyKind};
use crate::behavior::services::backticked_name;
use crate::behavior::traefik::traefik_routing_table;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::network::address_filter_behind_mesh::filters::{AddressFilter, MatchedClients};
use crate::rules::network::mesh::mesh_ports;
use crate::rules::shared::caddy;

pub(crate) const RULE: Rule = Rule {
    id: "address-filter-behind-mesh",
    summary: "proxy filters by addresses that the routing mesh hides",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// The ports of the dashboard of Traefik and of the admin API of Caddy.
const ADMIN_PORTS: &[u32] = &[2019, 8080];

/// Returns the IP filters in the stack's Traefik and Caddy labels, each with the proxy that applies them.
///
/// A proxy of this stack is preferred to those of other stacks. If that leaves several of one kind, their labels are
/// skipped, because the findings depend on the ports of the one that applies them.
fn label_filters(stack: &Stack) -> Vec<(PeerService<'_>, Vec<AddressFilter<'_>>)> {
    let mut of_labels = Vec::new();
    if let [proxy] = PeerService::find(stack, ProxyKind::Traefik)[..] {
        of_labels.extend(
            traefik_routing_table(stack)
                .views
                .first()
                .map(|it| (proxy, filters::of_traefik_labels(it))),
        );
    }
    if let [proxy] = caddy::proxies(stack)[..] {
        of_labels.push((proxy, filters::of_caddy_labels(stack)));
    }
    of_labels
}

/// Reports the proxies that filter clients by IP address, although the routing mesh replaces each client's address
/// with its own. A proxy gets one finding, even if it has filters in both labels and files.
fn check(stack: &Stack, context: &mut RuleContext) {
    let proxies = stack.services.iter().filter(|it| mesh_ports(it).next().is_some());
    let file_filters = proxies.map(|proxy| {
        let mut filters = filters::of_files(proxy, stack);
        filters.extend(filters::of_traefik_files(proxy, stack));
        (PeerService::Own(proxy), filters)
    });

    let mut reported: Vec<&Named<Service>> = Vec::new();
    for (proxy, filters) in label_filters(stack).into_iter().chain(file_filters) {
        let service = proxy.service();
        let behind_mesh = filters.iter().filter_map(|it| Some((it, entrance(service, it)?)));
        // A filter that lets everyone in is worse, and harder to notice.
        let Some((filter, port)) =
            behind_mesh.min_by_key(|(filter, _)| filter.matches != MatchedClients::Everyone)
        else {
            continue;
        };

        if reported.iter().any(|it| std::ptr::eq(*it, service)) {
            continue;
        }
        // The filter can work if the proxy's files make it take the client's address from a header or the PROXY
        // protocol. That is only checked for a proxy of this stack, whose files are at hand.
        if matches!(proxy, PeerService::Neighbor(_)) || !filters::has_real_addresses(service, stack)
        {
            reported.push(service);
            report(proxy, filter, port, context);
        }
    }
}

/// Returns a port in the routing mesh through which requests reach a filter.
fn entrance<'a>(proxy: &'a Service, filter: &AddressFilter) -> Option<&'a Port> {
    let is_all_in_mesh =
        proxy.ports.iter().all(|port| port.mode.as_ref().is_none_or(|it| it.value == "ingress"));
    let leads_there = |(port, target): &(&Port, u32)| match &filter.ports[..] {
        [] => {
            let is_web = |it: u32| matches!(it, 80 | 443);
            is_web(*target)
                || port.published.as_ref().is_some_and(|it| is_web(it.value))
                || (is_all_in_mesh && !ADMIN_PORTS.contains(target))
        }
        ports => ports.contains(target),
    };
    mesh_ports(proxy).find(leads_there).map(|(port, _)| port)
}

/// Reports an IP address `filter` of a `proxy` whose clients come through a `port` in the routing mesh.
///
/// The mesh replaces each client's address with one of the ingress network, such as 10.0.0.2. A filter for `10.0.0.0/8`
/// then matches everyone, and one for a public range matches nobody.
fn report(proxy: PeerService, filter: &AddressFilter, port: &Port, context: &mut RuleContext) {
    let name = backticked_name(proxy.service());
    let message = match filter.matches {
        MatchedClients::Everyone => {
            format!("behind the routing mesh, the IP address filter of {name} matches every client")
        }
        MatchedClients::Nobody => {
            format!("behind the routing mesh, the IP address filter of {name} matches no client")
        }
    };

    // The port is what has to change, but that of a proxy in another stack is not in these files.
    let finding = match proxy {
        PeerService::Own(service) => {
            let finding = context.report(port.place, message);
            finding.service = Some(service.name.value.clone());
            finding.related(filter.place.span, "the filter")
        }
        PeerService::Neighbor(_) => context.report(filter.place, message),
    };
    if let Some((file, line)) = filter.line {
        finding.note(format!("The filter is in line {line} of `{file}`."));
    }

    let has_replicas = proxy.service().deploy.iter().any(|it| it.replicas.is_some());
    let global_advice =
        if has_replicas { "; for all nodes, replace `replicas` with `mode: global`" } else { "" };
    finding.note("Every client has an address of the ingress network, such as 10.0.0.2.").help(
        SuggestedAction::UseHostPorts(proxy.service()).help_with_caveats(format!(
            "publish the ports of {name} with `mode: host`, on each node that clients use{global_advice}"
        )),
    );
}
