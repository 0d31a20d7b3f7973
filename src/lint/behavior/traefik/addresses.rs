//! Compares two lists of routes, address by address. A loss needs two known sides.

use std::collections::{BTreeMap, BTreeSet};

use crate::behavior::calls::config::traefik::tree::may_be_equal;
use crate::behavior::calls::route::{Presence, Route, RouteChange, RouteEvent};
use crate::behavior::traefik::route_change::public_name;

type Addresses<'a> = BTreeMap<String, Vec<&'a Route>>;

/// Groups routes by their addresses, such as `example.com/api`. The letter case of the host doesn't matter.
fn by_address(routes: &[Route]) -> Addresses<'_> {
    let mut all = Addresses::new();
    for route in routes {
        let (host, path) =
            route.address.split_at(route.address.find('/').unwrap_or(route.address.len()));
        // A variable can have another value in each stack, so the host `${HOST}` becomes `${shop:host}` in the key.
        let stack = route.owner.as_ref().map_or("", |it| &it.stack);
        let host = host.replace("${", &format!("${{{stack}:"));
        all.entry(host.to_ascii_lowercase() + path).or_default().push(route);
    }

    // An address often has one router that serves it, and one that only redirects to HTTPS. The latter would look like
    // a route without login or TLS, so it is kept only if nothing else answers.
    for routes in all.values_mut().filter(|routes| !routes.iter().all(|route| route.is_redirection))
    {
        routes.retain(|it| !it.is_redirection);
    }
    all
}

/// Returns the routes of the longest shorter path that matches all requests for an address.
fn fallback<'a, 'r>(address: &str, all: &'a Addresses<'r>) -> Option<&'a Vec<&'r Route>> {
    // TCP and UDP have no paths.
    if address.contains("://") {
        return None;
    }

    let lengths = (address.find('/')?..address.len()).rev();
    let mut shorter = lengths.filter_map(|it| all.get(address.get(..it)?));
    shorter.find(|routes| routes.iter().any(|route| !route.requests.has_condition))
}

fn targets(routes: &[&Route]) -> BTreeSet<String> {
    routes.iter().map(|it| it.target.clone()).collect()
}

impl RouteChange {
    /// Describes what certainly happens to `route`, given the routes for its address on both sides.
    pub(super) fn new(
        change: RouteEvent,
        route: &Route,
        before: &[&Route],
        after: &[&Route],
    ) -> Self {
        Self {
            address: route.address.clone(),
            change,
            certain: true,
            old_services: targets(before),
            new_services: targets(after),
            route: route.clone(),
            cause: None,
            closed_port: None,
            name: public_name(route),
            faults: BTreeSet::new(),
            is_explained: false,
        }
    }
}

/// Returns what happens to each address if the routes `after` replace those `before`.
///
/// Routes are paired by address, so renaming a router is no change. An address can go away, move to another service
/// or appear. One that stays can still lose something, such as its login.
pub(super) fn compare(before: &[Route], after: &[Route]) -> Vec<RouteChange> {
    let old = by_address(before);
    let new = by_address(after);
    let added: Vec<_> = new
        .iter()
        .filter(|(address, _)| !old.contains_key(*address))
        .map(|(_, routes)| routes)
        .collect();

    let mut changes = Vec::new();
    // The addresses and target services of the new routes that just continue an old one.
    let mut continued = BTreeSet::new();
    for (address, before) in &old {
        // Find the routes that now get its requests. They have the same address, one that a variable may make the same,
        // or a shorter path, such as `example.com/` for `example.com/api`.
        let respelled = || added.iter().copied().find(|it| may_be_respelled(before, it));
        let after = new.get(address).or_else(respelled).or_else(|| fallback(address, &new));
        // A redirection to HTTPS that is merely left over doesn't count as serving the address.
        let after = after.filter(|it| still_answer(before, it)).map_or(&[][..], Vec::as_slice);

        if targets(before) == targets(after) {
            // The same services answer, so the address stays.
            continued.extend(after.iter().map(|it| (&it.address, &it.target)));
        } else if before[0].is_redirection && before[0].requests.host.is_none() {
            // This route only redirected requests for any host to HTTPS. It served no site, so its loss isn't listed.
            continue;
        } else if after.is_empty() || !new.contains_key(address) {
            // `example.com/api` also counts as gone if another service at `example.com` now gets its requests.
            changes.push(RouteChange::new(RouteEvent::Goes, before[0], before, after));
            continue;
        } else {
            // Other services answer at exactly this address.
            changes.push(RouteChange::new(RouteEvent::Moves, before[0], before, after));
        }
        // The address is still served, but may have lost its login, its filter or TLS.
        changes.extend(losses(before, after));
    }

    // A route that is new or has a new target may reach a service without the login that all its old routes had.
    let other_routes =
        new.values().flatten().filter(|it| !continued.contains(&(&it.address, &it.target)));
    add_bypassed_logins(before, other_routes.copied(), &mut changes);

    for after in added {
        // A new address is certain if Traefik is known to read at least one of its routers.
        let certain = after.iter().any(|it| it.presence == Presence::Yes);
        changes.push(RouteChange {
            certain,
            ..RouteChange::new(RouteEvent::Appears, after[0], &[], after)
        });
    }
    changes
}

