//! Turns findings into warnings if they depend on whether the base was deployed.
//!
//! That is uncertain if the change reverts a commit that failed CI, or fixes one that Docker rejects or stops
//! partway through.

use std::collections::BTreeSet;

use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome};
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_lint::analysis::{DeployAnalysis, PreparationDepth};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::{Finding, FindingOrigin};
use swarm_plan_lint::rules::framework::rule::FailureScope;

use crate::change::difference::fixes_rejection;
use crate::change::history::StackHistory;
use crate::change::history::rejected::{Acceptance, FixedRejection};
use crate::change::history::timeline::{
    BASE, FailureFilter, FailureKey, NEW, Position, VersionTimeline, changed_object,
};
use crate::change::old_state::OldState;
use crate::deploy::DeployInputs;

/// The corrections for a base that might not be what runs.
pub(in crate::change) struct AssumedBase {
    /// They replace the findings at the same locations.
    pub warnings: Vec<Finding>,
    /// The specs of the base, without the updates that Docker has probably rejected.
    pub specs: Specs,
}

/// A change that goes back to an earlier version, after which the later ones probably never ran.
#[derive(Clone, Copy)]
enum Revert {
    /// The later versions fail in the same way as the change. That says nothing about their other objects.
    OfObject(Position),
    /// The change restores all specs, and Docker might have stopped the one deploy in between.
    OfStack(Position),
}

impl Revert {
    fn find(timeline: &mut VersionTimeline, failure: &FailureKey) -> Option<Self> {
        let of_object = timeline.revert_target(NEW, failure).map(Self::OfObject);
        of_object.or_else(|| timeline.exact_revert_target(NEW).map(Self::OfStack))
    }
}

impl AssumedBase {
    /// Checks whether the findings of deploying `new` after `old` rest on a base commit that may never have run. If so,
    /// returns the specs that probably run instead, and the warnings that replace those findings.
    ///
    /// Git is only asked if one of the two deploys fails, because nothing else casts doubt on the base.
    pub(in crate::change) fn find(
        new: &DeployInputs,
        old: &OldState,
        outcome: &DeployAnalysis,
    ) -> Option<Self> {
        // There is no history to search unless `old` is the base of a change that edits the stack.
        let history = old.edited_history()?;
        let diff = outcome.diff.as_ref()?;
        let findings = &outcome.report.findings;
        // The change exactly reverts a base that Docker rejects, so an earlier version probably still runs.
        if let Some(specs) = specs_before_rejected_base(new, old, history, findings) {
            return Some(Self { warnings: Vec::new(), specs });
        }

        // Docker rejects the base, and the search of the history has found no deployable version.
        if old.fixed_rejection() == Some(&FixedRejection::WithoutHistory) {
            return Self::never_accepted(old, diff, findings);
        }

        // Two doubts remain: Docker stops partway through the base, or the change only seems to fail because it reverts
        // a commit that failed CI.
        let is_partial = Acceptance::of(old) == Acceptance::Partial;
        if !is_partial && !findings.iter().any(would_fail) {
            return None;
        }

        let mut base = Self { warnings: Vec::new(), specs: old.specs().clone() };
        base.add_reverts(new, history, diff, findings);
        if is_partial {
            base.add_partial_deploy(new, history, diff, findings);
        }
        (!base.warnings.is_empty()).then_some(base)
    }

    /// Turns the errors among `findings` into warnings, because Docker rejects the base, and the available history has
    /// no version that it accepts.
    ///
    /// For example, a config's file has always been missing. The commit that adds it also edits another config, which
    /// Docker would refuse to update. But that config was probably never created.
    fn never_accepted(old: &OldState, diff: &Diff, findings: &[Finding]) -> Option<Self> {
        let mut base = Self { warnings: Vec::new(), specs: old.specs().clone() };
        for finding in findings.iter().filter(|it| would_fail(it)) {
            base.add_warning(finding, "Docker rejects the previous version; if it ran anyway");
            base.assume_not_updated(changed_object(finding, diff), &Specs::default());
        }
        (!base.warnings.is_empty()).then_some(base)
    }

