//! Formats lists of nodes for the messages of rules.

pub(crate) use swarm_plan_core::plural::count;
use swarm_plan_core::plural::{NAMED, in_column, plural};

use crate::models::words::code;

/// Returns `node` or `nodes` with the first three names, and counts the rest.
pub(crate) fn nodes_named<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    named(&names.into_iter().collect::<Vec<_>>())
}

fn named(names: &[&str]) -> String {
    let quoted: Vec<_> = names.iter().map(|it| code(it)).collect();
    format!("{} {}", plural(names.len(), "node"), in_column(&quoted, NAMED))
}
