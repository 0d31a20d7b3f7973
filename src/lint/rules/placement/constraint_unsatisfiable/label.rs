//! A placement constraint spells a label in another case than the nodes do.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::value::constraint::Operator;

use crate::behavior::constraints::{ParsedConstraint, parsed_constraints};
use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::placement::placing::key_label_in_other_case;

pub(super) fn check(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    for parsed in parsed_constraints(service) {
        if let Some(label) = key_label_in_other_case(&parsed.constraint.key, deployment.cluster) {
            report(&parsed, &label, context);
        }
    }
}

/// Reports a constraint whose label the nodes spell as `label`.
fn report(parsed: &ParsedConstraint, label: &str, context: &mut RuleContext) {
    let key = &parsed.constraint.key_part;
    let (prefix, written) = key.text.split_at(key.text.len().saturating_sub(label.len()));
    let message =
        format!("nodes have the label {}, not {}", backticked(label), backticked(written));
    let meant = format!("{prefix}{label}");
    let patch = Patch::part(parsed.text.place, &key.range, &meant);

    let matches_all = parsed.constraint.operator == Operator::NotEqual;
    let finding = context
        .draft()
        .downgrade_if(matches_all, Severity::Warning)
        .report(parsed.part(key), message);
    finding.help(format!("use {}", backticked(&meant)));
    if matches_all {
        finding.note("Every node matches the constraint as it is now.");
    }
    finding.fix(Patch::risky(patch, format!("use {}", backticked(&meant))));
}
