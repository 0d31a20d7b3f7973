//! The reasons of the nodes for refusing a pending task, for reports that are not a plan.

use serde::Serialize;
use swarm_plan_core::plan::{Plan, Reason};

use crate::output::plan::wording;

/// Nodes that refuse a task for the same reasons.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct NodeRefusal {
    pub(in crate::output) nodes: Vec<String>,
    /// A predicate for the nodes, such as `is drained`.
    pub(in crate::output) text: String,
}

/// Describes the reasons in the words of `plan`.
pub(crate) fn node_refusals(plan: &Plan, reasons: &[Reason]) -> Vec<NodeRefusal> {
    let describe = |reason: &Reason| NodeRefusal {
        nodes: reason.nodes.iter().map(|it| plan.node(*it).to_owned()).collect(),
        text: wording::lacks(plan, reason),
    };
    reasons.iter().map(describe).collect()
}
