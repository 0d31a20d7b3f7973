//! Compares the addresses that Traefik serves before and after a deploy.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::image::has_role;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::plan::diff::{Diff, Object, Outcome};
use swarm_plan_core::secret;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::derived::DerivedCache;
use swarm_plan_core::stack::neighborhood::Neighborhood;
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::calls::ServiceId;
use crate::behavior::calls::route::RouteFault;
pub use crate::behavior::calls::route::{RouteChange, RouteEvent};
use crate::behavior::traefik::addresses;
use crate::behavior::traefik::proxy::is_traefik;
use crate::behavior::traefik::route::{Route, RoutingTable};
use crate::behavior::traefik::swarm_state::{RoutingService, RoutingState};

/// A part of a path with at least this many letters and digits in a row may be a token.
const TOKEN_LENGTH: usize = 16;

impl RouteChange {
    pub fn is_loss(&self) -> bool {
        self.change < RouteEvent::Moves
    }

    /// Keeps the secrets of an earlier state out of its name. Reports mask only those of today's files.
    pub fn hide(&mut self, hidden: &Redactions) {
        if hidden.values.iter().any(|it| !it.is_empty() && self.route.rule.contains(it)) {
            self.name_by_router();
        }
    }

    /// Hides the possible secrets of a running swarm in this change, by applying `mask` to the route's rule and to the
    /// path of its address. The host of the address stays readable.
    pub fn mask_running_values(&mut self, mask: impl Fn(&str) -> String) {
        // Unless it is new, the address may come from the swarm. `public_name` cuts off a path that may be a token.
        if self.change != RouteEvent::Appears && public_name(&self.route) != self.route.address {
            self.address = public_name(&self.route);
        }
        let rule = mask(&self.route.rule);
        // The path comes from the rule, so it has no secret if the rule has none.
        if rule == self.route.rule {
            return;
        }

        // The name of the change could repeat what is masked, so use the router's name instead.
        self.name_by_router();
        self.route.rule = rule;
        self.route.requests.path = self.route.requests.path.as_deref().map(&mask);
        for address in [&mut self.address, &mut self.route.address] {
            if let Some((host, path)) = address.split_once('/') {
                *address = format!("{host}/{}", mask(path));
            }
        }
    }

    fn name_by_router(&mut self) {
        self.name = format!("{} (router)", self.route.router);
    }

    /// Returns the services on which the address depends.
    pub fn services(&self) -> impl Iterator<Item = &ServiceId> + Clone {
        let Route { owner, suppliers, proxy, .. } = &self.route;
        owner.iter().chain(suppliers).chain(proxy)
    }
}

/// Returns the address of a route without a path that may be a secret.
pub fn public_name(route: &Route) -> String {
    let is_token = |word: &str| {
        word.len() >= TOKEN_LENGTH && word.contains(|character: char| character.is_ascii_digit())
    };
    match route.address.split_once('/') {
        Some((host, path))
            if path.split(|it: char| !it.is_ascii_alphanumeric()).any(is_token)
                || !secret::shapes(&route.rule).is_empty() =>
        {
            format!("{host}/…")
        }
        _ => route.address.clone(),
    }
}

/// The other stacks of a change, which are deployed too.
#[derive(Debug)]
pub struct OtherStacks {
    /// What they were before.
    pub earlier: Neighborhood,
    /// The names of the stacks whose deploy removes the services that have left their files.
    pub pruned: BTreeSet<String>,
}

