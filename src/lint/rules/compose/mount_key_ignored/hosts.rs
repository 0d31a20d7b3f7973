//! Entries of `extra_hosts` without an address.

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::texts::{self, KeyOrText};

pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    texts::of_services(stack, &["extra_hosts"], &mut |path, item| {
        let KeyOrText::Text(text, node) = item else { return };
        if matches!(path, ["services", _, "extra_hosts", "[]"]) && !text.contains([':', '=', '$']) {
            let message = format!(
                "Docker ignores {} in `extra_hosts`, because it has no address",
                backticked(text)
            );
            context.report(node.place, message).help("write `HOST:ADDRESS`");
        }
    });
}
