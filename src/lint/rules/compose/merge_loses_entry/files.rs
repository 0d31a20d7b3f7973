//! Helpers for comparing the files of a stack before they are merged.

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::{File, Stack};
use swarm_plan_core::yaml::{Entry, Node, Value};

/// Returns each pair of consecutive files as `(base, override)`.
pub(super) fn pairs(stack: &Stack) -> impl Iterator<Item = (&File, &File)> {
    stack.files.iter().zip(stack.files.iter().skip(1)).filter(|(_, over)| !over.continues_section())
}

/// Returns the entries of the mapping at `path`, or an empty slice if there is no such mapping.
pub(super) fn entries<'a>(root: &'a Node, path: &[&str]) -> &'a [Entry] {
    let mut node = Some(root);
    for key in path {
        node = node.and_then(|it| it.get(key));
    }
    node.and_then(Node::as_map).map_or(&[], |it| &it.entries)
}

/// Returns the name, the base definition and the override of each service that both files define.
pub(super) fn both<'a>(base: &'a File, over: &'a File) -> Vec<(&'a str, &'a Node, &'a Node)> {
    let ours = entries(over.tree(), &["services"]);
    let theirs = base.tree().get("services");
    let pair = |service: &'a Entry| {
        let name = service.key.text.as_str();
        theirs?.get(name).map(|base| (name, base, &service.node))
    };
    ours.iter().filter_map(pair).collect()
}

/// Returns the spans of the items of the list under `key`.
pub(super) fn items(service: &Node, key: &str) -> Vec<Span> {
    let items = service.get(key).and_then(Node::as_list).unwrap_or_default();
    items.iter().map(Node::span).collect()
}

/// Returns whether a value is a Go zero value, which Docker cannot distinguish from an absent one.
pub(super) fn is_zero(node: &Node) -> bool {
    match &node.value {
        Value::Bool(it) => !it,
        Value::Int(it) => *it == 0,
        Value::Uint(it) => *it == 0,
        Value::Float(it) => *it == 0.0,
        Value::Text(it) => it.is_empty() || matches!(it.as_str(), "0" | "0s" | "0m" | "0h"),
        _ => false,
    }
}
