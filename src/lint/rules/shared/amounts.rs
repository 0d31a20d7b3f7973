//! Formats lists of nodes for the messages of rules.

pub(crate) use swarm_plan_core::plural::format_count;
use swarm_plan_core::plural::{NAMED, comma_list_at_most, plural};

use crate::behavior::message_format::backticked;

/// Returns `node` or `nodes` with the first three names, and counts the rest.
pub(crate) fn format_node_list<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    named(&names.into_iter().collect::<Vec<_>>())
}

fn named(names: &[&str]) -> String {
    let quoted: Vec<_> = names.iter().map(|it| backticked(it)).collect();
    format!("{} {}", plural(names.len(), "node"), comma_list_at_most(&quoted, NAMED))
}
