//! Definitions of networks, volumes, secrets and configs that replace others as a whole.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::yaml::Node;

use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::rules::compose::merge_loses_entry::files::{entries, pairs};
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;

pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    for (base, over) in pairs(stack) {
        for section in ["networks", "volumes", "secrets", "configs"] {
            check_section(section, base.tree(), over.tree(), context);
        }
    }
}

/// Reports a definition in a top-level `section`, such as `volumes`, that a later stack file repeats without some of
/// its keys. Docker replaces the whole definition, so a key such as `driver_opts` is lost.
fn check_section(section: &str, earlier_file: &Node, later_file: &Node, context: &mut RuleContext) {
    let Some(earlier_section) = earlier_file.get(section) else { return };
    for later in entries(later_file, &[section]) {
        let Some(earlier) = earlier_section.get(&later.key.text) else { continue };
        let lost = lost_keys(earlier, &later.node);
        // A definition with `external` replaces the earlier one on purpose.
        if lost.is_empty() || later.node.get("external").is_some() {
            continue;
        }

        let name = backticked(&later.key.text);
        let message =
            format!("the later definition of {name} removes {}", backticked_short_list(lost));
        context
            .report(later.key.span, message)
            .note(
                "A definition in a later file replaces the whole definition of the \
                         earlier one.",
            )
            .help(
                Help::from(format!("define {name} in only one file")).or("repeat the missing keys"),
            );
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
