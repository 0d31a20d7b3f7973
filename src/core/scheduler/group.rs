//! Places a group: the tasks of one service that are pending at the same time.
//!
//! Swarm evaluates every node for every group. [`place`] first tries three shortcuts that give the
//! same result: the rejection cache, the search for a single task, and a shortlist of the least
//! loaded nodes.
//!
//! `SwarmKit`: `manager/scheduler/scheduler.go`.

use crate::scheduler::choice::{Numbers, TieBreaker};
use crate::scheduler::demand::Demand;
use crate::scheduler::explain::no_suitable_node;
use crate::scheduler::filter::{ADMITTED, Candidate, DynamicFilters};
use crate::scheduler::filter_cache::FilterResults;
use crate::scheduler::leaf::PreferenceLeaf;
use crate::scheduler::load_index::LoadIndex;
use crate::scheduler::node_set::NodeSet;
use crate::scheduler::rejection_cache::RejectionCache;
use crate::scheduler::state::{Live, State, TaskAllocation};
use crate::scheduler::tree::{FillLeaves, PreferenceTree, spread};
use crate::scheduler::{filters, group};
use crate::sentence::Sentence;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The number of recent failures at which a node becomes the last choice for a service.
const MANY_FAILURES: u32 = 5;

/// The index of the ready filter, which runs first and rejects lost nodes.
pub(super) const READY: u8 = 0;

/// The number of nodes that each filter rejected.
pub(crate) type RejectionCounts = [usize; filters::ALL.len()];

/// The sort key of a node; lower is better. It holds the recent failures (0 below
/// [`MANY_FAILURES`]), the tasks of this service, and the tasks of all services. Swarm ignores free
/// resources, pulled images and roles.
pub(super) type NodeSortKey = (u32, u32, u32);

/// The result of placing a group.
#[derive(Debug, Default)]
pub(crate) struct GroupResult<'a> {
    /// The tasks, in the order in which they were placed.
    pub(crate) placed: Vec<TaskAllocation<'a>>,
    /// The rejections since a node was last accepted. Swarm builds its message from these.
    pub(crate) refused: RejectionCounts,
    /// For each node, the number of equally good nodes that received fewer tasks. Empty if there
    /// were no ties.
    ties: Vec<u32>,
}

impl GroupResult<'_> {
    /// Returns the number of nodes that were as good as `node` but received fewer tasks.
    pub(super) fn ties(&self, node: u32) -> u32 {
        self.ties.get(node as usize).copied().unwrap_or_default()
    }
}

/// A group being placed.
pub(super) struct TaskGroup<'g, 'a> {
    pub(super) state: &'g mut State<'a>,
    pub(super) demand: &'g Demand<'a>,
    live: &'g mut Live,
    /// The number of live tasks of the service on each node.
    pub(super) own: Vec<u32>,
    /// The number of recent failures on each node. Empty if there are none.
    failures: Vec<u32>,
    pub(super) choice: &'g mut TieBreaker,
    /// The number of tasks in the group.
    pub(super) size: u64,
    pub(super) left: u64,
    pub(super) filter_results: Arc<FilterResults>,
    filters: DynamicFilters,
    pub(super) outcome: GroupResult<'a>,
    /// Whether a node was rejected since the last one was accepted.
    has_refused: bool,
    /// Whether [`Self::admits`] has accepted any node.
    has_admitted: bool,
}

#[cfg(test)]
thread_local! {
    static GROUPS: std::cell::Cell<u64> = const { std::cell::Cell::new(0) };
}

/// Returns the number of groups that this thread has placed. Tests use it as a measure of work.
#[cfg(test)]
pub(crate) fn groups_so_far() -> u64 {
    GROUPS.get()
}

