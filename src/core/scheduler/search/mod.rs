//! Searches the placements that Swarm can choose for a deploy.
//!
//! Docker creates the services of a stack in random order, and Swarm chooses randomly between
//! equally good nodes. On a nearly full swarm, this decides whether every task gets a node. A
//! [`SchedulingTrial`] fixes both choices, so that a deploy can be replayed.
//!
//! The search is skipped if `contention` proves that there is room. Otherwise it tries the `orders`
//! with ties broken by name. Unless that finds both a success and a failure, it varies the ties too:
//! all of them on a small swarm (`exhaustive`), and a sample with fixed seeds on a larger one.

mod contention;
mod exhaustive;
mod orders;
mod results;

pub(crate) use results::SchedulingTrial;
pub use results::{OrderCoverage, OrderMatters, PlacementSearch, UnluckyDeploy};

use crate::cluster::Cluster;
use crate::scheduler::choice::TieBreaker;
use crate::scheduler::empty_cluster::EmptyCluster;
use crate::scheduler::round_robin::RoundRobin;
use crate::scheduler::run::{SchedulerRun, SchedulerService};
use crate::scheduler::schedule::{Deploy, Options};
use crate::scheduler::search::contention::TaskScope;
use crate::scheduler::search::results::{PendingCounts, TrialResult};
use crate::scheduler::state::State;
use crate::swarm::spec::ServiceSpec;

/// The work that a sample of trials may take, in the unit of [`SearchSpace::trial_cost`].
const SAMPLE_BUDGET: usize = 12_000;
/// How many times more a trial costs if it simulates rolling updates.
const ROLLOUT_COST_FACTOR: usize = 8;
/// The number of nodes that the scheduler examines in the time that it takes to place one task.
const NODES_PER_TASK: usize = 8;
/// The most useful orders: the default one, and the most constrained services first and last.
const MIN_ORDERS: usize = 3;
/// The maximum number of orders with ties broken by name. It covers all orders of four services.
const MAX_ORDERS: usize = 26;
/// The maximum number of trials with random ties.
const MAX_RANDOM_TRIALS: usize = 128;
/// The maximum number of trials that simulate rolling updates, for each way of breaking ties.
const MAX_ROLLOUTS: usize = 8;

/// When a service is deployed, relative to the other services.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct DeployPosition {
    /// The index of its stack. Docker finishes one stack before it starts the next.
    pub(crate) stack: usize,
    /// Stacks with the same number are deployed in the order of their indexes. The order of other
    /// stacks is unknown.
    pub(crate) sequence: usize,
}

impl DeployPosition {
    /// The sequence of the services that come after all stacks, as `docker service scale` does.
    pub(crate) const AFTER_ALL: usize = usize::MAX;

    fn is_after_all(self) -> bool {
        self.sequence == Self::AFTER_ALL
    }

    /// Whether it certainly comes after `other`.
    fn follows(self, other: Self) -> bool {
        (self.is_after_all() || self.sequence == other.sequence) && self.stack > other.stack
    }
}

/// The services of a deploy, and the swarm just before the first of them is placed.
pub(crate) struct SearchSpace<'a> {
    state: State<'a>,
    /// The deployed services, with their missing tasks queued.
    services: Vec<SchedulerService<'a>>,
    positions: &'a [DeployPosition],
    /// The indexes of the services whose order is varied, because they get new tasks.
    active: Vec<usize>,
}

