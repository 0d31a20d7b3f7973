//! Detects a swarm that has only one manager.
//!
//! ## Why
//!
//! While the only manager is down, existing tasks keep running, but Swarm can't deploy services or replace failed
//! tasks. If you lose the manager's data, you lose the entire state of the swarm.
//!
//! ## Example
//!
//! ```yaml nodes.yml bad
//! nodes:
//!   m1: {role: manager}
//!   w1: {}
//!   w2: {}
//! ```
//!
//! ## Fix
//!
//! Add two managers, or promote the workers with `docker node promote w1 w2`. Promoting a node stops any of its
//! tasks that require `node.role == worker`:
//!
//! ```yaml nodes.yml good
//! nodes:
//!   m1: {role: manager}
//!   w1: {role: manager}
//!   w2: {role: manager}
//! ```
//!
//! ## Source
//!
//! Raft's quorum; [Administer and maintain a
//! swarm](https://docs.docker.com/engine/swarm/admin_guide/).

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::shared::inventory_facts::{managers, more_managers};

pub(crate) const RULE: Rule = Rule {
    id: "single-manager",
    summary: "swarm has only 1 manager",
    group: Group::Inventory,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Cluster(check),
    ..Rule::DEFAULT
};

fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let managers = managers(deployment.cluster);
    let [only] = managers.as_slice() else { return };
    if deployment.cluster.nodes.len() > 1 {
        context
            .report(&only.role, "you cannot change the swarm while its only manager is down")
            .note("3 managers tolerate 1 failure.")
            .help(more_managers(2, deployment));
    }
}
