//! Finds a router with a login or an address filter whose requests reach the same server through an open router.

use crate::behavior::calls::config::traefik::tree::TraefikNode;
use crate::behavior::calls::route::{Presence, Route};
use crate::behavior::message_format::backticked;
use crate::behavior::traefik::fault::{FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::implicit_defaults::service_of;
use crate::behavior::traefik::labels::{TraefikProtocol, TraefikSection};
use crate::behavior::traefik::shadow::Router;
use crate::behavior::traefik::view::ProxyView;

/// The names, without separators, that leave no doubt that a middleware which was not read is a login.
const LOGINS: [&str; 9] = [
    "auth",
    "authelia",
    "authentik",
    "basicauth",
    "forwardauth",
    "keycloak",
    "oauth",
    "oidc",
    "sso",
];

/// The names, without separators, that mark an unread middleware as an IP address filter.
const FILTERS: [&str; 4] = ["allowlist", "ipallowlist", "ipwhitelist", "whitelist"];

/// Returns a fault if the login or IP address filter of the router `guarded` has no effect, because one of the `others`
/// has a higher priority, and passes the same requests to the same server without protection.
pub(super) fn check<'a>(
    guarded: &Router<'a>,
    others: impl Iterator<Item = &'a Router<'a>>,
    view: &ProxyView,
) -> Option<TraefikFault> {
    let mut higher: Vec<_> =
        others.filter(|it| it.rank() > guarded.rank() && it.covers_rule(guarded)).collect();
    if higher.is_empty() {
        return None;
    }
    let route = first_route(guarded, view)?;
    // A middleware whose definition wasn't found counts if its name leaves no doubt, as `basic-auth` does.
    let has_login = route.login == Presence::Yes || names_middleware(guarded, &LOGINS, view);
    let has_filter = route.filter == Presence::Yes || names_middleware(guarded, &FILTERS, view);
    // A `ClientIP` in the rule counts as a filter too. But it only selects requests, and turns none away.
    let rejects_clients = has_filter && !route.requests.has_client_filter;
    if !has_login && !rejects_clients {
        return None;
    }
    let protection = if has_login { "login" } else { "IP address filter" };

    // Routers only compete on the same entry point, and if both or neither use TLS.
    higher.retain(|it| shares_entry_point(it, guarded, view));
    let rivals = higher.into_iter().filter_map(|it| Some((it, first_route(it, view)?)));
    let rivals = rivals.filter(|(_, it)| (it.tls == Presence::Yes) == (route.tls == Presence::Yes));
    let (winner, winning_route) = rivals.max_by_key(|(it, _)| it.rank())?;
    // A middleware that we can't read may protect the winner, and another server may need no protection.
    if !is_open(&winning_route)
        || has_unread_middleware(winner, view)
        || !has_same_server(winner, guarded)
    {
        return None;
    }

    let open = backticked(winner.definition.object.name());
    let name = backticked(guarded.definition.object.name());
    let message = format!(
        "Traefik gives all requests of the router {name} to {open}, which has no {protection}"
    );
    let effect =
        FaultEffect::Other("By default, the priority of a router is the length of its rule.");
    let mut fault =
        TraefikFault::new(FaultTopic::Conflict, effect, guarded.definition.object.at(), message)
            .help(format!("give {name} a `priority` above {}", winner.rank()));
    // A finding can only point at a router of the checked stack, for which `stack` is `None`.
    if winner.entry.stack.is_none() {
        fault.related =
            Some((winner.definition.object.at().place.span, "the open router".to_owned()));
    }
    Some(fault.of(&guarded.entry.service))
}

/// Returns one route of a router. All of them have the same middlewares.
fn first_route(router: &Router, view: &ProxyView) -> Option<Route> {
    view.routes_of(router.definition, &view.parts(router.definition), "").into_iter().next()
}

fn is_open(route: &Route) -> bool {
    route.login == Presence::No
        && route.filter == Presence::No
        && !route.is_redirection
        && !route.may_lead_away
}

/// Whether a router has a middleware that was not found, and whose whole name is one of `names`. A part proves nothing,
/// as in `chain-no-auth` and `author-headers`.
fn names_middleware(router: &Router, names: &[&str], view: &ProxyView) -> bool {
    let parts = view.parts(router.definition);
    let mut unread = parts.unknown.iter().filter(|it| it.section == TraefikSection::Middlewares);
    unread.any(|it| {
        let name = it.name.split('@').next().unwrap_or_default();
        let name = name.to_ascii_lowercase().replace(['-', '_'], "");
        names.contains(&name.trim_start_matches("chain").trim_start_matches("middlewares"))
    })
}

/// Whether a router has a plugin or a middleware that was not found. Either can protect it, whatever its name.
fn has_unread_middleware(router: &Router, view: &ProxyView) -> bool {
    let parts = view.parts(router.definition);
    parts.unknown.iter().any(|it| it.section == TraefikSection::Middlewares)
        || parts.middlewares().any(|it| it.is("plugin"))
}

/// Whether two routers certainly listen on one entry point that doesn't only redirect.
fn shares_entry_point(one: &Router, other: &Router, view: &ProxyView) -> bool {
    let Some(proxy) = view.proxy().filter(|it| !it.is_open) else {
        return one.entry_points == other.entry_points
            || one.entry_points.iter().any(|it| other.entry_points.contains(it));
    };
    let [own, others] = [one, other].map(|it| proxy.entry_points_of(it.definition.object));
    let mut shared = own.iter().filter(|point| others.iter().any(|it| it.name == point.name));
    shared.any(|point| point.options.is_none_or(|it| !it.has("http.redirections")))
}

/// Whether two routers lead to one Traefik service, or to the same port of the same tasks.
fn has_same_server(one: &Router, other: &Router) -> bool {
    let is_same_entry = std::ptr::eq(one.entry, other.entry);
    match (service_name(one), service_name(other)) {
        (Some(name), Some(others)) if name == others => true,
        // Traefik makes up one service for labels that define none.
        (None, None) => is_same_entry,
        _ => is_same_entry && port(one).is_some() && port(one) == port(other),
    }
}

fn service_name<'a>(router: &Router<'a>) -> Option<&'a str> {
    let name = service_of(router.definition.object, Some(&router.entry.labels))?;
    Some(name.trim_end_matches("@swarm").trim_end_matches("@docker"))
}

fn port<'a>(router: &Router<'a>) -> Option<&'a str> {
    let mut services =
        router.entry.labels.of_protocol(TraefikProtocol::Http, TraefikSection::Services);
    let service = services.find(|it| Some(it.name()) == service_name(router))?;
    service.node.get("loadbalancer.server.port").map(TraefikNode::written)
}
