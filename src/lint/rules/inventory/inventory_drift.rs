//! Detects differences between your inventory and the running swarm.
//!
//! ## Why
//!
//! The inventory, usually `nodes.yml`, describes your swarm's nodes, and swarm-plan uses it to predict where tasks will
//! run. If the swarm's real nodes, labels or resources are different, tasks might run on other nodes than predicted, or
//! stay pending.
//!
//! ## Example
//!
//! `w1` has been drained in the running swarm, but the inventory still describes it as active:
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
//! Record the new availability of `w1` in the inventory, by hand or with
//! `swarm-plan nodes export --update`:
//!
//! ```yaml nodes.yml good
//! nodes:
//!   w1: {availability: drain}
//!   w2: {}
//! ```
//!
//! ## Details
//!
//! This rule only runs in `swarm-plan nodes check --live`. It doesn't compare tasks, or anything that the inventory
//! leaves out.
//!
//! ## Source
//!
//! `docker node inspect`, `docker secret ls` and similar commands, through the Engine API.

use swarm_plan_core::cluster::drift::{Drift, Property};
use swarm_plan_core::cluster::{Kind, Problem};

use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "inventory-drift",
    summary: "inventory differs from the running swarm",
    group: Group::Inventory,
    severity: Severity::Error,
    impact: RuleImpact::Minor,
    check: Check::Inventory(check),
    ..Rule::DEFAULT
};

fn check(problem: &Problem, context: &mut RuleContext) {
    let Kind::Drift(drift) = &problem.kind else { return };
    // The swarm may have changed for a good reason, so the help changes only the file.
    let file = &context.sources().get(problem.span.source).name;
    let command = SuggestedCommand::update_inventory(&context.swarm_selection(), file);
    let help = command.map_or_else(|| "update this file".to_owned(), |it| format!("run `{it}`"));
    let finding = context
        .draft()
        .downgrade_if(!affects_placement(drift), Severity::Warning)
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
