//! Compares the addresses that Traefik serves before and after a deploy.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;
use swarm_plan_core::plan::diff::{self, Diff, Object, Outcome};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::derived::Derived;
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;

use crate::rules::traefik::labels::is_label;
use crate::rules::traefik::route::{Presence, Route, State, around_deploy};

/// What happens to an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum RouteEvent {
    Goes,
    LosesLogin,
    LosesAddressFilter,
    LosesTls,
    Moves,
    Appears,
}

/// A change of an address that Traefik serves.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct RouteChange {
    /// The host and the path, such as `shop.example.org/api`, or `tcp://*:5432`. `*` is any host.
    pub address: String,
    pub change: RouteEvent,
    /// False if it depends on a proxy or a middleware that was not read.
    pub certain: bool,
    /// The services that answer before the deploy, by their names in the swarm.
    pub old_services: BTreeSet<String>,
    /// The services that answer after the deploy.
    pub new_services: BTreeSet<String>,
    /// The rule from which `address` is taken.
    #[serde(skip)]
    pub rule: String,
}

impl RouteChange {
    pub(crate) fn is_loss(&self) -> bool {
        self.change < RouteEvent::Moves
    }
}

/// Returns what a deploy of `stack` does to the routes, the losses first. `earlier` has the proxies of the old stack
/// files, if there are any. Empty if the deploy does not finish.
pub(crate) fn of_deploy(diff: &Diff, earlier: &Derived, stack: &Stack) -> Vec<RouteChange> {
    if !diff.succeeds() {
        return Vec::new();
    }
    let prefix = format!("{}_", diff.name);
    let running = diff.running.services.values().map(|it| &it.spec);
    let own = running.filter(|it| it.labels.get(NAMESPACE_LABEL).is_some_and(|it| it == diff.name));
    let own = own.filter(|it| it.labels.keys().any(|it| is_label(it))).filter_map(|spec| {
        let key = spec.name.strip_prefix(&prefix)?;
        let new = diff
            .specs
            .services
            .get(key)
            .filter(|_| spec.labels.values().any(|it| it.contains("sha256:")));
        Some((key, new.map_or_else(|| spec.labels.clone(), |it| diff::revealed(spec, it).labels)))
    });
    let own: Vec<_> = own.collect();
    let old = State { services: own.iter().map(|it| (it.0, &it.1)).collect(), routing: earlier };
    // A service that the files no longer have keeps its routes, unless the deploy removes it.
    let mut new = State { services: old.services.clone(), routing: &stack.surroundings.routing };
    let removed =
        diff.changes().filter(|it| it.object == Object::Service && it.outcome == Outcome::Delete);
    for key in removed.filter_map(|it| it.name.strip_prefix(&prefix)) {
        new.services.remove(key);
    }
    new.services.extend(diff.specs.services.iter().map(|it| (it.0.as_str(), &it.1.labels)));
    let [old, new] = around_deploy([&old, &new], diff.name, stack);
    compare(&by_address(&old), &by_address(&new))
}

type Addresses<'a> = BTreeMap<String, Vec<&'a Route>>;

/// Groups routes by their addresses. A redirection counts only where nothing else answers.
fn by_address(routes: &[Route]) -> Addresses<'_> {
    let mut all = Addresses::new();
    for route in routes {
        let (host, path) =
            route.address.split_at(route.address.find('/').unwrap_or(route.address.len()));
        all.entry(host.to_ascii_lowercase() + path).or_default().push(route);
    }
    for routes in all.values_mut().filter(|it| !it.iter().all(|it| it.is_redirection)) {
        routes.retain(|it| !it.is_redirection);
    }
    all
}

/// Returns the routes of the longest shorter path that matches all requests for an address.
fn fallback<'a, 'r>(address: &str, all: &'a Addresses<'r>) -> Option<&'a Vec<&'r Route>> {
    let lengths = (address.find('/').filter(|_| !address.contains("://"))?..address.len()).rev();
    let mut shorter = lengths.filter_map(|it| all.get(address.get(..it)?));
    shorter.find(|it| it.iter().any(|it| !it.requests.has_condition))
}

fn targets(routes: &[&Route]) -> BTreeSet<String> {
    routes.iter().map(|it| it.target.clone()).collect()
}

fn compare(old: &Addresses, new: &Addresses) -> Vec<RouteChange> {
    let mut changes = Vec::new();
    let mut add = |change, certain, before: &[&Route], after: &[&Route]| {
        changes.extend(before.iter().chain(after).next().map(|route| RouteChange {
            address: route.address.clone(),
            change,
            certain,
            old_services: targets(before),
            new_services: targets(after),
            rule: route.rule.clone(),
        }));
    };
    for (address, before) in old {
        let answers = |it: &&Vec<&Route>| !it[0].is_redirection || before[0].is_redirection;
        let after = new.get(address).or_else(|| fallback(address, new)).filter(answers);
        let after = after.map_or(&[][..], Vec::as_slice);
        if targets(before) != targets(after) {
            if after.is_empty() || !new.contains_key(address) {
                add(RouteEvent::Goes, true, before, after);
                continue;
            }
            add(RouteEvent::Moves, true, before, after);
        }
        // One router is enough to serve an address or to give it TLS, and one is enough to get around a guard.
        let best = |read: fn(&&Route) -> Presence| {
            [&before[..], after].map(|it| it.iter().map(read).max())
        };
        let worst = |read: fn(&&Route) -> Presence| {
            [&before[..], after].map(|it| it.iter().map(read).min())
        };
        for (event, [had, has]) in [
            (RouteEvent::Goes, best(|it| it.presence)),
            (RouteEvent::LosesLogin, worst(|it| it.login)),
            (RouteEvent::LosesAddressFilter, worst(|it| it.filter)),
            (RouteEvent::LosesTls, best(|it| it.tls)),
        ] {
            if has < had {
                add(event, ![had, has].contains(&Some(Presence::Maybe)), before, after);
            }
        }
    }
    for (_, after) in new.iter().filter(|it| !old.contains_key(it.0)) {
        add(RouteEvent::Appears, after.iter().any(|it| it.presence == Presence::Yes), &[], after);
    }
    changes.sort_by_key(|it| it.change);
    changes
}
