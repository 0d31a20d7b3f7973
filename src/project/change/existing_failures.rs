//! Recognizes deploys that fail only for reasons that were there before, which `diff --new` lets pass.

use rustc_hash::FxHashSet;
use swarm_plan_core::cluster::TaskState;
use swarm_plan_core::cluster::running::{RunningService, VersionState};
use swarm_plan_core::plan::diff::{self, Change, Diff, Remark};
use swarm_plan_core::plan::{Cause, Plan, PlanProblem};
use swarm_plan_core::swarm::spec::Mode;
use swarm_plan_lint::analysis::outcome::{DeployStatus, failures};
use swarm_plan_lint::analysis::{self, DeployAnalysis};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::{FailureScope, Group};

use crate::change::old_state::OldStack;

/// Whether a deploy has a reason to fail, and each such reason existed before the change or is accepted by a comment.
pub(crate) fn has_only_old_failures(outcome: &DeployAnalysis) -> bool {
    let findings = &outcome.report.findings;
    if findings.iter().any(is_new_reason_to_fail) {
        return false;
    }

    let has_old_failure = findings.iter().any(|it| !it.is_new() && it.fails_deploy());
    has_old_failure || accepted_failures(outcome).next().is_some()
}

/// Whether a finding is new, and either certainly fails the deploy or is a rejection of at least warning level. The
/// latter covers a rejection that was lowered because a variable or a step of the deploy might avoid it.
pub(super) fn is_new_reason_to_fail(finding: &Finding) -> bool {
    let may_be_rejected =
        finding.stage.stops == FailureScope::Deploy && finding.severity >= Severity::Warning;
    finding.is_new() && (finding.fails_deploy() || may_be_rejected)
}

/// Whether a comment accepts a failure that the `old` files did not have. Two failures count as the same if they have
/// the same rule and service, whether or not a comment accepted the old one.
pub(super) fn accepts_new_failure(outcome: &DeployAnalysis, old: &OldStack) -> bool {
    // Checking the old files is slow, and usually unnecessary.
    if accepted_failures(outcome).next().is_none() {
        return false;
    }
    let Some(inputs) = old.written_inputs() else { return true };

    let analyzed =
        analysis::findings_of(vec![(&mut inputs.sources.clone(), inputs.context())]).pop();
    let old_report = analyzed.unwrap_or_default().report;
    let listed = old_report.findings.iter().map(|it| (it.rule, &it.service));
    let silenced = old_report.silenced.iter().map(|it| (it.finding.rule, &it.finding.service));
    let old_problems: FxHashSet<_> = listed.chain(silenced).collect();
    accepted_failures(outcome).any(|it| !old_problems.contains(&(it.rule, &it.service)))
}

/// Returns the findings that can make a deploy fail, and that a comment silences.
fn accepted_failures<'a>(outcome: &'a DeployAnalysis) -> impl Iterator<Item = &'a Finding> {
    let silenced = outcome.report.silenced.iter().map(|it| &it.finding);
    silenced.filter(|it| can_fail(it, rules::definition(it.rule).impact.stops()))
}

/// Whether a finding is at least a warning, and is about something that can stop a deploy or its tasks.
fn can_fail(finding: &Finding, stops: FailureScope) -> bool {
    finding.severity >= Severity::Warning
        && (stops != FailureScope::Nothing || rules::definition(finding.rule).depends_on_capacity())
}

/// The services of a running swarm that are already down, and that a deploy neither changes nor resumes updating.
#[derive(Debug, Default)]
pub(crate) struct ExistingOutage<'a> {
    /// Their keys in the stack file.
    keys: FxHashSet<&'a str>,
    /// The keys of the failing services with a pending task that Swarm would start without a deploy.
    waiting: FxHashSet<&'a str>,
    /// The keys of the failing services that the deploy scales to zero, which ends their crashes.
    stopped: FxHashSet<&'a str>,
}

impl<'a> ExistingOutage<'a> {
    /// Finds the services that are down regardless of this deploy, so that `diff --live --new` does not blame an edit
    /// of `web` for a `worker` that was already crashing.
    pub(crate) fn of(diff: &'a Diff) -> Self {
        let services = diff.changes().filter(|it| it.object == diff::Object::Service);
        let down: Vec<&Change> =
            services.filter(|it| is_left_alone(it) && is_down(it, diff)).collect();
        // Swarm would start a waiting task on its own, so the deploy is still to blame if it gets in that task's way.
        let waiting = down.iter().filter(|it| has_waiting_task(it, diff));
        // The deploy does change a crashing service that it scales to zero, but that service's clients lose nothing.
        let stopped = diff.specs.services.iter().filter(|(_, spec)| {
            let running = diff.running.service(&spec.name);
            let scales_to_zero =
                matches!(&spec.mode, Mode::Replicated(mode) if mode.replicas == Some(0));
            scales_to_zero
                && running.is_some_and(|it| it.versions().current() == VersionState::Failed)
        });

        Self {
            keys: down.iter().filter_map(|it| it.key.as_deref()).collect(),
            waiting: waiting.filter_map(|it| it.key.as_deref()).collect(),
            stopped: stopped.map(|(key, _)| key.as_str()).collect(),
        }
    }

