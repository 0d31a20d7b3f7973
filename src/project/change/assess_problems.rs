//! Builds the one list of problems from which every form of `diff` gets its report and its verdict.
//!
//! The list has the findings that the change adds, those about the change itself, and the existing findings that the
//! deploy runs into.

use rustc_hash::FxHashSet;
use swarm_plan_core::plan::Plan;
use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome, Remark};
use swarm_plan_lint::analysis::DeployAnalysis;
use swarm_plan_lint::analysis::outcome::{self, DeployStatus, StatusFinding, starts_tasks};
use swarm_plan_lint::analysis::verdict::{Blame, ProblemAssessment, ProblemEffect};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::RuleTopic;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::{FailureScope, RuleTag};

use crate::change::existing_failures::{
    ExistingOutage, accepts_new_failure, has_only_old_failures, is_new_reason_to_fail,
};
use crate::change::old_state::{OldStack, OldState};
use crate::deploy::{DeployInputs, StackDeploy};
use crate::repository::discovery::DeployEvidence;

/// The problems of one deploy.
pub struct WeighedDeploy<'a> {
    /// The most serious first.
    pub findings: Vec<(&'a Finding, ProblemAssessment)>,
    /// The failure of the deploy, if no finding explains it. Settings can turn a rule off, but not make Docker comply.
    pub unexplained: Option<ProblemAssessment>,
}

/// What decides how the findings of a deploy are weighed.
#[derive(Clone, Copy)]
pub struct Scale<'o> {
    old_side: OldSide,
    /// Whether nothing is known to deploy the stack.
    is_guess: bool,
    /// Whether a part of the inventory was not understood, so that no failure of the plan is certain.
    is_inventory_half_read: bool,
    /// `None` for a swarm, and for a stack that the change does not touch.
    old_files: Option<&'o OldStack>,
    /// The lowest severity at which a new finding is listed.
    least: Severity,
}

/// What the old side is, compared with the new one.
#[derive(Clone, Copy)]
enum OldSide {
    /// With `excuses_outage`, services that are already down and stay as they are count as failures of the past.
    Swarm { excuses_outage: bool },
    /// A single stack file.
    File,
    /// A revision of the repository, since which the change has touched the stack.
    DifferentRevision,
    /// A revision of the repository in which the stack is the same as today.
    SameRevision,
}

impl<'o> Scale<'o> {
    /// Returns the settings that decide how `diff` weighs the problems of deploying `inputs` on top of `old`.
    ///
    /// New findings are listed from the severity `least` on. With `excuses_outage`, as in `diff --live --new`, the
    /// deploy is not blamed for services that are already down and that it leaves alone.
    pub fn new(
        inputs: &DeployInputs,
        old: &'o OldState,
        least: Severity,
        excuses_outage: bool,
    ) -> Self {
        // A swarm has no stack files. Only a comparison with a revision has an `impact`, unlike `diff old.yml new.yml`.
        let old_side = match (old.stack(), old.impact()) {
            (None, _) => OldSide::Swarm { excuses_outage },
            (Some(_), None) => OldSide::File,
            (Some(_), Some(impact)) if impact.is_touched => OldSide::DifferentRevision,
            (Some(_), Some(_)) => OldSide::SameRevision,
        };
        Self {
            old_side,
            old_files: old.stack(),
            least,
            is_inventory_half_read: inputs.context().is_inventory_half_read,
            ..Self::of_unchanged(&inputs.deploy)
        }
    }

    /// Returns the scale for a stack that the change does not touch.
    pub fn of_unchanged(deploy: &StackDeploy) -> Self {
        Self {
            old_side: OldSide::SameRevision,
            is_guess: deploy.source.evidence == DeployEvidence::Resembles
                && deploy.source.origin.is_some(),
            is_inventory_half_read: false,
            old_files: None,
            least: Severity::Warning,
        }
    }

