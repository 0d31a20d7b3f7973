//! The trials of a placement search, and the conclusions from them.

use std::collections::BTreeSet;
use std::sync::OnceLock;

use crate::scheduler::choice::TieBreaker;
use crate::scheduler::search::DeployPosition;

/// The pending tasks as `(service index, number of tasks)`, sorted and without zero counts.
pub(crate) type PendingCounts = Vec<(usize, usize)>;

/// One way in which Docker and Swarm can run a deploy.
#[derive(Clone, Debug, Default)]
pub(crate) struct SchedulingTrial {
    /// The indexes of the services in the order of their creation, each with the way to break its
    /// ties between nodes. Empty for [`Self::DEFAULT`].
    pub(crate) steps: Vec<(usize, TieBreaker)>,
}

impl SchedulingTrial {
    /// The deploy that [`schedule`](crate::scheduler::schedule()) simulates.
    pub(crate) const DEFAULT: &'static Self = &Self { steps: Vec::new() };

    fn breaks_ties_by_name(&self) -> bool {
        self.steps.iter().all(|(_, ties)| matches!(ties, TieBreaker::ByName))
    }

    /// Returns the order of all `count` services. Those without new tasks come last.
    fn order(&self, count: usize) -> Vec<usize> {
        let mut turns = vec![usize::MAX; count];
        for (turn, (index, _)) in self.steps.iter().enumerate() {
            turns[*index] = turn;
        }
        let mut order: Vec<usize> = (0..count).collect();
        order.sort_by_key(|&index| turns[index]);
        order
    }
}

/// A trial and the tasks that it leaves pending.
#[derive(Clone, Debug, Default)]
pub(super) struct TrialResult {
    pub(super) trial: SchedulingTrial,
    pub(super) pending: PendingCounts,
}

impl TrialResult {
    fn total(&self) -> usize {
        self.pending.iter().map(|(_, tasks)| tasks).sum()
    }

    fn pending_of(&self, service: usize) -> usize {
        let found = self.pending.binary_search_by_key(&service, |&(index, _)| index);
        found.map_or(0, |at| self.pending[at].1)
    }

    /// Whether no service has more pending tasks than in `other`.
    fn is_as_good_as(&self, other: &Self) -> bool {
        self.pending.iter().all(|&(index, tasks)| tasks <= other.pending_of(index))
    }

    fn pending_services(&self) -> impl Iterator<Item = usize> {
        self.pending.iter().map(|&(index, _)| index)
    }
}

/// A trial that leaves tasks of a service pending, although the swarm has room for them.
#[derive(Clone, Debug)]
pub struct UnluckyDeploy {
    /// The index of the service.
    pub service: usize,
    /// The number of its pending tasks.
    pub tasks: usize,
    /// The indexes of the services that are deployed before it.
    pub earlier: Vec<usize>,
    /// Whether the result also depends on the choice between equally good nodes.
    pub depends_on_ties: bool,
}

/// Two deploy orders that leave different numbers of tasks pending.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OrderMatters {
    /// The better order, as indexes into the given list of services.
    pub better: Vec<usize>,
    /// The number of tasks that the better order leaves pending.
    pub better_pending: usize,
    pub worse: Vec<usize>,
    pub worse_pending: usize,
    /// The pending tasks of the worse order, as `(service index, number of tasks)`.
    pub waiting: Vec<(usize, usize)>,
    /// The number of orders that were tried. For a small stack these are all permutations.
    pub tried: usize,
    /// The number of tried orders that leave more tasks pending than the better order.
    pub failing: usize,
    /// Whether ties between nodes were also varied. If so, the order alone does not decide the
    /// result.
    pub is_luck: bool,
}

/// The evidence that no order of the services has room for all tasks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderCoverage {
    /// Every order was tried, or the tasks reserve more than the nodes have in total.
    Complete,
    /// Only this many trials were run.
    Sampled(usize),
}