/// Places up to `count` tasks of one service, as one pass of Swarm's scheduler does.
///
/// `failures` maps nodes to the number of recent failures of the service. If `counts_ties` is set,
/// the outcome also records which nodes were equally good.
///
/// `demand` is what each task needs from a node, and `live` counts the service's tasks on each node. Both `state`
/// and `live` are updated. `choice` decides between equally good nodes.
pub(crate) fn place<'a>(
    state: &mut State<'a>,
    demand: &Demand<'a>,
    live: &mut Live,
    failures: &BTreeMap<u32, u32>,
    count: u64,
    choice: &mut TieBreaker,
    counts_ties: bool,
) -> GroupResult<'a> {
    #[cfg(test)]
    GROUPS.set(GROUPS.get() + 1);
    // Fast path: the cache knows that every node refuses. Random numbers are still consumed, so that the
    // shortcut doesn't change how later ties are broken.
    if let Some(refused) = state.rejection_counts(demand, live) {
        skip_random_numbers(state, demand, live, count, choice);
        return GroupResult { refused, ..GroupResult::default() };
    }

    // Swarm avoids a node only after the service has failed there repeatedly.
    let failures = failures.iter().map(|(&node, &count)| (node, count));
    let failing_nodes: Vec<(u32, u32)> =
        failures.filter(|&(_, count)| count >= MANY_FAILURES).collect();
    // Fast path: a single task needs only the best node, not a ranking of all. Counting ties does need the ranking.
    if count == 1
        && !counts_ties
        && let Some(node) = state.best_node(demand, live, choice, &failing_nodes)
    {
        let placed = vec![state.put(node, demand, Some(live))];
        return GroupResult { placed, ..GroupResult::default() };
    }

    let group = TaskGroup::new(state, demand, live, &failing_nodes, count, choice);
    let sampling = group.sampling(counts_ties);
    group.run(sampling, counts_ties)
}

/// Consumes the random numbers that a full pass would use if no node accepted a task. This keeps
/// later results independent of whether the rejection cache was used.
fn skip_random_numbers<'a>(
    state: &mut State<'a>,
    demand: &Demand<'a>,
    live: &Live,
    count: u64,
    choice: &mut TieBreaker,
) {
    choice.pass(state.nodes.len());
    if matches!(choice, TieBreaker::Random(_)) && !demand.preferences.is_empty() {
        let shape = state.shape(&demand.preferences);
        spread(&shape, &shape.tasks(live), count, &mut AlwaysFull(choice));
    }
}

/// A [`FillLeaves`] for which every branch is full.
struct AlwaysFull<'c>(&'c mut TieBreaker);

impl FillLeaves for AlwaysFull<'_> {
    fn fill(&mut self, _: usize, _: u64) -> u64 {
        0
    }

    fn choice(&mut self) -> &mut TieBreaker {
        self.0
    }
}

impl<'g, 'a> TaskGroup<'g, 'a> {
    /// Prepares to place `count` pending tasks of one service, which Swarm schedules together as a group.
    ///
    /// Swarm ranks nodes by the service's recent failures, then by its tasks, and then by all tasks. `live` has the
    /// service's tasks on each node, and `failing_nodes` has the nodes with many failures, as `(node, failures)`.
    pub(super) fn new(
        state: &'g mut State<'a>,
        demand: &'g Demand<'a>,
        live: &'g mut Live,
        failing_nodes: &[(u32, u32)],
        count: u64,
        choice: &'g mut TieBreaker,
    ) -> Self {
        // Ranking reads both counts often, so copy them into lists that are indexed by node.
        let mut own = vec![0; state.nodes.len()];
        for (node, count) in live.all() {
            own[node as usize] = count;
        }

        // Usually no node is failing, and the list then stays empty instead of being filled with zeros.
        let mut failures = if failing_nodes.is_empty() { Vec::new() } else { vec![0; own.len()] };
        for &(node, count) in failing_nodes {
            if let Some(slot) = failures.get_mut(node as usize) {
                *slot = count;
            }
        }

        Self {
            filter_results: state.filter_results(demand),
            state,
            demand,
            live,
            own,
            failures,
            choice,
            size: count,
            left: count,
            filters: DynamicFilters::of(demand),
            outcome: GroupResult::default(),
            has_refused: false,
            has_admitted: false,
        }
    }

