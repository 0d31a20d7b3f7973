//! Spreads tasks over the values of placement preferences. The nodes form a tree with one level per
//! preference, and the tasks are divided evenly at each level.
//!
//! SwarmKit: `decision_tree.go`, `nodeset.go` and `scheduler.go` in `manager/scheduler`.

use crate::cluster::Node;
use crate::scheduler::choice::TieBreaker;
use crate::scheduler::group::{Sampling, TaskGroup};
use crate::scheduler::leaf::{PlacementTotals, PreferenceLeaf};
use crate::scheduler::node_kind::NodeKinds;
use crate::scheduler::node_set::NodeSet;
use crate::scheduler::preference::Preference;
use crate::scheduler::state::Live;
use rustc_hash::FxHashMap;
use std::collections::BTreeSet;
use std::sync::Arc;

/// A preference tree while one group is being placed. The vectors are indexed by branch.
pub(super) struct PreferenceTree {
    shape: Arc<TreeShape>,
    /// The number of live tasks of the service before the group was placed. Swarm does not update
    /// these counts during placement.
    tasks: Vec<i64>,
    /// The candidate nodes of each branch. Empty for inner branches.
    leaves: Vec<PreferenceLeaf>,
}

impl PreferenceTree {
    /// Creates a tree with empty leaves.
    pub(super) fn new(shape: Arc<TreeShape>, live: &Live) -> Self {
        let tasks = shape.tasks(live);
        let leaves = tasks.iter().map(|_| PreferenceLeaf::default()).collect();
        Self { shape, tasks, leaves }
    }

    /// Returns the leaf to which `node` belongs.
    pub(super) fn leaf(&mut self, node: u32) -> &mut PreferenceLeaf {
        &mut self.leaves[self.shape.leaf_of[node as usize] as usize]
    }

    /// Places up to `wanted` tasks. If `sampling` is given, the leaves start empty, and each builds
    /// a shortlist of nodes on its first visit.
    pub(super) fn place(&mut self, wanted: u64, group: &mut TaskGroup, sampling: Option<Sampling>) {
        let Self { shape, tasks, leaves } = self;
        spread(shape, tasks, wanted, &mut GroupFill { shape, leaves, sampling, group });
    }

    /// Records where Swarm could have chosen another node: which nodes received more tasks than equally good ones.
    /// Those can be in the same leaf of the preference tree, such as one zone, or in a branch that was equally good.
    pub(super) fn record_ties(&self, group: &mut TaskGroup) {
        // Sum the new tasks and the nodes with room for each branch, out of the nodes that its leaves have ranked.
        // Children come after their parents, so go backwards.
        let mut gains = vec![PlacementTotals::default(); self.leaves.len()];
        for (at, leaf) in self.leaves.iter().enumerate().rev() {
            let own = leaf.gain(group);
            let children = self.shape.branches[at].children.iter().map(|&it| gains[it]);
            gains[at] = children.fold(own, PlacementTotals::plus);
        }

        // A sibling that started with as many tasks as a branch, but received fewer, could have been chosen instead.
        // Count its nodes with room. A branch inherits its parent's count if that is larger.
        let mut alternatives = vec![0; self.leaves.len()];
        for (at, leaf) in self.leaves.iter().enumerate() {
            let children = &self.shape.branches[at].children;
            for &child in children {
                let equals = children.iter().filter(|&&sibling| {
                    self.tasks[sibling] == self.tasks[child]
                        && gains[sibling].tasks < gains[child].tasks
                });
                let others: u32 = equals.map(|&it| gains[it].with_room).sum();
                alternatives[child] = others.max(alternatives[at]);
            }
            leaf.record_ties(alternatives[at], group);
        }
    }
}

/// The [`FillLeaves`] that assigns the tasks of a group to nodes.
struct GroupFill<'t, 'g, 'a> {
    shape: &'t TreeShape,
    leaves: &'t mut [PreferenceLeaf],
    sampling: Option<Sampling>,
    group: &'t mut TaskGroup<'g, 'a>,
}

impl FillLeaves for GroupFill<'_, '_, '_> {
    fn fill(&mut self, branch: usize, wanted: u64) -> u64 {
        let leaf = &mut self.leaves[branch];
        if !leaf.visited
            && let Some(sampling) = &mut self.sampling
        {
            let among = self.shape.branches[branch].among(&self.group.filter_results.allowed);
            leaf.nodes = self.group.shortlist(&among, sampling);
        }
        leaf.place(wanted, self.group)
    }

    fn choice(&mut self) -> &mut TieBreaker {
        self.group.choice
    }
}

