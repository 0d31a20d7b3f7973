//! No node accepts new tasks.
//!
//! ## Why
//!
//! Each node is drained, paused or down. All new tasks stay pending: `no suitable node (3 nodes not
//! available for new tasks)`.
//!
//! ## Example
//!
//! ```yaml nodes.yml bad
//! nodes:
//!   m1: {role: manager, availability: drain}
//! ```
//!
//! ## Fix
//!
//! Make a node active again with `docker node update --availability active m1`:
//!
//! ```yaml nodes.yml good
//! nodes:
//!   m1: {role: manager, availability: active}
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/scheduler/filter.go`.

use swarm_plan_core::cluster::Availability;

use crate::deployers::command::Command;
use crate::models::words::code;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "every-node-drained",
    summary: "no node accepts new tasks",
    group: Group::Inventory,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Cluster(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_TASKS;

fn check(deployment: &Deployment, found: &mut Findings) {
    let nodes = &deployment.cluster.nodes;
    let Some(first) = nodes.first() else { return };
    if nodes.iter().any(|it| it.is_ready()) {
        return;
    }

    let is_inactive = first.availability.value != Availability::Active;
    let at = if is_inactive { first.availability.place } else { first.state.place };
    let how = match first.availability.value {
        Availability::Drain => "drained",
        Availability::Pause => "paused",
        Availability::Active => first.state.value.as_str(),
    };
    let rest = if nodes.len() == 1 { "" } else { ", and no other node accepts new tasks" };

    let swarm = found.swarm();
    found.report(at, format!("node {} is {how}{rest}", code(&first.name.value))).help(format!(
        "run `{}`",
        Command::docker(&swarm, "node update --availability active NODE")
    ));
}
