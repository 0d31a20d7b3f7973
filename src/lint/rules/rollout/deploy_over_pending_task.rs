//! Detects a deployment that might leave a pending task stuck, even after a node becomes available.
//!
//! ## Why
//!
//! A task is pending while it waits for a node that can run it. Normally, it starts as soon as such a node is
//! available. If you deploy the stack in the meantime without changing that service, the task can stay pending forever,
//! and deploying the same file again doesn't help.
//!
//! This happens because every deployment gives each service a new version number, and Swarm's scheduler doesn't retry a
//! pending task from an older version.
//!
//! ## Example
//!
//! After `docker node update --availability drain` on its node, the only task of `shop_store` is pending. You run
//! `swarm-plan check --live` with a stack file that doesn't change that service.
//!
//! ```json nodes.yml
//! {
//!   "schema": "swarm-plan/snapshot/1",
//!   "services": [{
//!     "ID": "s1",
//!     "Spec": {
//!       "Name": "shop_store",
//!       "Labels": {"com.docker.stack.namespace": "shop"},
//!       "TaskTemplate": {
//!         "ContainerSpec": {"Image": "example/store:3", "Labels": {"com.docker.stack.namespace": "shop"}},
//!         "Networks": [{"Target": "shop_default", "Aliases": ["store"]}]
//!       },
//!       "Mode": {"Replicated": {"Replicas": 1}}
//!     }
//!   }],
//!   "tasks": [{
//!     "ServiceID": "s1", "Slot": 1, "DesiredState": "running",
//!     "Status": {"State": "pending", "Err": "no suitable node (1 node not available for new tasks)"}
//!   }]
//! }
//! ```
//!
//! ```yaml bad
//! services:
//!   store:
//!     image: example/store:3
//! ```
//!
//! ## Fix
//!
//! If you can, let the task start before you deploy. Otherwise, run `docker service update --force shop_store` once a
//! node is available.
//!
//! The problem doesn't occur if your deployment changes the service, because Swarm then replaces the pending task. For
//! example, a new image is enough.
//!
//! ```yaml good
//! services:
//!   store:
//!     image: example/store:4
//! ```
//!
//! ## Details
//!
//! Swarm also keeps the pending task if an update is stuck and you switch it to `stop-first`.
//!
//! To release your other services while the task is pending, use `swarm-plan config --only` to print a stack file that
//! contains just those services, and deploy that.
//!
//! If an earlier deployment has already left the task stuck, the finding doesn't count as new, so it doesn't make
//! `diff --live --new --fail-on warning` fail.
//!
//! ## Source
//!
//! SwarmKit, `manager/scheduler/scheduler.go`. Observed on Engine 28.5.2.

use swarm_plan_core::cluster::running::{RunningService, RunningTask};
use swarm_plan_core::cluster::{Cluster, NodeStatus};
use swarm_plan_core::plan::diff::Diff;

use crate::behavior::message_format::backticked;
use crate::behavior::services::{backticked_name, known_replica_count, may_be_job};
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::advice::{SuggestedAction, Workload};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{FindingFact, PartialRelease};
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::rollout::partial_release::keeps_version;

pub(crate) const RULE: Rule = Rule {
    id: "deploy-over-pending-task",
    summary: "deploy keeps a pending task, which Swarm can then forget",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(check),
    in_table: Some("Swarm forgets its pending task"),
    ..Rule::DEFAULT
};

/// Reports a pending task of a service that the deploy leaves unchanged.
///
/// Every deploy gives the service a new version number, and the scheduler doesn't retry a pending task of an older
/// version. The task is then *forgotten*: it stays pending even if a node becomes available.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    for change in diff.changes().filter(|it| keeps_version(it)) {
        let running = diff.running.service(&change.name);
        let Some(tasks) = running.and_then(|it| it.tasks.as_ref()) else { continue };
        let Some(service) = change.key.as_ref().and_then(|it| deployment.stack.service(it)) else {
            continue;
        };

        // A task is at risk if it is pending because no node fits (`lacks_node`), isn't assigned to a node, and has the
        // service's current spec (no `template` of its own). The scheduler keeps trying an assigned task, such as that
        // of a global service. `min_by_key` prefers a task that isn't forgotten yet, which this deploy would be the
        // first to harm.
        let is_at_risk =
            |it: &&RunningTask| it.lacks_node() && it.node.is_empty() && it.template.is_none();
        let Some(task) = tasks.all.iter().filter(is_at_risk).min_by_key(|it| it.may_be_forgotten())
        else {
            continue;
        };

        // Scaling down removes the slots without a running task first, so the pending task may be gone after the
        // deploy. `up` counts the slots with a running task, and `slots` those in which Swarm wants one. With 2 of 3
        // up, `replicas: 2` removes the pending task, and an unknown count might do so.
        let (up, slots) = tasks.up();
        let may_remove_slot =
            known_replica_count(service).is_none_or(|wanted| wanted <= up && wanted < slots);
        if may_be_job(service) || may_remove_slot {
            continue;
        }

        let swarm = context.swarm_selection();
        // Offer a command that deploys only the other services, which spares the task. One that is already forgotten
        // has nothing more to lose.
        let partial_release = PartialRelease::of(diff, deployment.stack, context)
            .filter(|_| !task.may_be_forgotten());
        // If every slot has a running task, the pending one is the additional task of a stuck update.
        let (message, when) = describe(&backticked_name(service), task, up == slots);
        let finding = context.report(&service.name, message);
        finding.service.clone_from(&change.key);
        finding.help(
            SuggestedAction::Restart(Workload::of(service, deployment.stack)).help_with_caveats(
                format!(
                    "{when}, run `{}`",
                    SuggestedCommand::restart_service(&swarm, &change.name)
                ),
            ),
        );
        if let Some(node) = running.and_then(|it| dead_node(it, deployment.cluster)) {
            finding.essential_note(format!("It last ran on {}, which is down.", backticked(node)));
        }
        if up > 0 {
            finding.note("That command also restarts the running tasks.");
        }
        finding.add_facts(partial_release.map(FindingFact::PartialRelease));
    }
}

/// Returns the message about a pending task of the service `name`, and the words that say when to restart the service.
///
/// Swarm can *forget* a pending task when a deploy gives its service a new version number: the scheduler doesn't retry
/// it. If `all_slots_run`, every replica has a running task, so the pending one belongs to an update that is stuck.
fn describe(name: &str, task: &RunningTask, all_slots_run: bool) -> (String, &'static str) {
    if all_slots_run {
        (
            format!(
                "the update of {name} is stuck, and its task might stay pending after this deploy"
            ),
            "after a deploy in which the tasks fit",
        )
    } else if task.may_be_forgotten() {
        (
            format!(
                "Swarm has probably forgotten the pending task of {name}, and a deploy will \
                 not start it"
            ),
            "once a node can take it",
        )
    } else {
        (
            format!("{name} has a pending task, which Swarm might forget after a deploy"),
            "let it start first; otherwise, once a node can take it",
        )
    }
}

/// Returns the name of a node on which a service last ran, and which is down.
fn dead_node<'a>(service: &RunningService, cluster: &'a Cluster) -> Option<&'a str> {
    let ids = service.versions().last_nodes();
    let mut nodes = ids.into_iter().filter_map(|id| cluster.nodes.get(cluster.node(id)?));
    nodes.find(|it| it.state.value == NodeStatus::Down).map(|it| it.name.as_str())
}
