//! Detects a deployment that restarts at least half of a cluster's members at the same time.
//!
//! ## Why
//!
//! Swarm updates all changed services at the same time, even with `--detach=false`. If each member of a cluster is
//! a separate service, updating them together leaves the cluster without a quorum.
//!
//! If the members' health checks need a quorum, the cluster might never recover, because Swarm's DNS only lists
//! healthy tasks.
//!
//! ## Example
//!
//! This change upgrades all three members of a cluster.
//!
//! ```yaml old.yml
//! services:
//!   kv1: {image: "example/kv:3.1", environment: {PEERS: "kv1,kv2,kv3"}}
//!   kv2: {image: "example/kv:3.1", environment: {PEERS: "kv1,kv2,kv3"}}
//!   kv3: {image: "example/kv:3.1", environment: {PEERS: "kv1,kv2,kv3"}}
//! ```
//!
//! ```yaml bad
//! services:
//!   kv1: {image: "example/kv:3.2", environment: {PEERS: "kv1,kv2,kv3"}}
//!   kv2: {image: "example/kv:3.2", environment: {PEERS: "kv1,kv2,kv3"}}
//!   kv3: {image: "example/kv:3.2", environment: {PEERS: "kv1,kv2,kv3"}}
//! ```
//!
//! ## Fix
//!
//! Change one member per deployment. In this example, upgrade only `kv1`, and leave `kv2` and `kv3` at version 3.1 for
//! now. Wait for each member to rejoin the cluster before you upgrade the next.
//!
//! ```yaml good
//! services:
//!   kv1: {image: "example/kv:3.2", environment: {PEERS: "kv1,kv2,kv3"}}
//!   kv2: {image: "example/kv:3.1", environment: {PEERS: "kv1,kv2,kv3"}}
//!   kv3: {image: "example/kv:3.1", environment: {PEERS: "kv1,kv2,kv3"}}
//! ```
//!
//! To get commands that deploy the members one by one, run `swarm-plan diff main --show steps`. A deploy with
//! [`diff --script`](../deploying.md#deploying-in-steps) does that, so it doesn't get this finding.
//!
//! ## Details
//!
//! Services count as members of a cluster if they use the same image and have numbered names. They must also refer
//! to each other, or run an application that is known to form clusters.
//!
//! ## Source
//!
//! Observed on Engine 28.5.2: one deploy stopped all three members of etcd in 9 of 9 runs.

use rustc_hash::FxHashSet;
use swarm_plan_core::plan::diff::Diff;

use crate::behavior::message_format::backticked_sorted_list;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::rollout::restarts::{RestartedService, SEE_STEPS};
use crate::rules::shared::clusters::clusters;

pub(crate) const RULE: Rule = Rule {
    id: "cluster-restarts-together",
    summary: "deploy takes half or more of a cluster down at the same time",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Change(check),
    in_change: ChangeRole::Intentional,
    ..Rule::DEFAULT
};

/// Reports a deploy that takes down several members of a cluster at once, such as `etcd1` and `etcd2` of three, so
/// that no majority is left. `update_config` can't prevent that, because each member is a service of its own.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let outages = RestartedService::all(diff, deployment.stack)
        .into_iter()
        .filter(RestartedService::is_outage);
    let outages: FxHashSet<&str> = outages.map(|it| it.service.name.value.as_str()).collect();
    // If a script deploys the services in the steps of a safe order, the members take turns.
    if outages.len() < 2 || diff.specs.facts.is_in_steps {
        return;
    }

    for members in clusters(deployment.stack) {
        let down: Vec<_> =
            members.iter().filter(|it| outages.contains(it.name.value.as_str())).collect();
        let keeps_majority = down.len() * 2 < members.len();
        // If only one member goes down, deploying them one by one wouldn't help.
        if down.len() < 2 || keeps_majority {
            continue;
        }

        let names = backticked_sorted_list(down.iter().map(|it| it.name.value.as_str()));
        let message = format!(
            "{names} will be down at the same time: {} of the {} members of a cluster",
            down.len(),
            members.len()
        );
        let finding = context.report(&down[0].name, message);
        finding.service = Some(down[0].name.value.clone());
        finding.help(Help::from("deploy them one by one").then(SEE_STEPS));
    }
}
