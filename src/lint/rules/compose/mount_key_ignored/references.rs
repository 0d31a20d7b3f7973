//! Reports unknown keys in a service's reference to a secret or config.

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::{backticked, did_you_mean};
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::texts::{self, KeyOrText};

const KEYS: &[&str] = &["source", "target", "uid", "gid", "mode"];

/// Reports an unknown key where a service mounts a secret or config, such as `permissions` in
/// `{source: key, permissions: "0400"}`. Docker silently ignores it. Extension keys, which start with `x-`, are meant
/// to be ignored.
pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    texts::of_services(stack, &["secrets", "configs"], &mut |path, item| {
        let KeyOrText::Key(entry) = item else { return };
        let key = entry.key.text.as_str();
        // `path` has the keys above the entry, with `[]` for an item of a list.
        let ["services", _, "secrets" | "configs", "[]"] = path else { return };
        if KEYS.contains(&key) || key.starts_with("x-") {
            return;
        }

        let help = did_you_mean(key, KEYS.iter().copied());
        context
            .report(entry.key.span, format!("Docker ignores {}", backticked(key)))
            .note("Docker prints no warning about this key.")
            .help(help.unwrap_or_else(|| {
                "use one of `source`, `target`, `uid`, `gid` and `mode`".into()
            }));
    });
}
