//! Detects the `!reset` and `!override` tags, which `docker stack deploy` ignores.
//!
//! ## Why
//!
//! In `docker compose`, these tags remove or replace a value from an earlier file.
//! `docker stack deploy` merges the files as if the tags weren't there. For example, it still
//! publishes a port that you meant to remove.
//!
//! ## Example
//!
//! This file is meant to replace the ports of a base file with port 80. Docker publishes the ports
//! of both files.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     ports: !override ["80:80"]
//! ```
//!
//! ## Fix
//!
//! Remove the tag, and take the unwanted ports out of the base file. If another environment needs
//! them, put them in an override file for that environment.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     ports: ["80:80"]
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/loader/merge.go`.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::yaml::Value;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::texts::{self, KeyOrText};

pub(crate) const RULE: Rule = Rule {
    id: "merge-tag-ignored",
    summary: "Docker ignores `!reset` and `!override`",
    group: Group::Compose,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

/// Reports `!override` and `!reset`, which only Compose honors when it merges files. They are fine if the deploy
/// lets Compose do the merging (`is_merged`).
fn check(stack: &Stack, context: &mut RuleContext) {
    const TAGS: [&str; 2] = ["!override", "!reset"];
    if stack.tool.is_merged
        || !texts::is_any(stack, context, |text| TAGS.iter().any(|it| text.contains(it)))
    {
        return;
    }

    texts::each(stack, &mut |_, item| {
        let KeyOrText::Key(entry) = item else { return };
        let written = entry.key.tag(context.whole_text(entry.key.span));
        let Some(tag) = TAGS.iter().find(|it| written.starts_with(*it)) else { return };

        // Docker replaces scalars and these three keys anyway, so `!override` changes nothing for them. `!reset` is
        // reported for any key.
        let is_replaced = ["command", "entrypoint", "test"].contains(&&*entry.key.text)
            || !matches!(entry.node.value, Value::List(_) | Value::Map(_));
        if *tag == "!reset" || !is_replaced {
            let message = format!(
                "Docker ignores {}, and keeps {} of earlier files",
                backticked(tag),
                backticked(&entry.key.text)
            );
            context
                .report(entry.key.span, message)
                .help("move the earlier value to a file that this deploy does not use");
        }
    });
}
