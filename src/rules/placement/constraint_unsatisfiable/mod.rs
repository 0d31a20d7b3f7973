//! No available node matches the placement constraints.
//!
//! ## Why
//!
//! A node must match all constraints of a service. If no node does, the deploy succeeds, but the
//! tasks stay pending forever: `no suitable node (scheduling constraints not satisfied on 3
//! nodes)`. Some constraints never match:
//!
//! - 2 different values for the same key, or the same value with both `==` and `!=`.
//! - A key that Swarm does not know, such as `node.label.zone`. This is also true with `!=`. Swarm
//!   knows `node.id`, `node.hostname`, `node.ip`, `node.role`, `node.platform.os`,
//!   `node.platform.arch`, `node.labels.NAME` and `engine.labels.NAME`.
//! - A role other than `manager` and `worker`.
//! - `amd64` and `arm64`, which are names for the platforms of images. Nodes report the name that
//!   their kernel uses: `x86_64`, `aarch64` or `armv7l`.
//! - `*` and `?`. Swarm compares the whole value, and ignores only upper and lower case.
//! - For `node.ip`, a value that is neither an address nor a subnet, such as `10.0.0.0/24`.
//! - A label name with different upper and lower case than on the nodes. With `!=`, such a
//!   constraint matches every node.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       placement:
//!         constraints: [node.role == master]
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       placement:
//!         constraints: [node.labels.zone == a, node.labels.zone == b]
//! ```
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, labels: {Zone: a, disk: hdd}}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       placement:
//!         constraints: [node.labels.zone == a]
//! ```
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     deploy:
//!       placement:
//!         constraints: [node.labels.disk == ssd]
//! ```
//!
//! ## Fix
//!
//! Add the label with `docker node update --label-add disk=ssd m1`, make a drained node active
//! again, or correct the constraint:
//!
//! ```yaml nodes.yml good
//! nodes:
//!   m1: {role: manager, labels: {disk: ssd}}
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/constraint/constraint.go`. Reported in moby/moby#30916.

mod address;
mod arch;
mod contradiction;
mod id;
mod key;
mod label;
mod nodes;
mod pattern;
mod role;

use swarm_plan_core::cluster::inventory::reported_architecture;
use swarm_plan_core::value::constraint::Key;

use crate::models::constraints::ParsedConstraint;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "constraint-unsatisfiable",
    summary: "no available node matches the placement constraints",
    group: Group::Placement,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Several(&[
        Check::Service(arch::check),
        Check::Service(contradiction::check),
        Check::Service(pattern::check),
        Check::Service(address::check),
        Check::Service(role::check),
        Check::Service(key::check),
        Check::Service(id::check),
        Check::Placement(id::check_on_nodes),
        Check::Placement(label::check),
        Check::Placement(nodes::check),
    ]),
    formerly: &[
        "constraint-arch-alias",
        "constraint-contradiction",
        "constraint-glob-literal",
        "constraint-ip-value",
        "constraint-label-case",
        "constraint-role-value",
        "constraint-unknown-key",
    ],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { suggests_spelling: true, ..Traits::STOPS_TASKS };

/// Returns whether one of the checks that need no inventory reports these constraints.
pub(super) fn has_static_error(constraints: &[ParsedConstraint]) -> bool {
    constraints.iter().enumerate().any(|(index, parsed)| {
        let value = &parsed.constraint.value.text;
        let is_invalid = match parsed.constraint.key {
            Key::Role => !role::is_role(value),
            Key::Arch => reported_architecture(value).is_some() || pattern::has_wildcard(value),
            _ => parsed.constraint.is_hopeless() || pattern::has_wildcard(value),
        };
        is_invalid || constraints[..index].iter().any(|it| contradiction::contradict(it, parsed))
    })
}
