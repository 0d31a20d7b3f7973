//! Definitions of networks, volumes, secrets and configs that replace others as a whole.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::yaml::Node;

use crate::models::words::{code, together};
use crate::rules::compose::merge_loses_entry::files::{entries, pairs};
use crate::rules::framework::rule::Findings;

pub(super) fn check(stack: &Stack, found: &mut Findings) {
    for (base, over) in pairs(stack) {
        for section in ["networks", "volumes", "secrets", "configs"] {
            let Some(theirs) = base.tree().get(section) else { continue };
            for ours in entries(over.tree(), &[section]) {
                let lost = theirs
                    .get(&ours.key.text)
                    .map(|earlier| lost_keys(earlier, &ours.node))
                    .unwrap_or_default();
                // A definition with `external` replaces the earlier one on purpose.
                if lost.is_empty() || ours.node.get("external").is_some() {
                    continue;
                }

                let name = code(&ours.key.text);
                let message = format!("the later definition of {name} removes {}", together(lost));
                found
                    .report(ours.key.span, message)
                    .note(
                        "A definition in a later file replaces the whole definition of the \
                         earlier one.",
                    )
                    .help(format!("define {name} in only one file, or repeat the missing keys"));
            }
        }
    }
}

/// Returns the keys that have a value in the earlier definition, and that the later one lacks.
fn lost_keys<'a>(earlier: &'a Node, later: &Node) -> Vec<&'a str> {
    entries(earlier, &[])
        .iter()
        .filter(|it| later.get(&it.key.text).is_none() && !it.node.is_null())
        .map(|it| it.key.text.as_str())
        .collect()
}