    /// Turns the errors among `findings` into warnings if they only come from reverting a commit that probably never
    /// ran.
    ///
    /// For example, CI blocks a commit that upgrades PostgreSQL 16 to 17. The commit that goes back to 16 looks like a
    /// downgrade, but 16 is what still runs. The warnings are added to `self`, and `self.specs`, which starts as the
    /// specs of the base, is corrected to what probably runs. `diff` and `findings` come from deploying `new` after the
    /// base.
    fn add_reverts(
        &mut self,
        new: &DeployInputs,
        history: &StackHistory,
        diff: &Diff,
        findings: &[Finding],
    ) {
        // The earlier versions are only judged by the rules that fail now, which keeps the search short.
        let failing = findings.iter().filter(|it| would_fail(it));
        let rules = failing.clone().map(|it| it.rule).collect();
        let filter =
            FailureFilter { rules, least: Severity::Error, depth: PreparationDepth::Specs };
        let Some(mut timeline) = VersionTimeline::new(new, history, filter) else { return };

        for finding in failing {
            let failure = FailureKey::of(finding, diff);
            // Without a sign that the reverted versions never ran, the error stands.
            let Some(revert) = Revert::find(&mut timeline, &failure) else { continue };
            let (Revert::OfObject(target) | Revert::OfStack(target)) = revert;

            let reverted_commit = &timeline.commit_replacing(target).commit;
            let condition = format!(
                "this reverts {reverted_commit:.8}, which fails this check and probably never ran; if it did"
            );
            self.add_warning(finding, &condition);

            let restored_specs = timeline[target].state.specs();
            match revert {
                Revert::OfObject(_) => {
                    self.assume_not_updated(changed_object(finding, diff), restored_specs);
                }
                Revert::OfStack(_) => self.specs.clone_from(restored_specs),
            }
        }
    }

    /// Handles a base at which Docker stops partway, so that each service runs either the base or the last version that
    /// Docker accepts in full. A finding that applies after only one of those two becomes a warning.
    ///
    /// For example, the manager rejects `web` in the base, so `db` may or may not have been updated before the deploy
    /// stopped. `diff` and `findings` come from deploying `new` after the base, and the warnings are added to `self`.
    fn add_partial_deploy(
        &mut self,
        new: &DeployInputs,
        history: &StackHistory,
        diff: &Diff,
        findings: &[Finding],
    ) {
        let filter = FailureFilter::from_level(Severity::Warning);
        let Some(mut timeline) = VersionTimeline::new(new, history, filter) else { return };
        // Only a change that Docker accepts in full is judged after both versions.
        let change_fixes_deploy = timeline[NEW].acceptance() == Acceptance::Accepted;
        if !change_fixes_deploy {
            return;
        }
        let Some(last_accepted) = timeline.deployable_before(BASE, Acceptance::Accepted) else {
            return;
        };
        // These are the failures that deploying `new` would have if that accepted version were what runs.
        let accepted_to_new = timeline.reportable_transition(last_accepted);

        // Some errors occur only if the base runs. A warning will replace each of them. The caller then simulates the
        // deploy again, so the object also gets its accepted spec, which keeps that simulation from failing.
        for finding in findings.iter().filter(|it| would_fail(it)) {
            let failure = FailureKey::of(finding, diff);
            let applies_only_after_base =
                timeline.transition(BASE, NEW).has(&failure) && !accepted_to_new.has(&failure);
            if applies_only_after_base {
                self.add_warning(
                    finding,
                    "Docker stops partway through the previous version; if it got this far",
                );
                self.assume_not_updated(
                    changed_object(finding, diff),
                    timeline[last_accepted].state.specs(),
                );
            }
        }

        // Add the problems that occur only if the accepted version still runs.
        let message_prefix = format!(
            "Docker stops partway through the previous version; if commit {:.8} still runs",
            timeline.last_commit_with(last_accepted)
        );
        for (_, finding) in &accepted_to_new.failures {
            let is_already_reported = findings.iter().any(|it| it.is_at_place_of(finding));
            if !is_already_reported {
                self.add_warning(finding, &message_prefix);
            }
        }
    }

