//! Counts the tasks of a service, and names their nodes.

use std::collections::BTreeMap;

use swarm_plan_core::plan::{DisplacedTask, Failure, Outcome, Plan, PlannedService, is_running};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::swarm::facts::SpecFacts;

use crate::output::plan::wording::{is_next_name, name_range, runs};
use crate::review::text::join_abbreviated;

/// With more nodes and ranges than this, a cell names only the first [`NAMED_OF_MANY`].
const MAX_NAMED: usize = 8;
const NAMED_OF_MANY: usize = 6;

/// Returns whether the deploy updates running services. If so, the table shows this update instead
/// of the next one.
pub(in crate::output::plan) fn replaces(plan: &Plan) -> bool {
    plan.updates.iter().any(|it| it.is_deploy)
        || plan.services.iter().any(PlannedService::is_refused)
}

/// Returns the number of tasks that run after the deploy.
pub(in crate::output::plan) fn running(service: &PlannedService, facts: &SpecFacts) -> usize {
    let down = service.down.as_ref().map_or(0, |it| it.tasks.saturating_sub(it.running) as usize);
    if service.is_rejected(facts) { 0 } else { service.running().saturating_sub(down) }
}

/// Returns the node of each running task.
pub(in crate::output::plan) fn nodes_of(
    service: &PlannedService,
    facts: &SpecFacts,
) -> impl Iterator<Item = u32> {
    let is_rejected = service.is_rejected(facts);
    let running = service.tasks.iter().filter(move |it| is_running(it) && !is_rejected);
    running.filter_map(|it| it.node)
}

/// Returns the new node of each task that is replaced.
pub(in crate::output::plan) fn targets(moves: &[DisplacedTask]) -> impl Iterator<Item = u32> {
    moves.iter().filter_map(|task| match task.outcome {
        Outcome::To(node) => Some(node),
        _ => None,
    })
}

/// Returns whether tasks of service `at` restart on a node that lacks their data.
pub(in crate::output::plan) fn loses_data(failure: &Failure, at: usize) -> bool {
    let is_empty =
        |it: &DisplacedTask| matches!(it.outcome, Outcome::To(_)) && !it.left_behind.is_empty();
    failure.moves_of(at).iter().any(is_empty)
}

/// Says where the lost tasks of a service start again, if any does.
pub(in crate::output::plan) fn new_nodes(plan: &Plan, moves: &[DisplacedTask]) -> Option<String> {
    let nodes: Vec<_> = tasks_per_node(targets(moves))
        .into_iter()
        .map(|(node, tasks)| times(plan.node(node), tasks))
        .collect();
    let tasks = format_count(targets(moves).count(), "task");
    (!nodes.is_empty()).then(|| format!("{tasks} will move to {}.", join_abbreviated(&nodes)))
}

/// Names the `nodes` of some tasks, such as `w1, w2 ×2` or `every worker`.
pub(in crate::output::plan) fn placement(plan: &Plan, nodes: impl Iterator<Item = u32>) -> String {
    let counts = tasks_per_node(nodes);
    whole_class(plan, &counts).unwrap_or_else(|| with_ranges(plan, &Vec::from_iter(counts)))
}

/// Names some nodes, such as `db, web-1..3`.
pub(in crate::output::plan) fn node_names(plan: &Plan, nodes: &[u32]) -> String {
    with_ranges(plan, &nodes.iter().map(|it| (*it, 1)).collect::<Vec<_>>())
}

/// Lists nodes with their numbers of tasks, as in `m1, w1 ×2`. Nodes with consecutive names and the same number of
/// tasks form one range. Of a long list, only the start is named, and the remaining nodes are counted.
fn with_ranges(plan: &Plan, counts: &[(u32, usize)]) -> String {
    let runs = runs(counts, |(node, tasks), (next, next_tasks)| {
        tasks == next_tasks && is_next_name(plan.node(*node), plan.node(*next))
    });
    let (shown, omitted) =
        runs.split_at(if runs.len() > MAX_NAMED { NAMED_OF_MANY } else { runs.len() });

    let mut names = Vec::new();
    for run in shown {
        let ((first, tasks), (last, _)) = (run[0], run[run.len() - 1]);
        names.push(times(&name_range(plan.node(first), plan.node(last)), tasks));
    }
    if !omitted.is_empty() {
        names.push(format!("and {}", format_count(omitted.concat().len(), "more node")));
    }
    names.join(", ")
}

/// Returns words such as `every worker`, if exactly those nodes have tasks, and all have the same number.
fn whole_class(plan: &Plan, counts: &BTreeMap<u32, usize>) -> Option<String> {
    let each = *counts.values().next()?;
    if counts.len() < 2 || counts.values().any(|it| *it != each) {
        return None;
    }

    let managers = &plan.quorum.managers;
    let all = plan.cluster.nodes.len();
    let used_managers = managers.iter().filter(|it| counts.contains_key(it)).count();
    let class = if counts.len() == all {
        "every node"
    } else if used_managers == 0 && counts.len() == all - managers.len() {
        "every worker"
    } else if used_managers == managers.len() && counts.len() == managers.len() {
        "every manager"
    } else {
        return None;
    };
    Some(times(class, each))
}

fn tasks_per_node(nodes: impl Iterator<Item = u32>) -> BTreeMap<u32, usize> {
    let mut counts = BTreeMap::new();
    for node in nodes {
        *counts.entry(node).or_default() += 1;
    }
    counts
}

/// Returns `w2 ×2` for several tasks.
pub(in crate::output::plan) fn times(name: &str, tasks: usize) -> String {
    if tasks == 1 { name.to_owned() } else { format!("{name} ×{tasks}") }
}
