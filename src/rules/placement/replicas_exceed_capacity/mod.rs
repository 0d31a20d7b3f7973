//! Service has more replicas than its nodes can run.
//!
//! ## Why
//!
//! `max_replicas_per_node` limits the number of tasks on each node. Only nodes that match the
//! constraints can run the service. All other replicas stay pending.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       replicas: 3
//!       placement:
//!         max_replicas_per_node: 1
//!         constraints: [node.hostname == n1]
//! ```
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       replicas: 3
//!       placement: {max_replicas_per_node: 2}
//! ```
//!
//! ## Fix
//!
//! Run fewer replicas, increase `max_replicas_per_node`, or let the service run on more nodes:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       replicas: 2
//!       placement: {max_replicas_per_node: 2}
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/scheduler/filter.go`: `MaxReplicasFilter`. Reported in
//! docker-archive/classicswarm#2979.

mod nodes;
mod one_node;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "replicas-exceed-capacity",
    summary: "service has more replicas than its nodes can run",
    group: Group::Placement,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Several(&[Check::Service(one_node::check), Check::Placement(nodes::check)]),
    formerly: &["replicas-exceed-max-per-node"],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_TASKS;