/// Returns what a deploy of `stack` does to the routes, by comparing the swarm's routing tables before and after it.
///
/// `earlier` has the proxies that the stack had before. `others` is given if the same change also covers
/// the other stacks of the swarm. Route changes that one of those causes are then left out, because they are reported
/// for that stack.
pub fn of_deploy(
    diff: &Diff,
    earlier: &DerivedCache,
    others: Option<&OtherStacks>,
    stack: &Stack,
) -> Vec<RouteChange> {
    if !may_change_routes(diff, stack) {
        return Vec::new();
    }

    // If the other stacks have changed too, the old side is built among their earlier versions.
    let neighbors = stack.neighborhood().all();
    let in_old_swarm = others.map(|it| &it.earlier).map(|neighbors| {
        let mut stack = stack.clone();
        stack.context.neighborhood = neighbors.clone().into();
        (stack, neighbors.all())
    });
    // `new.before` derives the old state from the running services. It also updates the labels in `new` from the specs,
    // so it is needed even if `in_old_swarm` then replaces its result.
    let mut new = RoutingState::of_files(stack, diff.name, &neighbors);
    let mut old = new.before(diff, earlier);
    if let Some((stack, neighbors)) = &in_old_swarm {
        old = RoutingState::of_files(stack, diff.name, neighbors).before(diff, earlier);
    }

    // Without `--prune`, a service that was removed from the files keeps running, with its labels.
    let prunes =
        diff.changes().any(|it| it.object == Object::Service && it.outcome == Outcome::Delete);
    let is_pruned = |name: &str| {
        if name == diff.name { prunes } else { others.is_some_and(|it| it.pruned.contains(name)) }
    };
    let mut changes = between(&old, new, &is_pruned);
    // If the swarm had no Traefik so far, no route was served, and none can be lost.
    if starts_first_proxy(diff, stack) {
        changes.retain(|change| !change.is_loss());
    }
    if others.is_some() {
        changes.retain(|change| change.cause.as_ref().is_none_or(|cause| cause.stack == diff.name));
    }

    // A mistake in a service can hide its labels, which would look like a lost route. So a failing deploy only
    // reports on the services that are accepted.
    let is_service_accepted = |key: &str| is_accepted(key, diff, stack);
    changes.retain(|it| diff.succeeds() || it.key_in(diff.name).is_some_and(is_service_accepted));
    changes
}

/// Whether a deploy creates the first Traefik of a real swarm. No route has been served so far, so none can lose anything.
fn starts_first_proxy(diff: &Diff, stack: &Stack) -> bool {
    let runs = |key: &str| diff.running.services.contains_key(&Namespace(diff.name).qualify(key));
    let mut own = stack.services.iter().filter(|it| is_traefik(it)).peekable();
    let mut images =
        diff.running.services.values().map(|it| &it.spec.task_template.container_spec.image);

    diff.running.is_real_swarm()
        && own.peek().is_some()
        && own.all(|it| !runs(&it.name.value))
        && images.all(|it| !has_role(it, Role::Traefik))
}

/// Whether a deploy adds or removes a service, edits its labels or its mode, or includes Traefik itself.
fn may_change_routes(diff: &Diff, stack: &Stack) -> bool {
    let is_read = |path: &str| path.starts_with("Labels[") || path.starts_with("Mode");
    let mut services = diff.changes().filter(|it| it.object == Object::Service);
    let changes_service = services.any(|service| {
        matches!(service.outcome, Outcome::Create | Outcome::Delete)
            || service.fields.iter().any(|field| is_read(&field.path))
    });
    changes_service || stack.services.iter().any(|it| is_traefik(it))
}

/// Whether the service with this key has a spec, and nothing that Docker refuses.
fn is_accepted(key: &str, diff: &Diff, stack: &Stack) -> bool {
    let mut refusals = stack.problems.iter().filter(|it| it.refusal.is_some());
    diff.specs.services.contains_key(key) && !refusals.any(|it| it.service.as_deref() == Some(key))
}

/// Compares the routing tables of two states of a swarm, and returns the losses first. `is_pruned` says for the name
/// of a stack whether its deploy removes the services that have left its files.
pub fn between<'a>(
    old: &RoutingState<'a>,
    mut new: RoutingState<'a>,
    is_pruned: &dyn Fn(&str) -> bool,
) -> Vec<RouteChange> {
    new.keep_running(old, is_pruned);
    let mut comparison = Comparison::new(old, &new);
    // A stack that is not deployed must not hide the loss of an address that it also has.
    comparison.drop_strangers();

    let mut changes = addresses::compare(&comparison.before.routes, &comparison.after.routes);
    // Find the cause of each change, and drop the losses whose route may just have gone out of our sight.
    changes.retain_mut(|change| comparison.explain(change));
    comparison.add_closed_ports(&mut changes);

    changes.sort_by_key(|it| it.change);
    changes
}

/// Two states of a swarm with their routing tables.
struct Comparison<'s, 'a> {
    old: &'s RoutingState<'a>,
    new: &'s RoutingState<'a>,
    before: RoutingTable,
    after: RoutingTable,
    /// Whether no proxy is left, although the service of one still exists.
    was_replaced: bool,
}

