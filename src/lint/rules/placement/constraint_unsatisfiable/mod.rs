//! Detects placement constraints that no available node can satisfy.
//!
//! ## Why
//!
//! A task can only run on a node that matches all of its service's constraints. If there is no such node, the
//! deployment succeeds, but the tasks stay pending with
//! `no suitable node (scheduling constraints not satisfied on 3 nodes)`.
//!
//! ## Example
//!
//! A node's role is either `manager` or `worker`, so this constraint can never match:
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
//! These two constraints contradict each other:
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
//! If you describe your nodes in an inventory, or pass `--live`, swarm-plan also compares constraints with those nodes.
//! The next two examples use this inventory.
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, labels: {Zone: a, disk: hdd}}
//! ```
//!
//! Label names are case-sensitive, so `zone` doesn't match `Zone`:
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
//! No node has the label value that this service requires:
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
//! In the first three examples, correct the constraint: write `manager` instead of `master`, keep only one of the two
//! zones, and write `Zone` instead of `zone`.
//!
//! In the last example, the node lacks the right label. If it has an SSD, run
//! `docker node update --label-add disk=ssd m1`, and update your inventory. If a matching node is merely drained,
//! reactivate it.
//!
//! ```yaml nodes.yml good
//! nodes:
//!   m1: {role: manager, labels: {Zone: a, disk: ssd}}
//! ```
//!
//! ## Details
//!
//! These mistakes also prevent a constraint from matching:
//!
//! - Requiring the same value with both `==` and `!=`.
//! - Using an unknown key such as `node.label.zone`, even with `!=`. Swarm supports `node.id`, `node.hostname`,
//!   `node.ip`, `node.role`, `node.platform.os`, `node.platform.arch`, `node.labels.NAME` and `engine.labels.NAME`.
//! - Using `amd64` or `arm64` as the architecture. Nodes report the kernel's name for it, such as `x86_64`,
//!   `aarch64` or `armv7l`.
//! - Using the wildcards `*` or `?`. Swarm compares the whole value, ignoring only case.
//! - Comparing `node.ip` with anything other than an IP address or a subnet such as `10.0.0.0/24`.
//!
//! With `!=`, a wrong role or architecture, a wildcard or a label name in the wrong case has the opposite effect: the
//! constraint matches every node. That is a warning.
//!
//! A global service that matches none of your nodes only gets a warning, because it may be meant for nodes that join
//! later. It is an error in a change that takes the last node from a service that has tasks. If you stop the service
//! that way on purpose, add `# swarm-plan: ignore[constraint-unsatisfiable]` to the line.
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
mod unknown_value;

use swarm_plan_core::cluster::inventory::reported_architecture;
use swarm_plan_core::value::constraint::{Key, Operator};

use crate::behavior::constraints::ParsedConstraint;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Stated};
use crate::rules::framework::rule::{
    ChangeRole, Check, FailureScope, Group, Rule, RuleContext, RuleImpact, RuleTag,
};

pub(crate) const RULE: Rule = Rule {
    id: "constraint-unsatisfiable",
    summary: "no available node matches the placement constraints",
    group: Group::Placement,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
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
        Check::Placement(unknown_value::check),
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
    in_change: ChangeRole::Repository,
    tags: &[RuleTag::SuggestsSpelling, RuleTag::CanStopGlobalService, RuleTag::NamesInventoryItem],
    in_table: Some("no node matches"),
    ..Rule::DEFAULT
};

/// Whether a constraint has `!=`, and so matches every node if none has its value. An invalid address matches no node.
fn excludes_only_value(parsed: &ParsedConstraint) -> bool {
    parsed.constraint.operator == Operator::NotEqual && !parsed.constraint.is_hopeless()
}

/// Reports a constraint whose value no node can have. With `!=`, the tasks still run, but on any node.
fn report_value<'f>(
    parsed: &ParsedConstraint,
    message: String,
    context: &'f mut RuleContext,
) -> &'f mut Finding<Stated> {
    let place = parsed.part(&parsed.constraint.value);
    if !excludes_only_value(parsed) {
        return context.report(place, message);
    }
    context
        .draft()
        .downgrade_to(Severity::Warning)
        .with_failure_scope(FailureScope::Nothing)
        .report(place, format!("{message}, so the constraint excludes no node"))
}

/// Returns whether one of the checks that need no inventory reports these constraints.
pub(super) fn has_static_error(constraints: &[ParsedConstraint]) -> bool {
    constraints.iter().enumerate().any(|(index, parsed)| {
        let value = &parsed.constraint.value.text;
        let is_no_value = pattern::has_wildcard(value)
            || match parsed.constraint.key {
                Key::Role => !role::is_role(value),
                Key::Arch => reported_architecture(value).is_some(),
                _ => false,
            };
        let is_invalid =
            parsed.constraint.is_hopeless() || (is_no_value && !excludes_only_value(parsed));
        is_invalid || constraints[..index].iter().any(|it| contradiction::contradict(it, parsed))
    })
}
