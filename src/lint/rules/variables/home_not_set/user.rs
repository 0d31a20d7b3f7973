//! Paths with `~` and the name of a user.

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::texts::{self, KeyOrText};

/// Reports a mount whose source starts with the home directory of a named user, such as `~bob/data`.
pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    texts::of_services(stack, &["volumes"], &mut |path, item| {
        let KeyOrText::Text(text, node) = item else { return };
        let is_source = matches!(
            path,
            ["services", _, "volumes", "[]"] | ["services", _, "volumes", "[]", "source"]
        );
        if !is_source {
            return;
        }

        let Some(rest) = text.strip_prefix('~') else { return };
        let user = rest.split(['/', ':']).next().unwrap_or_default();
        if !user.is_empty() {
            let message =
                format!("Docker does not know the home directory of {}", backticked(user));
            context
                .report(node.place, message)
                .note("It replaces only `~`, with the home directory of the user who deploys.")
                .help("write the full path");
        }
    });
}
