//! Nodes that are alike to every task: a cluster has few kinds of nodes, however many nodes.

use crate::cluster::Node;
use crate::scheduler::demand::Demand;
use crate::scheduler::screen::ADMITTED;
use crate::scheduler::state::{Live, State};
use crate::value::constraint::{Constraint, Key};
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

    /// The nodes that may never run a task, in groups that lack the same: the first of each, and how many they
    /// are.
    pub(crate) fn excluded(&self, demand: &Demand) -> Vec<(u32, usize)> {
        let facts = |node: u32| self.nodes[node as usize].node.facts();
        let by_name: Vec<_> = demand.constraints.iter().filter(|it| is_by_name(it)).collect();
        let are_alike =
            |a, b| by_name.iter().all(|it| it.matches(&facts(a)) == it.matches(&facts(b)));
        let mut groups: Vec<(u32, usize)> = Vec::new();
        // For each kind its newest group.
        let mut newest = vec![usize::MAX; self.kinds.first.len()];
        for (node, _) in (0..).zip(&*self.screen_of(demand).said).filter(|it| *it.1 != ADMITTED) {
            let newest = &mut newest[self.kinds.of[node as usize] as usize];
            if let Some(group) = groups.get_mut(*newest).filter(|it| are_alike(it.0, node)) {
                group.1 += 1;
            } else {
                *newest = groups.len();
                groups.push((node, 1));
            }
        }
        groups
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
    demand.constraints.iter().any(is_by_name)
}

fn is_by_name(it: &Constraint) -> bool {
    matches!(it.key, Key::Id | Key::Hostname | Key::Ip)
}
