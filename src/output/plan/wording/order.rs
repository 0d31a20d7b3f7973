//! The wording of plans whose result depends on the order in which services are deployed.

use swarm_plan_core::plan::Plan;
use swarm_plan_core::scheduler::OrderMatters;

use crate::review::text::join_abbreviated;

/// Describes how many simulated orders leave tasks pending, and of which services.
pub(in crate::output::plan) fn order(plan: &Plan, order: &OrderMatters) -> String {
    let names: Vec<&str> =
        order.waiting.iter().map(|(service, ..)| plan.shown_name(*service)).collect();
    let more = if order.better_pending > 0 { "more tasks" } else { "tasks" };
    if order.is_luck {
        return format!(
            "Swarm chooses randomly between equally good nodes, and some choices leave {more} of {} pending",
            join_abbreviated(&names)
        );
    }
    format!(
        "Docker deploys services in random order, and {} of {} simulated orders leave {more} of {} \
         pending",
        order.failing,
        order.tried,
        join_abbreviated(&names)
    )
}
