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
    loss(route::of_spec(spec).iter().map(public_name))
}

/// Returns the routes of some services that none of the `others` has. They are named by their routers, because reports
/// mask only the secrets of today's files.
pub(super) fn of_removed<'a>(
    specs: impl IntoIterator<Item = &'a ServiceSpec>,
    others: &Specs,
) -> Option<ActionCost> {
    let is_lost = |lost: &Route| {
        let host = lost.requests.host.as_ref().unwrap_or(&lost.rule);
        let heirs = others
            .services
            .values()
            .filter(|spec| spec.labels.values().any(|label| label.contains(host)));
        !heirs.flat_map(route::of_spec).any(|it| it.address == lost.address)
    };

    loss(specs.into_iter().flat_map(route::of_spec).filter(is_lost).map(|it| it.router))
}

/// Returns the routes that a proxy in `stack` serves on this port alone.
pub(super) fn of_port(port: &Port, stack: &Stack) -> Option<ActionCost> {
    let service = stack
        .services
        .iter()
        .find(|service| service.ports.iter().any(|own_port| std::ptr::eq(own_port, port)))?;
    let routes = route::on_port(service, port.target.as_ref()?.value, stack);
    // The secrets of other stacks are not masked either.
    loss(routes.into_iter().map(|it| it.router))
}

fn loss(names: impl Iterator<Item = String>) -> Option<ActionCost> {
    let names: BTreeSet<_> = names.collect();
    (!names.is_empty()).then(|| ActionCost::Routes(names.into_iter().collect()))
}
