//! Detects a swarm that has lost its manager quorum.
//!
//! ## Why
//!
//! Swarm can only make changes while more than half of its managers can reach each other. Without that quorum, it
//! rejects every deployment and doesn't replace failed tasks.
//!
//! ## Example
//!
//! ```yaml nodes.yml bad
//! nodes:
//!   m1: {role: manager, zone: a}
//!   m2: {role: manager, zone: b, state: down}
//!   m3: {role: manager, zone: c, state: down}
//! ```
//!
//! ## Fix
//!
//! Start the managers that are down. In this example, starting `m2` is enough to restore the quorum:
//!
//! ```yaml nodes.yml good
//! nodes:
//!   m1: {role: manager, zone: a}
//!   m2: {role: manager, zone: b}
//!   m3: {role: manager, zone: c, state: down}
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/state/raft/raft.go`. Reported in moby/moby#25275.

use swarm_plan_core::plan::{Cause, Quorum};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::shared::inventory_facts::managers;

pub(crate) const RULE: Rule = Rule {
    id: "quorum-lost",
    summary: "managers have no quorum",
    group: Group::Inventory,
    severity: Severity::of(Cause::NoQuorum),
    impact: RuleImpact::StopsDeploy,
    check: Check::Cluster(check),
    ..Rule::DEFAULT
};

fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let quorum = Quorum::of(deployment.cluster);
    if quorum.is_kept() {
        return;
    }
    let managers = managers(deployment.cluster);
    let Some(away) = managers.iter().find(|it| !it.is_reachable()) else { return };

    let all = quorum.managers.len();
    let here = quorum.reachable.len();
    let verb = if here == 1 { "is" } else { "are" };
    context
        .report(away.state.place, format!("only {here} of {all} managers {verb} reachable"))
        .note(format!("The quorum is {}. Swarm will reject every deploy.", quorum.needed()))
        .help("start the managers that are down");
}
