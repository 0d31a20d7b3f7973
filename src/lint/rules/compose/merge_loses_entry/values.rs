//! Reports `false`, `0` and empty values that fail to override an earlier file.

use swarm_plan_core::source::SourceId;
use swarm_plan_core::stack::{Stack, show};
use swarm_plan_core::yaml::{Map, Node, parse};

use crate::behavior::message_format::backticked;
use crate::rules::compose::merge_loses_entry::files::{entries, is_zero};
use crate::rules::framework::rule::RuleContext;

/// The maximum depth of nested mappings that are compared.
const DEPTH: usize = 16;

pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    // Printing the merged stack is slow, and few files have such a value.
    let mut overrides = stack.files.iter().skip(1).flat_map(|it| entries(it.tree(), &["services"]));
    if !overrides.any(|service| has_zero(&service.node)) {
        return;
    }

    let merged = parse(SourceId::default(), &show(stack)).root;
    for file in stack.files.iter().skip(1) {
        for service in entries(file.tree(), &["services"]) {
            let left = merged.get("services").and_then(|it| it.get(&service.key.text));
            if let (Some(ours), Some(left)) = (service.node.as_map(), left) {
                compare(ours, left, DEPTH, context);
            }
        }
    }
}

/// Whether a value, or one in its nested mappings, is one that Docker reads as missing.
fn has_zero(node: &Node) -> bool {
    match node.as_map() {
        Some(map) => map.entries.iter().any(|it| has_zero(&it.node)),
        None => is_zero(node),
    }
}

fn compare(ours: &Map, merged: &Node, depth: usize, context: &mut RuleContext) {
    for entry in &ours.entries {
        let Some(left) = merged.get(&entry.key.text) else { continue };
        let is_single = left.as_map().is_none() && left.as_list().is_none();
        match entry.node.as_map() {
            Some(ours) if depth > 0 => compare(ours, left, depth - 1, context),
            None if is_zero(&entry.node) && is_single && !left.is_null() && !is_zero(left) => {
                let message =
                    format!("{} keeps the value of the earlier file", backticked(&entry.key.text));
                context
                    .report(entry.node.place, message)
                    .note("In a later file, Docker reads `false`, `0` and empty values as missing.")
                    .help("move the earlier value to a file that only the other deploys use");
            }
            _ => {}
        }
    }
}