impl<'s, 'a> Comparison<'s, 'a> {
    /// Builds the routing tables of a swarm before and after a change, without the routes that would falsify their
    /// comparison.
    fn new(old: &'s RoutingState<'a>, new: &'s RoutingState<'a>) -> Self {
        // If no known Traefik reads the labels of services, a table assumes one elsewhere, and has routes without a
        // `proxy`. That assumption is wrong for the old side if the change makes an existing Traefik read them.
        let starts_reading = !old.has_reader() && new.has_reader() && !old.proxies.is_empty();
        // It is wrong for the new side if the change removes the last reader. But if Traefik's service just gets
        // another image, that program may still serve the routes.
        let was_replaced = new.proxies.is_empty()
            && old.proxy_ids().iter().any(|it| new.services.contains_key(it));
        let stops_reading = old.has_reader() && !new.has_reader() && !was_replaced;

        let mut before = old.routing();
        if starts_reading {
            before.routes.retain(|it| it.proxy.is_some());
        }
        // A service that goes from `replicas: ${COUNT}` to 0 may have been stopped already, and then loses no route.
        before
            .routes
            .retain(|it| !it.owner.iter().chain(&it.proxy).any(|id| new.may_stay_stopped(id, old)));

        let mut after = new.routing();
        if stops_reading {
            after.routes.retain(|it| it.proxy.is_some());
        }
        Self { old, new, before, after, was_replaced }
    }

    /// Drops the routes that a stack which does not run has for an edited address. They must not hide its loss.
    fn drop_strangers(&mut self) {
        let Self { old, new, .. } = *self;
        let has_edited_owner = |route: &Route| route.owner.iter().any(|it| is_edited(it, old, new));
        let edited = self.before.routes.iter().filter(|it| has_edited_owner(it));
        let edited: BTreeSet<String> = edited.map(|it| it.address.clone()).collect();

        let is_stranger = |id: &ServiceId| {
            old.services.get(id).is_some_and(|it| it.is_absent) && !is_edited(id, old, new)
        };
        for routes in [&mut self.before.routes, &mut self.after.routes] {
            routes.retain(|it| !(edited.contains(&it.address) && it.owner.iter().any(is_stranger)));
        }
    }

    /// Sets `change.cause` to the service whose edit causes a route change, and `change.faults` to the new mistakes
    /// behind a loss. Returns whether the change is real and should be kept.
    ///
    /// It isn't if the route has only gone out of our sight. For example, if the proxy's file of routes moves to a
    /// volume, its routes are missing from the new table, but Traefik may still serve them.
    fn explain(&self, change: &mut RouteChange) -> bool {
        let Route { owner, suppliers, proxy, uses_file, .. } = &change.route;

        // The cause is the first edited service among those that have the router (`owner`), define something that it
        // uses (`suppliers`), or route the same address. Otherwise, it is the proxy.
        let routes = self.after.routes.iter().chain(&self.before.routes);
        let owners = routes.filter(|it| it.address == change.address).flat_map(|it| &it.owner);
        let mut involved = owner.iter().chain(suppliers).chain(owners);
        let edited = involved.find(|it| is_edited(it, self.old, self.new));
        change.cause = edited.or(proxy.as_ref()).or(owner.as_ref()).cloned();
        if !change.is_loss() {
            return true;
        }

        // `faults` has what disables the route after the change. Only those that the old table lacks explain the loss.
        // If a service was edited, that explains it better than a setting that the proxy ignores, so `edited.is_some()`
        // leaves such settings out.
        let faults = self.after.disabled.faults_of(&change.route, edited.is_some());
        change.faults = &faults - &self.before.disabled.faults_of(&change.route, edited.is_some());
        // With no Traefik in sight, an uncertain loss can come from a new name that `traefik-name-unconfirmed` reports.
        if proxy.is_none()
            && !change.certain
            && let Some(owner) = owner
        {
            change.faults.insert(RouteFault::UnconfirmedName(owner.service.clone()));
        }

        // An address is really gone if a known fault disables it. `NoProvider` doesn't count if the proxy's service
        // gets another program (`was_replaced`), which may still serve the address.
        let is_disabled =
            faults.iter().any(|it| !self.was_replaced || *it != RouteFault::NoProvider);
        if change.change == RouteEvent::Goes && is_disabled {
            return true;
        }

        // If none of the route's services was edited, what seems lost may be in a part of the proxy's configuration
        // that we can't read. That can affect a route that uses it (`uses_file`), or one whose loss is uncertain
        // anyway.
        let may_depend_on_proxy = *uses_file || !change.certain;
        let is_out_of_sight = edited.is_none() && may_depend_on_proxy && self.has_unread_proxy();
        !is_out_of_sight
    }

