//! Reads all documents of an inventory file as one tree.
//!
//! A loop over `docker node inspect` prints one JSON value per node, and joined YAML files have one document
//! each. The YAML reader stops after the first document, as Docker does for a stack.

use serde::de::IgnoredAny;

use crate::cluster::{Kind, Problem};
use crate::source::{SourceId, SourceMapping, Span, ValueLocation};
use crate::yaml::{self, Key, Map, Node, Value};
use rustc_hash::FxHashMap;

/// The top-level keys whose entries add up over documents.
const COLLECTIONS: [&str; 10] = [
    "nodes",
    "managers",
    "workers",
    "shared-paths",
    "secrets",
    "configs",
    "volumes",
    "networks",
    "services",
    "tasks",
];

/// The merged documents of a file. All spans refer to the whole file.
#[derive(Default)]
pub(super) struct InventoryDocuments {
    pub root: Node,
    /// Syntax errors, and documents that cannot be combined.
    pub errors: Vec<Problem>,
    /// Keys that are defined twice: the key, its first span and its second span.
    pub duplicates: Vec<(String, Span, Span)>,
    /// The span of each merged key, by its top-level key and its own text.
    keys: FxHashMap<(String, String), Span>,
}

impl InventoryDocuments {
    /// Parses and merges the YAML documents or JSON values that follow one another in `text`.
    ///
    /// Such a file results from appending the output of several `docker node inspect` commands, or from `---`.
    pub(super) fn read(source: SourceId, text: &str) -> Self {
        let mut merged = Self::default();
        let mut start = 0;
        loop {
            let rest = &text[start..];
            let json_length = json_length(rest);
            let document = yaml::parse_json(source, &rest[..json_length.unwrap_or(rest.len())]);
            let next_document = document.second_document.map(Span::start);

            // The parser's spans count from the start of this document, not of the file.
            for error in &document.errors {
                let problem = Problem::new(Kind::Syntax, shifted(error.span, start));
                merged.errors.push(problem.with_message(error.message()));
            }
            for duplicate in document.duplicates {
                let first = shifted(duplicate.first, start);
                let again = shifted(duplicate.again, start);
                merged.duplicates.push((duplicate.key, first, again));
            }

            let mut root = document.root;
            if start > 0 {
                shift(&mut root, start);
            }
            merged.add(root);

            // Continue after the JSON value, or else at the next YAML document.
            match json_length.or(next_document) {
                Some(length) if length > 0 && length < rest.len() => start += length,
                _ => return merged,
            }
        }
    }

    fn add(&mut self, mut root: Node) {
        // `docker node inspect --format '{{json .}}'` prints a node without a list around it.
        if root.get("ID").is_some() && root.get("Spec").is_some() {
            let place = root.place;
            root = Node::new(Value::List(vec![root]), place);
        }
        let mut merged = std::mem::take(&mut self.root);
        self.merge(None, &mut merged, root);
        self.root = merged;
    }

    /// Adds `more` to `base`. Both are the roots of documents, or the values of a top-level `key`.
    fn merge(&mut self, key: Option<&str>, base: &mut Node, more: Node) {
        match (&mut base.value, more.value) {
            (_, Value::Null) => {}
            (Value::Null, value) => *base = Node::new(value, more.place),
            (Value::List(items), Value::List(more)) => items.extend(more),
            (Value::Map(map), Value::Map(more)) => self.merge_maps(key, map, more),
            _ => {
                let message = "this has another form than the documents above: a file cannot mix \
                               lists and mappings";
                self.errors.push(Problem::new(Kind::Syntax, more.place.span).with_message(message));
            }
        }
    }

    /// Adds the entries of `more` to `map`, and records duplicate keys. `parent` is the top-level key
    /// that holds both, or `None` if they are the roots of documents.
    ///
    /// For example, two documents can each have `nodes`, but a node that is in both is a duplicate.
    fn merge_maps(&mut self, parent: Option<&str>, map: &mut Map, more: Map) {
        let qualified_key = |key: &Key| (parent.unwrap_or_default().to_owned(), key.text.clone());

        // Index the keys of `map` the first time that something is merged into it.
        if map.entries.first().is_some_and(|it| !self.keys.contains_key(&qualified_key(&it.key))) {
            self.keys.extend(map.entries.iter().map(|it| (qualified_key(&it.key), it.key.span)));
        }

        for entry in more.entries {
            let name = entry.key.text.as_str();
            let span = entry.key.span;
            let first_span = *self.keys.entry(qualified_key(&entry.key)).or_insert(span);
            // `self.keys` has the first location of each key, so a key is new if that is its own.
            let is_new_key = first_span == span;
            if is_new_key {
                map.entries.push(entry);
                continue;
            }

            let Some(earlier_entry) = map.entries.iter_mut().find(|it| it.key.span == first_span)
            else {
                continue;
            };
            // The key is repeated. A top-level collection, such as `nodes`, is merged. Another top-level key is a
            // duplicate only if its value differs. An entry of a collection, such as a node, is one in any case.
            if parent.is_none() && COLLECTIONS.contains(&name) {
                self.merge(Some(name), &mut earlier_entry.node, entry.node);
            } else if parent.is_some() || earlier_entry.node != entry.node {
                self.duplicates.push((name.to_owned(), first_span, span));
            }
        }
    }
}

/// Returns the offset of the next JSON value, if the text starts with one and another follows.
fn json_length(text: &str) -> Option<usize> {
    let skip = |text| str::trim_start_matches(text, |c: char| c.is_whitespace() || c == '\u{feff}');
    let json = Some(skip(text)).filter(|it| it.starts_with(['[', '{']))?;
    let mut values = serde_json::Deserializer::from_str(json).into_iter::<IgnoredAny>();
    values.next()?.ok()?;
    let next = skip(&json[values.byte_offset()..]);
    next.starts_with(['[', '{']).then(|| text.len() - next.len())
}

fn shifted(span: Span, offset: usize) -> Span {
    Span::new(span.source, span.start() + offset, span.end() + offset)
}

/// Moves all positions in a YAML tree by `offset` bytes, for a document that was parsed alone but starts later in its
/// file. That includes the location of an alias or a merge key (`via`), and the start of a `Verbatim` value.
fn shift(node: &mut Node, offset: usize) {
    let ValueLocation { span, via, written } = &mut node.place;
    *span = shifted(*span, offset);
    *via = via.map(|it| shifted(it, offset));
    if let SourceMapping::Verbatim(at) = *written {
        *written = SourceMapping::verbatim(at as usize + offset);
    }

    match &mut node.value {
        Value::List(items) => items.iter_mut().for_each(|it| shift(it, offset)),
        Value::Map(map) => {
            for entry in &mut map.entries {
                entry.key.span = shifted(entry.key.span, offset);
                entry.key.via = entry.key.via.map(|it| shifted(it, offset));
                shift(&mut entry.node, offset);
            }
        }
        _ => {}
    }
}