    /// Lists the problems of a deploy whose files Docker can load, each with a weight from which `diff` gets its
    /// verdict.
    ///
    /// A weight has an effect on the deploy, and a [`Blame`]. A new finding is blamed on the change. If the deploy only
    /// fails as it did before, old findings are blamed on the past, and `diff --new` lets them pass.
    ///
    /// A failure that no finding reports, as when its rule is turned off, is returned as `unexplained`, so that it
    /// still counts.
    pub fn weigh<'a>(self, outcome: &'a DeployAnalysis, diff: &Diff) -> WeighedDeploy<'a> {
        let outage = self.excused_outage(diff);
        // Whether the deploy fails only for reasons that were there before. A swarm shows that by its outage, and old
        // files by having the same findings.
        let failed_before = if self.is_against_swarm() {
            outage.is_only_failure(outcome)
        } else {
            has_only_old_failures(outcome)
        };
        let blame_if_not_new = self.blame_for_existing(failed_before);

        let mut findings = Vec::new();
        for StatusFinding { finding, status } in self.candidates(outcome) {
            // A finding that an existing outage explains is not the fault of the change, even if it is marked as new.
            let blame = if outage.explains(finding) {
                Blame::Past
            } else if finding.is_new() {
                Blame::Change
            } else {
                blame_if_not_new
            };
            let weight = ProblemAssessment::in_deploy(finding, status, blame);
            findings.push((finding, self.adjust_risk(weight, finding, diff)));
        }

        // This is set if the diff or the simulation shows a worse failure than any of the findings does.
        let mut failure =
            unexplained_failure(outcome, diff, &findings, self.is_inventory_half_read);
        // A service that the deploy leaves alone still makes it fail if its tasks find no node. Its finding only
        // counted as a risk above, so promote it to the first problem instead of leaving the failure unexplained.
        if failure == Some(ProblemEffect::Breaks)
            && let Some(cause) = cause_of_pending_tasks(outcome)
        {
            let weight = ProblemAssessment::in_deploy(cause, DeployStatus::Fails, blame_if_not_new);
            findings.retain(|(it, _)| !std::ptr::eq(*it, cause));
            findings.insert(0, (cause, weight));
            failure = None;
        }

        // If an ignore comment hides the finding of a failure that the change adds, no new finding is left, and the
        // failure looks like an old one. Report it as accepted instead.
        let unexplained = failure.map(|effect| {
            let is_accepted = blame_if_not_new == Blame::Past
                && self.old_files.is_some_and(|old| accepts_new_failure(outcome, old));
            let blame = if is_accepted { Blame::Accepted } else { blame_if_not_new };
            ProblemAssessment::without_finding(effect, blame)
        });
        WeighedDeploy { findings, unexplained }
    }

    /// Whether the old side is a running or saved swarm, instead of an earlier version of the files.
    fn is_against_swarm(self) -> bool {
        matches!(self.old_side, OldSide::Swarm { .. })
    }

    /// With `diff --live --new`, returns the services that are already down and that the deploy leaves alone. That
    /// needs the state of a whole swarm. In all other cases, the result is empty.
    fn excused_outage<'d>(self, diff: &'d Diff) -> ExistingOutage<'d> {
        let excuses_outage = matches!(self.old_side, OldSide::Swarm { excuses_outage: true });
        if excuses_outage && diff.running.is_real_swarm() {
            ExistingOutage::of(diff)
        } else {
            ExistingOutage::default()
        }
    }

    /// Raises or drops the `weight` of a finding that is only a risk, depending on what the deploy changes. For
    /// example, an old warning about `db` should not count against an edit of `web`.
    fn adjust_risk(
        self,
        weight: ProblemAssessment,
        finding: &Finding,
        diff: &Diff,
    ) -> ProblemAssessment {
        if weight.effect() != ProblemEffect::Risk {
            return weight;
        }

        // Docker might reject the update of the object that the finding is about.
        if might_stop(finding, diff) {
            return weight.with_effect(ProblemEffect::MightStop);
        }

        // Between two versions of the files, only the edit is under review. Against a swarm, its state is too, so
        // this step only drops an old warning about a published port that stays as it is.
        let reviews_only_edit = !self.is_against_swarm();
        if is_old_warning_about_untouched_port(finding, diff)
            || (reviews_only_edit && is_unrelated_old_risk(finding, diff))
        {
            weight.with_effect(ProblemEffect::None)
        } else {
            weight
        }
    }

    /// Lists the problems of a stack whose files Docker cannot load: the new findings, and the old mistakes.
    ///
    /// Each problem is weighed by its effect and by whether the change is to blame, so that `diff --new` can pass an
    /// edit of a file that was already rejected. If no finding says why Docker rejects the files, the rejection is
    /// returned as `unexplained`.
    pub fn weigh_rejected<'a>(self, outcome: &'a DeployAnalysis) -> WeighedDeploy<'a> {
        let candidates = self.candidates(outcome);
        let adds_reason_to_fail = candidates.iter().any(|it| is_new_reason_to_fail(it.finding));
        // Without such a reason, the earlier revision must have been rejected too, so its mistakes belong to the past.
        // This excuse is only given against a revision, and not against a running swarm or a single old file.
        let is_against_revision =
            matches!(self.old_side, OldSide::DifferentRevision | OldSide::SameRevision);
        let failed_before = is_against_revision && !adds_reason_to_fail;
        let blame_if_not_new = self.blame_for_existing(failed_before);

        let weigh = |StatusFinding { finding, status }: StatusFinding<'a>| {
            let blame = if finding.is_new() { Blame::Change } else { blame_if_not_new };
            (finding, ProblemAssessment::in_deploy(finding, status, blame))
        };
        let (mut findings, old_findings): (Vec<_>, Vec<_>) =
            candidates.into_iter().map(weigh).partition(|(it, _)| it.is_new());

        // The report has to say why Docker rejects the files. An old mistake is listed only if no new one does.
        let rejects =
            |(_, weight): &(_, ProblemAssessment)| weight.effect() == ProblemEffect::Rejects;
        if !findings.iter().any(rejects) {
            // If the change edits a stack that was already rejected, keep all old reasons for that. Otherwise, one is
            // enough to explain the rejection.
            let max_listed = if blame_if_not_new == Blame::Past { usize::MAX } else { 1 };
            findings.extend(old_findings.into_iter().filter(rejects).take(max_listed));
        }
        let is_explained = findings.iter().any(rejects);
        let unexplained = (!is_explained)
            .then(|| ProblemAssessment::without_finding(ProblemEffect::Rejects, blame_if_not_new));
        WeighedDeploy { findings, unexplained }
    }

    /// Returns the findings that `diff` may list: those that affect the status of the deploy, and the other new ones
    /// that have at least the severity `self.least`, or whose rule is always shown.
    fn candidates<'a>(self, outcome: &'a DeployAnalysis) -> Vec<StatusFinding<'a>> {
        let mut candidates = outcome.status_findings();
        // If Docker rejects the old files, the diff shows every service as newly started, even an unedited one. That
        // must not bring up all of their old risks, so an old finding only stays if it fails the deploy.
        if self.old_files.is_some_and(|it| it.is_refused) {
            candidates.retain(|it| it.finding.is_new() || it.status == DeployStatus::Fails);
        }

        // A finding has no ID, so its address identifies it.
        let listed: FxHashSet<_> =
            candidates.iter().map(|it| std::ptr::from_ref(it.finding)).collect();
        for finding in &outcome.report.findings {
            let is_listed = listed.contains(&std::ptr::from_ref(finding));
            let is_shown = finding.severity >= self.least
                || rules::definition(finding.rule).has(RuleTag::AlwaysShown);
            if finding.is_new() && is_shown && !is_listed {
                candidates.push(StatusFinding::without_effect(finding));
            }
        }
        candidates
    }

    /// Returns the blame for a problem that is not new. The deploy `failed_before` if the change adds no reason to fail.
    fn blame_for_existing(self, failed_before: bool) -> Blame {
        match self.old_side {
            OldSide::SameRevision if self.is_guess => Blame::UnchangedGuess,
            OldSide::SameRevision => Blame::UnchangedStack,
            _ if failed_before => Blame::Past,
            _ => Blame::Deploy,
        }
    }
}

