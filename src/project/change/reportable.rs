//! The one way in which a report gets the outcome of a change.
//!
//! The rules need the values of a running swarm, and no report may show them. So a deploy to a real swarm is compared
//! twice: with its values for the rules, and with their hashes for the report. Only the findings pass from the first
//! comparison to the second, and they are masked on the way.

use std::sync::Arc;

use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Sources;
use swarm_plan_lint::analysis::outcome::DeployFindings;
use swarm_plan_lint::analysis::vocabulary::VOCABULARY;
use swarm_plan_lint::analysis::{DeployAnalysis, JudgmentScope, PreparedDeploy};
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_lint::rules::framework::diagnostic::Severity;

use crate::change::compare::judge_after;
use crate::change::old_state::OldState;
use crate::change::old_values::{self, OldValues};
use crate::deploy::DeployInputs;
use crate::deploy::rejected_files::RejectedFiles;

/// A judged change without any running value that might be secret. A report still has to mask the secrets in `hidden`,
/// as it does for `check`.
#[derive(Clone, Copy)]
pub struct ReportableChange<'a> {
    pub prepared: &'a PreparedDeploy<'a>,
    pub outcome: &'a DeployAnalysis<'a>,
    /// The files of the new version, before their names are made relative.
    pub sources: &'a Sources,
    /// The secrets of those files, and the private text of the swarm and the shell.
    pub hidden: &'a Redactions,
    /// The running values that commits explain, without their private parts.
    pub old_values: &'a OldValues,
    /// Whether the rules have seen only the hashes of the running values too, as with a snapshot.
    pub is_judged_on_hashes: bool,
}

impl<'a> ReportableChange<'a> {
    /// Returns the comparison of the specs.
    ///
    /// # Panics
    ///
    /// If the `outcome` has none. [`judge_for_report`] passes on no such change.
    pub fn diff(&self) -> &'a Diff<'a> {
        self.outcome.diff.as_ref().expect("Docker reads the files, and the old state is known")
    }
}

/// What a report asks about a change.
#[derive(Clone, Copy)]
pub struct ChangeQuestion {
    pub scope: JudgmentScope,
    /// The lowest severity at which findings are marked as new or existing.
    pub least: Severity,
    pub show_secrets: bool,
}

/// Judges the deploy of `inputs` after an `old` state, and passes the result to `report`. It borrows from the analysis,
/// which only lives during this call.
///
/// # Errors
///
/// If Docker rejects the new stack files.
pub fn judge_for_report<T>(
    inputs: &DeployInputs,
    old: &OldState,
    ChangeQuestion { scope, least, show_secrets }: ChangeQuestion,
    report: impl FnOnce(ReportableChange) -> T,
) -> Result<T, Box<RejectedFiles>> {
    let swarm_to_hide = match old {
        OldState::Swarm(swarm) if !show_secrets => Some(swarm),
        _ => None,
    };
    // A plan has the specs of the running services, so it is made on the hashed swarm.
    let simulation = scope.simulation.filter(|_| swarm_to_hide.is_none());
    let scope_of_rules = JudgmentScope { simulation, ..scope };

    judge_after(inputs, None, old, scope_of_rules, Some(least), |prepared, outcome, sources| {
        let private = prepared.private_text(sources, old.stack().map(|it| &it.sources));
        let hidden = &Redactions { private, ..inputs.secrets(sources, &prepared.stack) };
        let is_judged_on_hashes = match old {
            OldState::Swarm(swarm) => !swarm.real.has_revealed_values(),
            OldState::Files(_) => false,
        };
        let old_values = &OldValues::new();
        let judged = ReportableChange {
            prepared,
            outcome,
            sources,
            hidden,
            old_values,
            is_judged_on_hashes,
        };
        let judged =
            ReportableChange { old_values: &old_values::of(judged, show_secrets), ..judged };
        let Some(swarm) = swarm_to_hide else { return report(judged) };

        let hashed_swarm = swarm.for_reports(inputs);
        let findings = masked_findings(judged);

        let prepared = &prepared.on_hashed_swarm(&hashed_swarm);
        let outcome = &prepared.outcome_with(findings, sources, scope);
        report(ReportableChange { prepared, outcome, ..judged })
    })
}

/// Returns the findings and routes of a change that was `judged` on real values, without the private ones.
fn masked_findings(judged: ReportableChange) -> DeployFindings {
    let mut report = judged.outcome.report.clone();
    let mask = Mask::new([(judged.sources, judged.hidden)].into_iter(), &VOCABULARY);

    report.redact(|text| mask.redact(text));
    for route in report.change.iter_mut().flat_map(|it| &mut Arc::make_mut(it).routes) {
        route.mask_running_values(|text| mask.values(text));
    }
    report
}