/// Whether an address that seems to go away and one that seems to be new may really be the same, so that no route is
/// lost. `before` and `after` are their routes, which must lead to the same services.
fn may_be_respelled(before: &[&Route], after: &[&Route]) -> bool {
    fn variables(route: &Route) -> BTreeSet<&str> {
        route.address.split("${").skip(1).filter_map(|it| it.split('}').next()).collect()
    }

    let old = before[0];
    let new = after[0];
    // An address such as `tcp://*:5432` has the port of its entry point, which only the proxy's settings give. So an
    // unchanged router gets another address if its proxy is known on only one side.
    let lacks_port = old.proxy.is_some() != new.proxy.is_some()
        && old.address.contains("://")
        && old.router == new.router
        && old.rule == new.rule;
    // A variable can hide the whole rule, or a part of the address: `${HOST}/api` may be `example.com/api`.
    let has_unknown_rule = old.has_unknown_rule || new.has_unknown_rule;
    let differs_in_variables =
        || may_be_equal(&old.address, &new.address) && variables(old) != variables(new);
    let may_be_same = lacks_port || has_unknown_rule || differs_in_variables();

    may_be_same && targets(before) == targets(after)
}

/// Whether the routes `after` a change may serve what those `before` it did. A redirection that is left over does not.
fn still_answer(before: &[&Route], after: &[&Route]) -> bool {
    if before[0].is_redirection || !after[0].is_redirection {
        return true;
    }

    // A router that gains a redirection passes on what arrives by HTTPS, unless it is known to get only HTTP.
    after.iter().any(|new| new.ports != [80] && before.iter().any(|old| old.router == new.router))
}

/// Returns what an address that still has routes loses in a change, such as its login, its IP address filter or TLS.
fn losses(before: &[&Route], after: &[&Route]) -> Vec<RouteChange> {
    // One router is enough to serve an address or to give it TLS, so the best one counts. For a login or a filter, the
    // weakest counts, because one router is enough to get around it.
    let best = |read: fn(&&Route) -> Presence| [before, after].map(|it| it.iter().map(read).max());
    let compared = [
        // `presence` drops if it becomes uncertain whether Traefik reads the router.
        (RouteEvent::Goes, best(|it| it.presence)),
        (RouteEvent::LosesLogin, weakest_guards(before, after, |it| it.login)),
        (RouteEvent::LosesAddressFilter, weakest_guards(before, after, |it| it.filter)),
        (RouteEvent::LosesTls, best(|it| it.tls)),
    ];

    let mut losses = Vec::new();
    for (event, [had, has]) in compared {
        // `Presence` is ordered `No`, `Maybe`, `Yes`.
        if has < had {
            let certain = ![had, has].contains(&Some(Presence::Maybe));
            losses
                .push(RouteChange { certain, ..RouteChange::new(event, before[0], before, after) });
        }
    }
    losses
}

/// Returns how well a guard protects an address before and after a change. Both are `None` if a variable hides either.
fn weakest_guards(
    before: &[&Route],
    after: &[&Route],
    guard: fn(&Route) -> Presence,
) -> [Option<Presence>; 2] {
    let is_old = |variable| before.iter().any(|it| it.unknown_middlewares.contains(variable));
    let becomes_unknown = !after.iter().flat_map(|it| &it.unknown_middlewares).all(is_old);
    let was_unknown =
        before.iter().all(|it| guard(it) < Presence::Yes && !it.unknown_middlewares.is_empty());
    if becomes_unknown || was_unknown {
        return [None, None];
    }

    // A router without the guard may be for another entry point, so each that loses it counts too.
    for old in before {
        let same = after.iter().find(|it| it.router == old.router && it.proxy == old.proxy);
        if let Some(new) = same.filter(|it| guard(it) < guard(old)) {
            return [Some(guard(old)), Some(guard(new))];
        }
    }
    [before, after].map(|routes| routes.iter().copied().map(guard).min())
}

/// Reports a lost login if a new route exposes a service without one, although all its routes `before` the change had
/// one. `further` are the routes that are new, or that lead to another service.
fn add_bypassed_logins<'a>(
    before: &[Route],
    further: impl Iterator<Item = &'a Route>,
    changes: &mut Vec<RouteChange>,
) {
    // The weakest login among the old routes of each service. Assume that a redirection doesn't reach the service.
    let mut logins: BTreeMap<&str, Presence> = BTreeMap::new();
    for route in before.iter().filter(|it| !it.is_redirection) {
        // Don't assume a login just because a variable stands for one of the middlewares.
        let is_known = route.login == Presence::Yes || route.unknown_middlewares.is_empty();
        let login = if is_known { route.login } else { Presence::No };
        logins.entry(&route.target).and_modify(|it| *it = login.min(*it)).or_insert(login);
    }

    let reported = changes.iter().filter(|it| it.change == RouteEvent::LosesLogin);
    let mut reported: BTreeSet<_> = reported.map(|it| it.address.clone()).collect();
    // A route for only some requests, such as `/health`, may be open on purpose.
    for route in further.filter(|it| it.login == Presence::No && serves_whole_host(it)) {
        let had = logins.get(route.target.as_str()).copied().unwrap_or(Presence::No);
        if had > Presence::No && reported.insert(route.address.clone()) {
            let change = RouteChange::new(RouteEvent::LosesLogin, route, &[], &[route]);
            changes.push(RouteChange { certain: had == Presence::Yes, ..change });
        }
    }
}

/// Whether a route is known to pass all HTTP requests for a host to its service.
fn serves_whole_host(route: &Route) -> bool {
    let is_narrow =
        route.requests.has_condition || route.address.trim_end_matches('/').contains('/');
    !(is_narrow || route.has_unknown_rule || route.is_redirection || route.may_lead_away)
}
