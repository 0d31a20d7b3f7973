//! The wording of the order of updates across services.

use swarm_plan_core::plan::{Plan, Service};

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
    let prefix = format!("{stack}_");
    let describe = |names: &Vec<&str>| {
        let keys: Vec<&str> =
            names.iter().map(|it| it.strip_prefix(&prefix).unwrap_or(it)).collect();
        shortened(&keys, MAX_NAMES, "and")
    };

    let mut shown: Vec<String> = steps.iter().take(MAX_STEPS).map(describe).collect();
    if steps.len() > MAX_STEPS {
        shown.push("the rest (use --format json)".to_owned());
    }
    let order = match &shown[..] {
        [] | [_] => return None,
        [first, second] => format!("{first} before {second}"),
        _ => shown.join(", then "),
    };

    let advice = match steps.iter().flatten().count() {
        _ if known_to_change => "To be safe, deploy",
        2 => "If you change both, deploy",
        _ => "If you change several, deploy them separately:",
    };
    Some(format!("Swarm updates services in parallel. {advice} {order}."))
}
