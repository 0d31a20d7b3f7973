//! The wording of the order of updates across services.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plan::PlannedService;

use crate::output::plan::wording::replaces;
use crate::review::simulation::SwarmPlan;

/// Returns a safe order for the whole swarm, or nothing if no order is needed.
pub(in crate::output::plan) fn safe_order<'a>(planned: &SwarmPlan<'a>) -> Vec<Vec<&'a str>> {
    let steps = planned.connections.dependencies.steps(&updated_services(planned));
    if steps.len() > 1 { steps } else { Vec::new() }
}

/// Returns the full names of the services that get new tasks in the update that the plan shows.
pub(in crate::output::plan) fn updated_services<'a>(planned: &SwarmPlan<'a>) -> BTreeSet<&'a str> {
    let is_next = !replaces(planned.plan);
    let is_updated = |service: &&PlannedService| {
        let starts =
            service.spec.mode.is_job() || service.change.as_ref().is_none_or(|it| it.replaced > 0);
        service.key.is_some() && service.wanted() > 0 && (is_next || starts)
    };
    planned.plan.services.iter().filter(is_updated).map(|it| it.name).collect()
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
