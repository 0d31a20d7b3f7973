//! An index of the nodes by their number of tasks. Swarm prefers the least loaded nodes.

use crate::scheduler::node_set::NodeSet;
use crate::scheduler::state::State;

/// The nodes, grouped into levels of equal load. The index is built on first use. Call
/// [`LoadIndex::touch`] whenever the number of tasks on a node changes.
#[derive(Clone, Debug, Default)]
pub(super) struct LoadIndex {
    /// Each number of tasks with its non-empty set of nodes, in ascending order.
    all: Vec<(u32, NodeSet)>,
    /// The number of tasks under which each node is indexed. Empty if the index must be rebuilt.
    listed: Vec<u32>,
    /// The nodes whose number of tasks may have changed.
    changed: Vec<u32>,
}

impl LoadIndex {
    /// Records that the number of tasks on `node` may have changed.
    pub(super) fn touch(&mut self, node: u32) {
        if self.changed.len() < self.listed.len() {
            self.changed.push(node);
        } else {
            // With this many changes, rebuilding the index is cheaper.
            self.listed.clear();
        }
    }

    /// Returns the levels, least loaded first, as of the last [`State::sort_by_tasks`].
    pub(super) fn ascending(&self) -> impl Iterator<Item = &NodeSet> {
        self.all.iter().map(|(_, nodes)| nodes)
    }

    fn insert(&mut self, tasks: u32, rank: u32) {
        let at = self.level(tasks);
        let (_, nodes) = &mut self.all[at];
        nodes.insert(rank);
    }

    fn remove(&mut self, tasks: u32, rank: u32) {
        let at = self.level(tasks);
        let (_, nodes) = &mut self.all[at];
        nodes.remove(rank);
        if nodes.is_empty() {
            self.all.remove(at);
        }
    }

    /// Returns the position of the level for `tasks`, inserting the level if necessary.
    fn level(&mut self, tasks: u32) -> usize {
        self.all.binary_search_by_key(&tasks, |(tasks, _)| *tasks).unwrap_or_else(|at| {
            self.all.insert(at, (tasks, NodeSet::default()));
            at
        })
    }
}

impl State<'_> {
    /// Brings the index of the nodes by their number of tasks up to date. Clones of the state inherit the result. The
    /// index identifies a node by its *rank*, which is its position in the order by name.
    pub(crate) fn sort_by_tasks(&mut self) {
        let load_index = &mut self.load_index;
        // `listed` has the number of tasks under which each node is indexed. It is empty on first use, and after so
        // many changes that rebuilding is cheaper.
        if load_index.listed.is_empty() {
            let listed = self.nodes.iter().map(|it| it.tasks).collect();
            *load_index = LoadIndex { listed, ..LoadIndex::default() };
            for (&node, rank) in self.by_name.iter().zip(0..) {
                load_index.insert(load_index.listed[node as usize], rank);
            }
        }

        while let Some(node) = load_index.changed.pop() {
            let now = self.nodes[node as usize].tasks;
            let rank = self.ranks[node as usize];
            let before = std::mem::replace(&mut load_index.listed[node as usize], now);
            if before != now {
                load_index.remove(before, rank);
                load_index.insert(now, rank);
            }
        }
    }
}