/// The result of a search. The default means that the order of the services cannot matter.
#[derive(Clone, Debug, Default)]
pub struct PlacementSearch {
    /// The index of the stack of each service.
    stacks: Vec<usize>,
    results: Vec<TrialResult>,
    /// The index of the best result.
    best: usize,
    services_at_risk: OnceLock<BTreeSet<usize>>,
    /// Whether [`SchedulingTrial::DEFAULT`] is known to be as good as the best result.
    pub(super) is_default_best: bool,
    pub(super) coverage: Option<OrderCoverage>,
}

impl PlacementSearch {
    pub(super) fn new(positions: &[DeployPosition]) -> Self {
        Self { stacks: positions.iter().map(|it| it.stack).collect(), ..Self::default() }
    }

    /// The result for tasks that provably do not fit together.
    pub(super) fn without_room() -> Self {
        Self { coverage: Some(OrderCoverage::Complete), ..Self::default() }
    }

    /// Adds a sample of trials.
    pub(super) fn extend(&mut self, results: impl IntoIterator<Item = TrialResult>) {
        self.results.extend(results);
        self.services_at_risk.take();
        let best =
            (0..self.results.len()).min_by_key(|&it| self.pending_by_stack(&self.results[it]));
        self.best = best.unwrap_or_default();

        let is_failure = !self.best_pending().is_empty();
        self.coverage = is_failure.then_some(OrderCoverage::Sampled(self.results.len()));
    }

    /// Adds trials that cover every possible outcome.
    pub(super) fn complete_with(&mut self, outcomes: Vec<TrialResult>) {
        self.extend(outcomes);
        self.coverage = self.coverage.and(Some(OrderCoverage::Complete));
    }

    /// Ranks a result. Earlier stacks count first, so that a stack is not blamed for lacking the
    /// room that a later one needs.
    fn pending_by_stack(&self, result: &TrialResult) -> Vec<usize> {
        let mut counts = vec![0; self.stacks.iter().max().map_or(0, |last| last + 1)];
        for &(index, tasks) in &result.pending {
            counts[self.stacks[index]] += tasks;
        }
        counts
    }

    /// Returns the trial that all reports are based on.
    pub(crate) fn best_trial(&self) -> &SchedulingTrial {
        match self.results.get(self.best) {
            Some(best) if !self.is_default_best => &best.trial,
            _ => SchedulingTrial::DEFAULT,
        }
    }

    /// Returns the pending tasks of the best trial, as `(service index, number of tasks)`.
    pub(crate) fn best_pending(&self) -> &[(usize, usize)] {
        self.results.get(self.best).map_or(&[], |best| &best.pending)
    }

    /// Says how thoroughly the orders were searched, if services compete for room in all of them.
    pub fn coverage(&self) -> Option<OrderCoverage> {
        self.coverage
    }

    /// Whether chance can leave more tasks pending than the best trial does.
    pub(crate) fn has_worse_trial(&self) -> bool {
        self.worse_results().next().is_some()
    }

    fn worse_results(&self) -> impl DoubleEndedIterator<Item = &TrialResult> {
        let best_total = self.results.get(self.best).map_or(0, TrialResult::total);
        self.results.iter().filter(move |result| result.total() > best_total)
    }

    /// Returns the different results that no other result improves on without harming a service.
    ///
    /// If only one of `api` and `web` fits, there are two. Which of them counts as the best depends on
    /// the names, so a warning must not be based on that one alone.
    fn unbeaten_results(&self) -> Vec<&TrialResult> {
        let mut results: Vec<&TrialResult> = self.results.iter().collect();
        results.sort_by_cached_key(|result| result.total());

        let mut unbeaten: Vec<&TrialResult> = Vec::new();
        for result in results {
            if !unbeaten.iter().any(|other| other.is_as_good_as(result)) {
                unbeaten.push(result);
            }
        }
        unbeaten
    }