    /// Places the pending tasks of the group, and counts the rejections for Swarm's `no suitable node` message.
    ///
    /// Without `sampling`, this evaluates all nodes, as Swarm does. With it, this considers only a shortlist of the
    /// least loaded nodes, which is faster. `counts_ties` also records where Swarm could have chosen an equally good
    /// node.
    pub(super) fn run(mut self, sampling: Option<Sampling>, counts_ties: bool) -> GroupResult<'a> {
        if sampling.is_some() {
            // The counts in the message depend on the order of all nodes, which is slow to shuffle. Keep a copy of
            // `choice` to do that only if necessary, and skip its random numbers in either case.
            let mut order = self.choice.clone();
            self.choice.pass(self.own.len());
            self.state.sort_by_tasks();
            self.fill(Vec::new(), sampling, counts_ties);
            // Only tasks that are `left` pending get the message. Swarm resets its counts whenever it accepts a node,
            // so its first look at all nodes only shows in them if none was accepted since.
            if self.left > 0 && !self.has_admitted {
                self.count_last_refusals(&self.state.in_order(&mut order));
            }
        } else {
            let mut nodes = self.state.in_order(self.choice);
            self.count_last_refusals(&nodes);
            nodes.retain(|&it| self.first_rejection(it) == ADMITTED);
            self.fill(nodes, None, counts_ties);
        }

        self.live.update(&self.outcome.placed, &self.own);
        // Pending tasks are retried often, so remember why the nodes reject them.
        if self.outcome.placed.is_empty() {
            self.state.cache_rejections(self.demand);
        }
        self.outcome
    }

    /// Assigns the tasks to `nodes`. If `sampling` is given, `nodes` is empty, and a shortlist of the least loaded
    /// nodes is used instead. `counts_ties` also records where Swarm could have chosen an equally good node.
    ///
    /// Placement preferences, such as `spread: node.labels.zone`, sort the nodes into a tree with one leaf for each
    /// zone. Without them, all nodes form a single leaf.
    fn fill(&mut self, nodes: Vec<u32>, sampling: Option<Sampling>, counts_ties: bool) {
        if self.demand.preferences.is_empty() {
            let mut leaf = PreferenceLeaf::default();
            leaf.nodes = sampling
                .map_or(nodes, |mut it| self.shortlist(&self.filter_results.allowed, &mut it));
            leaf.place(self.size, self);
            if counts_ties {
                let ties_in_other_leaves = 0;
                leaf.record_ties(ties_in_other_leaves, self);
            }
        } else {
            let mut tree =
                PreferenceTree::new(self.state.shape(&self.demand.preferences), self.live);
            for node in nodes {
                tree.leaf(node).nodes.push(node);
            }
            tree.place(self.size, self, sampling);
            if counts_ties {
                tree.record_ties(self);
            }
        }
    }

    /// Counts the rejections after the last accepted node in `nodes`. Swarm starts by filtering all
    /// nodes in this order, and resets its counters whenever it accepts one.
    fn count_last_refusals(&mut self, nodes: &[u32]) {
        for &node in nodes.iter().rev() {
            let first_rejection = self.first_rejection(node);
            let own = self.own[node as usize];
            // A node that has received a task in the meantime was accepted at the start.
            if first_rejection == ADMITTED || (own > 0 && own > self.live.on(node)) {
                break;
            }
            self.outcome.refused[first_rejection as usize] += 1;
            self.has_refused = true;
        }
    }

    /// Returns the index of the first filter that rejects `node`, or [`ADMITTED`].
    #[inline]
    fn first_rejection(&self, node: u32) -> u8 {
        let static_failure = if self.state.is_lost(node) {
            READY
        } else {
            self.filter_results.first_failure[node as usize]
        };
        static_failure.min(self.filters.first_rejection(self.demand, &self.candidate(node)))
    }

    /// Whether `node` can accept one more task. Updates the counters for Swarm's message.
    pub(super) fn admits(&mut self, node: u32) -> bool {
        let first_rejection = self.first_rejection(node);
        if first_rejection != ADMITTED {
            self.outcome.refused[first_rejection as usize] += 1;
            self.has_refused = true;
        } else if self.has_refused {
            self.outcome.refused = RejectionCounts::default();
            self.has_refused = false;
        }
        self.has_admitted |= first_rejection == ADMITTED;
        first_rejection == ADMITTED
    }

    /// Whether the dynamic filters accept `node`. Does not update the counters.
    #[inline]
    pub(super) fn has_room(&self, node: u32) -> bool {
        self.filters.admit(self.demand, &self.candidate(node))
    }

    fn candidate(&self, node: u32) -> Candidate<'_, 'a> {
        Candidate {
            node: &self.state.nodes[node as usize],
            index: node,
            own_tasks: self.own[node as usize],
            volumes: &self.state.volumes,
        }
    }

    pub(super) fn key(&self, node: u32) -> NodeSortKey {
        let at = node as usize;
        let failures = self.failures.get(at).copied().unwrap_or_default();
        (failures, self.own[at], self.state.nodes[at].tasks)
    }

    /// Records that `node` received more tasks than `others` equally good nodes.
    pub(super) fn tie(&mut self, node: u32, others: u32) {
        if self.outcome.ties.is_empty() {
            self.outcome.ties = vec![0; self.own.len()];
        }
        self.outcome.ties[node as usize] = others;
    }

    pub(super) fn put(&mut self, node: u32) {
        self.own[node as usize] += 1;
        self.left -= 1;
        self.state.nodes[node as usize].tasks += 1;
        let held = self.state.take(node, self.demand);
        self.outcome.placed.push(held);
    }
}

