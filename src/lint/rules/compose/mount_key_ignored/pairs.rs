//! Items of a list with `:` instead of `=`.

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::texts::{self, KeyOrText};

const LISTS: &[&str] = &["args", "driver_opts", "environment", "labels", "sysctls"];

/// Reports a list item with `:` instead of `=`, such as `- "LEVEL: debug"` under `environment`. Docker takes the whole
/// item for a name. `LISTS` has the keys whose items are checked.
pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    texts::each(stack, &mut |path, item| {
        let KeyOrText::Text(text, node) = item else { return };
        // `path` has the keys above the text, with `[]` for an item of a list.
        let [.., list, "[]"] = path else { return };
        if !LISTS.contains(list) || text.contains('=') {
            return;
        }

        let Some((name, value)) = text.split_once(':') else { return };
        let is_name = |c: char| c.is_ascii_alphanumeric() || "._-/".contains(c);
        // Only report what looks like an entry of a mapping. In `host:8080`, the colon may be a part of the name.
        if name.is_empty() || !name.chars().all(is_name) || !value.starts_with([' ', '"', '\'']) {
            return;
        }

        // The fix replaces the colon and the spaces after it.
        let end = name.len() + 1 + (value.len() - value.trim_start().len());
        let patch = Patch::part(node.place, &(name.len()..end), "=");
        let message =
            format!("{} has no value, because it has `:` instead of `=`", backticked(name));
        context
            .report(node.place, message)
            .help("replace `:` with `=`")
            .fix(Patch::risky(patch, "replace `:` with `=`"));
    });
}
