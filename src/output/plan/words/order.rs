//! The wording of plans whose result depends on the order in which services are deployed.

use crate::output::plan::words::{lacks, nodes};
use crate::output::text::few;
use crate::plan::{Plan, Waits};
use crate::scheduler::OrderMatters;

/// Describes how many simulated orders leave tasks pending, and of which services.
pub(in crate::output::plan) fn order(plan: &Plan, it: &OrderMatters) -> String {
    let names: Vec<&str> = it.waiting.iter().map(|it| plan.services[it.0].name).collect();
    let more = if it.better_pending > 0 { "more tasks" } else { "tasks" };
    format!(
        "Docker deploys services in random order, and {} of {} simulated orders leave {more} of {} \
         pending.",
        it.failing,
        it.tried,
        few(&names)
    )
}

/// Returns the nodes that could run the pending task in another order, and what they lack in this
/// one.
pub(in crate::output::plan) fn near(plan: &Plan, it: &Waits) -> Vec<(String, String)> {
    it.near.iter().map(|it| (nodes(plan, &it.nodes), lacks(plan, it))).collect()
}

/// Describes an order that leaves tasks pending, such as `shop_api and shop_jobs come first`.
pub(in crate::output::plan) fn example(plan: &Plan, it: &OrderMatters) -> Option<String> {
    let waits = |at: &&usize| it.waiting.iter().any(|it| it.0 == **at);
    let before = it.worse.iter().take_while(|it| !waits(it));
    let names: Vec<&str> = before.map(|it| plan.services[*it].name).collect();
    let come = if names.len() == 1 { "comes" } else { "come" };
    (!names.is_empty()).then(|| format!("{} {come} first", few(&names)))
}