/// Weighs a finding of the change that belongs to no deploy, or that comes without one.
pub fn weigh_alone(finding: &Finding) -> ProblemAssessment {
    ProblemAssessment::of_listed(finding)
}

/// Whether a finding says why Docker might reject a change.
fn might_stop(finding: &Finding, diff: &Diff) -> bool {
    finding.stage.stops == FailureScope::Deploy
        && diff.may_stop().any(|change| is_about(finding, change))
}

/// Whether a risk existed before, and does not make the deploy of a changed service fail, stall or lose data.
fn is_unrelated_old_risk(finding: &Finding, diff: &Diff) -> bool {
    let is_deployed = || diff.changes().any(|it| is_about(finding, it) && starts_tasks(it));
    !(finding.is_new() || (finding.affects_new_tasks() && is_deployed()))
}

/// Whether a warning existed before, and is about a published port that the deploy neither opens nor edits.
fn is_old_warning_about_untouched_port(finding: &Finding, diff: &Diff) -> bool {
    let touches_port = |change: &Change| {
        let mut places = change.fields.iter().filter_map(|it| it.span);
        change.outcome == Outcome::Create
            || change.remarks.contains(&Remark::RemovedFirst)
            || places.any(|it| it.contains(finding.span) || finding.span.contains(it))
    };
    RuleTopic::of(finding.rule) == RuleTopic::PublishedPort
        && finding.severity < Severity::Error
        && !finding.is_new()
        && !diff.changes().any(|it| is_about(finding, it) && touches_port(it))
}

