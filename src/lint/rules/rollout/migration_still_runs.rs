//! Detects a deployment that will stop a migration before it has finished.
//!
//! ## Why
//!
//! A migration keeps running in the swarm when its deploy job is cancelled or times out. The next deployment replaces
//! its task, and can leave the database half migrated.
//!
//! ## Example
//!
//! The job `shop_migrate` still has a running task, and you run `swarm-plan diff --live` for the next release.
//!
//! ```json nodes.yml
//! {
//!   "schema": "swarm-plan/snapshot/1",
//!   "nodes": [{
//!     "ID": "n1",
//!     "Spec": {"Role": "manager", "Availability": "active"},
//!     "Description": {"Hostname": "m1"},
//!     "Status": {"State": "ready"}
//!   }],
//!   "services": [{
//!     "ID": "s1",
//!     "Spec": {
//!       "Name": "shop_migrate",
//!       "Labels": {"com.docker.stack.namespace": "shop", "com.docker.stack.image": "example/app:1.4"},
//!       "TaskTemplate": {"ContainerSpec": {
//!         "Image": "example/app:1.4",
//!         "Labels": {"com.docker.stack.namespace": "shop"}
//!       }},
//!       "Mode": {"ReplicatedJob": {}}
//!     }
//!   }],
//!   "tasks": [{"ID": "t1", "ServiceID": "s1", "NodeID": "n1", "DesiredState": "complete", "Status": {"State": "running"}}]
//! }
//! ```
//!
//! ```yaml bad also job-runs-again
//! services:
//!   migrate:
//!     image: example/app:1.5
//!     deploy: {mode: replicated-job}
//! ```
//!
//! ## Fix
//!
//! Wait until the migration has ended, and then deploy. If it hangs, end it with `docker service rm shop_migrate`. The
//! next deployment creates the service again. In this snapshot, it is gone:
//!
//! ```json nodes.yml good
//! {
//!   "schema": "swarm-plan/snapshot/1",
//!   "nodes": [{
//!     "ID": "n1",
//!     "Spec": {"Role": "manager", "Availability": "active"},
//!     "Description": {"Hostname": "m1"},
//!     "Status": {"State": "ready"}
//!   }],
//!   "services": [],
//!   "tasks": []
//! }
//! ```
//!
//! ## Details
//!
//! `diff --script` writes no script in this case. If the service is meant to keep running after its migration, accept the
//! finding with a comment.
//!
//! If a task of the running version has failed, Swarm is only trying again. The deployment is then probably the repair,
//! so nothing is reported.
//!
//! ## Source
//!
//! SwarmKit, `manager/orchestrator/jobs`.

use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome, Remark};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::lifetime::{Lifetime, is_migration};

use crate::behavior::message_format::backticked;
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};

pub(crate) const RULE: Rule = Rule {
    id: "migration-still-runs",
    summary: "deploy stops a migration that has not finished",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(check),
    ..Rule::DEFAULT
};

/// Reports the migrations that are still running, and whose tasks the deploy would stop.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    for change in interrupted(diff, deployment.stack) {
        let Some((span, running)) = change.span.zip(diff.running.service(&change.name)) else {
            continue;
        };
        let shared_paths = &deployment.stack.context.inventory.shared_paths;
        let removal =
            SuggestedAction::Recreate(&running.spec, shared_paths).sentence_with_caveats(format!(
                "if it hangs, end it with `{}`",
                SuggestedCommand::remove_service(&context.swarm_selection(), &change.name, None)
            ));
        let message = format!(
            "this deploy will stop the migration {}, which still runs",
            backticked(&change.name)
        );
        let finding = context.report(span, message);
        finding.service.clone_from(&change.key);
        finding.help(Help::from("wait until it has ended").or(removal));
    }
}

/// Returns the changes that replace the running task of a migration.
fn interrupted<'a>(diff: &'a Diff, stack: &'a Stack) -> impl Iterator<Item = &'a Change> {
    let replaces_tasks = |change: &Change| {
        change.outcome == Outcome::Restart || change.remarks.contains(&Remark::RunsAgain)
    };
    let is_on_first_try = |change: &Change| {
        diff.running.service(&change.name).is_some_and(|service| {
            let versions = service.versions();
            let tasks = versions.tasks_of(&service.spec.task_template);
            // A service that others call is a server, even if its entrypoint migrates first.
            let all = diff.running.services.values().map(|it| &it.spec);
            // A service that Swarm always restarts (`!may_complete`) has no end to wait for.
            let will_end = service.may_complete()
                && Lifetime::of_spec(&service.spec, all) == Lifetime::OneShot;
            // If a task of this version has failed, Swarm is only trying again, and the deploy is probably the repair.
            will_end
                && tasks.iter().any(|it| it.is_up())
                && !tasks.iter().any(|it| versions.has_failed(it))
        })
    };
    diff.changes().filter(move |change| {
        let service = change.key.as_ref().and_then(|key| stack.service(key));
        change.object == Object::Service
            && replaces_tasks(change)
            && is_on_first_try(change)
            && service.is_some_and(is_migration)
    })
}
