//! Tries every order of the services and every choice between equally good nodes.
//!
//! Many of these lead to the same placement, or to one that only swaps identical nodes. The search
//! continues from each placement once, which keeps it fast enough for small swarms.

use rustc_hash::FxHashSet;

use crate::scheduler::choice::TieBreaker;
use crate::scheduler::run::SchedulerService;
use crate::scheduler::search::SearchSpace;
use crate::scheduler::search::results::TrialResult;
use crate::scheduler::state::State;

/// The largest number of services with new tasks for which the search is attempted.
const MAX_SERVICES: usize = 6;
/// The largest number of nodes for which the search is attempted.
const MAX_NODES: usize = 8;
/// The largest number of new tasks for which the search is attempted.
const MAX_TASKS: usize = 64;
/// The search gives up after it has placed a service this many times.
const MAX_STEPS: usize = 1_500;

/// For each node, its class and its number of new tasks of each active service. The number is
/// `None` if the service has not been created yet.
type NodeLoads = [(usize, [Option<u8>; MAX_SERVICES]); MAX_NODES];

impl SearchSpace<'_> {
    /// Whether an exhaustive search is worth attempting.
    pub(super) fn is_small(&self) -> bool {
        self.active.len() <= MAX_SERVICES
            && self.state.nodes.len() <= MAX_NODES
            && self.active_services().map(SchedulerService::pending).sum::<usize>() <= MAX_TASKS
    }

    /// Tries the orders of the services and the choices between equally good nodes, and returns results that cover
    /// every possible outcome. Returns `None` if the deploy is too large, or the search takes too many steps.
    pub(super) fn all_outcomes(&self) -> Option<Vec<TrialResult>> {
        if !self.is_small() {
            return None;
        }

        // Interchangeable nodes share a *class*, the index of the first of them, so that placements which only swap
        // them are searched once. Entries beyond the last node keep `usize::MAX`. No service has tasks yet.
        let mut loads = [(usize::MAX, [None; MAX_SERVICES]); MAX_NODES];
        for (node, (class, _)) in loads.iter_mut().enumerate().take(self.state.nodes.len()) {
            *class = (0..node).find(|&other| self.are_interchangeable(node, other)).unwrap_or(node);
        }

        let mut search = ExhaustiveSearch {
            space: self,
            steps_left: MAX_STEPS,
            visited: FxHashSet::default(),
            outcomes: Vec::new(),
        };
        search.continue_from(&self.state, &loads, TrialResult::default())?;
        Some(search.outcomes)
    }

    /// Whether two nodes are alike for every service that gets new tasks, so that swapping their tasks changes
    /// nothing.
    fn are_interchangeable(&self, one: usize, other: usize) -> bool {
        let capacity = |node: usize| {
            let node = &self.state.nodes[node];
            (node.nano_cpus, node.memory_bytes, node.tasks)
        };
        let treats_alike = |service: &SchedulerService| {
            let SchedulerService { demand, live, nodes, failures, .. } = service;
            let view = |node: u32| {
                let refusal = self.state.first_refusal(demand, live, node);
                (refusal, live.on(node), nodes.contains(&node), failures.get(&node))
            };
            // These three depend on properties of the nodes that aren't compared here, so assume that they differ.
            demand.preferences.is_empty()
                && demand.generic.is_empty()
                && demand.volumes.is_empty()
                && view(one as u32) == view(other as u32)
        };
        capacity(one) == capacity(other) && self.active_services().all(treats_alike)
    }
}

struct ExhaustiveSearch<'s, 'a> {
    space: &'s SearchSpace<'a>,
    steps_left: usize,
    /// The placements that were reached, each with its nodes sorted.
    visited: FxHashSet<NodeLoads>,
    outcomes: Vec<TrialResult>,
}

impl<'a> ExhaustiveSearch<'_, 'a> {
    /// Tries every way to finish a partial trial. Returns `None` if the steps run out.
    ///
    /// This is a depth-first search. Each level chooses the next service and one way to break its ties, and
    /// each complete trial is added to `outcomes`.
    ///
    /// A *trial* is one order of the services, with the choices between equally good nodes. `so_far` has its first
    /// steps, which have led to `state`. `loads` counts the new tasks of each service on each node. From that, `visit`
    /// recognizes a placement that another order has already reached, and returns `None` to skip it.
    fn continue_from(
        &mut self,
        state: &State<'a>,
        loads: &NodeLoads,
        mut so_far: TrialResult,
    ) -> Option<()> {
        let remaining = self.space.active.len() - so_far.trial.steps.len();
        if remaining == 0 {
            so_far.pending.sort_unstable();
            self.outcomes.push(so_far);
            return Some(());
        }

        for index in self.space.next_services(&so_far.trial) {
            let mut next_ties = Some(TieBreaker::first_enumerated());
            while let Some(ties) = next_ties {
                self.steps_left = self.steps_left.checked_sub(1)?;
                let mut state = state.clone();
                // Placing records its decisions in `used_ties`, from which the next way to break the ties follows. The
                // trial keeps the untouched `ties`, so that it can be replayed.
                let mut used_ties = ties.clone();
                let service = self.space.place(index, &mut state, &mut used_ties);

                if let Some(loads) = self.visit(loads, index, &service) {
                    let mut longer = so_far.clone();
                    longer.trial.steps.push((index, ties));
                    if service.blocked() > 0 {
                        longer.pending.push((index, service.blocked()));
                    }
                    self.continue_from(&state, &loads, longer)?;
                }

                // Ties decide which room is left for later services, so one way to break them is enough for the last
                // service. The exception is one with a cluster volume: the node on which its first task attaches the
                // volume can rule out other nodes for its remaining tasks.
                let can_matter = remaining > 1 || !service.demand.volumes.is_empty();
                next_ties = if can_matter { used_ties.next_enumerated() } else { None };
            }
        }
        Some(())
    }

    /// Returns `loads`, the numbers of new tasks on each node, with those of the `service` with this `index` added.
    /// Returns `None` if the search has reached an equivalent placement before, and so can skip this one.
    fn visit(
        &mut self,
        loads: &NodeLoads,
        index: usize,
        service: &SchedulerService,
    ) -> Option<NodeLoads> {
        let column = self.space.active.iter().position(|&it| it == index)?;
        let mut counts = [0; MAX_NODES];
        for task in &service.placed {
            counts[task.held.node as usize] += 1;
        }

        let mut loads = *loads;
        for ((_, tasks), count) in loads.iter_mut().zip(counts) {
            tasks[column] = Some(count);
        }

        // Each entry starts with the class of its node, so sorting makes placements equal that only swap
        // interchangeable nodes.
        let mut sorted = loads;
        sorted.sort_unstable();
        self.visited.insert(sorted).then_some(loads)
    }
}
