//! The wording of the order of updates across services.

use swarm_plan_core::plan::Service;
use swarm_plan_core::value::namespace::Namespace;

use crate::output::plan::SwarmPlan;
use crate::output::plan::words::replaces;
use crate::output::text::shortened;
use crate::rules::shared::order::Dependencies;

/// The most steps in a sentence, and the most services in each.
const MAX_STEPS: usize = 12;
const MAX_NAMES: usize = 4;

/// An order of more services than this is shown only on request. That of several stacks mixes unrelated services.
const MAX_SERVICES: usize = 8;
const MAX_SERVICES_OF_SEVERAL_STACKS: usize = 3;

/// Returns a safe order for the update that the plan shows, or nothing if no order is needed.
pub(in crate::output::plan) fn safe_order<'a>(planned: &SwarmPlan<'a>) -> Vec<Vec<&'a str>> {
    let plan = planned.plan;
    let is_next = !replaces(plan);
    let is_updated = |service: &&Service| {
        let starts =
            service.spec.mode.is_job() || service.change.as_ref().is_none_or(|it| it.replaced > 0);
        service.key.is_some() && service.wanted() > 0 && (is_next || starts)
    };

    let updated = plan.services.iter().filter(is_updated).map(|it| it.name).collect();
    let steps = planned.connections.dependencies.steps(&updated);
    if steps.len() > 1 { steps } else { Vec::new() }
}

/// Suggests an order, if the updated services depend on each other.
pub(in crate::output::plan) fn no_waiting(planned: &SwarmPlan) -> Option<String> {
    let SwarmPlan { plan, connections, .. } = planned;
    order_sentence(&safe_order(planned), &connections.dependencies, plan.stack, replaces(plan))
}

/// Like [`no_waiting`], unless the user has asked about a node. A long order for a later deploy needs `shows_updates`.
pub(in crate::output::plan) fn suggested_order(
    planned: &SwarmPlan,
    shows_updates: bool,
) -> Option<String> {
    let steps = planned.connections.dependencies.without_independent(&safe_order(planned));
    let most =
        if planned.stacks.is_empty() { MAX_SERVICES } else { MAX_SERVICES_OF_SEVERAL_STACKS };
    let is_short = steps.iter().flatten().count() <= most;
    let is_wanted = is_short || shows_updates || replaces(planned.plan);
    if is_wanted && planned.plan.what_if.is_none() { no_waiting(planned) } else { None }
}

/// Suggests an order for the services that depend on each other, without the name of the `stack`.
/// Unless they are `known_to_change`, the advice is for a later deploy. Returns `None` if no order is needed.
pub(in crate::output) fn order_sentence(
    steps: &[Vec<&str>],
    dependencies: &Dependencies,
    stack: &str,
    known_to_change: bool,
) -> Option<String> {
    let steps = dependencies.without_independent(steps);
    let namespace = Namespace(stack);
    // Next to the services of other stacks, a name without its stack would be ambiguous.
    let is_one_stack = steps.iter().flatten().all(|it| namespace.key_of(it).is_some());
    let describe = |names: &Vec<&str>| {
        let keys: Vec<&str> = names
            .iter()
            .map(|&name| if is_one_stack { namespace.strip(name) } else { name })
            .collect();
        shortened(&keys, MAX_NAMES, "and")
    };

    let mut shown: Vec<String> = steps.iter().take(MAX_STEPS).map(describe).collect();
    if steps.len() > MAX_STEPS {
        shown.push("the rest (use --format json)".to_owned());
    }

    let is_pair = steps.iter().flatten().count() == 2;
    let advice = match &shown[..] {
        [] | [_] => return None,
        [first, second] if is_pair && !known_to_change => {
            return Some(format!("Deploy {first} before {second} if both change."));
        }
        _ if !known_to_change => {
            let order = shown.join(", then ");
            return Some(format!("If several services change, first deploy {order}."));
        }
        [first, second] if is_pair => format!("To be safe, deploy {first} before {second}"),
        _ => {
            let numbered: Vec<_> = shown
                .iter()
                .zip(1..)
                .map(|(names, number)| format!("({number}) {names}"))
                .collect();
            format!(
                "To be safe, split the changes into separate deploys, in this order: {}",
                numbered.join("; ")
            )
        }
    };
    Some(format!("Swarm updates services in parallel, even if one depends on another. {advice}."))
}
