//! The branches that the nodes form by the values of placement preferences, one level for each.
//!
//! `SwarmKit`: `manager/scheduler/nodeset.go`.

use crate::cluster::Node;
use crate::scheduler::kind::Kinds;
use crate::scheduler::node_set::NodeSet;
use crate::scheduler::preference::Preference;
use crate::scheduler::state::Live;
use rustc_hash::FxHashMap;
use std::sync::Arc;

/// All branches; the first is the root. Children come after their parents.
#[derive(Debug)]
pub(super) struct Shape {
    pub(super) forks: Vec<Fork>,
    /// For each node the branch that it is in and that has no children.
    pub(super) last: Arc<[u32]>,
}

/// Where a branch comes from, and where it leads.
#[derive(Debug, Default)]
pub(super) struct Fork {
    pub(super) parent: usize,
    /// In the order of their values.
    pub(super) children: Vec<usize>,
    /// Those of its nodes that are in none of the children.
    pub(super) nodes: Vec<u32>,
    /// The same as a set.
    set: NodeSet,
}

impl Fork {
    /// The nodes of this fork that are also in `nodes`.
    pub(super) fn among(&self, nodes: &NodeSet) -> NodeSet {
        let mut both = NodeSet::default();
        both.intersect(&self.set, nodes);
        both
    }
}

impl Shape {
    /// Preferences by which no two nodes differ change nothing and are left out, so that the tree is
    /// no deeper than nodes have labels. `nodes` are the first of each kind.
    pub(super) fn new(
        preferences: &[Preference],
        nodes: &[&Node],
        kinds: &Kinds,
        by_name: &[u32],
    ) -> Self {
        let mut levels: Vec<&Preference> = Vec::new();
        for it in preferences {
            let mut values = nodes.iter().map(|node| it.value_of(node));
            let first = values.next();
            if !levels.contains(&it) && values.any(|value| Some(value) != first) {
                levels.push(it);
            }
        }
        let mut found: FxHashMap<(usize, &str), usize> = FxHashMap::default();
        let mut branches = vec![(0, "")];
        let mut last = Vec::with_capacity(nodes.len());
        for node in nodes {
            let mut at = 0;
            for level in &levels {
                let step = (at, level.value_of(node));
                at = *found.entry(step).or_insert_with(|| {
                    branches.push(step);
                    branches.len() - 1
                });
            }
            last.push(at as u32);
        }
        let mut forks: Vec<Fork> =
            branches.iter().map(|it| Fork { parent: it.0, ..Fork::default() }).collect();
        for (at, (parent, _)) in branches.iter().enumerate().skip(1) {
            forks[*parent].children.push(at);
        }
        for it in &mut forks {
            it.children.sort_by_key(|&at| branches[at].1);
        }
        let last = kinds.spread(&last);
        for (&branch, node) in last.iter().zip(0..) {
            forks[branch as usize].nodes.push(node);
        }
        for (&node, place) in by_name.iter().zip(0..) {
            forks[last[node as usize] as usize].set.insert(place);
        }
        Self { forks, last }
    }

    /// How many of these tasks each branch has. Those on nodes that can take no more count, too.
    pub(super) fn tasks(&self, live: &Live) -> Vec<i64> {
        let mut tasks = vec![0; self.forks.len()];
        for (node, own) in live.all() {
            tasks[self.last[node as usize] as usize] += i64::from(own);
        }
        // Children come after their parents.
        for at in (1..tasks.len()).rev() {
            tasks[self.forks[at].parent] += tasks[at];
        }
        tasks
    }
}
