//! Connects a lost route with its cause: the fault that takes it down, or else the line that was edited.

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;

use crate::behavior::calls::ServiceId;
use crate::behavior::calls::route::RouteFault;
use crate::behavior::message_format::backticked_short_list;
use crate::behavior::services::services_key_span;
use crate::behavior::traefik::labels::{is_label, written};
use crate::behavior::traefik::route_change::{RouteChange, RouteEvent, public_name};
use crate::behavior::traefik::swarm_state::RoutingState;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::network::{
    docker_api_unreachable, route_removed, traefik_network_unshared, traefik_without_docker,
};
use crate::rules::security::routed_without_login;

/// The rules whose findings leave a router in the table, but keep Traefik from reaching its service or Docker.
const CUT_OFF: [&str; 3] = [
    docker_api_unreachable::RULE.id,
    traefik_network_unshared::RULE.id,
    traefik_without_docker::RULE.id,
];

impl Finding {
    fn is_about(&self, stack: &str, id: &ServiceId) -> bool {
        id.stack == stack && self.service.as_ref() == Some(&id.service)
    }

    /// Attributes to this finding the changes of `routes` that its fault causes, and marks them as explained. It
    /// must be a new finding of the stack called `stack`.
    ///
    /// For example, a misspelled middleware disables its router. The finding about the typo then names the route
    /// that goes down, which needs no finding of its own.
    #[doc(hidden)]
    pub fn explain<'r>(
        &mut self,
        stack: &str,
        routes: impl IntoIterator<Item = &'r mut RouteChange>,
    ) {
        // `routed-without-login` has no fault. It explains a different change: that a route of its service loses its
        // login.
        if self.rule == routed_without_login::RULE.id {
            return self.explain_logins(stack, routes);
        }

        // The findings of `route-removed` have the faults of their routes too, but are their effect, not their cause.
        if self.rule == route_removed::RULE.id {
            return;
        }
        // An explained route can lose its own finding, so only a warning or an error about a fault can stand for it.
        let can_explain =
            self.route_faults().next().is_some() && self.severity >= Severity::Warning;
        if !can_explain {
            return;
        }

        let mut lost_routes = Vec::new();
        let mut loses_protection = false;
        for route in routes {
            // `route.faults` has the faults that the route has after the change, but not before it.
            let Some(fault) = self.route_faults().find(|it| route.faults.contains(it)) else {
                continue;
            };
            let is_removed = route.change == RouteEvent::Goes;
            // A misspelled middleware (`Reference`) makes the route seem to lose that middleware's login or address
            // filter, but Traefik really disables the router. Such a route therefore counts as lost too. It doesn't
            // account for a loss of TLS.
            let is_misspelled =
                matches!(fault, RouteFault::Reference(_)) && route.change != RouteEvent::LosesTls;
            if is_removed || is_misspelled {
                lost_routes.push(route.name.clone());
                // Also mention the lost middleware, unless that rests on a proxy or a middleware that wasn't read.
                loses_protection |= !is_removed && route.certain;
            }
            // Any other change of a route with this fault is left to this finding if it is uncertain. A certain one,
            // such as a loss of TLS, still gets its own finding.
            route.is_explained |= is_removed || is_misspelled || !route.certain;
        }

        self.take_down(lost_routes);
        if loses_protection {
            self.add_effect("the router no longer has the middleware that protected it".to_owned());
        }
    }

    /// Adds to this `routed-without-login` finding that the routes of its service lose their authentication in this
    /// change. Those `routes` are marked as explained, so that they need no finding of their own.
    fn explain_logins<'r>(
        &mut self,
        stack: &str,
        routes: impl IntoIterator<Item = &'r mut RouteChange>,
    ) {
        for route in
            routes.into_iter().filter(|it| it.change == RouteEvent::LosesLogin && !it.is_explained)
        {
            // An info-level finding is too weak to stand in for the finding about the loss.
            if self.severity >= Severity::Warning
                && route.route.owner.as_ref().is_some_and(|it| self.is_about(stack, it))
            {
                route.is_explained = true;
                self.add_effect(format!(
                    "{} will lose its authentication",
                    subject([route.name.as_str()])
                ));
            }
        }
    }

    /// Adds a clause about a further effect of its cause.
    pub(crate) fn add_effect(&mut self, effect: String) {
        self.note(format!("Also, {effect}."));
        self.stage.effects.push(effect);
    }

    /// Records the addresses that it cuts off, if it is a new finding of this deploy of `stack`.
    #[doc(hidden)]
    pub fn cut_off(&mut self, diff: &Diff, stack: &Stack) {
        if !CUT_OFF.contains(&self.rule) || !self.stage.outages.is_empty() {
            return;
        }

        let neighbors = stack.neighborhood().all();
        let old = RoutingState::of_files(stack, diff.name, &neighbors)
            .before(diff, &stack.context.routing);
        let is_cut = |id: &ServiceId| self.is_about(diff.name, id) && old.services.contains_key(id);
        let mut routes = old.routing().routes;
        routes.retain(|it| it.owner.is_some() && it.owner.iter().chain(&it.proxy).any(is_cut));
        self.take_down(routes.iter().map(public_name).collect());
    }

    fn take_down(&mut self, mut addresses: Vec<String>) {
        addresses.sort();
        addresses.dedup();
        if !addresses.is_empty() {
            self.note(format!(
                "This will take {} down.",
                backticked_short_list(addresses.iter().map(String::as_str))
            ));
            self.stage.outages = addresses;
        }
    }
}

