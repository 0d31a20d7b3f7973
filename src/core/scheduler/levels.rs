//! The nodes by their numbers of tasks: Swarm prefers those with the fewest.

use crate::scheduler::node_set::NodeSet;
use crate::scheduler::state::State;

/// Built when it is first needed. Each change of a node's tasks must call [`Levels::touch`].
#[derive(Clone, Debug, Default)]
pub(super) struct Levels {
    /// Numbers of tasks, ascending, with the nodes that have so many; none is empty.
    all: Vec<(u32, NodeSet)>,
    /// For each node the number under which it is listed; empty while nothing is.
    listed: Vec<u32>,
    /// Nodes that may have another number by now.
    changed: Vec<u32>,
}

impl Levels {
    /// Notes that a node may have another number of tasks.
    pub(super) fn touch(&mut self, node: u32) {
        if self.changed.len() < self.listed.len() {
            self.changed.push(node);
        } else {
            // Starting over is less work.
            self.listed.clear();
        }
    }

    /// The nodes with the fewest tasks first, as of the last [`State::sort_by_tasks`].
    pub(super) fn ascending(&self) -> impl Iterator<Item = &NodeSet> {
        self.all.iter().map(|it| &it.1)
    }

    /// The place of a level in the list; it is added if there is none.
    fn level(&mut self, tasks: u32) -> usize {
        self.all.binary_search_by_key(&tasks, |it| it.0).unwrap_or_else(|at| {
            self.all.insert(at, (tasks, NodeSet::default()));
            at
        })
    }
}

impl State<'_> {
    /// Brings the levels up to date. Copies of the state take them over.
    pub(crate) fn sort_by_tasks(&mut self) {
        let levels = &mut self.levels;
        if levels.listed.is_empty() {
            let listed = self.nodes.iter().map(|it| it.tasks).collect();
            *levels = Levels { listed, ..Levels::default() };
            for (&node, place) in self.by_name.iter().zip(0..) {
                let at = levels.level(levels.listed[node as usize]);
                levels.all[at].1.insert(place);
            }
        }
        while let Some(node) = levels.changed.pop() {
            let (now, place) = (self.nodes[node as usize].tasks, self.ranks[node as usize]);
            let before = std::mem::replace(&mut levels.listed[node as usize], now);
            if before != now {
                let at = levels.level(before);
                levels.all[at].1.remove(place);
                if levels.all[at].1.is_empty() {
                    levels.all.remove(at);
                }
                let at = levels.level(now);
                levels.all[at].1.insert(place);
            }
        }
    }
}