    /// Returns the indexes of the services whose tasks stay pending only by chance: the swarm has room for them, but
    /// an unlucky order of the services or choice of nodes wastes it.
    pub fn services_at_risk(&self) -> &BTreeSet<usize> {
        self.services_at_risk.get_or_init(|| {
            // A result is *unbeaten* if no other one helps a service without harming another. Assume that a task that
            // is pending in such a result lacks room, and not luck.
            let unbeaten = self.unbeaten_results();
            let without_room: BTreeSet<usize> =
                unbeaten.iter().flat_map(|result| result.pending_services()).collect();

            // If only one of `api` and `web` fits, the unbeaten results differ in which one is pending. Their stack
            // then counts as overfull, and none of its services as merely unlucky.
            let competing = without_room.iter().filter(|&&index| {
                unbeaten.iter().any(|it| it.pending_of(index) != unbeaten[0].pending_of(index))
            });
            let overfull_stacks: BTreeSet<usize> = competing.map(|&it| self.stacks[it]).collect();

            (self.results.iter().flat_map(TrialResult::pending_services))
                .filter(|index| !without_room.contains(index))
                .filter(|&index| !overfull_stacks.contains(&self.stacks[index]))
                .collect()
        })
    }

    /// Returns a tried order of the services that leaves tasks pending although the swarm has room for them, as an
    /// example for a warning. The tasks must be those of a service whose index `is_relevant`.
    pub fn unlucky_deploy(&self, is_relevant: &dyn Fn(usize) -> bool) -> Option<UnluckyDeploy> {
        let mut at_risk = self.services_at_risk().clone();
        at_risk.retain(|&index| is_relevant(index));
        let affected_in =
            |result: &TrialResult| at_risk.iter().copied().find(|&it| result.pending_of(it) > 0);

        let failure = clearest_failure(self.results.iter().filter(|it| affected_in(it).is_some()))?;
        let service = affected_in(failure)?;
        let order = failure.trial.order(self.stacks.len());
        Some(UnluckyDeploy {
            service,
            tasks: failure.pending_of(service),
            earlier: order.into_iter().take_while(|&index| index != service).collect(),
            depends_on_ties: self.depends_on_ties(failure),
        })
    }

    /// Whether more than the order of the services distinguishes `failure` from the best trial.
    fn depends_on_ties(&self, failure: &TrialResult) -> bool {
        !self.results[self.best].trial.breaks_ties_by_name() || !failure.trial.breaks_ties_by_name()
    }

    /// Returns a good and a bad order of the services, as evidence that the deploy depends on luck. Returns `None`
    /// unless some tried order leaves more tasks pending than the best one, and harms a service whose index
    /// `is_relevant`.
    pub fn order_matters(&self, is_relevant: &dyn Fn(usize) -> bool) -> Option<OrderMatters> {
        let best = self.results.get(self.best)?;
        // An order harms a service only if another one leaves fewer of its tasks pending.
        let is_harmed = |&(index, tasks): &(usize, usize)| {
            is_relevant(index) && self.results.iter().any(|other| other.pending_of(index) < tasks)
        };
        let failures = || self.worse_results().filter(|it| it.pending.iter().any(is_harmed));
        let worst = clearest_failure(failures())?;

        Some(OrderMatters {
            better: best.trial.order(self.stacks.len()),
            better_pending: best.total(),
            worse: worst.trial.order(self.stacks.len()),
            worse_pending: worst.total(),
            waiting: worst.pending.clone(),
            tried: self.results.len(),
            failing: failures().count(),
            is_luck: self.depends_on_ties(worst),
        })
    }
}

/// Returns the first failure with the most pending tasks. Prefers one that does not also depend on
/// ties, because it is easier to explain.
fn clearest_failure<'r>(
    failures: impl DoubleEndedIterator<Item = &'r TrialResult>,
) -> Option<&'r TrialResult> {
    failures.rev().max_by_key(|it| (it.trial.breaks_ties_by_name(), it.total()))
}