/// Whether a finding is about the service or other object that `change` affects.
fn is_about(finding: &Finding, change: &Change) -> bool {
    match &finding.service {
        Some(_) => change.object == Object::Service && change.key == finding.service,
        None => change.span == Some(finding.span),
    }
}

/// Returns the first finding that fails the deploy because tasks get no node.
fn cause_of_pending_tasks<'a>(outcome: &'a DeployAnalysis) -> Option<&'a Finding> {
    outcome.report.findings.iter().find(|it| it.fails_deploy() && it.keeps_tasks_pending())
}

/// Returns how the deploy fails according to its `diff` and its simulation, unless one of the `findings` already
/// reports a failure that is at least as serious. A finding can be missing because its rule is turned off.
fn unexplained_failure(
    outcome: &DeployAnalysis,
    diff: &Diff,
    findings: &[(&Finding, ProblemAssessment)],
    is_inventory_half_read: bool,
) -> Option<ProblemEffect> {
    let worst =
        findings.iter().map(|(_, weight)| weight.effect()).max().unwrap_or(ProblemEffect::None);

    // A failure of the simulation is not certain if part of the nodes' description was not understood. Neither is it
    // if it only affects services whose placement rests on a guess, such as the default in `${ZONE:-east}`.
    let doubted_services =
        findings.iter().filter_map(|(finding, _)| outcome::doubted_service(finding));
    let reliable_plan = if is_inventory_half_read {
        None
    } else {
        outcome.plan.as_ref().filter(|plan| !outcome::fails_only_for(plan, doubted_services))
    };
    failure_beyond(worst, diff, reliable_plan)
}

/// Returns the most serious way in which a deploy fails according to its `diff` and its simulated `plan`: Docker
/// rejects it, the simulation has a fatal problem, or Docker might stop it.
///
/// Returns `None` if it does not fail, or if its findings already say as much. `worst` is their most serious effect.
pub(crate) fn failure_beyond(
    worst: ProblemEffect,
    diff: &Diff,
    plan: Option<&Plan>,
) -> Option<ProblemEffect> {
    let failure = if !diff.succeeds() {
        ProblemEffect::Rejects
    } else if plan.is_some_and(|it| !outcome::failures(it).is_empty()) {
        ProblemEffect::Breaks
    } else if diff.may_stop().next().is_some() {
        ProblemEffect::MightStop
    } else {
        return None;
    };
    (failure > worst).then_some(failure)
}
