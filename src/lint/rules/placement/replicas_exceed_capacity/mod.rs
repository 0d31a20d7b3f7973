//! Detects a service that has more replicas than `max_replicas_per_node` allows on its nodes.
//!
//! ## Why
//!
//! A service can only run on nodes that match its constraints, and `max_replicas_per_node` limits how many tasks
//! each of those nodes takes. Any replicas beyond that total stay pending.
//!
//! ## Example
//!
//! The constraint allows only the node `n1`, which can take one of the three replicas.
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
//! In this second example, the inventory shows that the swarm has only one node, which can take two of the three
//! replicas.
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
//! Run fewer replicas, raise `max_replicas_per_node`, or let the service run on more nodes. For the second example,
//! reduce the replicas to two:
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
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};
use crate::rules::shared::running_twin;

pub(crate) const RULE: Rule = Rule {
    id: "replicas-exceed-capacity",
    summary: "service has more replicas than its nodes can run",
    group: Group::Placement,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[
        Check::Service(one_node::check),
        Check::Placement(nodes::check),
        Check::Stack(running_twin::check_room),
    ]),
    in_table: Some("too many replicas for its nodes"),
    formerly: &["replicas-exceed-max-per-node"],
    ..Rule::DEFAULT
};