/// The structure of a preference tree, which is independent of tasks. The first branch is the root,
/// and children come after their parents.
#[derive(Debug)]
pub(super) struct TreeShape {
    pub(super) branches: Vec<Branch>,
    /// The index of the leaf that contains each node.
    pub(super) leaf_of: Arc<[u32]>,
}

/// A vertex of the preference tree: the nodes that share the label values on the path to it.
#[derive(Debug, Default)]
pub(super) struct Branch {
    pub(super) parent: usize,
    /// The child branches, sorted by label value.
    pub(super) children: Vec<usize>,
    /// The node indexes, if this branch is a leaf.
    pub(super) nodes: Vec<u32>,
    /// The name ranks of `nodes`.
    set: NodeSet,
}

impl Branch {
    /// Returns the nodes of this leaf that are also in `nodes`.
    pub(super) fn among(&self, nodes: &NodeSet) -> NodeSet {
        let mut both = NodeSet::default();
        both.intersect(&self.set, nodes);
        both
    }
}

impl TreeShape {
    /// Sorts the nodes into a tree with one level for each placement preference, such as one branch per zone for
    /// `spread: node.labels.zone`. `nodes` has the first node of each *kind*, which is a set of nodes that agree in
    /// role, labels and the like. `by_name` has all node indexes, sorted by name.
    ///
    /// Preferences that are repeated, or for which all nodes have the same value, have no effect.
    /// They are skipped, which bounds the depth of the tree by the number of labels.
    pub(super) fn new(
        preferences: &[Preference],
        nodes: &[&Node],
        kinds: &NodeKinds,
        by_name: &[u32],
    ) -> Self {
        let levels = effective_preferences(preferences, nodes);
        let (edges, leaf_of_kind) = edges_and_leaves(&levels, nodes);
        let mut branches = linked_branches(&edges);

        // Each leaf holds its nodes twice: by index, and by the rank of their names.
        let leaf_of = kinds.expand(&leaf_of_kind);
        for (&branch, node) in leaf_of.iter().zip(0..) {
            branches[branch as usize].nodes.push(node);
        }
        for (&node, rank) in by_name.iter().zip(0..) {
            branches[leaf_of[node as usize] as usize].set.insert(rank);
        }
        Self { branches, leaf_of }
    }

    /// Counts the live tasks in each branch, including those on nodes that are full.
    pub(super) fn tasks(&self, live: &Live) -> Vec<i64> {
        let mut tasks = vec![0; self.branches.len()];
        for (node, own) in live.all() {
            tasks[self.leaf_of[node as usize] as usize] += i64::from(own);
        }
        // Children come after their parents.
        for at in (1..tasks.len()).rev() {
            tasks[self.branches[at].parent] += tasks[at];
        }
        tasks
    }
}

/// Returns the distinct preferences in whose values the nodes differ.
fn effective_preferences<'p>(
    preferences: &[Preference<'p>],
    nodes: &[&Node],
) -> Vec<Preference<'p>> {
    let mut levels = Vec::new();
    for preference in preferences {
        let mut values = nodes.iter().map(|node| preference.value_of(node));
        let first = values.next();
        if !levels.contains(preference) && values.any(|value| Some(value) != first) {
            levels.push(*preference);
        }
    }
    levels
}

/// Returns a branch without nodes for each pair of parent and label value. The first is the root.
fn linked_branches(edges: &[(usize, &str)]) -> Vec<Branch> {
    let mut branches: Vec<Branch> =
        edges.iter().map(|&(parent, _)| Branch { parent, ..Branch::default() }).collect();
    for (at, (parent, _)) in edges.iter().enumerate().skip(1) {
        branches[*parent].children.push(at);
    }

    for branch in &mut branches {
        // Siblings have the same parent, so this sorts by label value.
        branch.children.sort_by_key(|&at| edges[at]);
    }
    branches
}

/// Places tasks in the leaves of a preference tree on behalf of [`spread`].
pub(super) trait FillLeaves {
    /// Places up to `wanted` tasks in the leaf `branch` and returns how many were placed.
    fn fill(&mut self, branch: usize, wanted: u64) -> u64;

    /// Returns the tie-breaker for equally good branches.
    fn choice(&mut self) -> &mut TieBreaker;
}

