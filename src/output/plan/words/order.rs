//! The wording of plans whose result depends on the order in which services are deployed.

use swarm_plan_core::plan::Plan;
use swarm_plan_core::scheduler::OrderMatters;

use crate::output::text::few;

/// Describes how many simulated orders leave tasks pending, and of which services.
pub(in crate::output::plan) fn order(plan: &Plan, order: &OrderMatters) -> String {
    let names: Vec<&str> =
        order.waiting.iter().map(|(service, ..)| plan.services[*service].name).collect();
    let more = if order.better_pending > 0 { "more tasks" } else { "tasks" };
    if order.is_luck {
        return format!(
            "Swarm chooses randomly between equally good nodes, and some choices leave {more} of {} pending",
            few(&names)
        );
    }
    format!(
        "Docker deploys services in random order, and {} of {} simulated orders leave {more} of {} \
         pending",
        order.failing,
        order.tried,
        few(&names)
    )
}

/// Describes an order that leaves tasks pending, such as `shop_api and shop_jobs come first`.
pub(in crate::output::plan) fn example(plan: &Plan, order: &OrderMatters) -> Option<String> {
    let waits = |at: &&usize| order.waiting.iter().any(|(service, ..)| service == *at);
    let before = order.worse.iter().take_while(|it| !waits(it));
    let names: Vec<&str> = before.map(|it| plan.services[*it].name).collect();
    let come = if names.len() == 1 { "comes" } else { "come" };
    (!names.is_empty()).then(|| format!("{} {come} first", few(&names)))
}
