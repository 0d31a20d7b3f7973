//! Builds and changes the nodes of a tree that is not interpolated.

use swarm_plan_core::source::{Span, ValueLocation};
use swarm_plan_core::yaml::{Entry, Map, Node, Value};

use crate::deploy_tools::tree;

/// Returns a new value that reports locate at `span`.
pub(super) fn new(value: Value, span: Span) -> Node {
    Node::new(value, ValueLocation::at(span))
}

pub(super) fn text(text: impl Into<String>, span: Span) -> Node {
    new(Value::Text(text.into()), span)
}

pub(super) fn mapping<const N: usize>(entries: [(&str, Node); N], span: Span) -> Node {
    let entries =
        entries.map(|(key, node)| Entry { key: tree::key(key, ValueLocation::at(span)), node });
    new(Value::Map(Map { entries: entries.into() }), span)
}

pub(super) fn get<'n>(node: &'n Node, path: &[&str]) -> Option<&'n Node> {
    path.iter().try_fold(node, |node, key| node.get(key))
}

/// Returns the node at a path of keys. Creates what is missing, as null and located at `span`.
fn slot<'n>(node: &'n mut Node, path: &[&str], span: Span) -> &'n mut Node {
    path.iter().fold(node, |node, key| {
        if node.as_map().is_none() {
            node.value = Value::Map(Map::default());
        }
        let known = tree::entries(node).iter().position(|it| it.key.text == *key);
        let index = known.unwrap_or(tree::entries(node).len());
        if known.is_none()
            && let Value::Map(map) = &mut node.value
        {
            let key = tree::key(key, ValueLocation::at(span));
            map.entries.push(Entry { key, node: new(Value::Null, span) });
        }
        &mut tree::entries_mut(node)[index].node
    })
}

/// Sets the value at a path of keys, and creates the mappings that lead to it.
pub(super) fn set(node: &mut Node, path: &[&str], value: Node) {
    let slot = slot(node, path, value.span());
    *slot = value;
}

/// Appends an item to the list at a path of keys, and creates the list if there is none.
pub(super) fn push(node: &mut Node, path: &[&str], item: Node) {
    let list = slot(node, path, item.span());
    match &mut list.value {
        Value::List(items) => items.push(item),
        other => *other = Value::List(vec![item]),
    }
}

/// Replaces the items under a key. Removes the key if none is left, and keeps a single value single.
pub(super) fn set_items(node: &mut Node, key: &str, mut new: Vec<Node>) {
    if tree::items(node.get(key)) == new {
        return;
    }
    if new.is_empty() {
        tree::remove(node, key);
    } else if let Some(old) = tree::get_mut(node, &[key]) {
        if old.as_text().is_some() && new.len() == 1 {
            *old = new.remove(0);
        } else {
            old.value = Value::List(new);
        }
    }
}

/// Returns the names in a mapping or in a list of `NAME` and `NAME=value`, with their places.
pub(super) fn names(node: Option<&Node>) -> Vec<(&str, Span)> {
    if let Some(map) = node.and_then(Node::as_map) {
        return map.entries.iter().map(|it| (it.key.text.as_str(), it.key.span)).collect();
    }
    let names = tree::items(node).iter().filter_map(|it| Some((it.as_text()?, it.span())));
    names.map(|(text, span)| (text.split('=').next().unwrap_or(text), span)).collect()
}

/// Adds a variable or a label under `key`, in the form that is used there, unless it is already set.
pub(super) fn add_pair(service: &mut Node, key: &str, name: &str, value: &str, span: Span) {
    if names(service.get(key)).iter().any(|(known, _)| *known == name) {
        return;
    }
    if service.get(key).and_then(Node::as_list).is_some() {
        push(service, &[key], text(format!("{name}={value}"), span));
    } else {
        set(service, &[key, name], text(value, span));
    }
}

/// Returns the span from the key to the end of the value, or of the one that says more if they are apart.
pub(super) fn extent(entry: &Entry) -> Span {
    let key = entry.key.span;
    let value = entry.node.span();
    if key.source != value.source {
        value
    } else if key.end() <= value.start() {
        Span::new(key.source, key.start(), value.end())
    } else {
        key
    }
}

/// Returns whether a value switches its feature off, or says nothing.
pub(super) fn is_blank(node: &Node) -> bool {
    match &node.value {
        Value::Null | Value::Bool(false) => true,
        Value::Text(text) => text.is_empty() || text == "false",
        Value::List(items) => items.is_empty(),
        Value::Map(map) => map.is_empty(),
        _ => false,
    }
}

/// Returns `wanted`, or the first of `wanted-2`, `wanted-3` and so on that is not taken.
pub(super) fn free_name(wanted: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let mut name = wanted.to_owned();
    let mut number = 1;
    while is_taken(&name) {
        number += 1;
        name = format!("{wanted}-{number}");
    }
    name
}
