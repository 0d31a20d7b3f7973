//! Detects an even number of Swarm managers, or of members in an etcd, Consul or ZooKeeper cluster.
//!
//! ## Why
//!
//! A swarm needs more than half of its managers to deploy services and replace failed tasks. Four managers
//! therefore tolerate only one failure, just as three do, but add another machine that can fail. The same applies
//! to the members of an etcd, Consul or ZooKeeper cluster.
//!
//! ## Example
//!
//! This swarm has four managers.
//!
//! ```yaml nodes.yml bad
//! nodes:
//!   m1: {role: manager}
//!   m2: {role: manager}
//!   m3: {role: manager}
//!   m4: {role: manager}
//! ```
//!
//! This swarm has three managers, but its etcd cluster has an even number of members:
//!
//! ```yaml nodes.yml
//! nodes: {m1: {role: manager}, m2: {role: manager}, m3: {role: manager}}
//! ```
//!
//! ```yaml bad
//! services:
//!   etcd:
//!     image: quay.io/coreos/etcd:v3.5.17
//!     deploy:
//!       replicas: 2
//!       update_config: {delay: 1m}
//! ```
//!
//! ## Fix
//!
//! Add a fifth manager, or demote one with `docker node demote m4`. Demoting a node stops any of its tasks that
//! require `node.role == manager`:
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager}
//!   m2: {role: manager}
//!   m3: {role: manager}
//!   m4: {role: worker}
//! ```
//!
//! For the etcd cluster, run an odd number of replicas:
//!
//! ```yaml good
//! services:
//!   etcd:
//!     image: quay.io/coreos/etcd:v3.5.17
//!     deploy:
//!       replicas: 3
//!       update_config: {delay: 1m}
//! ```
//!
//! ## Source
//!
//! Raft's quorum; [Administer and maintain a
//! swarm](https://docs.docker.com/engine/swarm/admin_guide/); the manuals of etcd, Consul and
//! ZooKeeper. Reported in moby/moby#24407.

mod managers;
mod members;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "even-manager-count",
    summary: "number of managers is even",
    group: Group::Inventory,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Several(&[Check::Cluster(managers::check), Check::Service(members::check)]),
    formerly: &["even-quorum"],
    in_table: Some("an even number of managers"),
    ..Rule::DEFAULT
};
