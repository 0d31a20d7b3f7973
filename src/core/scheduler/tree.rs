//! Spreads tasks over the values of placement preferences. The nodes form a tree with one level per
//! preference, and the tasks are divided evenly at each level.
//!
//! SwarmKit: `decision_tree.go`, `nodeset.go` and `scheduler.go` in `manager/scheduler`.

use crate::cluster::Node;
use crate::scheduler::choice::Choice;
use crate::scheduler::group::{Group, Sampling};
use crate::scheduler::leaf::{Leaf, PlacementTotals};
use crate::scheduler::node_kind::Kinds;
use crate::scheduler::node_set::NodeSet;
use crate::scheduler::preference::Preference;
use crate::scheduler::state::Live;
use rustc_hash::FxHashMap;
use std::collections::BTreeSet;
use std::sync::Arc;

/// A preference tree while one group is being placed. The vectors are indexed by branch.
pub(super) struct Tree {
    shape: Arc<TreeShape>,
    /// The number of live tasks of the service before the group was placed. Swarm does not update
    /// these counts during placement.
    tasks: Vec<i64>,
    /// The candidate nodes of each branch. Empty for inner branches.
    leaves: Vec<Leaf>,
}

impl Tree {
    /// Creates a tree with empty leaves.
    pub(super) fn new(shape: Arc<TreeShape>, live: &Live) -> Self {
        let tasks = shape.tasks(live);
        let leaves = tasks.iter().map(|_| Leaf::default()).collect();
        Self { shape, tasks, leaves }
    }

    /// Returns the leaf to which `node` belongs.
    pub(super) fn leaf(&mut self, node: u32) -> &mut Leaf {
        &mut self.leaves[self.shape.leaf_of[node as usize] as usize]
    }

    /// Places up to `wanted` tasks. If `sampling` is given, the leaves start empty, and each builds
    /// a shortlist of nodes on its first visit.
    pub(super) fn place(&mut self, wanted: u64, group: &mut Group, sampling: Option<Sampling>) {
        let Self { shape, tasks, leaves } = self;
        spread(shape, tasks, wanted, &mut GroupFill { shape, leaves, sampling, group });
    }

    /// Records which nodes received more tasks than equally good nodes, either in the same leaf or
    /// in an equally good branch.
    pub(super) fn record_ties(&self, group: &mut Group) {
        // Children come after their parents.
        let mut gains = vec![PlacementTotals::default(); self.leaves.len()];
        for (at, leaf) in self.leaves.iter().enumerate().rev() {
            let own = leaf.gain(group);
            let children = self.shape.branches[at].children.iter().map(|&it| gains[it]);
            gains[at] = children.fold(own, PlacementTotals::plus);
        }
        let mut behind = vec![0; self.leaves.len()];
        for (at, leaf) in self.leaves.iter().enumerate() {
            let children = &self.shape.branches[at].children;
            for &child in children {
                let equals = children.iter().filter(|&&sibling| {
                    self.tasks[sibling] == self.tasks[child]
                        && gains[sibling].tasks < gains[child].tasks
                });
                let others: u32 = equals.map(|&it| gains[it].with_room).sum();
                behind[child] = others.max(behind[at]);
            }
            leaf.record_ties(behind[at], group);
        }
    }
}

/// The [`Fill`] that assigns the tasks of a group to nodes.
struct GroupFill<'t, 'g, 'a> {
    shape: &'t TreeShape,
    leaves: &'t mut [Leaf],
    sampling: Option<Sampling>,
    group: &'t mut Group<'g, 'a>,
}

