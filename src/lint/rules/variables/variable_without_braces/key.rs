//! Variables in keys.

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::texts::{self, KeyOrText};

/// Mappings with keys of any name.
const FREE: &[&str] =
    &["args", "driver_opts", "environment", "extra_hosts", "labels", "options", "sysctls"];

pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    if !texts::hold(stack, b'$', context) {
        return;
    }

    texts::each(stack, &mut |path, item| {
        let KeyOrText::Key(entry) = item else { return };
        let key = entry.key.text.as_str();
        let is_free = path.last().is_some_and(|it| FREE.contains(it))
            || path.first().is_some_and(|it| it.starts_with("x-"));
        let begins = key.split("${").nth(1).and_then(|it| it.chars().next());
        if is_free && begins.is_some_and(|it| it == '_' || it.is_ascii_alphabetic()) {
            let message =
                format!("Docker does not replace the variable in the key {}", backticked(key));
            context.report(entry.key.span, message).help("write the list form: `- NAME=VALUE`");
        }
    });
}
