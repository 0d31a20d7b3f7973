//! Fast path for the trials of `search`, which only need the number of tasks that stay pending.
//!
//! Swarm gives the tasks of a new service without placement preferences to the nodes in turn,
//! starting with the least loaded. This must select the same nodes as `group`, also with random
//! ties, because `group` replays the best trial.

use crate::scheduler::choice::TieBreaker;
use crate::scheduler::filter::{ADMITTED, DynamicFilters};
use crate::scheduler::group::MAX_SHUFFLED_WITH_MANY_SERVICES;
use crate::scheduler::run::SchedulerService;
use crate::scheduler::state::State;
use std::sync::Arc;

/// A service whose tasks go to the nodes in turn, with the data that all trials share.
pub(super) struct RoundRobin<'s, 'a> {
    service: &'s SchedulerService<'a>,
    /// The result of the static filters for each node.
    first_failure: Arc<[u8]>,
    filters: DynamicFilters,
}

impl<'s, 'a> RoundRobin<'s, 'a> {
    /// Prepares the fast path that gives the tasks of a new service to the nodes in turn, starting with the least
    /// loaded. Returns `None` if its result could differ from that of the general algorithm in `group`.
    pub(super) fn new(service: &'s SchedulerService<'a>, state: &State<'a>) -> Option<Self> {
        let demand = &service.demand;
        // The tasks must be free to choose a node, and arrive together. A job is left out because its pending tasks may
        // only be waiting for its other tasks to end, and then don't count.
        let is_one_group =
            service.nodes.is_empty() && !service.one_by_one && !service.spec.mode.is_job();
        // Existing tasks, failures, preferences and cluster volumes all affect which node is next.
        let ranks_by_load = service.old.is_empty()
            && service.failures.is_empty()
            && demand.preferences.is_empty()
            && demand.volumes.is_empty();
        // On a larger swarm, `group` uses a shortlist, and draws other random numbers.
        let visits_all_nodes = state.nodes.len() <= MAX_SHUFFLED_WITH_MANY_SERVICES;

        (is_one_group && ranks_by_load && visits_all_nodes).then(|| Self {
            service,
            first_failure: Arc::clone(&state.peek_filter_results(demand).first_failure),
            filters: DynamicFilters::of(demand),
        })
    }

    /// Places the queued tasks in `state`, and returns how many stay pending.
    ///
    /// Each round gives one task to every node that still has room, starting with the least loaded. A node that
    /// takes none drops out, so `round` is also the number of these tasks on each remaining node.
    ///
    /// This is a fast path for the search of deploy orders, which needs only that number. `ties` orders the nodes
    /// that are equally loaded.
    pub(super) fn place(&self, state: &mut State<'a>, ties: &mut TieBreaker) -> usize {
        let mut nodes = state.in_order(ties);
        // Keep the nodes that pass the filters that don't depend on tasks, such as constraints.
        nodes.retain(|&node| self.first_failure[node as usize] == ADMITTED);
        // Ties must come out as in the general algorithm, which drops the full nodes before it shuffles the rest. The
        // result of a shuffle depends on the number of nodes, so do the same. The order by name needs no shuffle.
        if !matches!(ties, TieBreaker::ByName) {
            nodes.retain(|&node| self.has_room(state, node, 0));
            ties.arrange(&mut nodes);
        }
        nodes.sort_by_key(|&node| state.nodes[node as usize].tasks);

        let mut pending = self.service.pending();
        let mut round = 0;
        while pending > 0 && !nodes.is_empty() {
            nodes.retain(|&node| {
                let takes_task = pending > 0 && self.has_room(state, node, round);
                if takes_task {
                    state.nodes[node as usize].tasks += 1;
                    state.take(node, &self.service.demand);
                    pending -= 1;
                }
                takes_task
            });
            round += 1;
        }
        pending
    }

    fn has_room(&self, state: &State<'a>, node: u32, own_tasks: u32) -> bool {
        self.filters.admit(&self.service.demand, &state.candidate(node, own_tasks))
    }
}
