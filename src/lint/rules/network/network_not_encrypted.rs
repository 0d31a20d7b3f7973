//! Detects an overlay network that doesn't encrypt traffic between nodes.
//!
//! ## Why
//!
//! Overlay networks are unencrypted by default. Unless your applications use TLS, anyone who can intercept the
//! traffic between your nodes can read or modify it.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     networks: [inner]
//! networks:
//!   inner: {}
//! ```
//!
//! ## Fix
//!
//! Add the `encrypted` driver option. Encryption makes the network slower, and your firewalls must allow the IP
//! protocol ESP between nodes:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     networks: [inner]
//! networks:
//!   inner:
//!     driver_opts: {encrypted: ""}
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Encrypt traffic on an overlay network".

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::{is_true, text};
use swarm_plan_core::stack::nodes::HoldsOnNodes;

use crate::behavior::message_format::backticked;
use crate::behavior::services::users;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "network-not-encrypted",
    summary: "network traffic between nodes is not encrypted",
    group: Group::Network,
    severity: Severity::Info,
    impact: RuleImpact::Exposes,
    preset: Preset::Pedantic,
    check: Check::Stack(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// Reports each overlay network that the stack creates and uses without the driver option `encrypted`.
fn check(stack: &Stack, context: &mut RuleContext) {
    // The option only affects traffic between nodes.
    if stack.context.nodes.are_several() != HoldsOnNodes::Yes {
        return;
    }

    let used = users(stack);
    for network in stack.networks.iter().filter(|it| !is_true(&it.external)) {
        let is_overlay = matches!(text(network.value.driver.as_ref()), "" | "overlay");
        let is_encrypted = network.driver_opts.iter().any(|it| it.name.value == "encrypted");
        if is_overlay && !is_encrypted && used.contains_key(network.name.value.as_str()) {
            let message = format!(
                "traffic on {} is not encrypted between nodes",
                backticked(&network.name.value)
            );
            context.report(network.name.place, message).help(
                SuggestedAction::EditNetwork.help_with_caveats(
                    "add `driver_opts: {encrypted: \"\"}`, and allow the ESP protocol between the \
                     nodes",
                ),
            );
        }
    }
}
