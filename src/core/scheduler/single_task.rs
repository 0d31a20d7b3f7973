//! Fast path for placing a single task, which finds the best node without filtering all nodes.

use crate::scheduler::choice::TieBreaker;
use crate::scheduler::demand::Demand;
use crate::scheduler::filter::{ADMITTED, DynamicFilters};
use crate::scheduler::filter_cache::FilterResults;
use crate::scheduler::node_set::NodeSet;
use crate::scheduler::state::{Live, State};
use crate::scheduler::tree::{FillLeaves, TreeShape, spread};

/// A set of nodes is searched directly if it holds at most `1 / DENSE` of the cluster.
const DENSE: usize = 8;
/// Nodes are searched in order of load if at most `1 / SPARSE` of them run the service.
const SPARSE: usize = 4;

/// The sort key of a node; lower is better. It holds the tasks of this service and of all services,
/// packed into one integer, and then the name rank.
type Key = (u64, u32);

impl<'a> State<'a> {
    /// Returns the node on which Swarm would place one more task: the one with the fewest tasks of the service, which
    /// `live` counts, and then with the fewest tasks in total. Placement preferences first narrow the choice, as to one
    /// zone.
    ///
    /// This is a fast path for a group of one task, which is common in rolling updates. `DENSE` and `SPARSE` only
    /// choose how to find that node.
    ///
    /// Returns `None` if no node fits or this can't decide, as when Swarm might choose a node in `fails`, on which the
    /// service has often failed. The caller must then use the general algorithm.
    pub(super) fn best_node(
        &mut self,
        demand: &Demand<'a>,
        live: &Live,
        choice: &TieBreaker,
        fails: &[(u32, u32)],
    ) -> Option<u32> {
        // Attaching a cluster volume on one node can change the result for all other nodes. Random ties are left to the
        // general algorithm too, because this search only knows fixed orders of the nodes.
        if !demand.volumes.is_empty() || matches!(choice, TieBreaker::Random(_)) {
            return None;
        }

        let filter_results = &*self.filter_results(demand);
        // The tree of the placement preferences, such as one branch per zone.
        let preference_tree =
            (!demand.preferences.is_empty()).then(|| self.shape(&demand.preferences));
        // If the cache knows that at most `1 / DENSE` of the nodes have room, no others need a visit. The search by
        // preferences goes from branch to branch, and has no use for that list.
        let admitted_nodes = if preference_tree.is_none() {
            self.admitted_nodes(demand, self.nodes.len() / DENSE)
        } else {
            None
        };

        // If at most `1 / SPARSE` of the nodes run the service, the best one is likely among the least loaded. Both the
        // search by preferences and `visit_least_loaded` then use the index by load, so bring it up to date.
        let node_count = self.nodes.len();
        let nodes_with_task = node_count - live.without(node_count as u32);
        let is_sparse = nodes_with_task * SPARSE <= node_count;
        if is_sparse {
            self.sort_by_tasks();
        }

        let mut search = NodeSearch {
            state: self,
            demand,
            filter_results,
            filters: DynamicFilters::of(demand),
            fails,
            has_skipped_failing: false,
            best_node: None,
            best_key: (u64::MAX, u32::MAX),
        };
        if let Some(preference_tree) = preference_tree {
            return search.best_in_tree(&preference_tree, live, choice.clone(), is_sparse);
        }

        if let Some(admitted_nodes) = admitted_nodes {
            for node in admitted_nodes {
                search.consider(node, live.on(node));
            }
        } else if is_sparse {
            search.visit_least_loaded(&filter_results.allowed, live);
        } else {
            search.visit_all(live);
        }
        search.best_node
    }
}

/// The search for a service with placement preferences, which selects a branch first.
struct BranchSearch<'b, 's, 'a> {
    search: NodeSearch<'s, 'a>,
    live: &'b Live,
    shape: &'b TreeShape,
    choice: TieBreaker,
    /// Whether few nodes have a task of the service.
    is_sparse: bool,
    /// `false` if a branch was treated as full although one of its failing nodes might have room.
    is_certain: bool,
}