    /// Whether a finding only describes an outage that exists before the deploy, so that the change is not to blame.
    ///
    /// `self.keys` has the services that are already down and that the deploy leaves alone. `self.stopped` has the
    /// crashing ones that it scales to zero.
    pub(crate) fn explains(&self, finding: &Finding) -> bool {
        // The deploy is to blame if it prolongs the outage.
        if self.is_made_worse_by(finding) {
            return false;
        }

        let group = rules::lookup(finding.rule).map(|it| it.group);
        // An outage excuses a finding which says that tasks do not run, or why. It never excuses a rejected deploy.
        let is_about_tasks = match finding.stage.stops {
            FailureScope::Deploy => false,
            FailureScope::Tasks => true,
            // A finding that stops nothing can still be about tasks, if its rule concerns their rollout or placement.
            FailureScope::Nothing => matches!(group, Some(Group::Rollout | Group::Placement)),
        };
        // Scaling to zero cuts off a service's clients, but they could not reach a crashing service either. Such a
        // finding is a network or reference effect that a change can have on purpose, which `can_be_planned` tests.
        let is_about_clients =
            finding.can_be_planned() && matches!(group, Some(Group::Network | Group::References));

        let Some(key) = finding.service.as_deref() else { return false };
        (is_about_tasks && self.keys.contains(key))
            || (is_about_clients && self.stopped.contains(key))
    }

    /// Whether a finding says that the deploy prolongs the outage, or destroys the way out of it.
    fn is_made_worse_by(&self, finding: &Finding) -> bool {
        let is_waiting = finding.service.as_deref().is_some_and(|it| self.waiting.contains(it));
        finding.rule == rules::id::FAILING_VERSION_DEPLOYED
            || (finding.rule == rules::id::DEPLOY_OVER_PENDING_TASK && is_waiting)
    }

    /// Whether there is an outage, and nothing else keeps the deploy from succeeding.
    pub(crate) fn is_only_failure(&self, outcome: &DeployAnalysis) -> bool {
        let has_outage = !self.keys.is_empty();
        if !has_outage || !outcome.diff.as_ref().is_some_and(Diff::succeeds) {
            return false;
        }

        let status_findings = outcome.status_findings();
        let mut failing = status_findings.iter().filter(|it| it.status == DeployStatus::Fails);
        let causes_all_failures =
            |plan: &Plan| failures(plan).into_iter().all(|it| self.causes(it, plan));
        failing.all(|it| self.explains(it.finding))
            && outcome.plan.as_ref().is_none_or(causes_all_failures)
    }

    /// Whether a `problem` of the simulation is a pending or rejected task of a service that is already down.
    fn causes(&self, problem: PlanProblem, plan: &Plan) -> bool {
        matches!(problem.cause, Cause::Pending | Cause::Rejected)
            && plan.services[problem.at].key.is_some_and(|it| self.keys.contains(it))
    }
}

/// Whether a deploy leaves a service as it is. It can resume a paused update without changing any field, and is then
/// responsible for that update.
fn is_left_alone(change: &Change) -> bool {
    let resumes_update = |it: &Remark| matches!(it, Remark::Resumes { .. } | Remark::MayResume);
    change.fields.is_empty() && !change.remarks.iter().any(resumes_update)
}

/// Whether the service of a `change` has too few working tasks before the deploy, is a server that has exited, or is a
/// script waiting for its next run.
fn is_down(change: &Change, diff: &Diff) -> bool {
    let Some(service) = diff.running.service(&change.name) else { return false };
    service.shortfall_among(None, Some(diff.running)).is_some()
        || change.remarks.iter().any(|it| matches!(it, Remark::NotRunning { .. }))
        || rules::ended_server(service, diff).is_some()
        || is_between_runs(service)
}

/// Whether the service of a `change` has a pending task that Swarm would start as soon as a node has room, even without
/// a deploy.
fn has_waiting_task(change: &Change, diff: &Diff) -> bool {
    let service = diff.running.service(&change.name);
    let Some(tasks) = service.and_then(|it| it.tasks.as_ref()) else { return false };
    tasks.wanted().any(|task| task.lacks_node() && !task.may_be_forgotten())
}

/// Whether a scheduled script is waiting for its next run. If its node is down, no deploy makes that any worse.
fn is_between_runs(service: &RunningService) -> bool {
    let mut tasks = service.tasks.iter().flat_map(|it| &it.all);
    tasks.any(|it| it.desired == TaskState::Ready)
        && service.versions().current() == VersionState::Completed
}