impl<'a> SearchSpace<'a> {
    /// Prepares to search the orders in which Docker can create the services of a deploy. Their missing tasks are
    /// queued, but not yet placed. `positions` says for each of the `specs` when its stack is deployed.
    pub(crate) fn new(
        specs: &[&'a ServiceSpec],
        positions: &'a [DeployPosition],
        cluster: &'a Cluster,
        options: &'a Options,
    ) -> Self {
        let empty = EmptyCluster::for_services(cluster, specs, options);
        let SchedulerRun { state, mut services, .. } =
            SchedulerRun::new(specs, empty, options, TieBreaker::ByName).queue_tasks();
        // Drop the swarm's other services, which follow. Their tasks remain in `state`.
        services.truncate(specs.len());

        // Vary the order of the services with missing tasks. `search_with_updates` adds those with replaced tasks.
        let mut active: Vec<_> =
            (0..specs.len()).filter(|&it| services[it].pending() > 0).collect();
        if options.deploy == Deploy::Together {
            // Start from the order of `schedule`: global services, whose tasks wait for `nodes`, and then the rest by
            // name.
            active.sort_by_key(|&it| (services[it].nodes.is_empty(), &specs[it].name));
        }
        Self { state, services, positions, active }
    }

    /// Whether no order can matter, even if the deploy replaces every task.
    pub(crate) fn has_room_for_any_update(&self) -> bool {
        contention::has_room(&self.state, self.services.iter(), TaskScope::All)
    }

    /// Whether the deploy scales a service down, which frees resources only after a while.
    pub(crate) fn removes_tasks(&self) -> bool {
        self.services.iter().any(|service| !service.surplus.is_empty())
    }

    /// Searches the placements of a deploy that only adds tasks.
    ///
    /// The aim is to find both a best placement and a worse one, which shows that the deploy depends on luck.
    /// Proofs come first, then different orders of the services, and only then different ties between nodes.
    ///
    /// A *trial* is one order of the services, with one way to break ties. The result's `coverage` says how many
    /// possibilities were tried, in case a better one was missed.
    pub(crate) fn search(&self) -> PlacementSearch {
        if contention::has_room(&self.state, self.active_services(), TaskScope::Missing) {
            // The default result has no trials, and means that the order can't matter.
            return PlacementSearch::default();
        }
        // If the tasks reserve more than all nodes have free, some stay pending in any order, and a large deploy is not
        // searched. A small one still is, because only trials show how many tasks stay pending, and whose.
        if !self.is_small() && self.is_any_order_as_bad() {
            return PlacementSearch::without_room();
        }

        // The budget and the cost are both measured in placed tasks.
        let affordable_trials = SAMPLE_BUDGET / self.trial_cost();
        let fast_paths: Vec<_> =
            self.services.iter().map(|service| RoundRobin::new(service, &self.state)).collect();
        let run_trial = |trial: SchedulingTrial| TrialResult {
            pending: self.pending_after(&trial, &fast_paths),
            trial,
        };
        let mut search = PlacementSearch::new(self.positions);
        search.extend(
            self.trials_by_name(affordable_trials.clamp(MIN_ORDERS, MAX_ORDERS)).map(run_trial),
        );

        // The search can stop if it has a placement that can't be improved, and enough worse ones to warn about the
        // order: one in all, or on a small swarm one for each stack that might not fit.
        let is_conclusive = self.is_optimal(&search) && self.has_enough_failures(&search);
        if !is_conclusive {
            // Vary the ties between nodes too: in every way if there are few enough, or else in a random sample.
            match self.all_outcomes() {
                Some(outcomes) => search.complete_with(outcomes),
                None => {
                    search.extend(
                        self.random_trials(affordable_trials.min(MAX_RANDOM_TRIALS)).map(run_trial),
                    );
                }
            }
        }

        // No trial can be better, so it doesn't matter how many were left out.
        if self.is_optimal(&search) {
            search.coverage = None;
        }
        search
    }

    /// Searches for a good and a bad order of a deploy that also replaces or removes tasks, which would show that it
    /// depends on luck. `updated` has the indexes of the services with replaced tasks.
    ///
    /// A *trial* is one order of the services, with one way to break ties between nodes. `simulate` runs the whole
    /// deploy in that way, and returns the tasks that stay pending. That is slow, so cheap proofs come first.
    ///
    /// The default `PlacementSearch` has no trials, and means that the order is taken not to matter.
    pub(crate) fn search_with_updates(
        mut self,
        updated: &[usize],
        simulate: &dyn Fn(&SchedulingTrial) -> PendingCounts,
    ) -> PlacementSearch {
        // No order fits if the tasks reserve more than all nodes have free. Removed tasks and smaller reservations free
        // room, so that is a proof only without them.
        let keeps_requirements = !self.removes_tasks()
            && updated.iter().all(|&it| self.services[it].keeps_requirements());
        if keeps_requirements && self.is_any_order_as_bad() {
            return PlacementSearch::without_room();
        }

        // `self.active` has the services whose order is varied. So far, those are the ones that gain tasks.
        let only_replaces = keeps_requirements && self.active.is_empty();
        // Replaced tasks need room too.
        self.active.extend(updated);
        self.active.sort_unstable();
        self.active.dedup();
        // The order can't matter if there is room for the old and the new tasks at once.
        if contention::has_room(&self.state, self.active_services(), TaskScope::All) {
            return PlacementSearch::default();
        }

        // A routine release, which only replaces tasks and keeps their requirements, is searched only if the default
        // order leaves tasks pending.
        let default_pending = simulate(SchedulingTrial::DEFAULT);
        if only_replaces && default_pending.is_empty() {
            return PlacementSearch::default();
        }
        self.sample_rollouts(&default_pending, simulate)
    }

    /// Simulates a deploy with rolling updates in as many *trials* as the budget allows, until one fits and one
    /// doesn't. A trial is one order of the services, with one way to break ties between nodes.
    ///
    /// `simulate` returns the tasks that stay pending in a trial, as `(service index, number of tasks)`.
    /// `default_pending` is its result for the default order.
    fn sample_rollouts(
        &self,
        default_pending: &[(usize, usize)],
        simulate: &dyn Fn(&SchedulingTrial) -> PendingCounts,
    ) -> PlacementSearch {
        // A rollout also loads the tasks of the services that stay unchanged.
        let running: usize = self.state.nodes.iter().map(|node| node.tasks as usize).sum();
        let cost = (self.trial_cost() + running) * ROLLOUT_COST_FACTOR;
        let affordable_rollouts = (SAMPLE_BUDGET / cost).min(MAX_ROLLOUTS);

        let mut search = PlacementSearch::new(self.positions);
        let trials: Vec<SchedulingTrial> = if affordable_rollouts >= MIN_ORDERS {
            self.trials_by_name(affordable_rollouts)
                .chain(self.random_trials(affordable_rollouts))
                .collect()
        } else {
            // A large swarm affords few trials, so reuse the default one, and start with the order that is most likely
            // to end differently.
            let pending = default_pending.to_vec();
            search.extend([TrialResult { trial: SchedulingTrial::default(), pending }]);
            // If the default order fails, look for one that fits, and vice versa.
            let should_fit = !default_pending.is_empty();
            std::iter::once(self.extreme_trial(should_fit))
                .chain(self.random_trials(affordable_rollouts))
                .collect()
        };
        for trial in trials {
            search.extend([TrialResult { pending: simulate(&trial), trial }]);
            // One success and one failure already show that the order matters.
            if search.best_pending().is_empty() && search.has_worse_trial() {
                break;
            }
        }

        // A trial delays each service a little, which would show in the times of the plan. The default order doesn't,
        // so it is preferred if it is as good as the best trial.
        search.is_default_best = default_pending == search.best_pending();
        search
    }

    /// Whether the tasks reserve more than all nodes have free, and no service has to wait for the others.
    fn is_any_order_as_bad(&self) -> bool {
        !self.positions.iter().any(|it| it.is_after_all())
            && contention::exceeds_capacity(&self.state, self.active_services())
    }

    /// Whether to stop looking for failures. Each stack gets its own warning, so a small swarm needs a
    /// failure for every stack that might have one.
    fn has_enough_failures(&self, search: &PlacementSearch) -> bool {
        if !self.is_small() {
            return search.has_worse_trial();
        }

        self.active.iter().map(|&index| self.positions[index]).all(|position| {
            search.services_at_risk().iter().any(|&index| self.positions[index] == position)
                || self.stack_has_room(position)
        })
    }

    /// Whether a stack provably fits, together with all stacks that can be deployed before it.
    fn stack_has_room(&self, own: DeployPosition) -> bool {
        let rivals = self.active.iter().filter(|&&index| !self.positions[index].follows(own));
        contention::has_room(&self.state, rivals.map(|&it| &self.services[it]), TaskScope::Missing)
    }

    fn active_services(&self) -> impl Iterator<Item = &SchedulerService<'a>> {
        self.active.iter().map(|&index| &self.services[index])
    }

