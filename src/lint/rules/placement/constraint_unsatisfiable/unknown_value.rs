//! No node has the label that a constraint compares with an unknown value, as in `node.labels.tier == ${TIER}`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::known_start;

use crate::behavior::message_format::backticked;
use crate::behavior::services::may_be_global;
use crate::rules::advice::{Workload, label_command};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};

/// Reports a constraint such as `node.labels.tier == ${TIER}` if no node has the label `tier`. The variable is unknown,
/// but no value of it could match.
pub(super) fn check(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let nodes = &deployment.cluster.nodes;
    for constraint in service.constraints() {
        // `known_start` is the text before the unknown variable, and `None` for a constraint without one.
        let Some((key, _)) = known_start(constraint).and_then(|it| it.split_once("==")) else {
            continue;
        };
        let Some(label) = key.trim().strip_prefix("node.labels.") else { continue };
        if nodes.is_empty() || nodes.iter().any(|it| it.labels.contains_key(label)) {
            continue;
        }

        let update =
            label_command(&context.swarm_selection(), &[(label.to_owned(), "VALUE".to_owned())]);
        // If the service has local data, say that the label belongs on the node with that data.
        let node = Workload::of(service, deployment.stack).node_with_data();
        let node = node.map_or_default(|it| format!(" for {it}"));
        context
            .draft()
            .downgrade_if(may_be_global(service), Severity::Warning)
            .report_known_part(
                constraint,
                format!("no node has the label {}, so no value can match", backticked(label)),
            )
            .help(Help::from(format!("run `{update} NODE`{node}")).or("correct the constraint"));
    }
}
