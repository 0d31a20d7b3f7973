//! Variables in keys.

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::texts::{self, KeyOrText};

/// Mappings with keys of any name.
const FREE: &[&str] =
    &["args", "driver_opts", "environment", "extra_hosts", "labels", "options", "sysctls"];

/// Reports a variable in a key, as in `${APP}_PORT: 80`. Docker only replaces variables in values.
pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    // Skip the walk if no file can have a `$`.
    if !texts::hold(stack, b'$', context) {
        return;
    }

    texts::each(stack, &mut |path, item| {
        let KeyOrText::Key(entry) = item else { return };
        let key = entry.key.text.as_str();
        // Check the mappings in `FREE`, such as `labels`, and top-level `x-` blocks, which may be merged into one.
        let is_free = path.last().is_some_and(|it| FREE.contains(it))
            || path.first().is_some_and(|it| it.starts_with("x-"));
        let name_start = key.split("${").nth(1).and_then(|it| it.chars().next());
        if is_free && name_start.is_some_and(|it| it == '_' || it.is_ascii_alphabetic()) {
            let message =
                format!("Docker does not replace the variable in the key {}", backticked(key));
            context.report(entry.key.span, message).help("write the list form: `- NAME=VALUE`");
        }
    });
}