    /// Estimates the work of one trial, as a number of placed tasks.
    fn trial_cost(&self) -> usize {
        let nodes = self.state.nodes.len();
        let tasks: usize = self.active_services().map(SchedulerService::pending).sum();
        (nodes + tasks + self.active.len() * nodes / NODES_PER_TASK).max(1)
    }

    /// Runs a trial, and returns the tasks that get no node. `fast_paths` has an entry for each service.
    fn pending_after(
        &self,
        trial: &SchedulingTrial,
        fast_paths: &[Option<RoundRobin<'_, 'a>>],
    ) -> PendingCounts {
        let mut state = self.state.clone();
        let mut pending = PendingCounts::new();
        for (index, ties) in &trial.steps {
            let blocked = match &fast_paths[*index] {
                Some(fast_path) => fast_path.place(&mut state, &mut ties.clone()),
                None => self.place(*index, &mut state, &mut ties.clone()).blocked(),
            };
            if blocked > 0 {
                pending.push((*index, blocked));
            }
        }
        pending.sort_unstable();
        pending
    }

    /// Places the tasks of one service in `state`, and returns a copy of the service with the result.
    fn place(
        &self,
        index: usize,
        state: &mut State<'a>,
        ties: &mut TieBreaker,
    ) -> SchedulerService<'a> {
        let mut service = self.services[index].clone();
        let counts_ties = false;
        service.place_queued_tasks(state, ties, counts_ties);
        service
    }

    /// Whether the best trial only leaves tasks pending that would not fit even if they came first.
    fn is_optimal(&self, search: &PlacementSearch) -> bool {
        search.best_pending().iter().all(|&(index, pending)| {
            self.place(index, &mut self.state.clone(), &mut TieBreaker::ByName).blocked() >= pending
        })
    }
}
