//! The nodes of some tasks as they are once these tasks are gone.

use crate::scheduler::demand::Demand;
use crate::scheduler::filter::{Candidate, Changing};
use crate::scheduler::node_state::NodeState;
use crate::scheduler::screen::ADMITTED;
use crate::scheduler::state::{Held, Live, State};

/// Cluster volumes are not given back.
pub(crate) struct Vacated<'a> {
    state: &'a State<'a>,
    /// The nodes with their places in the list of nodes.
    pub(crate) nodes: Vec<(u32, NodeState<'a>)>,
}

impl<'a> Vacated<'a> {
    /// Each of the tasks has taken what `demand` asks for.
    pub(crate) fn of(state: &'a State<'a>, demand: &Demand<'a>, mut gone: Vec<&Held<'a>>) -> Self {
        gone.sort_unstable_by_key(|it| it.node);
        let nodes = gone.chunk_by(|a, b| a.node == b.node).map(|tasks| {
            let mut node = state.nodes[tasks[0].node as usize].clone();
            for it in tasks {
                node.give(demand, it.own.as_deref().map_or(&[], |it| &it.names));
            }
            (tasks[0].node, node)
        });
        Self { state, nodes: nodes.collect() }
    }

    /// Whether each of the nodes may run a task, with room or without.
    pub(crate) fn allows(&self, demand: &Demand) -> bool {
        let screen = self.state.screen_of(demand);
        self.nodes.iter().all(|it| screen.said[it.0 as usize] == ADMITTED)
    }

    /// At most how many tasks fit on the nodes; no more than `most` are counted.
    pub(crate) fn room(&self, demand: &Demand, live: &Live, most: usize) -> usize {
        let (screen, filters) = (self.state.screen_of(demand), Changing::of(demand));
        let mut room = 0;
        let allowed = self.nodes.iter().filter(|it| screen.said[it.0 as usize] == ADMITTED);
        for (index, mut node) in allowed.cloned() {
            let there = self.state.candidate(index, live.on(index));
            while room < most && filters.admit(demand, &Candidate { node: &node, ..there }) {
                node.take(demand);
                room += 1;
            }
        }
        room
    }
}
