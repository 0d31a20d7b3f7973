//! Definitions of networks, volumes, secrets and configs that replace others as a whole.

use swarm_plan_core::stack::Stack;

use crate::models::words::{code, together};
use crate::rules::compose::merge_loses_entry::files::{entries, pairs};
use crate::rules::framework::rule::Findings;

pub(super) fn check(stack: &Stack, found: &mut Findings) {
    for (base, over) in pairs(stack) {
        for section in ["networks", "volumes", "secrets", "configs"] {
            let Some(theirs) = base.tree().get(section) else { continue };
            for ours in entries(over.tree(), &[section]) {
                let keys = theirs.get(&ours.key.text).and_then(|it| it.as_map());
                let keys = keys.into_iter().flat_map(|it| &it.entries);
                // A definition with `external` replaces the earlier one on purpose.
                let lost: Vec<_> = keys
                    .filter(|it| ours.node.get(&it.key.text).is_none() && !it.node.is_null())
                    .map(|it| it.key.text.as_str())
                    .collect();
                if lost.is_empty() || ours.node.get("external").is_some() {
                    continue;
                }
                let name = code(&ours.key.text);
                found
                    .report(
                        ours.key.span,
                        format!("the later definition of {name} removes {}", together(lost)),
                    )
                    .note(
                        "A definition in a later file replaces the whole definition of the \
                         earlier one.",
                    )
                    .help(format!("define {name} in only one file, or repeat the missing keys"));
            }
        }
    }
}
