//! Small edits to YAML trees.

use swarm_plan_core::source::{SourceMapping, ValueLocation};
use swarm_plan_core::yaml::{Entry, Key, Node, Value};

/// Returns the entries of a mapping, or none for any other node.
pub(super) fn entries(node: &Node) -> &[Entry] {
    node.as_map().map_or(&[], |it| &it.entries)
}

/// Like [`entries`], for editing.
pub(super) fn entries_mut(node: &mut Node) -> &mut [Entry] {
    match &mut node.value {
        Value::Map(map) => &mut map.entries,
        _ => &mut [],
    }
}

/// Returns the node at a path of keys.
pub(super) fn get_mut<'n>(node: &'n mut Node, path: &[&str]) -> Option<&'n mut Node> {
    path.iter().try_fold(node, |node, key| {
        entries_mut(node).iter_mut().find(|it| it.key.text == *key).map(|it| &mut it.node)
    })
}

/// Returns the items of a list, or a single value as the only item.
pub(super) fn items(node: Option<&Node>) -> &[Node] {
    let node = node.filter(|it| !it.is_null());
    node.map_or(&[], |it| it.as_list().unwrap_or(std::slice::from_ref(it)))
}

/// Returns the items of the list under a key, or none if there is no such list.
pub(super) fn items_mut<'n>(node: &'n mut Node, key: &str) -> &'n mut [Node] {
    match get_mut(node, &[key]).map(|it| &mut it.value) {
        Some(Value::List(items)) => items,
        _ => &mut [],
    }
}

/// Removes an entry from a mapping and returns it.
pub(super) fn remove(node: &mut Node, key: &str) -> Option<Entry> {
    let Value::Map(map) = &mut node.value else { return None };
    let index = map.entries.iter().position(|it| it.key.text == key)?;
    Some(map.entries.remove(index))
}

/// Keeps the entries of a mapping for which `keep` returns true.
pub(super) fn retain(node: &mut Node, keep: impl FnMut(&mut Entry) -> bool) {
    if let Value::Map(map) = &mut node.value {
        map.entries.retain_mut(keep);
    }
}

/// Returns a key that is not in the file, located at `place`.
pub(super) fn key(text: &str, place: ValueLocation) -> Key {
    Key { text: text.to_owned(), span: place.span, is_text: true, via: place.via }
}

/// Replaces the value of a node with a string that differs from the characters in the file.
pub(super) fn set_text(node: &mut Node, text: String) {
    node.value = Value::Text(text);
    if matches!(node.place.written, SourceMapping::Verbatim(_)) {
        node.place.written = SourceMapping::Encoded;
    }
}

/// Calls `visit` for each node that is neither a list nor a mapping.
pub(super) fn for_each_scalar(node: &mut Node, visit: &mut impl FnMut(&mut Node)) {
    match &mut node.value {
        Value::List(items) => items.iter_mut().for_each(|it| for_each_scalar(it, visit)),
        Value::Map(map) => {
            map.entries.iter_mut().for_each(|it| for_each_scalar(&mut it.node, visit));
        }
        _ => visit(node),
    }
}

/// Returns a string, number or boolean as text.
pub fn scalar_text(node: &Node) -> Option<String> {
    match &node.value {
        Value::Text(text) => Some(text.clone()),
        Value::Int(number) => Some(number.to_string()),
        Value::Float(number) => Some(number.to_string()),
        Value::Bool(flag) => Some(flag.to_string()),
        _ => None,
    }
}
