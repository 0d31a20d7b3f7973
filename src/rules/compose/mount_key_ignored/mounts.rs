//! Keys of a mount that Docker ignores.

use swarm_plan_core::stack::Stack;

use crate::models::words::code;
use crate::rules::framework::diagnostic::Fix;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::Findings;
use crate::rules::shared::texts::{self, Item};

/// The keys that have an effect, by the mapping that contains them.
const KNOWN: &[(&str, &[&str])] =
    &[("bind", &["propagation"]), ("tmpfs", &["size"]), ("volume", &["nocopy", "subpath"])];

pub(super) fn check(stack: &Stack, found: &mut Findings) {
    texts::of_services(stack, &["volumes"], &mut |path, item| {
        let Item::Key(entry) = item else { return };
        let ["services", _, "volumes", "[]", kind] = path else { return };
        let Some((_, known)) = KNOWN.iter().find(|it| it.0 == *kind) else { return };
        let key = entry.key.text.as_str();
        if known.contains(&key) || key.starts_with("x-") {
            return;
        }
        // Without this key, the directory would still be missing.
        let site = found.site(entry.key.span).filter(|_| key != "create_host_path");
        let patch = site.and_then(|it| it.remove());
        found
            .report(entry.key.span, format!("Docker ignores {}", code(key)))
            .note("Docker prints no warning about this key.")
            .help(match key {
                "create_host_path" => {
                    "create the directory on every node that can run the service".to_owned()
                }
                _ => format!("remove {}", code(key)),
            })
            .fix(Patch::risky(patch, format!("remove {}", code(key))).map(Fix::without_effect));
    });
}
