//! Reports `false`, `0` and empty values that fail to override an earlier file.

use swarm_plan_core::source::SourceId;
use swarm_plan_core::stack::{Stack, show};
use swarm_plan_core::yaml::{Map, Node, parse};

use crate::behavior::message_format::backticked;
use crate::rules::compose::merge_loses_entry::files::{entries, is_zero};
use crate::rules::framework::rule::RuleContext;

/// The maximum depth of nested mappings that are compared.
const DEPTH: usize = 16;

/// Reports `false`, `0` or an empty value in a later stack file that fails to override an earlier one, such as
/// `read_only: false`. For many keys, Docker's merge takes these zero values for missing ones.
pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    // Printing the merged stack is slow, and few files have such a value.
    let mut overrides = stack.files.iter().skip(1).flat_map(|it| entries(it.tree(), &["services"]));
    if !overrides.any(|service| has_zero(&service.node)) {
        return;
    }

    let merged = parse(SourceId::default(), &show(stack)).root;
    for file in stack.files.iter().skip(1) {
        for service in entries(file.tree(), &["services"]) {
            let merged_service = merged.get("services").and_then(|it| it.get(&service.key.text));
            if let (Some(written), Some(merged_service)) = (service.node.as_map(), merged_service) {
                report_ignored_zeros(written, merged_service, DEPTH, context);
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

/// Reports each `false`, `0` or empty value in the mapping `later`, from a later stack file, for which the `merged`
/// stack still has a non-zero scalar. `depth` is the number of nested mappings that may still be entered.
fn report_ignored_zeros(later: &Map, merged: &Node, depth: usize, context: &mut RuleContext) {
    for entry in &later.entries {
        let Some(result) = merged.get(&entry.key.text) else { continue };
        let is_scalar = result.as_map().is_none() && result.as_list().is_none();
        let keeps_earlier_value = is_scalar && !result.is_null() && !is_zero(result);
        match entry.node.as_map() {
            Some(nested) if depth > 0 => report_ignored_zeros(nested, result, depth - 1, context),
            None if is_zero(&entry.node) && keeps_earlier_value => {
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
