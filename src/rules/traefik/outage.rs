//! Connects a lost route with its cause: the fault that takes it down, or else the line that was edited.

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;

use crate::rules;
use crate::rules::calls::ServiceId;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::{Group, Harm};
use crate::rules::network::{
    docker_api_unreachable, route_removed, traefik_network_unshared, traefik_reference_unknown,
    traefik_without_docker,
};
use crate::rules::security::routed_without_login;
use crate::rules::services::services_key;
use crate::rules::traefik::labels::{is_label, written};
use crate::rules::traefik::route_change::{RouteChange, RouteEvent, public_name};
use crate::rules::traefik::side::Side;
use crate::rules::words::together;

/// The rules whose findings leave a router in the table, but keep Traefik from reaching its service or Docker.
const CUT_OFF: [&str; 3] = [
    docker_api_unreachable::RULE.id,
    traefik_network_unshared::RULE.id,
    traefik_without_docker::RULE.id,
];

impl Finding {
    /// Whether it is about a fault for which Traefik can stop serving an address.
    pub(crate) fn can_break_route(&self) -> bool {
        self.severity >= Severity::Warning
            && self.harm() == Harm::Failure
            && self.rule != route_removed::RULE.id
            && rules::find(self.rule).is_some_and(|it| it.rule.group == Group::Network)
    }

    fn is_about(&self, stack: &str, id: &ServiceId) -> bool {
        id.stack == stack && self.service.as_ref() == Some(&id.service)
    }

    /// Takes over the lost `routes` that depend on its service. It must be a new finding of the stack called `stack`.
    pub(crate) fn explain<'r>(
        &mut self,
        stack: &str,
        routes: impl IntoIterator<Item = &'r mut RouteChange>,
    ) {
        if self.rule == routed_without_login::RULE.id {
            return self.explain_logins(stack, routes);
        }
        if !self.can_break_route() {
            return;
        }
        let (mut names, mut is_exposed) = (Vec::new(), false);
        for route in routes.into_iter().filter(|it| it.is_loss() && it.closed_port.is_none()) {
            let goes = route.change == RouteEvent::Goes;
            // A misspelled middleware also looks like a lost login.
            let is_misspelled = self.rule == traefik_reference_unknown::RULE.id
                && route.change != RouteEvent::LosesTls;
            if (goes || is_misspelled || !route.certain)
                && route.services().chain(&route.cause).any(|it| self.is_about(stack, it))
            {
                route.is_explained = true;
                names.extend((goes || is_misspelled).then(|| route.name.clone()));
                is_exposed |= !goes && route.certain;
            }
        }
        self.take_down(names);
        if is_exposed {
            self.add_effect("the router no longer has the middleware that protected it".to_owned());
        }
    }

    /// Takes over the lost logins of the routes of its service.
    fn explain_logins<'r>(
        &mut self,
        stack: &str,
        routes: impl IntoIterator<Item = &'r mut RouteChange>,
    ) {
        for route in
            routes.into_iter().filter(|it| it.change == RouteEvent::LosesLogin && !it.is_explained)
        {
            if self.severity >= Severity::Warning
                && route.route.owner.as_ref().is_some_and(|it| self.is_about(stack, it))
            {
                route.is_explained = true;
                self.add_effect(format!("{} loses its login", subject([route.name.as_str()])));
            }
        }
    }

    /// Adds a clause about a further effect of its cause.
    pub(crate) fn add_effect(&mut self, effect: String) {
        self.note(format!("Also, {effect}."));
        self.effects.push(effect);
    }

    /// Records the addresses that it cuts off, if it is a new finding of this deploy of `stack`.
    pub(crate) fn cut_off(&mut self, diff: &Diff, stack: &Stack) {
        if !CUT_OFF.contains(&self.rule) || !self.outages.is_empty() {
            return;
        }
        let neighbors = stack.neighborhood().all();
        let old =
            Side::of_files(stack, diff.name, &neighbors).before(diff, &stack.surroundings.routing);
        let is_cut = |id: &ServiceId| self.is_about(diff.name, id) && old.services.contains_key(id);
        let mut routes = old.routes();
        routes.retain(|it| it.owner.iter().chain(&it.proxy).any(is_cut));
        self.take_down(routes.iter().map(public_name).collect());
    }

    fn take_down(&mut self, mut addresses: Vec<String>) {
        addresses.sort();
        addresses.dedup();
        if !addresses.is_empty() {
            self.note(format!(
                "This takes {} down.",
                together(addresses.iter().map(String::as_str))
            ));
            self.outages = addresses;
        }
    }
}

/// Lists addresses as the subject of a sentence.
pub(in crate::rules) fn subject<'a>(addresses: impl IntoIterator<Item = &'a str>) -> String {
    together(addresses).replace('`', "")
}

/// Returns the losses that no fault explains and `is_wanted` accepts, in groups with one cause.
pub(in crate::rules) fn unexplained(
    routes: &[RouteChange],
    is_wanted: impl Fn(RouteEvent) -> bool,
) -> Vec<Vec<&RouteChange>> {
    let mut groups: indexmap::IndexMap<_, Vec<_>> = indexmap::IndexMap::new();
    for it in routes.iter().filter(|it| it.is_loss() && !it.is_explained && is_wanted(it.change)) {
        groups.entry((&it.cause, it.closed_port)).or_default().push(it);
    }
    groups.into_values().collect()
}

impl RouteChange {
    /// Returns the key of the service that causes it, if that belongs to the stack called `stack`.
    pub(crate) fn key_in(&self, stack: &str) -> Option<&str> {
        let mut all = self.cause.iter().chain(self.services());
        all.find(|it| it.stack == stack).map(|it| it.service.as_str())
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

    /// Returns the edited line. If that is gone, it is the key above it.
    pub(in crate::rules) fn span(&self, diff: &Diff, stack: &Stack) -> Option<Span> {
        let Some(service) = self.key_in(diff.name).and_then(|it| stack.service(it)) else {
            return services_key(stack);
        };
        let spec = diff.specs.services.get(&service.name.value);
        let old = spec.and_then(|it| diff.running.services.get(&it.name)).map(|it| &it.spec.labels);
        let edited = written(service).iter().filter(|it| {
            is_label(&it.name)
                && old.and_then(|old| old.get(&it.name.value)) != Some(&it.value.value)
        });
        let router = format!(".routers.{}.", self.route.router);
        let place = if self.closed_port.is_some() && self.cause == self.route.proxy {
            service.key("ports")
        } else if self.cause == self.route.proxy && self.cause != self.route.owner {
            None
        } else {
            let label = edited.min_by_key(|it| !it.name.contains(&router));
            label.map(|it| it.value.place).or_else(|| service.key("deploy"))
        };
        Some(place.unwrap_or(service.name.place).span)
    }
}