    /// Whether a proxy may have routes after the change that its table lacks.
    fn has_unread_proxy(&self) -> bool {
        self.was_replaced
            || self.new.proxies.iter().any(|it| it.proxy.starts() && !it.proxy.is_complete())
    }

    /// Adds a loss for each address that keeps its router, but is no longer reachable on its published port.
    ///
    /// For example, Traefik's service drops `443:443`, or a router moves to an entry point on another port. Comparing
    /// the addresses doesn't show that. An address that `changes` already has as gone isn't added again.
    fn add_closed_ports(&self, changes: &mut Vec<RouteChange>) {
        let Self { old, new, .. } = *self;
        let gone = changes.iter().filter(|it| it.change == RouteEvent::Goes);
        let mut gone: BTreeSet<String> = gone.map(|it| it.address.clone()).collect();

        let mut answering: BTreeMap<&str, Vec<&Route>> = BTreeMap::new();
        for route in &self.after.routes {
            answering.entry(&route.address).or_default().push(route);
        }

        for route in &self.before.routes {
            // Either the proxy stops publishing the port, or the router leaves it.
            let (port, cause) = if let Some(port) = closed_port(route, old, new) {
                (port, route.proxy.as_ref())
            } else if let Some(after) = answering.get(route.address.as_str())
                && let Some(port) = left_port(route, after, old, new)
            {
                let edited_owner = route.owner.as_ref().filter(|it| is_edited(it, old, new));
                (port, edited_owner.or(route.proxy.as_ref()))
            } else {
                continue;
            };

            if gone.insert(route.address.clone()) {
                let change = RouteChange::new(RouteEvent::Goes, route, &[route], &[]);
                changes.push(RouteChange {
                    closed_port: Some(port),
                    cause: cause.cloned(),
                    ..change
                });
            }
        }
    }
}

/// Whether a service differs between the sides in what a proxy reads of it.
fn is_edited(id: &ServiceId, old: &RoutingState, new: &RoutingState) -> bool {
    old.services.get(id).map(RoutingService::digest)
        != new.services.get(id).map(RoutingService::digest)
}

/// Returns a port under which the proxy has published a route, and that nothing publishes any more.
fn closed_port(route: &Route, old: &RoutingState, new: &RoutingState) -> Option<u32> {
    let proxy = route.proxy.as_ref()?;
    let before = old.services.get(proxy)?.ports.as_ref()?;
    let after = new.services.get(proxy)?.ports.as_ref()?;
    let targets = if route.ports.is_empty() { &[80, 443] } else { &route.ports[..] };
    let used =
        before.iter().filter(|(_, target)| targets.iter().any(|it| u32::from(*it) == **target));
    used.map(|(published, _)| *published).rfind(|port| {
        let mut others =
            new.services.values().filter(|it| it.is_certainly_in_swarm).flat_map(|it| &it.ports);
        !after.contains_key(port) && !others.any(|it| it.contains_key(port))
    })
}

/// Returns the published port that a `route` loses although its address is still served, as when its router moves to
/// another entry point. `after` has the routes for that address after the change.
fn left_port(
    route: &Route,
    after: &[&Route],
    old: &RoutingState,
    new: &RoutingState,
) -> Option<u32> {
    // Returns the published ports of the proxy that lead to a route's entry points, or `None` if they are unknown.
    let published = |route: &Route, side: &RoutingState| -> Option<BTreeSet<u32>> {
        let all = side.services.get(route.proxy.as_ref()?)?.ports.as_ref()?;
        let used = all
            .iter()
            .filter(|(_, target)| route.ports.iter().any(|it| u32::from(*it) == **target));
        (!route.ports.is_empty()).then(|| used.map(|(port, _)| *port).collect())
    };

    let before = published(route, old)?;
    // Unknown ports may be the same as before, and a move to HTTPS on port 443 is no loss.
    let stays = |new_route: &&Route| {
        published(new_route, new)
            .is_none_or(|ports| ports.contains(&443) || !ports.is_disjoint(&before))
    };
    // A mere redirect has no content to lose. Of several lost ports, the highest is named.
    if route.is_redirection || after.iter().any(stays) { None } else { before.last().copied() }
}
