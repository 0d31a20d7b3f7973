//! Short summaries of the nodes that each service's tasks are placed on.

use std::fmt::Write;

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::cluster::inventory;
use swarm_plan_core::plan::{Plan, Update};
use swarm_plan_core::plural::comma_list_at_most;
use swarm_plan_core::scheduler::TaskDisposition;
use swarm_plan_core::source::SourceId;
use swarm_plan_lint::analysis::inventory::assume;
use swarm_plan_lint::analysis::judge::MAX_PLACED_IN_EDITOR;
use swarm_plan_lint::analysis::requests::InboundRoutes;
use swarm_plan_lint::analysis::{JudgmentScope, PlanRequest, RulesToRun, judge, prepare};

use crate::lsp::check::CheckSnapshot;
use crate::review::forecast::downtime_of;

/// The placement of one service's tasks.
#[derive(Clone, Debug)]
pub(super) struct PlacementSummary {
    /// The service's name in the stack file.
    pub service: String,
    pub placed: usize,
    pub wanted: u64,
    /// The nodes that get tasks, each with its task count, in inventory order.
    pub nodes: Vec<(String, usize)>,
    /// Swarm's status message for pending tasks.
    pub message: Option<String>,
    pub update: Option<String>,
    /// Whether there is no inventory, so that the nodes are assumed.
    is_assumed: bool,
}

/// The maximum number of nodes named in a summary.
const MAX_NAMED_NODES: usize = 4;

/// Simulates on which nodes the tasks of each service run, for the editor's hints and hovers. Returns an empty list if
/// Docker refuses the stack, or if the plan would be too large to compute in an editor.
pub(super) fn of(snapshot: &CheckSnapshot) -> Vec<PlacementSummary> {
    // The real deploy may set the variables that the editor lacks.
    let inputs = snapshot.with_unknown_variables();
    let mut sources = inputs.sources.clone();

    // Without an inventory, make up the nodes that the stack suggests.
    let assumed = inputs.cluster.is_none().then(|| {
        let nodes =
            assume([(&snapshot.analysis.stack, inputs.deploy.source.node_signs)].into_iter());
        let (cluster, _) = inventory::read(SourceId::default(), &nodes.inventory());
        cluster
    });
    let context = match &assumed {
        Some(cluster) => inputs.context_on(cluster),
        None => inputs.context(),
    };
    let prepared = prepare(&mut sources, context);

    // `verdict` is Docker's first error.
    let is_refused = prepared.verdict.is_some();
    let nodes = prepared.context.request.cluster.map_or(0, |it| it.nodes.len());
    let is_too_large = nodes.saturating_mul(prepared.specs.services.len()) > MAX_PLACED_IN_EDITOR;
    if is_refused || is_too_large {
        return Vec::new();
    }

    // Only the plan is needed here, so run just the rules that decide the stack's status.
    let scope =
        JudgmentScope { rules: RulesToRun::Verdict, simulation: Some(PlanRequest::default()) };
    let entrances = InboundRoutes::new(&prepared, &sources);
    let judgment = judge(&prepared, &sources, scope);
    let Some(plan) = &judgment.plan else { return Vec::new() };

    let mut placements = of_plan(plan, &entrances);
    for placement in &mut placements {
        placement.is_assumed = assumed.is_some();
    }
    placements
}

/// Sums up each service of a plan for the editor: how many tasks run on which nodes, why others are pending, and how an
/// update goes. `entrances` says how requests reach each service, which decides whether an update loses some.
pub(super) fn of_plan(plan: &Plan, entrances: &InboundRoutes) -> Vec<PlacementSummary> {
    let cluster = plan.cluster;
    let mut found = Vec::new();
    for (index, service) in plan.services.iter().enumerate() {
        // A service without a key runs in the swarm, but is not in this stack.
        let Some(key) = service.key else { continue };

        let mut tasks_per_node = vec![0_usize; cluster.nodes.len()];
        let running = service
            .tasks
            .iter()
            .filter(|task| matches!(task.fate, TaskDisposition::Kept | TaskDisposition::Placed));
        for node in running.filter_map(|task| task.node) {
            if let Some(count) = tasks_per_node.get_mut(node as usize) {
                *count += 1;
            }
        }
        let used_nodes = tasks_per_node.iter().enumerate().filter(|(_, count)| **count > 0);

        let update = plan.updates.iter().find(|it| it.service == index).map(|update| {
            describe_update(
                update,
                downtime_of(entrances, plan, update).map(|lost| lost.to_string()),
            )
        });
        found.push(PlacementSummary {
            service: key.to_owned(),
            placed: service.running(),
            wanted: service.wanted(),
            nodes: used_nodes
                .map(|(node, count)| (plan.node(node as u32).to_owned(), *count))
                .collect(),
            message: service.sentence().map(Into::into),
            update,
            is_assumed: false,
        });
    }
    found
}

/// Describes the duration of an update, and the requests that are `lost` or else the fewest tasks that run.
fn describe_update(update: &Update, lost: Option<String>) -> String {
    match update.course.done_at {
        Some(done) if !update.never_ends() => {
            let effect =
                lost.unwrap_or_else(|| format!("at least {} running", update.course.min_running));
            format!("an update will take about {}, {effect}", format_duration(done))
        }
        _ => "update cannot finish".to_owned(),
    }
}

impl PlacementSummary {
    /// Formats the nodes, as in `→ w1 ×2, w2`.
    pub(super) fn short(&self) -> String {
        if self.nodes.is_empty() {
            return "→ no node".to_owned();
        }

        let name = |(name, count): &(String, usize)| match count {
            1 => name.clone(),
            _ => format!("{name} ×{count}"),
        };
        let names: Vec<String> = self.nodes.iter().map(name).collect();
        let waits = self.wanted.saturating_sub(self.placed as u64);
        let waits = if waits == 0 { String::new() } else { format!(", {waits} pending") };
        let assumed = if self.is_assumed { " (assumed)" } else { "" };
        format!("→ {}{waits}{assumed}", comma_list_at_most(&names, MAX_NAMED_NODES))
    }

    /// Formats the task counts, as in `3 of 3 tasks can run`, followed by the update summary.
    pub(super) fn counts(&self) -> String {
        let mut text = format!("{} of {} tasks can run", self.placed, self.wanted);
        if self.is_assumed {
            text.push_str(" on assumed nodes");
        }
        if let Some(update) = self.update.as_ref().filter(|it| !it.is_empty()) {
            text.push_str(" · ");
            text.push_str(update);
        }
        text
    }

    /// Formats the counts, the nodes and Swarm's message for pending tasks.
    pub(super) fn long(&self) -> String {
        let mut text = format!("{} {}", self.counts(), self.short());
        if let Some(message) = &self.message {
            // Writing to a `String` cannot fail.
            let _ = write!(text, "\n\nDocker's message: `{message}`");
        }
        text
    }
}
