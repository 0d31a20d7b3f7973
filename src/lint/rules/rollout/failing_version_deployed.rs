//! Detects a deployment of a version that has already failed, which puts the last working version at risk.
//!
//! ## Why
//!
//! When an update's new tasks fail, Swarm pauses the update, and the remaining old tasks keep serving requests. Any
//! deployment of the stack resumes that update, even if you only rerun a CI job or release another service. Each
//! attempt stops more of the old tasks, even with `start-first`.
//!
//! A deployment also overwrites the version that `docker service rollback` would restore, so you can no longer roll
//! back to the one that worked.
//!
//! ## Example
//!
//! The update to version 4.2 has failed, and a task of version 4.1 is still running. You run `swarm-plan check --live`
//! with a stack file that would deploy 4.2 again.
//!
//! ```json nodes.yml
//! {
//!   "schema": "swarm-plan/snapshot/1",
//!   "task_specs": true,
//!   "services": [{
//!     "ID": "s1",
//!     "Spec": {
//!       "Name": "shop_web",
//!       "Labels": {"com.docker.stack.namespace": "shop"},
//!       "TaskTemplate": {
//!         "ContainerSpec": {"Image": "example/shop:4.2", "Labels": {"com.docker.stack.namespace": "shop"}},
//!         "Networks": [{"Target": "shop_default", "Aliases": ["web"]}]
//!       },
//!       "Mode": {"Replicated": {"Replicas": 1}}
//!     },
//!     "UpdateStatus": {"State": "paused"}
//!   }],
//!   "tasks": [{
//!     "ServiceID": "s1", "Slot": 1, "DesiredState": "running", "Status": {"State": "running"},
//!     "Spec": {"ContainerSpec": {"Image": "example/shop:4.1"}}
//!   }, {
//!     "ServiceID": "s1", "Slot": 1, "DesiredState": "shutdown",
//!     "Status": {"State": "failed", "Err": "task: non-zero exit (1)"}
//!   }]
//! }
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//! ```
//!
//! ## Fix
//!
//! Go back to version 4.1, which is still running, or deploy a new version that fixes the failure.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.1
//! ```
//!
//! ## Details
//!
//! A version is identified by its image digest, so a new tag for the same image is reported too. An image with another
//! digest might be the fix, and isn't reported. `diff` still tells you if it can stop the last working task.
//!
//! Buildx gives even a fully cached build a new digest, because it adds a provenance attestation. So does
//! `docker build` with the containerd image store. Build with `--provenance=false` and keep the build cache, or give
//! the existing image its new tag without rebuilding it.
//!
//! The finding is an error if the version keeps crashing, and your deployment changes nothing that it depends on. If
//! the cause was elsewhere, such as a database that was down, wait until a new task stays up before you deploy.
//!
//! The finding is a warning if another attempt might succeed, or would do less damage:
//!
//! - The deployment adds a data store, or changes a migration or a running service that the failing service connects
//!   to.
//! - The image couldn't be pulled.
//! - swarm-plan didn't look up the image's tag, which might now point to a fixed image.
//! - A new task might be about to work, or Swarm has used up `max_attempts`.
//! - No old task is left to stop, so you would only lose the version that a rollback restores.
//!
//! If you have fixed the cause of such a warning, deploy once without `--fail-on warning`.
//!
//! The finding is info-level if the deployment probably fixes the cause:
//!
//! - The failing service connects to a service that is missing or down, and the deployment creates or changes that
//!   service.
//! - The version last crashed while its database was down, and the database is running again.
//! - The image couldn't be pulled, and the deployment uses `--with-registry-auth`.
//!
//! ## Source
//!
//! SwarmKit, `manager/orchestrator/update/updater.go`. Observed on Engine 28.5.2.

use swarm_plan_core::plan::diff::{Change, Diff, RetryKind};
use swarm_plan_core::plan::undo::UndoTarget;
use swarm_plan_core::swarm::lifetime::Lifetime;

use crate::behavior::manual_change::without_digest;
use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::behavior::services::known_replica_count;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{FindingFact, PartialRelease};
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::rollout::partial_release::keeps_version;
use crate::rules::rollout::prospect::{IF_FIXED, RecoveryProspect, help_for_down_callee};

