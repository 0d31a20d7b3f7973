//! Previews the capacity that becomes free when a set of tasks stops.

use crate::scheduler::demand::Demand;
use crate::scheduler::filter::{ADMITTED, Candidate, DynamicFilters};
use crate::scheduler::node_state::NodeState;
use crate::scheduler::state::{Live, State, TaskAllocation};

/// The nodes of some tasks, with the resources of those tasks released. Cluster volumes stay
/// attached.
pub(crate) struct VacatedNodes<'a> {
    state: &'a State<'a>,
    /// The index and the resulting state of each affected node.
    pub(crate) nodes: Vec<(u32, NodeState<'a>)>,
}

impl<'a> VacatedNodes<'a> {
    /// Previews the free resources and ports of the nodes of the tasks in `gone` once those have stopped, without
    /// changing `state`. Each task must have been placed with `demand`.
    pub(crate) fn of(
        state: &'a State<'a>,
        demand: &Demand<'a>,
        mut gone: Vec<&TaskAllocation<'a>>,
    ) -> Self {
        gone.sort_unstable_by_key(|it| it.node);
        let nodes = gone.chunk_by(|a, b| a.node == b.node).map(|tasks| {
            let mut node = state.nodes[tasks[0].node as usize].clone();
            for task in tasks {
                // A task also returns the named resources that it was assigned, such as particular GPUs.
                node.give(demand, task.own.as_deref().map_or(&[], |it| &it.names));
            }
            (tasks[0].node, node)
        });
        Self { state, nodes: nodes.collect() }
    }

    /// Whether all affected nodes pass the static filters for `demand`.
    pub(crate) fn allows(&self, demand: &Demand) -> bool {
        let filter_results = self.state.peek_filter_results(demand);
        self.nodes.iter().all(|(node, _)| filter_results.first_failure[*node as usize] == ADMITTED)
    }

    /// Returns how many tasks with this `demand` can at best fit on the nodes that the stopped tasks have left,
    /// counting up to `most`. `live` counts the tasks of their service on each node.
    pub(crate) fn room(&self, demand: &Demand, live: &Live, most: usize) -> usize {
        let filter_results = self.state.peek_filter_results(demand);
        let filters = DynamicFilters::of(demand);

        let mut room = 0;
        // Skip the nodes that fail a filter that doesn't depend on load, such as a constraint.
        let allowed = self
            .nodes
            .iter()
            .filter(|(node, _)| filter_results.first_failure[*node as usize] == ADMITTED);
        for (index, mut node) in allowed.cloned() {
            // Fill a copy of the node. Its number of tasks of the service is not raised, so `max_replicas_per_node` can
            // make the real count lower.
            let candidate = self.state.candidate(index, live.on(index));
            while room < most && filters.admit(demand, &Candidate { node: &node, ..candidate }) {
                node.take(demand);
                room += 1;
            }
        }
        room
    }
}
