//! Keys of a mount that Docker ignores.

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::rules::advice::remove_key;
use crate::rules::framework::diagnostic::Fix;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::texts::{self, KeyOrText};

/// The keys that have an effect, by the mapping that contains them.
const KNOWN: &[(&str, &[&str])] =
    &[("bind", &["propagation"]), ("tmpfs", &["size"]), ("volume", &["nocopy", "subpath"])];

/// Reports a key under `bind`, `tmpfs` or `volume` in the long form of a mount that Docker silently ignores, such as
/// Compose's `bind.create_host_path`. `KNOWN` lists the keys that have an effect.
pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    texts::of_services(stack, &["volumes"], &mut |path, item| {
        let KeyOrText::Key(entry) = item else { return };
        // `path` has the keys above the entry, with `[]` for an item of a list.
        let ["services", _, "volumes", "[]", kind] = path else { return };
        let Some((_, known)) = KNOWN.iter().find(|(name, _)| *name == *kind) else { return };
        let key = entry.key.text.as_str();
        if known.contains(&key) || key.starts_with("x-") {
            return;
        }

        let (help, patch) = if key == "create_host_path" {
            // Removing the key wouldn't create the directory, so there is no fix.
            ("create the directory on every node that can run the service".into(), None)
        } else {
            (remove_key(key), context.editable_entry_at(entry.key.span).and_then(|it| it.remove()))
        };
        context
            .report(entry.key.span, format!("Docker ignores {}", backticked(key)))
            .note("Docker prints no warning about this key.")
            .help(help)
            .fix(
                Patch::risky(patch, format!("remove {}", backticked(key))).map(Fix::without_effect),
            );
    });
}
