//! Inventory differs from the running swarm.
//!
//! ## Why
//!
//! Plans use the nodes of the inventory. If the swarm has different nodes, labels or resources,
//! tasks run on other nodes than planned, or stay pending. Only `swarm-plan nodes check --live`
//! compares the two, without tasks and without what the inventory leaves out.
//!
//! ## Example
//!
//! In the swarm, `w1` was drained:
//!
//! ```yaml live.yml
//! nodes:
//!   w1: {availability: drain}
//!   w2: {}
//! ```
//!
//! ```yaml nodes.yml bad
//! nodes:
//!   w1: {}
//!   w2: {}
//! ```
//!
//! ## Fix
//!
//! Correct the inventory, or change the swarm with `docker node update --availability active w1`.
//! `swarm-plan nodes export` writes a new inventory:
//!
//! ```yaml nodes.yml good
//! nodes:
//!   w1: {availability: drain}
//!   w2: {}
//! ```
//!
//! ## Source
//!
//! `docker node inspect`, `docker secret ls` and similar commands, through the Engine API.

use swarm_plan_core::cluster::drift::{Drift, Property};
use swarm_plan_core::cluster::{Kind, Problem};

use crate::deployers::command::{Command, SwarmSelection};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::words::advice;

pub(crate) const RULE: Rule = Rule {
    id: "inventory-drift",
    summary: "inventory differs from the running swarm",
    group: Group::Inventory,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Inventory(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_NOTHING;

fn check(problem: &Problem, found: &mut Findings) {
    let Kind::Drift(drift) = &problem.kind else { return };
    let help = help(&found.swarm(), drift);
    let finding = found
        .draft()
        .milder_if(!affects_placement(drift), Severity::Warning)
        .report(problem.span, problem.message());
    finding.help(help);
}

/// Returns whether a difference can change where tasks are placed.
fn affects_placement(drift: &Drift) -> bool {
    match drift {
        Drift::Node { what: Property::Address | Property::State, .. } | Drift::New { .. } => false,
        Drift::Gone { what, .. } => *what != "service",
        _ => true,
    }
}

fn help(swarm: &SwarmSelection, drift: &Drift) -> String {
    let or =
        |command: Command| format!("correct this file, or run {}", advice(&command.to_string()));
    match drift {
        Drift::NodeGone { .. } => {
            "remove the node from this file, or let it join the swarm again".to_owned()
        }
        Drift::NodeNew { .. } => {
            format!(
                "add the node; `{}` writes all nodes",
                Command::reading_swarm(swarm, "nodes export")
            )
        }
        Drift::Node { node, what: Property::Availability, file, .. } => {
            or(Command::docker(swarm, "node update").option("--availability", file).argument(node))
        }
        Drift::Node { node, what: Property::Role, file, .. } => {
            let change = match file.as_str() {
                "manager" => Command::docker(swarm, "node promote"),
                _ => Command::docker(swarm, "node demote"),
            };
            or(change.argument(node))
        }
        Drift::Node { .. } => "correct this file, or check the node".to_owned(),
        Drift::Label { engine: true, .. } => {
            "correct this file, or `labels` in the `daemon.json` of the node".to_owned()
        }
        Drift::Label { node, label, file: Some(_), .. } => {
            or(Command::docker(swarm, "node update")
                .option("--label-add", &format!("{label}=VALUE"))
                .argument(node))
        }
        Drift::Label { node, label, file: None, .. } => {
            or(Command::docker(swarm, "node update").option("--label-rm", label).argument(node))
        }
        Drift::Gone { .. } => "remove it from this file, or create it in the swarm".to_owned(),
        Drift::New { what, .. } => format!("add it under `{what}s`"),
    }
}