/// Builds the branches of the tree for placement preferences, such as zones and then racks as its `levels`. Each node
/// follows its label values from the root down to a leaf.
///
/// Returns the *edge* that leads to each branch, as the index of its parent and a label value, and then the index of
/// each node's leaf.
fn edges_and_leaves<'n>(
    levels: &[Preference],
    nodes: &[&'n Node],
) -> (Vec<(usize, &'n str)>, Vec<u32>) {
    const ROOT: usize = 0;
    let mut branch_of_edge: FxHashMap<(usize, &str), usize> = FxHashMap::default();
    let mut edges = vec![(ROOT, "")];
    let mut leaves = Vec::with_capacity(nodes.len());

    for &node in nodes {
        let mut branch = ROOT;
        for level in levels {
            let edge = (branch, level.value_of(node));
            branch = *branch_of_edge.entry(edge).or_insert_with(|| {
                edges.push(edge);
                edges.len() - 1
            });
        }
        leaves.push(branch as u32);
    }
    (edges, leaves)
}

/// Places up to `wanted` tasks so that sibling branches end up with equal numbers of tasks. `tasks`
/// holds the number that each branch already has.
pub(super) fn spread(shape: &TreeShape, tasks: &[i64], wanted: u64, fill: &mut impl FillLeaves) {
    // The inner branches from the root to the one that is being served.
    let mut path: Vec<Division> = Vec::new();
    let mut next = Some(Offer { branch: 0, count: wanted as i64 });
    loop {
        let answer = match next {
            // A leaf answers at once with the number of tasks that it takes.
            Some(offer) if shape.branches[offer.branch].children.is_empty() => {
                Some((offer, fill.fill(offer.branch, offer.count as u64) as i64))
            }
            // An inner branch first divides the offer among its children.
            Some(offer) => {
                let open = shape.branches[offer.branch].children.clone();
                path.push(Division { offer, taken: 0, open, round: Round::default() });
                None
            }
            // The innermost branch has no more offers to make, so it answers its parent.
            None => path.pop().map(|division| (division.offer, division.taken)),
        };

        let Some(division) = path.last_mut() else { return };
        if let Some((offer, taken)) = answer {
            division.settle(offer, taken);
        }
        next = division.next_offer(tasks, fill.choice());
    }
}

/// A number of tasks that a branch is asked to take.
#[derive(Clone, Copy)]
struct Offer {
    branch: usize,
    count: i64,
}

/// An inner branch that passes an offer on to its children, in rounds.
struct Division {
    offer: Offer,
    /// The number of tasks that the children have taken.
    taken: i64,
    /// The children that took all they were offered before this round, sorted by label value.
    open: Vec<usize>,
    round: Round,
}

/// One attempt to raise the open children to the same number of tasks.
#[derive(Default)]
struct Round {
    level: i64,
    /// While this is positive, children go one above the level.
    spare: i64,
    waiting: std::vec::IntoIter<usize>,
    /// The children that took less than they were offered.
    full: BTreeSet<usize>,
}

impl Round {
    /// Returns the offer for the next child that is below its target.
    fn next_offer(&mut self, tasks: &[i64]) -> Option<Offer> {
        let target = self.level + i64::from(self.spare > 0);
        let branch = self.waiting.find(|&it| tasks[it] < target)?;
        Some(Offer { branch, count: target - tasks[branch] })
    }
}

impl Division {
    /// Returns `None` if the tasks are placed, or if a new round has nothing to offer.
    fn next_offer(&mut self, tasks: &[i64], choice: &mut TieBreaker) -> Option<Offer> {
        self.round.next_offer(tasks).or_else(|| {
            self.open.retain(|it| !self.round.full.contains(it));
            self.round = self.new_round(tasks, choice)?;
            self.round.next_offer(tasks)
        })
    }

    fn new_round(&self, tasks: &[i64], choice: &mut TieBreaker) -> Option<Round> {
        let missing = Some(self.offer.count - self.taken).filter(|it| *it != 0)?;
        let total = missing + self.open.iter().map(|&it| tasks[it]).sum::<i64>();
        let width = self.open.len() as i64;
        let level = total.checked_div(width)?;
        let spare = total % width;
        let mut order = self.open.clone();
        choice.arrange(&mut order);
        Some(Round { level, spare, waiting: order.into_iter(), full: BTreeSet::new() })
    }

    /// Records how many tasks of its offer a child has taken.
    fn settle(&mut self, offer: Offer, taken: i64) {
        self.taken += taken;
        if taken < offer.count {
            self.round.full.insert(offer.branch);
        } else {
            self.round.spare -= 1;
        }
    }
}