/// The minimum number of nodes per task for the shortlist to be used.
const SPARSE: u64 = 4;
/// The largest cluster in which a random order shuffles all nodes. Sampling is equally random, but
/// uses the random numbers differently and so finds different rare outcomes. This limit keeps it
/// from changing the results for small clusters.
const MAX_SHUFFLED: usize = 1_000;
/// Like [`MAX_SHUFFLED`], if there are many services.
pub(super) const MAX_SHUFFLED_WITH_MANY_SERVICES: usize = 64;

/// Selects which of several equally good nodes go on the shortlist.
pub(super) enum Sampling {
    /// All of them, so that ties can be counted.
    All,
    /// The nodes that come first by name.
    First,
    /// A random sample.
    Any(Numbers),
}

impl TaskGroup<'_, '_> {
    /// Decides whether the tasks can be placed from a shortlist of the least loaded nodes, and which of several
    /// equally good nodes go on it. Returns `None` if all nodes must be evaluated. `counts_ties` says that the caller
    /// needs the number of equally good nodes.
    pub(super) fn sampling(&self, counts_ties: bool) -> Option<Sampling> {
        let node_count = self.own.len();
        // A shortlist saves work only if there are several nodes for each task.
        if self.size > node_count as u64 / SPARSE {
            return None;
        }
        // Attaching a cluster volume on one node can change the result for all other nodes.
        if !self.demand.volumes.is_empty() {
            return None;
        }

        let max_shuffled = if self.state.has_many_services {
            MAX_SHUFFLED_WITH_MANY_SERVICES
        } else {
            MAX_SHUFFLED
        };
        match &*self.choice {
            // A random sample can't count ties. It also draws other numbers than a shuffle of all nodes, so it is only
            // used where that would be slow.
            TieBreaker::Random(_) if counts_ties || node_count <= max_shuffled => None,
            TieBreaker::Random(numbers) => Some(Sampling::Any(numbers.clone())),
            // In a fixed order, the first of the equally good nodes are enough, unless all must be counted.
            _ if counts_ties => Some(Sampling::All),
            _ => Some(Sampling::First),
        }
    }

