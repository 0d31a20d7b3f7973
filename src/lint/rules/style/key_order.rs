//! Detects top-level keys that aren't in the conventional order.
//!
//! ## Why
//!
//! A stack file is easier to read if its services come first, followed by the networks, volumes and
//! other objects that they use. The order makes no difference to Docker.
//!
//! ## Example
//!
//! ```yaml bad
//! volumes:
//!   data: {}
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: ["data:/usr/share/nginx/html:ro"]
//! ```
//!
//! ## Fix
//!
//! Move `services` above `volumes`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: ["data:/usr/share/nginx/html:ro"]
//! volumes:
//!   data: {}
//! ```
//!
//! ## Source
//!
//! Docker's own examples.

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

/// The conventional order of the top-level keys.
const ORDER: &[&str] = &["version", "services", "networks", "volumes", "configs", "secrets"];

pub(crate) const RULE: Rule = Rule {
    id: "key-order",
    summary: "top-level keys are not in the usual order",
    group: Group::Style,
    severity: Severity::Hint,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

/// Reports the first top-level key of each file that breaks the conventional `ORDER`, such as `services` after
/// `volumes`. Keys that aren't in that list, such as `x-defaults`, can be anywhere.
fn check(stack: &Stack, context: &mut RuleContext) {
    for file in &stack.files {
        let Some(map) = file.document.root.as_map() else { continue };
        let rank = |key: &str| ORDER.iter().position(|it| *it == key);
        let keys = map.entries.iter().filter_map(|it| Some((rank(&it.key.text)?, &it.key)));
        // The rank and the name of the key so far that belongs last.
        let mut highest: Option<(usize, &str)> = None;

        for (rank, key) in keys {
            if let Some((highest_rank, before)) = highest
                && rank < highest_rank
            {
                let message = format!(
                    "{} usually comes before {}",
                    backticked(&key.text),
                    backticked(before)
                );
                // The help leaves out the first of `ORDER`, the optional `version`.
                context
                    .report(key.span, message)
                    .help(format!("use this order: {}", ORDER[1..].join(", ")));
                break;
            }
            highest = Some((rank, &key.text));
        }
    }
}
