//! Recognizes deploys that fail only for reasons that were there before, which `diff --new` lets pass.

use rustc_hash::FxHashSet;
use swarm_plan_core::cluster::TaskState;
use swarm_plan_core::cluster::running::{RunningService, VersionState};
use swarm_plan_core::plan::diff::{self, Change, Diff, Remark};
use swarm_plan_core::plan::{Cause, Plan, Problem};
use swarm_plan_core::swarm::spec::Mode;

use crate::analysis::outcome::{DeployStatus, failures};
use crate::analysis::{self, DeployAnalysis};
use crate::change::old_state::OldStack;
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::finding::TrackedFinding;
use crate::rules::framework::rule::{FailureScope, Group};

/// Whether nothing keeps a deploy from succeeding that did not do so before the change, or that a comment accepts.
pub(crate) fn has_only_old_failures(outcome: &DeployAnalysis) -> bool {
    let findings = outcome.report.findings.iter();
    let causes: Vec<_> =
        findings.filter(|it| can_fail(it, it.stops) || it.fails_deploy()).collect();
    let has_new_failure = causes
        .iter()
        .any(|it| it.is_new() && (it.fails_deploy() || it.stops == FailureScope::Deploy));
    if has_new_failure {
        return false;
    }

    let has_old_failure = causes.iter().any(|it| !it.is_new() && it.fails_deploy());
    has_old_failure || accepted_failures(outcome).next().is_some()
}

/// Whether a comment accepts a failure that the `old` files did not have.
pub(super) fn accepts_new_failure(outcome: &DeployAnalysis, old: &OldStack) -> bool {
    // Checking the old files is slow, and usually unnecessary.
    if accepted_failures(outcome).next().is_none() {
        return false;
    }
    let Some(inputs) = old.written_inputs() else { return true };

    let analyzed =
        analysis::findings_of(vec![(&mut inputs.sources.clone(), inputs.context())]).pop();
    let report = analyzed.unwrap_or_default().report;
    let listed = report.findings.iter().map(|it| &it.diagnostic);
    let silenced = report.silenced.iter().map(|it| &it.diagnostic);
    let earlier: FxHashSet<_> = listed.chain(silenced).map(|it| (it.rule, &it.service)).collect();
    accepted_failures(outcome).any(|it| !earlier.contains(&(it.rule, &it.service)))
}

/// Returns the findings that can make a deploy fail, and that a comment silences.
fn accepted_failures<'a>(outcome: &'a DeployAnalysis) -> impl Iterator<Item = &'a Diagnostic> {
    let silenced = outcome.report.silenced.iter().map(|it| &it.diagnostic);
    silenced.filter(|it| can_fail(it, rules::definition(it.rule).impact.stops()))
}

fn can_fail(finding: &Diagnostic, stops: FailureScope) -> bool {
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
    ///
    /// `keys` gets those services, whose problems are excused. `waiting` is the part of them for which the deploy is
    /// still blamed if it gets in the way of a pending task. `stopped` has the crashing services that the deploy scales
    /// to zero: it does change them, but their clients lose nothing.
    pub(crate) fn of(diff: &'a Diff) -> Self {
        // A service is left alone if none of its fields changes. The exception is a paused update, which a deploy can
        // resume without changing any field, and is then responsible for.
        let resumes_update = |it: &Remark| matches!(it, Remark::Resumes { .. } | Remark::MayResume);
        let is_left_alone =
            |it: &&Change| it.fields.is_empty() && !it.remarks.iter().any(resumes_update);
        let is_down = |change: &&Change| {
            diff.running.services.get(&change.name).is_some_and(|service| {
                // It has too few working tasks, is a server that has exited, or is a script waiting for its next run.
                service.shortfall_among(None, Some(diff.running)).is_some()
                    || change.remarks.iter().any(|it| matches!(it, Remark::NotRunning { .. }))
                    || rules::ended_server(service, diff).is_some()
                    || is_between_runs(service)
            })
        };

        let services = diff.changes().filter(|it| it.object == diff::Object::Service);
        let down: Vec<&Change> = services.filter(is_left_alone).filter(is_down).collect();
        // These have a pending task that Swarm would start as soon as a node has room, even without a deploy.
        let waiting = down.iter().filter(|change| {
            let tasks = diff.running.services.get(&change.name).and_then(|it| it.tasks.as_ref());
            tasks.is_some_and(|it| it.wanted().any(|it| it.lacks_node() && !it.may_be_forgotten()))
        });
        // These are crashing, and the deploy scales them to zero.
        let stopped = diff.specs.services.iter().filter(|(_, spec)| {
            let running = diff.running.services.get(&spec.name);
            matches!(&spec.mode, Mode::Replicated(it) if it.replicas == Some(0))
                && running.is_some_and(|it| it.versions().current() == VersionState::Failed)
        });

        Self {
            keys: down.iter().filter_map(|it| it.key.as_deref()).collect(),
            waiting: waiting.filter_map(|it| it.key.as_deref()).collect(),
            stopped: stopped.map(|(key, _)| key.as_str()).collect(),
        }
    }

    /// Whether a finding only says that one of these services does not run, or why.
    pub(crate) fn explains(&self, finding: &TrackedFinding) -> bool {
        if self.is_made_worse_by(finding) {
            return false;
        }

        let group = rules::lookup(finding.rule).map(|it| it.group);
        let is_about_tasks = match finding.stops {
            FailureScope::Deploy => false,
            FailureScope::Tasks => true,
            FailureScope::Nothing => matches!(group, Some(Group::Rollout | Group::Placement)),
        };
        let is_about_clients =
            finding.can_be_planned() && matches!(group, Some(Group::Network | Group::References));

        finding.service.as_deref().is_some_and(|key| {
            is_about_tasks && self.keys.contains(key)
                || is_about_clients && self.stopped.contains(key)
        })
    }

    /// Whether a finding says that the deploy prolongs the outage, or destroys the way out of it.
    fn is_made_worse_by(&self, finding: &TrackedFinding) -> bool {
        let is_waiting = finding.service.as_deref().is_some_and(|it| self.waiting.contains(it));
        finding.rule == rules::id::FAILING_VERSION_DEPLOYED
            || finding.rule == rules::id::DEPLOY_OVER_PENDING_TASK && is_waiting
    }

    /// Whether there is an outage, and nothing else keeps the deploy from succeeding.
    pub(crate) fn is_only_failure(&self, outcome: &DeployAnalysis) -> bool {
        !self.keys.is_empty()
            && outcome.diff.as_ref().is_some_and(Diff::succeeds)
            && outcome
                .status_findings()
                .iter()
                .all(|it| it.status < DeployStatus::Fails || self.explains(it.finding))
            && outcome
                .plan
                .iter()
                .all(|plan| failures(plan).into_iter().all(|it| self.causes(it, plan)))
    }

    fn causes(&self, problem: Problem, plan: &Plan) -> bool {
        matches!(problem.cause, Cause::Pending | Cause::Rejected)
            && plan.services[problem.at].key.is_some_and(|it| self.keys.contains(it))
    }
}

/// Whether a scheduled script is waiting for its next run. If its node is down, no deploy makes that any worse.
fn is_between_runs(service: &RunningService) -> bool {
    let mut tasks = service.tasks.iter().flat_map(|it| &it.all);
    tasks.any(|it| it.desired == TaskState::Ready)
        && service.versions().current() == VersionState::Completed
}
