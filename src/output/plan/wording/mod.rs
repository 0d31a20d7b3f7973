//! The wording of a plan, shared by all formats.
//!
//! Each file words one topic, such as rolling updates (`update`) or pending tasks (`nowhere` and `lack`). Start with
//! `verdict`, which has the headline.

mod address;
mod cost;
mod effect;
mod failure;
mod holder;
mod lack;
mod loss;
mod matrix;
mod nowhere;
mod order;
mod quorum;
mod ranges;
mod steps;
mod tasks;
mod update;
mod verdict;
mod why;

pub(super) use address::{KEEP_ADDRESS, dead_address};
pub(super) use cost::{FailureCosts, MAX_LISTED, stack_of};
pub(super) use effect::{FailureText, ServiceEffect};
pub(super) use failure::{affected, after_deploy, breach, chance, hit, limit, lost, lost_short};
pub(super) use holder::holders;
pub(super) use lack::{lack, lacks, needs};
pub(super) use loss::{is_harmless, is_worth_listing, reason, summary, why_pending};
pub(super) use matrix::{FailureCell, FailureRow, matrix};
pub(in crate::output) use nowhere::nowhere;
pub(super) use order::order;
pub(super) use quorum::{assumed_nodes, lost_nodes, quorum, quorum_after, shared, unknown_nodes};
pub(super) use ranges::{is_next_name, name_range, port_ranges, runs};
pub(super) use steps::{safe_order, total_duration, updated_services};
pub(super) use tasks::{
    loses_data, new_nodes, node_names, nodes_of, placement, replaces, running, targets, times,
};
pub(super) use update::{
    assumed, change, crash, crash_result, dead_end, dead_ends, job, pace, place, staying_up,
    unhealthy_result, updates_server, waits,
};
pub(super) use verdict::{
    Phrase, PlanConclusion, answer, can_use_spare_node, changed, down_nodes_clause,
    might_stop_tasks, no_node_clause, partly_known, resumed, simulated_causes, success, tasks,
    verdict,
};
pub(in crate::output) use verdict::{left_out, resumes};
pub(super) use why::{RULE, why};

use swarm_plan_core::plan::Plan;

use crate::review::text::comma_list_abbreviated;

/// Lists nodes by name, such as `w1, w2, w3 and 4 more`.
pub(super) fn nodes(plan: &Plan, nodes: &[u32]) -> String {
    comma_list_abbreviated(&nodes.iter().map(|it| plan.node(*it)).collect::<Vec<_>>())
}

/// Capitalizes the first letter.
pub(in crate::output) fn capitalized(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_default(|it| it.to_uppercase().chain(chars).collect())
}
