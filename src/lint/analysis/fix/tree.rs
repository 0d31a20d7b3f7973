//! Compares two YAML trees. All spans refer to the old tree.

use rustc_hash::FxHashMap;
use swarm_plan_core::source::Span;
use swarm_plan_core::yaml::{Entry, Map, Node, Value};

use crate::rules::framework::diagnostic::TreeChange;

/// One difference between two trees.
#[derive(Debug)]
pub(super) struct TreeDifference<'a> {
    /// The keys and list indexes from the root to the difference.
    pub path: Vec<TreePathStep<'a>>,
    pub kind: TreeDifferenceKind<'a>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TreePathStep<'a> {
    Key(&'a str),
    Index(usize),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TreeDifferenceKind<'a> {
    /// The entry with this key was removed.
    Removed(Span),
    /// A key was added to this mapping.
    Added(Span, &'a str),
    /// This value was changed.
    Changed(Span),
}

/// Returns the differences between two trees. A list whose length has changed counts as one changed
/// value.
pub(super) fn differences<'a>(old: &'a Node, new: &'a Node) -> Vec<TreeDifference<'a>> {
    let mut walk = Walk { path: Vec::new(), found: Vec::new() };
    walk.node(old, new);
    walk.found
}

/// Returns what a fix must declare to turn one tree into the other.
pub(in crate::analysis) fn changes_between(old: &Node, new: &Node) -> Vec<TreeChange> {
    let changes = differences(old, new).into_iter().map(|it| match it.kind {
        TreeDifferenceKind::Removed(span) | TreeDifferenceKind::Changed(span) => {
            TreeChange { span, adds: None }
        }
        TreeDifferenceKind::Added(span, key) => TreeChange { span, adds: Some(key.to_owned()) },
    });
    changes.collect()
}

struct Walk<'a> {
    path: Vec<TreePathStep<'a>>,
    found: Vec<TreeDifference<'a>>,
}

impl<'a> Walk<'a> {
    fn node(&mut self, old: &'a Node, new: &'a Node) {
        match (&old.value, &new.value) {
            (Value::Map(one), Value::Map(other)) => self.compare_maps(old, one, other),
            (Value::List(one), Value::List(other)) if one.len() == other.len() => {
                for (at, (one, other)) in one.iter().zip(other).enumerate() {
                    self.inside(TreePathStep::Index(at), |it| it.node(one, other));
                }
            }
            (one, other) if one == other => {}
            _ => self.note(TreeDifferenceKind::Changed(old.span())),
        }
    }

    /// Records the keys that are removed from or added to a YAML mapping, and compares the values of the keys that
    /// stay. `node` is the node of the `old` mapping, where an added key is located.
    fn compare_maps(&mut self, node: &'a Node, old: &'a Map, new: &'a Map) {
        for (entry, other) in matched(old, new) {
            let step = TreePathStep::Key(&entry.key.text);
            match other {
                Some(other) => self.inside(step, |it| it.node(&entry.node, &other.node)),
                None => {
                    self.inside(step, |it| it.note(TreeDifferenceKind::Removed(entry.key.span)));
                }
            }
        }

        for (entry, _) in matched(new, old).into_iter().filter(|(_, other)| other.is_none()) {
            let key = entry.key.text.as_str();
            self.inside(TreePathStep::Key(key), |it| {
                it.note(TreeDifferenceKind::Added(node.span(), key));
            });
        }
    }

    fn inside(&mut self, step: TreePathStep<'a>, work: impl FnOnce(&mut Self)) {
        self.path.push(step);
        work(self);
        self.path.pop();
    }

    fn note(&mut self, kind: TreeDifferenceKind<'a>) {
        self.found.push(TreeDifference { path: self.path.clone(), kind });
    }
}

/// Pairs each entry of `map` with the entry of `other` that has the same key, if any.
fn matched<'a>(map: &'a Map, other: &'a Map) -> Vec<(&'a Entry, Option<&'a Entry>)> {
    let mut in_order = other.entries.iter().peekable();
    let mut by_key: Option<FxHashMap<&str, &Entry>> = None;
    let mut find = |key: &'a str| {
        // The entries are usually in the same order, so build the index only if needed.
        in_order.next_if(|it| it.key.text == key).or_else(|| {
            let all = other.entries.iter().map(|it| (it.key.text.as_str(), it));
            by_key.get_or_insert_with(|| all.collect()).get(key).copied()
        })
    };
    map.entries.iter().map(|it| (it, find(&it.key.text))).collect()
}
