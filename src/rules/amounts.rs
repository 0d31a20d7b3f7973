//! Formats lists of nodes for the messages of rules.

pub(super) use swarm_plan_core::plural::count;
use swarm_plan_core::plural::plural;

use crate::rules::words::code;

/// Returns `node` or `nodes` with the first three names, and counts the rest.
pub(super) fn nodes_named<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    named(&names.into_iter().collect::<Vec<_>>())
}

fn named(names: &[&str]) -> String {
    const MOST: usize = 3;
    let first: Vec<_> = names.iter().take(MOST).map(|it| code(it)).collect();
    let more = names.len().saturating_sub(MOST);
    let noun = plural(names.len(), "node");
    let first = first.join(", ");
    if more == 0 { format!("{noun} {first}") } else { format!("{noun} {first} and {more} more") }
}
