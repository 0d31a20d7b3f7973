//! Copies the comments of the other Compose files to the keys that they are about.

use std::collections::BTreeMap;

use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::yaml::{self, Comment, Document, Entry, Node};

use crate::deploy_tools::compose::convert::text::comments::{insert, line_for};
use crate::deploy_tools::tree;

/// The keys that lead to a value.
type KeyPath = Vec<String>;

/// A key of a merged file.
struct Key {
    /// The byte offset of the key.
    start: usize,
    /// The byte offset at which its value ends, or `start` if the value has keys of its own.
    end: usize,
    /// Where it is in the stack. `None` in a service that the stack does not have.
    path: Option<KeyPath>,
}

/// Copies the comments of the Compose `documents` into the stack file `text`, whose YAML tree is `root`.
///
/// The stack file is an edit of the first Compose file, so the comments of the others, such as
/// `compose.override.yml`, would otherwise be lost.
pub(super) fn add_comments(
    text: &str,
    root: &Node,
    documents: &[&(SourceId, Document)],
    sources: &Sources,
) -> String {
    if documents.iter().all(|(_, document)| document.comments.is_empty()) {
        return text.to_owned();
    }

    // Each comment is attached to a key of its own file. Find the path of that key in the merged tree, and then the
    // line of that path in `text`. Comments whose key has no such path are dropped.
    let mut paths = BTreeMap::new();
    index(root, &[], &mut paths);
    let written = yaml::parse(SourceId::default(), text).root;

    let mut comments_by_offset: BTreeMap<usize, Vec<String>> = BTreeMap::new();
    for (source, document) in documents {
        let mut keys = Vec::new();
        Finder { root, paths: &paths }.collect(&document.root, Some(&[]), &mut keys);
        for comment in &document.comments {
            let Some(path) = subject(comment, &keys).and_then(|it| it.path.as_ref()) else {
                continue;
            };
            let line = sources.get(*source).text[comment.span.range()].trim_end();
            let start = line_for(text, &written, path).unwrap_or_default();
            comments_by_offset.entry(start).or_default().push(line.to_owned());
        }
    }
    insert(text, comments_by_offset)
}

/// Records the first path at which each key and value of the files is in the stack.
fn index(node: &Node, parent: &[String], paths: &mut BTreeMap<Span, KeyPath>) {
    for entry in tree::entries(node) {
        let path = [parent, std::slice::from_ref(&entry.key.text)].concat();
        for span in [entry.key.span, entry.node.span()] {
            paths.entry(span).or_insert_with(|| path.clone());
        }
        index(&entry.node, &path, paths);
    }
}

/// Returns the key on whose line or in whose value a comment is, or else the next one.
fn subject<'k>(comment: &Comment, keys: &'k [Key]) -> Option<&'k Key> {
    let at = comment.span.start();
    let (before, after) = keys.split_at(keys.partition_point(|it| it.start < at));
    let own = before.last().filter(|it| !comment.own_line || at < it.end);
    own.or(after.first()).or(before.last())
}

/// Finds the keys of a file in the stack.
struct Finder<'a> {
    root: &'a Node,
    paths: &'a BTreeMap<Span, KeyPath>,
}

impl Finder<'_> {
    /// Adds to `keys` each key that is written below `node` in a merged Compose file, with its path in the stack file,
    /// so that the comments near it can be copied there. Lists are not entered.
    ///
    /// `parent` is the path of `node` in the stack file, or `None` in a service that the stack lacks. `via` marks what
    /// comes through an alias or `<<`, and so is written elsewhere.
    fn collect(&self, node: &Node, parent: Option<&[String]>, keys: &mut Vec<Key>) {
        for entry in tree::entries(node).iter().filter(|it| it.key.via.is_none()) {
            let start = entry.key.span.start();
            let own_index = keys.len();
            // A key is found by its span, which survives a move or a rename, or else by its name. A top-level one, such
            // as `services`, only goes by its name.
            let is_section = parent.is_some_and(<[_]>::is_empty);
            let by_place = if is_section { None } else { self.path_by_place(entry) };
            let path = by_place.or_else(|| self.path_by_name(parent?, &entry.key.text));

            let has_keys = entry.node.place.via.is_none() && entry.node.as_map().is_some();
            // A comment between `start` and `end` belongs to this key. One in a mapping belongs to a key inside it.
            let end = if has_keys { start } else { entry.node.span().end() };
            keys.push(Key { start, end, path: path.clone() });
            if has_keys {
                self.collect(&entry.node, path.as_deref(), keys);
            }

            // Assume that a comment above a section is about what this file has in it, and give it to the first of
            // those keys.
            if is_section
                && let Some(first) = keys[own_index + 1..].iter().find_map(|it| it.path.clone())
            {
                keys[own_index].path = Some(first);
            }
        }
    }

    /// Returns where the key or the value of an entry has ended up in the stack.
    fn path_by_place(&self, entry: &Entry) -> Option<KeyPath> {
        [entry.key.span, entry.node.span()].iter().find_map(|it| self.paths.get(it)).cloned()
    }

    /// Returns the path of a key below `parent`, unless it is a service that the stack lacks.
    fn path_by_name(&self, parent: &[String], name: &String) -> Option<KeyPath> {
        let is_absent = parent == ["services"]
            && self.root.get("services").and_then(|it| it.get(name)).is_none();
        (!is_absent).then(|| [parent, std::slice::from_ref(name)].concat())
    }
}