    /// Narrows the nodes `among` to a few with room, so that a large swarm need not be ranked as a whole. The result
    /// includes the best nodes, one per task, but may contain others. It is ordered by name or in reverse.
    ///
    /// The nodes in `among` must pass the filters that don't depend on load, such as constraints. They must not have
    /// changed since [`State::sort_by_tasks`] was called.
    pub(super) fn shortlist(&self, among: &NodeSet, sampling: &mut Sampling) -> Vec<u32> {
        let mut shortlist = Shortlist {
            group: self,
            ranks: Vec::with_capacity(self.size as usize),
            missing: self.size,
        };

        // A *level* has the nodes with the same total number of tasks. Visit the least loaded first, until each task
        // has a node that no later one can beat.
        let mut level = NodeSet::default();
        for nodes in self.state.load_index.ascending() {
            level.intersect(among, nodes);
            shortlist.visit_level(&mut level, sampling);
            if shortlist.missing == 0 {
                break;
            }
        }

        // A *rank* is a node's position in the order by name.
        shortlist.ranks.sort_unstable();
        if matches!(self.choice, TieBreaker::Reverse) {
            shortlist.ranks.reverse();
        }
        shortlist.ranks.into_iter().map(|it| self.state.by_name[it as usize]).collect()
    }
}

struct Shortlist<'s, 'g, 'a> {
    group: &'s TaskGroup<'g, 'a>,
    /// The name ranks of the nodes selected so far.
    ranks: Vec<u32>,
    /// The number of nodes still needed on which the service has no tasks and no failures. Nodes
    /// are visited in order of load, so no later node can be better than those.
    missing: u64,
}

impl Shortlist<'_, '_, '_> {
    /// Adds nodes with room to the shortlist, out of `nodes` that all run the same total number of tasks. `sampling`
    /// says which of these equally loaded nodes to take.
    ///
    /// A *rank* is a node's position in the order by name. `missing` reaches 0 once each task has a node that no
    /// busier one can beat.
    fn visit_level(&mut self, nodes: &mut NodeSet, sampling: &mut Sampling) {
        if let Sampling::Any(numbers) = sampling {
            // Sample only for a limited time. After that it is faster to take all remaining nodes,
            // which are shuffled later.
            for _ in 0..nodes.len() / 2 {
                let Some(rank) = nodes.sample(numbers.next()) else { continue };
                nodes.remove(rank);
                self.consider(rank);
                if self.missing == 0 {
                    return;
                }
            }
        }

        for rank in nodes.ranks() {
            self.consider(rank);
            // Counting ties and shuffling both need all remaining nodes, so only `First` can leave this loop early.
            if self.missing == 0 && matches!(sampling, Sampling::First) {
                return;
            }
        }
    }

    #[inline]
    fn consider(&mut self, rank: u32) {
        let node = self.group.state.by_name[rank as usize];
        if !self.group.state.is_lost(node) && self.group.has_room(node) {
            self.ranks.push(rank);
            let is_best = matches!(self.group.key(node), (0, 0, _));
            self.missing = self.missing.saturating_sub(u64::from(is_best));
        }
    }
}

/// The result of one scheduling pass over the pending tasks of a service.
#[derive(Debug)]
pub struct Pass<'a> {
    /// The tasks, in the order in which they were placed.
    pub placed: Vec<TaskAllocation<'a>>,
    /// Swarm's message for the remaining tasks. It counts only the nodes that were rejected after
    /// the last accepted one.
    pub message: Sentence,
}

impl<'a> State<'a> {
    /// Runs one scheduling pass that places up to `count` pending tasks of a service.
    ///
    /// Tests compare the shortcuts of a whole deploy with a sequence of such passes. `failures` maps nodes to the
    /// number of recent failures of the service.
    pub fn pass(
        &mut self,
        demand: &Demand<'a>,
        live: &mut Live,
        failures: &BTreeMap<u32, u32>,
        count: u64,
        choice: &mut TieBreaker,
    ) -> Pass<'a> {
        // `nodes` is public, so the caller may have changed it without updating the caches.
        self.rejection_cache = RejectionCache::default();
        self.load_index = LoadIndex::default();

        let outcome = group::place(self, demand, live, failures, count, choice, false);
        Pass { placed: outcome.placed, message: no_suitable_node(&outcome.refused) }
    }
}
