//! Divides the tree of a joined text among its files, and puts it together again.
//!
//! Usually each file has whole top-level entries. But a file can also continue a mapping or a list of an earlier one,
//! as indented services do after a file that ends with `services:`.

use crate::source::{SourceId, Span, ValueLocation};
use crate::yaml::{Entry, Key, Map, Node, Value};

/// Returns what a `file` contributes to the `root` of a joined text. The keys that it continues get an empty span at
/// its start, so that only aliases lead out of the file.
pub(super) fn share_of_file(root: &Node, file: SourceId) -> Node {
    let start = Span::new(file, 0, 0);
    match root.value {
        Value::Map(_) => share(root, start),
        // Docker rejects such a root, which is reported for one file.
        _ if root.span().source == file => root.clone(),
        _ => Node::new(Value::Map(Map::default()), ValueLocation::at(start)),
    }
}

/// Returns the part of a mapping or a list that is written in one file, if the deploy has joined several files into one
/// text. `empty` is an empty span in that file, which locates a result without entries.
fn share(collection: &Node, empty: Span) -> Node {
    let file = empty.source;
    let starts_here = collection.span().source == file;
    let (value, spans): (_, Vec<Span>) = match &collection.value {
        Value::Map(map) => {
            let own = |entry: &Entry| match entry.key.via {
                // An entry from a merge key, as in `<<: *defaults`, has the spans of its anchor. It belongs to the file
                // in which this mapping starts.
                Some(_) => starts_here.then(|| entry.clone()),
                None => share_of_entry(entry, file),
            };
            let entries: Vec<_> = map.entries.iter().filter_map(own).collect();
            let written_here = entries.iter().filter(|it| it.key.via.is_none());
            let spans = written_here.flat_map(|it| [it.key.span, written(&it.node)]).collect();
            (Value::Map(Map { entries }), spans)
        }
        Value::List(items) => {
            let items: Vec<_> =
                items.iter().filter(|it| written(it).source == file).cloned().collect();
            let spans = items.iter().map(written).collect();
            (Value::List(items), spans)
        }
        _ => return collection.clone(),
    };

    // A collection keeps its location if it and all its entries start in this file. Any other part gets the span that
    // covers its entries.
    if starts_here && length(&value) == length(&collection.value) {
        return Node::new(value, collection.place);
    }
    let spans = spans.into_iter().filter(|it| it.source == file);
    let covering = spans.reduce(|all, next| {
        Span::new(file, all.start().min(next.start()), all.end().max(next.end()))
    });
    Node::new(value, ValueLocation::at(covering.unwrap_or(empty)))
}

/// Returns the part of an entry that is written in a `file`, if there is one.
fn share_of_entry(entry: &Entry, file: SourceId) -> Option<Entry> {
    let has_key = entry.key.span.source == file;
    if entry.node.place.via.is_some() || length(&entry.node.value) == 0 {
        return has_key.then(|| entry.clone());
    }

    let key_span = if has_key { entry.key.span } else { Span::new(file, 0, 0) };
    let node = share(&entry.node, Span::new(file, key_span.end(), key_span.end()));
    (has_key || length(&node.value) > 0)
        .then(|| Entry { key: Key { span: key_span, ..entry.key.clone() }, node })
}

/// Returns the tree of which the `shares` are the parts.
pub(super) fn unite<'a>(shares: impl Iterator<Item = &'a Node>) -> Node {
    let united = shares.cloned().reduce(|mut whole, share| {
        append(&mut whole, share);
        whole
    });
    united.unwrap_or_default()
}

/// Adds the next file's part of a mapping or a list to what the earlier files of a joined text have. A file can
/// continue a key of an earlier one, as indented services do after a file that ends with `services:`.
fn append(whole: &mut Node, share: Node) {
    let is_empty_mapping = |node: &Node| node.as_map().is_some_and(Map::is_empty);
    // If the earlier files have contributed nothing, take this part with its type and location.
    if is_empty_mapping(whole) && !is_empty_mapping(&share) {
        *whole = share;
        return;
    }

    match (&mut whole.value, share.value) {
        (Value::List(items), Value::List(more)) => items.extend(more),
        (Value::Map(map), Value::Map(more)) => {
            for entry in more.entries {
                // A key has an empty span if it is written in an earlier file, and this one only continues it.
                let is_continued = entry.key.span.range().is_empty();
                let mut earlier = map.entries.iter_mut().filter(|_| is_continued);
                match earlier.find(|it| it.key.text == entry.key.text) {
                    Some(continued) => append(&mut continued.node, entry.node),
                    None => map.entries.push(entry),
                }
            }
        }
        _ => {}
    }
}

/// Returns the span of a value, or of the alias that stands for it.
fn written(node: &Node) -> Span {
    node.place.via.unwrap_or(node.span())
}

/// Returns the number of entries or items, which is 0 for a scalar.
fn length(value: &Value) -> usize {
    match value {
        Value::Map(map) => map.entries.len(),
        Value::List(items) => items.len(),
        _ => 0,
    }
}
