//! The wording of the order of updates across services.

use swarm_plan_core::plan::{Plan, Service};
use swarm_plan_core::value::namespace::Namespace;

use crate::output::plan::PlanExtras;
use crate::output::plan::words::replaces;
use crate::output::text::shortened;
use crate::rules::shared::order::Dependencies;

/// The most steps in a sentence, and the most services in each.
const MAX_STEPS: usize = 12;
const MAX_NAMES: usize = 4;

/// Returns a safe order for the update that the plan shows, or nothing if no order is needed.
pub(in crate::output::plan) fn safe_order<'a>(
    plan: &Plan<'a>,
    extras: Option<PlanExtras>,
) -> Vec<Vec<&'a str>> {
    let Some(extras) = extras else { return Vec::new() };
    let is_next = !replaces(plan);
    let is_updated = |service: &&Service| {
        let starts =
            service.spec.mode.is_job() || service.change.as_ref().is_none_or(|it| it.replaced > 0);
        service.key.is_some() && service.wanted() > 0 && (is_next || starts)
    };

    let updated = plan.services.iter().filter(is_updated).map(|it| it.name).collect();
    let steps = extras.connections.dependencies.steps(&updated);
    if steps.len() > 1 { steps } else { Vec::new() }
}

/// Says that Swarm does not wait, if the updated services depend on each other.
pub(in crate::output::plan) fn no_waiting(
    plan: &Plan,
    extras: Option<PlanExtras>,
) -> Option<String> {
    order_sentence(
        &safe_order(plan, extras),
        &extras?.connections.dependencies,
        plan.stack,
        replaces(plan),
    )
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
        [first, second] if is_pair && known_to_change => {
            format!("To be safe, deploy {first} before {second}")
        }
        [first, second] if is_pair => {
            format!("If you change both {first} and {second}, deploy {first} first")
        }
        _ => {
            let lead = if known_to_change { "To be safe" } else { "If you change several" };
            let numbered: Vec<_> = shown
                .iter()
                .zip(1..)
                .map(|(names, number)| format!("({number}) {names}"))
                .collect();
            format!(
                "{lead}, split the changes into separate deploys, in this order: {}",
                numbered.join("; ")
            )
        }
    };
    Some(format!("Swarm updates services in parallel, even if one depends on another. {advice}."))
}
