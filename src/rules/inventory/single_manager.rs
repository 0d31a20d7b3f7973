//! Swarm has only 1 manager.
//!
//! ## Why
//!
//! While the only manager is down, running tasks continue, but Swarm does not deploy, replace or
//! restart anything. If its data is lost, the whole state of the swarm is lost.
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
//! Add 2 managers, or run `docker node promote w1 w2`. That stops the tasks with `node.role == worker` there:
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
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};
use crate::rules::shared::inventory_facts::{managers, more_managers};

pub(crate) const RULE: Rule = Rule {
    id: "single-manager",
    summary: "swarm has only 1 manager",
    group: Group::Inventory,
    severity: Severity::Info,
    preset: Preset::Default,
    check: Check::Cluster(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_NOTHING;

fn check(deployment: &Deployment, found: &mut Findings) {
    let managers = managers(deployment.cluster);
    let [only] = managers.as_slice() else { return };
    if deployment.cluster.nodes.len() > 1 {
        found
            .report(&only.role, "you cannot change the swarm while its only manager is down")
            .note("3 managers tolerate 1 failure.")
            .help(more_managers(2, deployment));
    }
}
