//! Detects a manager that is down while the swarm still has a quorum.
//!
//! ## Why
//!
//! Swarm needs more than half of its managers, which is called a quorum. It keeps working if one of three managers is
//! down, so the failure is easy to miss. However, if a second one then fails or reboots, you won't be able to deploy,
//! and Swarm won't replace failed tasks.
//!
//! ## Example
//!
//! ```yaml nodes.yml bad
//! nodes:
//!   m1: {role: manager, zone: a}
//!   m2: {role: manager, zone: b}
//!   m3: {role: manager, zone: c, state: down}
//! ```
//!
//! ## Fix
//!
//! Start or replace `m3`, then remove `state: down` from your inventory:
//!
//! ```yaml nodes.yml good
//! nodes:
//!   m1: {role: manager, zone: a}
//!   m2: {role: manager, zone: b}
//!   m3: {role: manager, zone: c}
//! ```
//!
//! ## Details
//!
//! The finding is info-level if it is based only on an inventory, rather than on the running swarm.
//!
//! ## Source
//!
//! `ManagerStatus.Reachability` in the output of `docker node inspect`.

use swarm_plan_core::cluster::NodeStatus;
use swarm_plan_core::plan::Quorum;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::shared::inventory_facts::managers;

pub(crate) const RULE: Rule = Rule {
    id: "manager-down",
    summary: "manager is down",
    group: Group::Inventory,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Cluster(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Reports each manager that is down while the others still have a quorum.
fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let quorum = Quorum::of(deployment.cluster);
    // `quorum-lost` reports the worse case.
    if !quorum.is_kept() {
        return;
    }

    let all = quorum.managers.len();
    let here = quorum.reachable.len();
    let managers = managers(deployment.cluster).into_iter();
    // Docker reports a manager's reachability and its node's status separately, so either can show the failure.
    for manager in managers.filter(|it| !it.is_reachable() || it.state.value == NodeStatus::Down) {
        context
            .draft()
            // Without the running swarm, this is only what the user has written in the inventory.
            .downgrade_if(deployment.cluster.running.is_none(), Severity::Info)
            .report(
                &manager.name,
                format!("the manager {} is down", backticked(&manager.name.value)),
            )
            .note(format!(
                "{here} of {all} managers are reachable, and the quorum is {}.",
                quorum.needed()
            ))
            .help("start it, or replace it, before you reboot another manager");
    }
}
