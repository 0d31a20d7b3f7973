//! Nodes that are alike to every task: a cluster has few kinds of nodes, however many nodes.

use crate::cluster::Node;
use crate::scheduler::demand::Demand;
use crate::scheduler::state::{Live, State};
use crate::value::constraint::Key;
use rustc_hash::FxHashMap;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// Which nodes differ in nothing that preferences look at, nor the filters whose answer never
/// changes; names and addresses aside.
#[derive(Clone, Debug)]
pub(super) struct Kinds {
    /// For each node its kind.
    of: Arc<[u32]>,
    /// For each kind the first of its nodes.
    pub(super) first: Arc<[u32]>,
}

impl Kinds {
    /// Gives each node the answer that the first of its kind got.
    pub(super) fn spread<T: Copy>(&self, answers: &[T]) -> Arc<[T]> {
        self.of.iter().map(|&kind| answers[kind as usize]).collect()
    }
}

impl<'a> State<'a> {
    /// A node of each kind, and the tasks on those of `nodes` that are of its kind; none where none is.
    /// `nodes` are sorted.
    pub(crate) fn tasks_by_kind(
        &self,
        live: &Live,
        nodes: &[u32],
    ) -> Vec<(&'a Node, Option<usize>)> {
        let firsts = self.kinds.first.iter();
        let mut kinds: Vec<_> = firsts.map(|&it| (self.nodes[it as usize].node, None)).collect();
        for (node, tasks) in live.on_each(nodes.iter().copied()) {
            *kinds[self.kinds.of[node as usize] as usize].1.get_or_insert(0) += tasks as usize;
        }
        kinds
    }
}

/// Sorts nodes by their kind, one by one.
#[derive(Default)]
pub(super) struct Sorter<'a> {
    known: FxHashMap<Traits<'a>, u32>,
    of: Vec<u32>,
    first: Vec<u32>,
}

impl<'a> Sorter<'a> {
    pub(super) fn add(&mut self, node: &'a Node) {
        let kind = *self.known.entry(Traits(node)).or_insert_with(|| {
            self.first.push(self.of.len() as u32);
            self.first.len() as u32 - 1
        });
        self.of.push(kind);
    }

    pub(super) fn finish(self) -> Kinds {
        Kinds { of: self.of.into(), first: self.first.into() }
    }
}

/// What the nodes of a kind have in common.
struct Traits<'a>(&'a Node);

impl PartialEq for Traits<'_> {
    fn eq(&self, other: &Self) -> bool {
        let (it, other) = (self.0, other.0);
        it.state.value == other.state.value
            && it.availability.value == other.availability.value
            && it.role.value == other.role.value
            && it.labels == other.labels
            && it.engine_labels == other.engine_labels
            && it.platform == other.platform
            && it.plugins == other.plugins
    }
}

impl Eq for Traits<'_> {}

impl Hash for Traits<'_> {
    /// Looks at what is likely to differ: that is most of the work where there are many nodes.
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        for value in self.0.labels.values() {
            hasher.write(value.as_bytes());
        }
    }
}

/// Whether a constraint looks at what each node has for itself.
pub(super) fn asks_for_names(demand: &Demand) -> bool {
    demand.constraints.iter().any(|it| matches!(it.key, Key::Id | Key::Hostname | Key::Ip))
}
