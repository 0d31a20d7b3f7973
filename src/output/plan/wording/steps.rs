//! The wording of the order of updates across services.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plan::Service;
use swarm_plan_core::swarm::facts::SpecFacts;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::rules::shared::order::Dependencies;

use crate::output::plan::SwarmPlan;
use crate::output::plan::wording::replaces;
use crate::output::text::join_at_most;

/// The most steps in a sentence, and the most services in each.
const MAX_STEPS: usize = 12;
const MAX_NAMES: usize = 4;

/// Returns a safe order for the whole swarm, or nothing if no order is needed.
pub(in crate::output::plan) fn safe_order<'a>(planned: &SwarmPlan<'a>) -> Vec<Vec<&'a str>> {
    let steps = planned.connections.dependencies.steps(&updated_services(planned));
    if steps.len() > 1 { steps } else { Vec::new() }
}

/// Returns the full names of the services that get new tasks in the update that the plan shows.
pub(in crate::output::plan) fn updated_services<'a>(planned: &SwarmPlan<'a>) -> BTreeSet<&'a str> {
    let is_next = !replaces(planned.plan);
    let is_updated = |service: &&Service| {
        let starts =
            service.spec.mode.is_job() || service.change.as_ref().is_none_or(|it| it.replaced > 0);
        service.key.is_some() && service.wanted() > 0 && (is_next || starts)
    };
    planned.plan.services.iter().filter(is_updated).map(|it| it.name).collect()
}

/// Suggests an order for the services that depend on each other, without the name of the `stack`.
/// Unless they are `known_to_change`, the advice is for a later deploy. Returns `None` if no order is needed.
pub(crate) fn order_sentence(
    steps: &[Vec<&str>],
    dependencies: &Dependencies,
    stack: &str,
    facts: &SpecFacts,
    known_to_change: bool,
) -> Option<String> {
    let steps = dependencies.without_independent(steps);
    let namespace = Namespace(stack);
    // Next to the services of other stacks, a name without its stack would be ambiguous.
    let is_one_stack = steps.iter().flatten().all(|it| namespace.key_of(it).is_some());
    let describe = |names: &Vec<&str>| {
        let keys: Vec<&str> = names
            .iter()
            .map(|name| facts.shown_name(name))
            .map(|name| if is_one_stack { namespace.strip(name) } else { name })
            .collect();
        join_at_most(&keys, MAX_NAMES, "and")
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

/// Says how long it takes to update the services, in one deploy and in a deploy in steps. Returns `None` if an update never
/// ends, or if there is none.
pub(in crate::output::plan) fn total_duration(planned: &SwarmPlan) -> Option<String> {
    let plan = planned.plan;
    let updated = updated_services(planned);
    let ends = plan.updates.iter().map(|it| (it.service, it.course.done_at));
    let named = ends
        .chain(plan.jobs.iter().map(|it| (it.service, it.done_at)))
        .map(|(it, end)| (plan.services[it].name, end));
    let lengths: BTreeMap<_, _> = named
        .filter(|(name, _)| updated.contains(name))
        .map(|(name, end)| Some((name, end?)))
        .collect::<Option<_>>()?;

    let at_once =
        format!("In total, one deploy takes about {}", format_duration(*lengths.values().max()?));
    let steps = planned.connections.dependencies.steps(&updated);
    if steps.len() < 2 {
        return Some(format!("{at_once}."));
    }
    let longest_of_each =
        steps.iter().filter_map(|step| step.iter().filter_map(|it| lengths.get(it).copied()).max());
    let in_steps = format_duration(longest_of_each.fold(0, u64::saturating_add));
    Some(format!("{at_once}, and a deploy in {} steps about {in_steps}.", steps.len()))
}