/// Lists addresses as the subject of a sentence.
pub(in crate::rules) fn subject<'a>(addresses: impl IntoIterator<Item = &'a str>) -> String {
    backticked_short_list(addresses).replace('`', "")
}

/// Returns the losses that no fault explains and `is_wanted` accepts, in groups with one cause.
pub(in crate::rules) fn unexplained(
    routes: &[RouteChange],
    is_wanted: impl Fn(RouteEvent) -> bool,
) -> Vec<Vec<&RouteChange>> {
    let mut groups: indexmap::IndexMap<_, Vec<_>> = indexmap::IndexMap::new();
    for it in routes.iter().filter(|it| it.is_loss() && !it.is_explained && is_wanted(it.change)) {
        groups
            .entry((&it.cause, it.closed_port, &it.faults, it.is_at_new_address()))
            .or_default()
            .push(it);
    }
    groups.into_values().collect()
}

impl RouteChange {
    /// Returns the word by which a comment accepts it. One about TLS or a port must not accept a worse loss.
    pub(in crate::rules) fn loss(&self) -> String {
        let address = &self.name;
        match (self.change, self.closed_port) {
            (RouteEvent::LosesTls, _) => format!("{address}(tls)"),
            (RouteEvent::LosesAddressFilter, _) => format!("{address}(filter)"),
            (_, Some(port)) => format!("{address}({port})"),
            (_, None) => address.clone(),
        }
    }

    /// Returns the key of the service that causes it, if that belongs to the stack called `stack`.
    pub(crate) fn key_in(&self, stack: &str) -> Option<&str> {
        let mut all = self.cause.iter().chain(self.services());
        all.find(|it| it.stack == stack).map(|it| it.service.as_str())
    }

    /// Whether the service had no route for the address before.
    pub(in crate::rules) fn is_at_new_address(&self) -> bool {
        self.old_services.is_empty()
    }

    /// Whether it only seems to happen because the middlewares of its router now have an unknown value.
    pub(in crate::rules) fn rests_on_unknown(&self, name: &str, stack: &Stack) -> bool {
        let Some(service) = self.key_in(name).and_then(|it| stack.service(it)) else {
            return false;
        };

        let end = format!(".routers.{}.middlewares", self.route.router);
        self.change != RouteEvent::LosesTls
            && written(service).iter().any(|it| {
                it.name.ends_with(&end) && it.value.place.is_unset() && !it.value.contains(',')
            })
    }

    /// Returns the place in the stack file at which to report this change of a route, such as an edited label,
    /// Traefik's `ports`, or the name of a service.
    ///
    /// `cause` is the service to which the change is attributed, such as the route's `owner`, which has its labels, or
    /// the `proxy` that serves it.
    pub(in crate::rules) fn span(&self, diff: &Diff, stack: &Stack) -> Option<Span> {
        // The stack may not have the service any more.
        let Some(service) = self.key_in(diff.name).and_then(|it| stack.service(it)) else {
            return services_key_span(stack);
        };

        let spec = diff.specs.services.get(&service.name.value);
        let old = spec.and_then(|it| diff.running.service(&it.name)).map(|it| &it.spec.labels);
        let edited = written(service).iter().filter(|it| {
            is_label(&it.name)
                && old.and_then(|old| old.get(&it.name.value)) != Some(&it.value.value)
        });

        let router = format!(".routers.{}.", self.route.router);
        let place = if self.closed_port.is_some() && self.cause == self.route.proxy {
            // The route no longer answers on one of Traefik's published ports.
            service.key("ports")
        } else if self.cause == self.route.proxy && self.cause != self.route.owner {
            // The cause is Traefik, but the route is not in its labels, so point at its name.
            None
        } else {
            // Prefer a label of this route's router. A removed label has no line, so `deploy` stands for it.
            let label = edited.min_by_key(|it| !it.name.contains(&router));
            label.map(|it| it.value.place).or_else(|| service.key("deploy"))
        };
        Some(place.unwrap_or(service.name.place).span)
    }
}
