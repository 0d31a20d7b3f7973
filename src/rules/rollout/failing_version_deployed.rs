//! Deploy replaces serving tasks with a failing version.
//!
//! ## Why
//!
//! Swarm pauses an update whose tasks fail, and the old tasks go on serving. Any deploy of the stack resumes that update,
//! also a rerun of the job or the release of another service. Each time, it stops more of the old tasks, even with
//! `start-first`, and overwrites the spec that a rollback would restore.
//!
//! ## Example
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
//! Deploy a repair, or the version that still serves:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.1
//! ```
//!
//! ## Details
//!
//! The finding is an error only if another failure is certain: Swarm keeps starting the version, it keeps crashing, and the deploy
//! changes nothing that it depends on. If the cause was elsewhere, such as a database that was down, wait until a new task stays up.
//!
//! | Situation | Severity |
//! |---|---|
//! | The deploy creates a service that the failing one calls, or changes one that is down. | info |
//! | The image could not be pulled, and the deploy uses `--with-registry-auth`. | info |
//! | The deploy changes a running service that it calls or a migration, or adds a data store. | warning |
//! | The image could not be pulled, or its tag was not looked up and might have moved. | warning |
//! | Swarm has used up `max_attempts`, or a new task might be about to work. | warning |
//!
//! If you have fixed the cause of a warning, deploy once without `--fail-on warning`.
//!
//! ## Source
//!
//! SwarmKit, `manager/orchestrator/update/updater.go`. Observed on Engine 28.5.2.

use swarm_plan_core::plan::diff::{Diff, RetryKind};

use crate::models::words::{advice, code};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};
use crate::rules::rollout::prospect::{IF_FIXED, RecoveryProspect};

pub(crate) const RULE: Rule = Rule {
    id: "failing-version-deployed",
    summary: "deploy replaces serving tasks with a failing version",
    group: Group::Rollout,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Change(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { can_be_info: true, ..Traits::STOPS_TASKS };

fn check(diff: &Diff, _: &Deployment, found: &mut Findings) {
    for change in diff.changes() {
        let keeps_failing = match change.retry() {
            Some(RetryKind::StopsServing) => true,
            Some(RetryKind::MayStopServing) => false,
            _ => continue,
        };
        let Some(span) = change.span else { continue };

        let prospect = RecoveryProspect::find(change, diff, found);
        let is_certain = keeps_failing && prospect.is_none();
        let is_likely_fixed = prospect.as_ref().is_some_and(|it| it.is_likely_fix);

        let name = code(&change.name);
        let message = format!(
            "this version of {name} has failed, and redeploying it will stop an old task that \
             still works"
        );
        let finding = found
            .draft()
            .assuming_if(!is_certain, Assumption::Likely)
            .assuming_if(is_likely_fixed, Assumption::Possible)
            .report(span, message);
        finding.service.clone_from(&change.key);
        finding.note(
            "Any deploy of the stack resumes the update, even if it changes only another service.",
        );
        finding.notes.extend(prospect.map(|it| it.note));

        let help = help(diff, &change.name);
        finding.help(if is_certain { help } else { format!("{help}; {IF_FIXED}") });
    }
}

fn help(diff: &Diff, service: &str) -> String {
    let help = "deploy a fix, or the last working version";
    let good = diff.running.services.get(service).and_then(|it| it.versions().last_good());

    match good.and_then(|it| it.container_spec.image.split('@').next()) {
        Some(image) => format!("{help}, with {}", advice(image)),
        None => help.to_owned(),
    }
}
