//! Reads YAML nodes that can be missing, or of another type than expected.

use swarm_plan_core::yaml::{Entry, Node};

/// Returns the entries of a mapping, or none for any other value.
pub(crate) fn entries(node: Option<&Node>) -> &[Entry] {
    node.and_then(Node::as_map).map_or(&[], |it| &it.entries)
}

/// Whether the value of `external` is true, or is a mapping with a name.
pub(crate) fn is_true(node: Option<&Node>) -> bool {
    node.is_some_and(|it| it.as_bool() == Some(true) || it.as_map().is_some())
}
