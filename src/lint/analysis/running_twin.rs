//! Finds the running stack that is probably this one, if we have only guessed its name.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::spec::{ServiceSpec, Specs};

use crate::analysis::prepare::DeployContext;
use crate::analysis::removed_services::services_of;

/// Returns the name of the running stack that is probably this one, if we have only guessed this one's name. If the
/// directory suggests `shop` but the same services run as `shop-prod`, they would otherwise seem to conflict with
/// themselves over ports and room.
pub(super) fn find(stack: &Stack, specs: &Specs, context: &DeployContext) -> Option<String> {
    // A name that the user gave, or that of an exported stack, is no guess.
    let cluster =
        context.request.cluster.filter(|_| stack.unknown.is_name_inferred && !context.is_export)?;
    let is_from_git = cluster.running.as_ref().is_some_and(|it| !it.is_real_swarm());
    // A state that is derived from earlier files shows no real names. Without published ports or reservations, a wrong
    // name causes no conflict over ports or room.
    if is_from_git || !specs.services.values().any(can_conflict) {
        return None;
    }
    // The guess is taken to be right if a stack with that name runs.
    if !services_of(context.request.stack_name, cluster).is_empty() {
        return None;
    }

    let running = cluster.services.iter().flatten();
    let running: BTreeMap<_, _> = running.map(|it| (it.name.value.as_str(), &it.spec)).collect();
    // Docker names a service `STACK_KEY`, so each running service that ends in our first key gives a candidate.
    let ending = format!("_{}", specs.services.keys().next()?);
    let has_same_services = |name: &&str| {
        let has_service = |(key, spec): (&String, &ServiceSpec)| {
            running
                .get(format!("{name}_{key}").as_str())
                .is_some_and(|it| may_have_same_image(it, spec))
        };
        specs.services.iter().all(has_service)
            && services_of(name, cluster).len() == specs.services.len()
    };
    let mut twins = running
        .keys()
        .filter_map(|it| it.strip_suffix(&ending))
        .filter(has_same_services)
        .peekable();
    // Only look at the other stacks of the repository if there is a candidate.
    twins.peek()?;

    // A running stack that the repository has under its own name is another one.
    let neighbors = context.neighbors.all();
    let known: BTreeSet<_> = neighbors.0.iter().map(|it| it.stack.name.as_str()).collect();
    twins.find(|it| !known.contains(it)).map(str::to_owned)
}

fn can_conflict(spec: &ServiceSpec) -> bool {
    spec.endpoint_spec.iter().flat_map(|it| &it.ports).any(|it| it.published_port != 0)
        || spec.task_template.resources.as_ref().is_some_and(|it| it.reservations.is_some())
}

/// Compares the last parts of the images' names, without their tags. An inventory need not have images.
fn may_have_same_image(one: &ServiceSpec, other: &ServiceSpec) -> bool {
    let names = [one, other].map(|spec| {
        let last = spec.task_template.container_spec.image.rsplit('/').next().unwrap_or_default();
        last.split([':', '@']).next().unwrap_or_default()
    });
    names[0] == names[1] || names.iter().any(|it| it.is_empty() || it.contains('$'))
}
