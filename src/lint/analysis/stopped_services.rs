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

/// Raises the finding about a constraint that matches no node to an error, if the deploy in `diff` thereby stops a
/// global service.
///
/// On its own, such a constraint is only a warning, because the service may be waiting for its first node.
pub(super) fn report(diff: &Diff, rules_to_run: RulesToRun, found: &mut CollectedFindings) {
    // An error would make `swarm-plan plan` fail, although this service has no task that stays pending. The command
    // names the service in its verdict instead.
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

        // Don't report the stop a second time: one ignore comment on the constraint must be enough to accept it.
        let has_cause = found.listed.iter().any(|it| {
            is_by(it, rules::id::CONSTRAINT_UNSATISFIABLE) && it.severity == Severity::Error
        });
        if has_cause {
            found.listed.retain(|it| !is_by(it, rules::id::SERVICE_NOT_RUNNING));
        }
    }
}
