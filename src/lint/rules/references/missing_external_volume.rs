//! Detects an external volume that isn't among the volumes listed in your inventory (`nodes.yml`).
//!
//! ## Why
//!
//! Docker doesn't check that an external volume exists. If a node doesn't have the volume, it
//! creates an empty one, and the service starts without its data.
//!
//! ## Example
//!
//! The volume is named `shop_data`, but the stack refers to `shop-data`:
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager}
//! volumes: [shop_data]
//! ```
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     volumes: ["data:/var/lib/postgresql/data"]
//! volumes:
//!   data:
//!     external: true
//!     name: shop-data
//! ```
//!
//! ## Fix
//!
//! Correct the name, or create the volume on the nodes and add it to the inventory:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     volumes: ["data:/var/lib/postgresql/data"]
//! volumes:
//!   data:
//!     external: true
//!     name: shop_data
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/convert/volume.go`: Docker does not check the volume. A node
//! creates it when a task starts.

use swarm_plan_core::stack::fact::StackProblemDetails;
use swarm_plan_core::stack::problem::{Object, StackProblem};

use crate::behavior::message_format::{backticked, did_you_mean};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "missing-external-volume",
    summary: "external volume is not in the inventory",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Problem(check),
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};

fn check(problem: &StackProblem, context: &mut RuleContext) {
    let StackProblemDetails::ExternalMissing { object: Object::Volume, name, known, scope: _ } =
        &problem.fact
    else {
        return;
    };
    let finding = context.report(
        problem,
        format!("the external volume {} is not in the inventory", backticked(name)),
    );
    finding.note("Docker does not check this. A node without the volume creates an empty one.");
    finding
        .note("If the service has already run with this name, copy the data that it has written.")
        .help(did_you_mean(name, known.iter().map(String::as_str)).map_or_else(
            || {
                Help::from("create the volume on the nodes and add it to the inventory")
                    .or("correct the name")
            },
            Help::from,
        ));
}
