//! Number of managers is even.
//!
//! ## Why
//!
//! A swarm needs more than half of its managers to deploy and to replace failed tasks. 4 managers
//! tolerate 1 failure, the same as 3, but they have one more machine that can fail. This is also
//! true for the members of etcd, Consul and ZooKeeper.
//!
//! ## Example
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
//! Add a manager, or run `docker node demote m4`. That stops the tasks with `node.role == manager` there:
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager}
//!   m2: {role: manager}
//!   m3: {role: manager}
//!   m4: {role: worker}
//! ```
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
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "even-manager-count",
    summary: "number of managers is even",
    group: Group::Inventory,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Several(&[Check::Cluster(managers::check), Check::Service(members::check)]),
    formerly: &["even-quorum"],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_NOTHING;