    /// Adds a warning that replaces any finding at the same place. Its message is `condition`, then that of `finding`.
    fn add_warning(&mut self, finding: &Finding, condition: &str) {
        if !self.warnings.iter().any(|it| it.is_at_place_of(finding)) {
            let mut warning = conditional_warning(finding, condition);
            warning.help("run `swarm-plan diff --live` to compare with what is running");
            self.warnings.push(warning);
        }
    }

    /// Assumes that the base never updated the object of a `change` that Docker would reject. In `self.specs`, the
    /// object gets the spec that it had in the `earlier` version, or is removed if that version lacks it.
    ///
    /// The deploy is judged again on top of these specs, and must not fail at that object a second time.
    fn assume_not_updated(&mut self, change: Option<&Change>, earlier: &Specs) {
        let Some(change) = change.filter(|it| it.outcome == Outcome::Fails) else { return };
        let specs = &mut self.specs;
        let name = &change.name;
        match change.object {
            Object::Service => {
                let service = earlier.services.iter().find(|(_, spec)| spec.name == *name);
                specs.services.retain(|_, it| it.name != *name);
                specs.services.extend(service.map(|(key, spec)| (key.clone(), spec.clone())));
            }
            Object::Config => {
                specs.configs.retain(|it| it.name != *name);
                specs.configs.extend(earlier.configs.iter().find(|it| it.name == *name).cloned());
            }
            Object::Secret => {
                specs.secrets.retain(|it| it.name != *name);
                specs.secrets.extend(earlier.secrets.iter().find(|it| it.name == *name).cloned());
            }
            // Docker updates no network.
            Object::Network => {}
        }
    }
}

/// Returns the specs that probably still run, if the change exactly reverts a base commit that Docker rejects.
///
/// For example, the base adds a service that Docker rejects, and the change removes that service again. It then seems
/// to be left running, but it was never deployed.
fn specs_before_rejected_base(
    new: &DeployInputs,
    old: &OldState,
    history: &StackHistory,
    findings: &[Finding],
) -> Option<Specs> {
    let is_repair = old.impact().is_some_and(|it| fixes_rejection(&it.facts.deploy));
    // Without a finding about the update, there is nothing to correct.
    if !is_repair || !findings.iter().any(Finding::is_consequence) {
        return None;
    }
    // A finding that fails the change must not vanish. The caller decides whether it becomes a warning.
    if findings.iter().any(would_fail) {
        return None;
    }

    // Only the specs of the earlier versions are compared, so no rule has to run on them.
    let filter = FailureFilter {
        rules: BTreeSet::new(),
        least: Severity::Error,
        depth: PreparationDepth::Specs,
    };
    let mut timeline = VersionTimeline::new(new, history, filter)?;
    let previous = timeline.previous(BASE)?;
    let specs = timeline[previous].state.specs();
    (specs == timeline[NEW].state.specs()).then(|| specs.clone())
}

/// Whether a finding about a change fails `diff`. The hook reports the same finding as a warning.
fn would_fail(finding: &Finding) -> bool {
    finding.origin == FindingOrigin::Change
        && (finding.severity == Severity::Error || finding.stage.stops != FailureScope::Nothing)
}

/// Returns a warning that a finding applies under a `condition`, which starts the message.
pub(super) fn conditional_warning(finding: &Finding, condition: &str) -> Finding {
    let message = format!("{condition}, {}", finding.message());
    let mut warning = finding.restated(Severity::Warning, message);
    warning.stage.is_certain = false;
    warning.stage.is_error_in_diff = false;
    warning.stage.stops = FailureScope::Nothing;

    warning.stage.impact = rules::definition(finding.rule).impact.of_finding(FailureScope::Nothing);
    warning.offer_ignore_comment();
    warning
}