impl Fill for GroupFill<'_, '_, '_> {
    fn fill(&mut self, branch: usize, wanted: u64) -> u64 {
        let leaf = &mut self.leaves[branch];
        if let Some(sampling) = self.sampling.as_mut().filter(|_| !leaf.visited) {
            let among = self.shape.branches[branch].among(&self.group.filter_results.allowed);
            leaf.nodes = self.group.shortlist(&among, sampling);
        }
        leaf.place(wanted, self.group)
    }

    fn choice(&mut self) -> &mut Choice {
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
    /// Builds the tree from `nodes`, which holds the first node of each kind.
    ///
    /// Preferences that are repeated, or for which all nodes have the same value, have no effect.
    /// They are skipped, which bounds the depth of the tree by the number of labels.
    pub(super) fn new(
        preferences: &[Preference],
        nodes: &[&Node],
        kinds: &Kinds,
        by_name: &[u32],
    ) -> Self {
        let mut levels: Vec<&Preference> = Vec::new();
        for preference in preferences {
            let mut values = nodes.iter().map(|node| preference.value_of(node));
            let first = values.next();
            if !levels.contains(&preference) && values.any(|value| Some(value) != first) {
                levels.push(preference);
            }
        }
        let mut found: FxHashMap<(usize, &str), usize> = FxHashMap::default();
        let mut edges = vec![(0, "")];
        let mut leaf_of = Vec::with_capacity(nodes.len());
        for node in nodes {
            let mut at = 0;
            for level in &levels {
                let step = (at, level.value_of(node));
                at = *found.entry(step).or_insert_with(|| {
                    edges.push(step);
                    edges.len() - 1
                });
            }
            leaf_of.push(at as u32);
        }
        let mut branches: Vec<Branch> =
            edges.iter().map(|&(parent, _)| Branch { parent, ..Branch::default() }).collect();
        for (at, (parent, _)) in edges.iter().enumerate().skip(1) {
            branches[*parent].children.push(at);
        }
        for branch in &mut branches {
            branch.children.sort_by_key(|&at| edges[at].1);
        }
        let leaf_of = kinds.expand(&leaf_of);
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

/// Places tasks in the leaves of a preference tree on behalf of [`spread`].
pub(super) trait Fill {
    /// Places up to `wanted` tasks in the leaf `branch` and returns how many were placed.
    fn fill(&mut self, branch: usize, wanted: u64) -> u64;

    /// Returns the tie-breaker for equally good branches.
    fn choice(&mut self) -> &mut Choice;
}

/// Places up to `wanted` tasks so that sibling branches end up with equal numbers of tasks. `tasks`
/// holds the number that each branch already has.
///
/// This is SwarmKit's recursive `scheduleNTasksOnSubtree`, written with an explicit stack.
pub(super) fn spread(shape: &TreeShape, tasks: &[i64], wanted: u64, fill: &mut impl Fill) {
    let mut stack: Vec<SpreadFrame> = Vec::new();
    let mut request = (0, wanted as i64);
    loop {
        let (branch, wanted) = request;
        let children = &shape.branches[branch].children;
        let mut got = if children.is_empty() {
            Some(fill.fill(branch, wanted as u64) as i64)
        } else {
            stack.push(SpreadFrame::new(tasks[branch], children, wanted));
            None
        };
        // Return from finished branches until one has another child to visit.
        loop {
            let Some(visit) = stack.last_mut() else { return };
            if let Some(got) = got.take() {
                visit.receive(got, tasks);
            }
            if let Some(next) = visit.next_request(tasks, fill.choice()) {
                request = next;
                break;
            }
            got = stack.pop().map(|it| it.placed);
        }
    }
}

/// The stack frame of [`spread`] for an inner branch.
struct SpreadFrame {
    wanted: i64,
    placed: i64,
    /// The number of tasks in the children that may still have room.
    usable: i64,
    /// The children that may still have room, sorted by label value.
    with_room: Vec<usize>,
    /// The children that turned out to be full during the current pass.
    full: BTreeSet<usize>,
    /// The children that remain in the current pass, in reverse order.
    pass: Vec<usize>,
    share: i64,
    rest: i64,
    /// Whether the last pass offered tasks to any child.
    converging: bool,
    request: (usize, i64),
}

impl SpreadFrame {
    fn new(tasks: i64, children: &[usize], wanted: i64) -> Self {
        Self {
            wanted,
            placed: 0,
            usable: tasks,
            with_room: children.to_vec(),
            full: BTreeSet::new(),
            pass: Vec::new(),
            share: 0,
            rest: 0,
            converging: true,
            request: (0, 0),
        }
    }

    fn next_request(&mut self, tasks: &[i64], choice: &mut Choice) -> Option<(usize, i64)> {
        loop {
            while let Some(child) = self.pass.pop() {
                let own = tasks[child];
                if own < self.share || (own == self.share && self.rest > 0) {
                    self.converging = true;
                    self.request = (child, self.share - own + i64::from(self.rest > 0));
                    return Some(self.request);
                }
            }
            let full = std::mem::take(&mut self.full);
            self.with_room.retain(|it| !full.contains(it));
            if self.placed == self.wanted || self.with_room.is_empty() || !self.converging {
                return None;
            }
            let all = self.usable + self.wanted - self.placed;
            let children = self.with_room.len() as i64;
            (self.share, self.rest) = (all / children, all % children);
            self.converging = false;
            self.pass.clone_from(&self.with_room);
            choice.arrange(&mut self.pass);
            self.pass.reverse();
        }
    }

    /// Records how many tasks the last child placed. If it placed fewer than requested, it is full.
    fn receive(&mut self, got: i64, tasks: &[i64]) {
        let (child, request) = self.request;
        if got < request {
            self.full.insert(child);
            self.usable -= tasks[child];
        } else if self.rest > 0 {
            self.rest -= 1;
        }
        self.placed += got;
    }
}
