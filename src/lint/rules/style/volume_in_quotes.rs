//! Detects unnecessary quotes around an entry in a service's `volumes`.
//!
//! ## Why
//!
//! The quotes make no difference to Docker, and most paths are easier to read without them. Enable
//! this rule if your team prefers that style.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: ["./pages:/usr/share/nginx/html:ro"]
//! ```
//!
//! ## Fix
//!
//! Remove the quotes:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: [./pages:/usr/share/nginx/html:ro]
//! ```
//!
//! ## Source
//!
//! A matter of taste.

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::{Fix, Severity};
use crate::rules::framework::edit::{Patch, to_yaml_scalar};
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};
use crate::rules::shared::texts::{self, KeyOrText};

pub(crate) const RULE: Rule = Rule {
    id: "volume-in-quotes",
    summary: "volume has unnecessary quotes",
    group: Group::Style,
    severity: Severity::Hint,
    impact: RuleImpact::Minor,
    preset: Preset::All,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

/// Reports an item of a service's `volumes` whose quotes are unnecessary.
fn check(stack: &Stack, context: &mut RuleContext) {
    texts::each(stack, &mut |path, item| {
        let KeyOrText::Text(text, node) = item else { return };
        let ["services", _, "volumes", "[]"] = path else { return };
        let has_quotes = context.text(node.span()).starts_with(['"', '\'']);
        // `to_yaml_scalar` adds quotes if the text would need them inside `[…]`, which is stricter than a block list.
        if !has_quotes || to_yaml_scalar(text) != text {
            return;
        }

        let patch = context.editable_entry_at(node.span()).and_then(|it| it.write(text));
        context
            .report(node.place, format!("{} does not need quotes", backticked(text)))
            .help("remove the quotes")
            .fix(Patch::safe(patch, "remove the quotes").map(Fix::without_effect));
    });
}
