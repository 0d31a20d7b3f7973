//! All managers are in the same zone.
//!
//! ## Why
//!
//! If this zone fails, the swarm has no manager. Nodes in other zones keep running their tasks, but
//! Swarm does not start new ones.
//!
//! ## Example
//!
//! ```yaml nodes.yml bad
//! nodes:
//!   m1: {role: manager, zone: a}
//!   m2: {role: manager, zone: a}
//!   m3: {role: manager, zone: a}
//!   w1: {zone: b}
//!   w2: {zone: c}
//! ```
//!
//! ## Fix
//!
//! Use managers in 3 zones:
//!
//! ```yaml nodes.yml good
//! nodes:
//!   m1: {role: manager, zone: a}
//!   m2: {role: manager, zone: b}
//!   m3: {role: manager, zone: c}
//!   w1: {zone: b}
//!   w2: {zone: c}
//! ```
//!
//! ## Source
//!
//! Raft's quorum; [Administer and maintain a
//! swarm](https://docs.docker.com/engine/swarm/admin_guide/). Reported in moby/moby#41250.

use swarm_plan_core::cluster::Node;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};
use crate::rules::inventory_facts::managers;
use crate::rules::words::code;

pub(crate) const RULE: Rule = Rule {
    id: "managers-in-one-zone",
    summary: "all managers are in the same zone",
    group: Group::Inventory,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Cluster(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_NOTHING;

fn check(deployment: &Deployment, found: &mut Findings) {
    let managers = managers(deployment.cluster);
    let Some(zone) = managers.first().and_then(|it| it.zone.as_ref()) else { return };
    // A node without a zone could be in any zone, so it counts for neither side.
    let is_there = |it: &Node| it.zone.as_ref().is_some_and(|it| it.value == zone.value);
    let is_elsewhere = |it: &Node| it.zone.is_some() && !is_there(it);
    let has_others = deployment.cluster.nodes.iter().any(|it| is_elsewhere(it));
    if managers.len() == 1 || !has_others || !managers.iter().all(|it| is_there(it)) {
        return;
    }
    let message = format!("all {} managers are in zone {}", managers.len(), code(&zone.value));
    found.report(zone, message).help("use managers in 3 zones, if you have 3");
}
