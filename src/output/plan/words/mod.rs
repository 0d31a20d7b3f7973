//! The wording of a plan, shared by all formats.

mod address;
mod availability;
mod cell;
mod failure;
mod fix;
mod holder;
mod lack;
mod loss;
mod matrix;
mod needs;
mod nowhere;
mod order;
mod problem;
mod quorum;
mod requests;
mod result;
mod row;
mod steps;
mod update;
mod verdict;
mod why;

pub(super) use address::{KEEP_ADDRESS, dead_address};
pub(super) use availability::availability;
pub(super) use cell::FlexibleCell;
pub(super) use failure::{
    affected, after_deploy, breach, breaches, chance, hit, limit, lost, lost_short,
};
pub(super) use fix::{FixAdvice, advice, remedy};
pub(super) use holder::holders;
pub(in crate::output) use lack::constraint;
pub(super) use lack::{lack, lacks, needs};
pub(super) use loss::{is_harmless, is_worth_listing, summary};
pub(super) use matrix::{FailureCell, FailureRow, matrix};
pub(super) use needs::{NeedsRow, availability_advice, needs_rows};
pub(in crate::output) use nowhere::nowhere;
pub(super) use order::{example, order};
pub(in crate::output) use problem::{add_simulation, simulated_problems};
pub(super) use problem::{problems, waiting};
pub(super) use quorum::{about_nodes, assumed_nodes, lost_nodes, quorum, shared, unknown_nodes};
pub(super) use result::{result, swarm_result};
pub(super) use row::{
    PlanServiceRow, RowAfter, SEE_ERROR, new_nodes, replaces, rows, rows_after, task_count,
    unrecovered,
};
pub(in crate::output) use steps::order_sentence;
pub(super) use steps::{no_waiting, safe_order, suggested_order};
pub(super) use update::{
    assumed, change, crash, crash_result, dead_end, dead_ends, delay, health, job, pace, place,
};
pub(super) use verdict::{PlanConclusion, changed, partly_known, resumed, tasks, verdict};
pub(in crate::output) use verdict::{left_out, resumes};
pub(super) use why::{RULE, why};

use swarm_plan_core::plan::Plan;

use crate::output::text::column;

/// Lists nodes by name, such as `w1, w2, w3 and 4 more`.
pub(super) fn nodes(plan: &Plan, nodes: &[u32]) -> String {
    column(&nodes.iter().map(|it| plan.node(*it)).collect::<Vec<_>>())
}

/// Returns the name by which Docker knows a node. A node that has joined again is listed twice under its host
/// name, and needs its id.
pub(super) fn known_as<'a>(plan: &'a Plan, index: u32) -> &'a str {
    let node = &plan.cluster.nodes[index as usize];
    let namesakes = plan.cluster.nodes.iter().filter(|it| it.hostname.value == node.hostname.value);
    let is_unique = namesakes.count() == 1 && !node.hostname.value.is_empty();
    if is_unique { &node.hostname.value } else { &node.id.value }
}

/// Capitalizes the first letter.
pub(in crate::output) fn capitalized(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map(|it| it.to_uppercase().chain(chars).collect()).unwrap_or_default()
}