pub(crate) const RULE: Rule = Rule {
    id: "failing-version-deployed",
    summary: "redeploying a failing version destroys the working one",
    group: Group::Rollout,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Change(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    for change in diff.changes() {
        match change.retry() {
            Some(kind @ (RetryKind::StopsServing | RetryKind::MayStopServing)) => {
                report_stopped_task(change, kind, diff, deployment, context);
            }
            _ => check_previous_spec(change, diff, deployment, context),
        }
    }
}

/// Reports a deploy that resumes a failed update, and so replaces a working task with the version that has failed.
///
/// For example, the update to `app:2` paused after its first task crashed, and the other tasks still run `app:1`.
/// `kind` says whether the next task is expected to fail too, or might work. The finding also offers a
/// `PartialRelease`, a command that deploys only the other changed services.
fn report_stopped_task(
    change: &Change,
    kind: RetryKind,
    diff: &Diff,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let Some(span) = change.span else { return };

    // `prospect` is a reason why the same version might work this time, such as a database that is back. The finding is
    // an error if the task is expected to fail and there is no such reason (`is_certain`). It is only info if the
    // reason probably removes the cause (`is_likely_fixed`), and otherwise a warning.
    let prospect = RecoveryProspect::find(change, diff, context);
    let is_certain = kind == RetryKind::StopsServing && prospect.is_none();
    let is_likely_fixed = prospect.as_ref().is_some_and(|it| it.is_likely_fix);
    let partial_release = PartialRelease::of(diff, deployment.stack, context);
    // If a service that it calls is down, advise starting that one. Otherwise, advise going back to the last version
    // that worked.
    let help = help_for_down_callee(change, diff, context).unwrap_or_else(|| {
        let last_good_version =
            diff.running.service(&change.name).and_then(|it| it.versions().last_good());
        help(last_good_version.map(|it| it.container_spec.image.as_str()))
    });

    let name = backticked(&change.name);
    let message = format!(
        "this version of {name} has failed, and redeploying it will stop an old task that \
         still works"
    );
    let finding = context
        .draft()
        .assuming_if(!is_certain, Assumption::Likely)
        .assuming_if(is_likely_fixed, Assumption::Possible)
        .report(span, message);
    finding.service.clone_from(&change.key);
    finding.note(
        "Any deploy of the stack resumes the update, even if it changes only another service.",
    );
    if let Some(prospect) = prospect {
        finding.note(prospect.note);
    }

    finding.help(if is_certain { help } else { format!("{help}; {IF_FIXED}") });
    finding.add_facts(partial_release.map(FindingFact::PartialRelease));
}

/// Reports a deploy that keeps a failing version, and so overwrites the spec of the working one.
///
/// Swarm keeps only one previous spec, and each deploy replaces it, even one that changes nothing. If `app:2` has
/// failed after `app:1`, and is deployed again, a rollback restores `app:2`.
fn check_previous_spec(
    change: &Change,
    diff: &Diff,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let running = diff.running.service(&change.name).filter(|_| keeps_version(change));
    let service_in_file = change.key.as_ref().and_then(|it| deployment.stack.service(it));
    let (Some(service), Some(service_in_file), Some(span)) =
        (running, service_in_file, change.span)
    else {
        return;
    };
    // A version that has served before it failed is not a failed release that someone would roll back.
    if !service.versions().has_never_worked() {
        return;
    }

    // `target` is the version that undoing the failed release would restore. Without one, there is nothing to lose.
    // `is_erased_by_deploy` below says that it is the previous spec, and differs from the failing one.
    let Ok(target) = UndoTarget::find(service, diff.running, deployment.cluster) else { return };
    // Nobody rolls a migration back, and whoever stops the service has seen that it fails.
    let needs_no_rollback = Lifetime::of_spec(&service.spec, []) == Lifetime::OneShot
        || known_replica_count(service_in_file) == Some(0);
    // The version may not be to blame if the deploy supplies something that it lacks, or if a service that it calls is
    // down.
    let prospect = RecoveryProspect::find(change, diff, context);
    let has_other_cause = prospect.as_ref().is_some_and(|it| it.is_likely_fix)
        || help_for_down_callee(change, diff, context).is_some();
    if !target.is_erased_by_deploy() || needs_no_rollback || has_other_cause {
        return;
    }

    let partial_release = PartialRelease::of(diff, deployment.stack, context);
    let message = format!(
        "{} is failing, and this deploy will overwrite the previous version, which a rollback would restore",
        backticked(&change.name)
    );
    // The rule's error is for stopping a task that works. Losing the way back is only a warning.
    let finding = context.draft().downgrade_to(Severity::Warning).report(span, message);
    finding.service.clone_from(&change.key);
    if let Some(prospect) = prospect {
        finding.note(prospect.note);
    }
    finding.help(format!("{}; {IF_FIXED}", help(target.other_image())));
    finding.add_facts(partial_release.map(FindingFact::PartialRelease));
}

/// Returns the help, given the image of the last working version if that is known.
fn help(image: Option<&str>) -> String {
    let help = "deploy a fix, or the last working version";
    match image {
        Some(image) => format!("{help}, with {}", backticked_snippet(without_digest(image))),
        None => help.to_owned(),
    }
}
