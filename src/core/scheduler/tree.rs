//! How tasks are spread over the values of placement preferences: a tree with one level for each.
//!
//! `SwarmKit`: `manager/scheduler/decision_tree.go`.

use crate::scheduler::choice::Choice;
use crate::scheduler::few::Equals;
use crate::scheduler::group::Group;
use crate::scheduler::leaf::{Gain, Leaf};
use crate::scheduler::shape::Shape;
use crate::scheduler::spread::{Fill, spread};
use crate::scheduler::state::Live;
use std::sync::Arc;

/// All branches; the first is the root.
pub(super) struct Tree {
    shape: Arc<Shape>,
    /// Live tasks of the service in each branch when the group came: Swarm does not keep count while it
    /// places.
    tasks: Vec<i64>,
    /// The nodes of each branch that has no children.
    leaves: Vec<Leaf>,
}

impl Tree {
    /// A tree that no node has been put into.
    pub(super) fn new(shape: Arc<Shape>, live: &Live) -> Self {
        let tasks = shape.tasks(live);
        let leaves = tasks.iter().map(|_| Leaf::default()).collect();
        Self { shape, tasks, leaves }
    }

    /// The leaf of a node.
    pub(super) fn leaf(&mut self, node: u32) -> &mut Leaf {
        &mut self.leaves[self.shape.last[node as usize] as usize]
    }

    /// Places up to `wanted` tasks. With `equals` the leaves are empty, and each finds its best nodes when it gets a
    /// task.
    pub(super) fn place(&mut self, wanted: u64, group: &mut Group, equals: Option<Equals>) {
        let Self { shape, tasks, leaves } = self;
        spread(shape, tasks, wanted, &mut Filling { shape, leaves, equals, group });
    }

    /// Tells which nodes got more than others that were as good, in their leaf or in a branch that
    /// was as good as theirs.
    pub(super) fn tell_ties(&self, group: &mut Group) {
        // Children come after their parents.
        let mut gains = vec![Gain::default(); self.leaves.len()];
        for (at, leaf) in self.leaves.iter().enumerate().rev() {
            let own = leaf.gain(group);
            let children = self.shape.forks[at].children.iter().map(|&it| gains[it]);
            gains[at] = children.fold(own, Gain::plus);
        }
        let mut behind = vec![0; self.leaves.len()];
        for (at, leaf) in self.leaves.iter().enumerate() {
            let children = &self.shape.forks[at].children;
            for &child in children {
                let equals = children.iter().filter(|&&it| {
                    self.tasks[it] == self.tasks[child] && gains[it].tasks < gains[child].tasks
                });
                let others: u32 = equals.map(|&it| gains[it].roomy).sum();
                behind[child] = others.max(behind[at]);
            }
            leaf.tell_ties(behind[at], group);
        }
    }
}

/// Many tasks, dealt out to the nodes of each branch.
struct Filling<'t, 'g, 'a> {
    shape: &'t Shape,
    leaves: &'t mut [Leaf],
    equals: Option<Equals>,
    group: &'t mut Group<'g, 'a>,
}

impl Fill for Filling<'_, '_, '_> {
    fn fill(&mut self, branch: usize, wanted: u64) -> u64 {
        let leaf = &mut self.leaves[branch];
        if let Some(equals) = self.equals.as_mut().filter(|_| !leaf.visited) {
            let among = self.shape.forks[branch].among(&self.group.screen.allowed);
            leaf.nodes = self.group.best(&among, equals);
        }
        leaf.place(wanted, self.group)
    }

    fn choice(&mut self) -> &mut Choice {
        self.group.choice
    }
}
