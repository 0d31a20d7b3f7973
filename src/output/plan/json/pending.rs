//! Pending tasks and their reasons in the JSON output of `plan`.

use serde::Serialize;
use swarm_plan_core::plan;
use swarm_plan_core::sentence::Sentence;
use swarm_plan_lint::masking::mask::stream;

use crate::output::plan::wording;
use crate::review::simulation::SwarmPlan;

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct PendingJson<'a> {
    /// The name of the service in the swarm, such as `shop_web`.
    service: &'a str,
    tasks: usize,
    messages: Vec<Message<'a>>,
    /// The nodes with the fewest reasons are first.
    reasons: Vec<RejectedNodes<'a>>,
    /// Tested fixes, the best one first.
    remedies: Vec<Remedy>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Message<'a> {
    /// Docker's message.
    text: &'a str,
    /// The number of tasks with this message.
    tasks: usize,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Remedy {
    text: String,
    /// The number of tasks that are still pending with this fix.
    leaves: usize,
}

/// Nodes that cannot run a task for the same reasons.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct RejectedNodes<'a> {
    /// The names of the nodes in the inventory.
    nodes: Vec<&'a str>,
    /// All reasons why the nodes cannot run the task, in Swarm's order. Swarm's own message counts
    /// only the first.
    refusals: Vec<FailedFilter>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct FailedFilter {
    #[cfg_attr(test, schemars(extend("enum" = swarm_plan_core::scheduler::FILTERS.each_ref().map(|it| it.name))))]
    filter: &'static str,
    lacks: Vec<String>,
}

impl<'a> PendingJson<'a> {
    /// Converts the pending tasks of one service to JSON: Swarm's own messages, what each group of nodes lacks, and the
    /// remedies.
    pub(super) fn new(planned: &SwarmPlan<'a>, pending: &'a plan::Pending) -> Self {
        let plan = planned.plan;
        let message = |(text, tasks): (&'a Sentence, usize)| Message { text, tasks };
        let reason = |group: &'a plan::Reason| RejectedNodes {
            nodes: group.nodes.iter().map(|it| plan.node(*it)).collect(),
            refusals: (group.refusals.iter())
                .map(|it| FailedFilter {
                    filter: it.name(),
                    lacks: it.lacks.iter().map(wording::lack).collect(),
                })
                .collect(),
        };

        Self {
            service: plan.services[pending.service].name,
            tasks: plan.services[pending.service].waiting(),
            messages: pending.messages().map(message).collect(),
            reasons: pending.reasons.iter().map(reason).collect(),
            remedies: (pending.remedies.iter())
                .map(|it| Remedy {
                    text: planned.remedy_writer(pending.service).line(it),
                    leaves: it.leaves,
                })
                // Drop a remedy that contains a secret. Once masked, a command that adds a label would set it to stars.
                .filter(|it| stream::without_secrets(&it.text) == it.text)
                .collect(),
        }
    }
}
