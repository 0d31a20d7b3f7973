//! Detects a network that standalone containers are allowed to join.
//!
//! ## Why
//!
//! If a network is `attachable`, anyone who can start a container on a node can join it with
//! `docker run --network`. That container can then connect to every service on the network.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     networks: [inner]
//! networks:
//!   inner: {attachable: true}
//! ```
//!
//! ## Fix
//!
//! Remove `attachable`, unless standalone containers need the network:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     networks: [inner]
//! networks:
//!   inner: {}
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Overlay network driver".

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "network-attachable",
    summary: "containers outside the stack can join the network",
    group: Group::Network,
    severity: Severity::Info,
    impact: RuleImpact::Exposes,
    preset: Preset::Pedantic,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    for network in &stack.networks {
        if let Some(flag) = network.attachable.as_ref().filter(|it| it.value) {
            let patch = context.editable_entry_at(flag.span()).and_then(|it| it.remove());
            let message = format!(
                "containers outside the stack can join {}",
                backticked(&network.name.value)
            );
            context
                .report(flag.place, message)
                .help(SuggestedAction::EditNetwork.help_with_caveats(
                    "remove `attachable`, unless containers outside the swarm need the network",
                ))
                .fix(Patch::risky(patch, "remove `attachable`"));
        }
    }
}