impl FillLeaves for BranchSearch<'_, '_, '_> {
    /// Looks for the best node for the single task in one `branch` of the preference tree, such as one zone. Returns
    /// the number of tasks that the branch takes, which is 0 or 1.
    fn fill(&mut self, branch: usize, _: u64) -> u64 {
        // The only task has already been placed.
        if self.search.best_node.is_some() {
            return 0;
        }

        let leaf = &self.shape.branches[branch];
        // If few nodes run the service, the best one is likely among the least loaded, so the search can stop early.
        if self.is_sparse {
            self.search
                .visit_least_loaded(&leaf.among(&self.search.filter_results.allowed), self.live);
        } else {
            let nodes = self.live.on_each(leaf.nodes.iter().copied());
            nodes.for_each(|(node, own)| self.search.consider(node, own));
        }

        let found = self.search.best_node.is_some();
        // Nodes on which the service often fails are skipped. If nothing else was found, Swarm might use one of them,
        // so the general algorithm has to decide.
        self.is_certain &= found || !self.search.has_skipped_failing;
        u64::from(found)
    }

    fn choice(&mut self) -> &mut TieBreaker {
        &mut self.choice
    }
}

struct NodeSearch<'s, 'a> {
    state: &'s State<'a>,
    demand: &'s Demand<'a>,
    filter_results: &'s FilterResults,
    filters: DynamicFilters,
    /// The nodes with many recent failures of the service, as `(node, failures)`.
    fails: &'s [(u32, u32)],
    /// Whether a node in `fails` was skipped that might have had room.
    has_skipped_failing: bool,
    best_node: Option<u32>,
    /// The key of `best_node`.
    best_key: Key,
}

impl NodeSearch<'_, '_> {
    /// Returns the best node of the branch that the preferences select, if that is certain.
    fn best_in_tree(
        self,
        shape: &TreeShape,
        live: &Live,
        choice: TieBreaker,
        is_sparse: bool,
    ) -> Option<u32> {
        let mut branches =
            BranchSearch { search: self, live, shape, choice, is_sparse, is_certain: true };
        spread(shape, &shape.tasks(live), 1, &mut branches);

        if branches.is_certain { branches.search.best_node } else { None }
    }

    /// Visits the nodes of a cluster in which many run the service.
    fn visit_all(&mut self, live: &Live) {
        let all = self.state.nodes.len();
        if live.without(all as u32) * DENSE > all {
            live.on_each(0..all as u32).for_each(|(node, own)| self.consider(node, own));
            return;
        }

        // Few nodes lack the service, and each of them is better than all others.
        live.each_without(all as u32, &mut |node| self.consider(node, 0));
        if self.best_node.is_none() {
            live.all().for_each(|(node, own)| self.consider(node, own));
        }
    }

    /// Visits nodes in order of load. Stops at the first that has room and does not run the
    /// service, because no later node can be better.
    fn visit_least_loaded(&mut self, among: &NodeSet, live: &Live) {
        let mut level = NodeSet::default();
        for nodes in self.state.load_index.ascending() {
            level.intersect(among, nodes);
            for node in level.ranks().map(|it| self.state.by_name[it as usize]) {
                let own = live.on(node);
                self.consider(node, own);
                if own == 0 && self.best_node == Some(node) {
                    return;
                }
            }
        }
    }

    /// Runs the filters on `node` only if its key beats the best one so far, which is rare.
    #[inline]
    fn consider(&mut self, node: u32, own_tasks: u32) {
        let at = node as usize;
        let tasks = u64::from(own_tasks) << u32::BITS | u64::from(self.state.nodes[at].tasks);
        let key = (tasks, self.state.ranks[at]);
        if key < self.best_key {
            self.evaluate(node, own_tasks, key);
        }
    }

    #[inline(never)]
    fn evaluate(&mut self, index: u32, own_tasks: u32, key: Key) {
        let at = index as usize;
        if self.filter_results.first_failure[at] != ADMITTED || self.state.is_lost(index) {
            return;
        }
        if self.fails.iter().any(|&(node, _)| node == index) {
            self.has_skipped_failing = true;
            return;
        }
        if self.filters.admit(self.demand, &self.state.candidate(index, own_tasks)) {
            self.best_node = Some(index);
            self.best_key = key;
        }
    }
}
