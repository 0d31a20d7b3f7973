//! Detects a global service that will keep its old version on a paused node.
//!
//! ## Why
//!
//! A paused node keeps its tasks, but gets no new ones. Swarm therefore skips it when it updates a global service, and
//! still reports the update as completed. The old version keeps running there until you activate the node.
//!
//! ## Example
//!
//! `w1` is paused while `agent` gets a new image:
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager}
//!   m2: {role: manager}
//!   m3: {role: manager}
//!   w1: {availability: pause}
//! ```
//!
//! ```yaml old.yml
//! services:
//!   agent:
//!     image: example/agent:1.0
//!     deploy: {mode: global}
//! ```
//!
//! ```yaml bad
//! services:
//!   agent:
//!     image: example/agent:1.1
//!     deploy: {mode: global}
//! ```
//!
//! ## Fix
//!
//! Run `docker node update --availability active w1` when the node is ready for new tasks. If the two versions must not
//! run at the same time, keep the old image until then:
//!
//! ```yaml good
//! services:
//!   agent:
//!     image: example/agent:1.0
//!     deploy: {mode: global}
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/orchestrator/global/global.go`.

use swarm_plan_core::cluster::running::{RunningService, Tasks};
use swarm_plan_core::cluster::{Availability, Node};
use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome};
use swarm_plan_core::plan::moved::may_run_on;
use swarm_plan_core::swarm::spec::Mode;

use crate::behavior::message_format::backticked;
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};

pub(crate) const RULE: Rule = Rule {
    id: "update-skips-paused-node",
    summary: "global service keeps its old version on a paused node",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(check),
    ..Rule::DEFAULT
};

/// Reports each global service that keeps an old task on a paused node, because Swarm's update skips that node.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let cluster = deployment.cluster;
    for node in cluster.nodes.iter().filter(|it| it.availability.value == Availability::Pause) {
        for change in diff.changes().filter(|it| it.object == Object::Service) {
            let Some(old) = diff.running.service(&change.name) else { continue };
            let Some(new) = change.key.as_ref().and_then(|it| diff.specs.services.get(it)) else {
                continue;
            };

            // Only a global service has a task for each node, and both versions have to want one on this node.
            let stays_on_node = [&old.spec, new].iter().all(|spec| {
                matches!(spec.mode, Mode::Global(_)) && may_run_on(spec, &node.id.value, cluster)
            });
            if stays_on_node && has_old_task_after(change, old, node) {
                report(change, old, node, context);
            }
        }
    }
}

/// Whether the service has a task on `node` that this deploy or an earlier one should have replaced.
fn has_old_task_after(change: &Change, old: &RunningService, node: &Node) -> bool {
    if change.fields.iter().all(|it| it.outcome != Outcome::Restart) {
        return old.outdated_tasks().any(|it| it.node == node.id.value);
    }

    old.tasks.is_none()
        || old.tasks.iter().flat_map(Tasks::wanted).any(|it| it.node == node.id.value)
}

fn report(change: &Change, old: &RunningService, node: &Node, context: &mut RuleContext) {
    let Some(span) = change.span else { return };
    // Files do not show whether the service was created before the node was paused.
    let verb = if old.tasks.is_some() { "will" } else { "might" };
    let message = format!(
        "the paused node {} {verb} keep its old task of {}",
        backticked(&node.hostname.value),
        backticked(&change.name)
    );
    let activate =
        SuggestedCommand::docker(&context.swarm_selection(), "node update --availability active")
            .argument(&node.hostname.value);

    // The cause is the state of the node, so it must not block a release.
    let finding = context.draft().of_every_restart_if(true).report(span, message);
    finding.service.clone_from(&change.key);
    finding
        .note("Swarm skips paused nodes, and still reports the update as completed.")
        .help(format!("when the node is ready for new tasks, run `{activate}`"));
}
