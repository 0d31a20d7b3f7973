//! Decides whether a change stops a global service, by taking its last node away.
//!
//! Such a service has no pending task, so the simulation succeeds. Only its earlier tasks tell the mistake from a service
//! that waits for its first node, as one for GPU nodes can.

use swarm_plan_core::plan::diff::Diff;

use crate::analysis::RulesToRun;
use crate::rules;
use crate::rules::framework::collected::CollectedFindings;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, FindingOrigin, Stated};

/// Turns the warning about the constraints of each service that the deploy in `diff` stops into an error of that change.
pub(super) fn report(diff: &Diff, rules_to_run: RulesToRun, found: &mut CollectedFindings) {
    // The verdict of `plan` names the service, but its exit code only says whether tasks are left without a node.
    if rules_to_run == RulesToRun::Plan {
        return;
    }

    let stopped = diff.changes().filter(|it| it.loses_all_nodes());
    for key in stopped.filter_map(|it| it.key.as_deref()) {
        let is_by = |finding: &Finding<Stated>, rule: &str| {
            finding.rule == rule && finding.service.as_deref() == Some(key)
        };
        for finding in &mut found.listed {
            if is_by(finding, rules::id::CONSTRAINT_UNSATISFIABLE) && finding.leaves_no_node() {
                finding.at_least(Severity::Error);
                finding.origin = FindingOrigin::Change;
            }
        }

        // The finding about the constraint has the cause, and one comment must be enough to accept the stop.
        let has_cause = found.listed.iter().any(|it| {
            is_by(it, rules::id::CONSTRAINT_UNSATISFIABLE) && it.severity == Severity::Error
        });
        if has_cause {
            found.listed.retain(|it| !is_by(it, rules::id::SERVICE_NOT_RUNNING));
        }
    }
}
