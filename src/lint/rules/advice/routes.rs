//! The routes of Traefik that an action takes down.

use std::collections::BTreeSet;

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::Port;
use swarm_plan_core::swarm::spec::{ServiceSpec, Specs};

use crate::behavior::traefik::route::{self, Route};
use crate::behavior::traefik::route_change::public_name;
use crate::rules::advice::ActionCost;

/// Returns the routes in the labels of a service.
pub(super) fn of_service(spec: &ServiceSpec) -> Option<ActionCost> {
    cost_of_routes(route::of_spec(spec).iter().map(public_name))
}

/// Returns what removing some services costs: their routes, unless one of the `remaining` services has the same address.
///
/// If `web` is renamed to `site` and both have ``Host(`example.org`)``, removing `web` takes no route down. The routes
/// are named by their routers, because reports mask only the secrets of today's files.
pub(super) fn cost_of_removing<'a>(
    removed: impl IntoIterator<Item = &'a ServiceSpec>,
    remaining: &Specs,
) -> Option<ActionCost> {
    let is_still_served = |route: &Route| {
        // Parsing labels is slow, so only those of the services that mention the host are parsed.
        let host = route.requests.host.as_ref().unwrap_or(&route.rule);
        let mentions_host = |spec: &&ServiceSpec| spec.labels.values().any(|it| it.contains(host));
        let candidates = remaining.services.values().filter(mentions_host);
        candidates.flat_map(route::of_spec).any(|it| it.address == route.address)
    };

    let routes = removed.into_iter().flat_map(route::of_spec);
    cost_of_routes(routes.filter(|it| !is_still_served(it)).map(|it| it.router))
}

/// Returns the routes that a proxy in `stack` serves on this port alone.
pub(super) fn of_port(port: &Port, stack: &Stack) -> Option<ActionCost> {
    let service = stack
        .services
        .iter()
        .find(|service| service.ports.iter().any(|own_port| std::ptr::eq(own_port, port)))?;
    let routes = route::on_port(service, port.target.as_ref()?.value, stack);
    // The secrets of other stacks are not masked either.
    cost_of_routes(routes.into_iter().map(|it| it.router))
}

/// Returns the cost of taking down the routes with these `names`, or `None` if there are none.
fn cost_of_routes(names: impl Iterator<Item = String>) -> Option<ActionCost> {
    let names: BTreeSet<_> = names.collect();
    (!names.is_empty()).then(|| ActionCost::Routes(names.into_iter().collect()))
}
