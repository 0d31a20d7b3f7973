//! Ranks the nodes in one leaf of the preference tree and assigns tasks to them.
//!
//! `SwarmKit`: `manager/scheduler/scheduler.go`.

use crate::scheduler::group::{Group, Key};
use std::collections::VecDeque;

/// The nodes of one branch that can accept a task.
#[derive(Debug, Default)]
pub(super) struct Leaf {
    pub(super) nodes: Vec<u32>,
    pub(super) visited: bool,
    /// The nodes with their keys at the first visit, best first.
    ranked: Vec<(Key, u32)>,
    /// The number of nodes that tie with the last one in `ranked`, but were cut off because there
    /// are fewer tasks than nodes.
    outside: u32,
}

/// A [`Key`] and a list position packed into one integer for fast comparison. The position makes
/// the sort stable.
type Rank = u128;

fn rank((failures, own, all): Key, at: u32) -> Rank {
    [failures, own, all, at].into_iter().fold(0, |rank, it| rank << 32 | Rank::from(it))
}

/// Totals for a set of nodes after a group was placed.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct PlacementTotals {
    pub(super) tasks: i64,
    /// The number of nodes that still have capacity.
    pub(super) with_room: u32,
}

impl PlacementTotals {
    pub(super) fn plus(self, other: Self) -> Self {
        Self { tasks: self.tasks + other.tasks, with_room: self.with_room + other.with_room }
    }
}

impl Leaf {
    /// Places up to `wanted` tasks and returns how many were placed.
    pub(super) fn place(&mut self, wanted: u64, group: &mut Group) -> u64 {
        // On the first visit, the caller has just filtered the nodes.
        if self.visited {
            self.nodes.retain(|&node| group.admits(node));
        }
        group.choice.arrange(&mut self.nodes);
        let mut ranks: Vec<Rank> =
            (0..).zip(&self.nodes).map(|(at, &node)| rank(group.key(node), at)).collect();
        // Swarm keeps as many nodes as there are tasks.
        let kept = usize::try_from(group.size).unwrap_or(usize::MAX).min(ranks.len());
        if !ranks.is_sorted() {
            if (1..ranks.len()).contains(&kept) {
                ranks.select_nth_unstable(kept - 1);
            }
            ranks[..kept].sort_unstable();
        }
        let (ranks, outside) = ranks.split_at(kept);
        // Drop the list position to compare only the keys.
        let worst = ranks.last().map(|it| it >> 32);
        self.nodes = ranks.iter().map(|&it| self.nodes[it as u32 as usize]).collect();
        if !self.visited {
            self.outside = outside.iter().filter(|&it| Some(it >> 32) == worst).count() as u32;
            self.ranked = self.nodes.iter().map(|&it| (group.key(it), it)).collect();
        }
        self.visited = true;
        assign_tasks(&self.nodes, wanted, group)
    }

    /// Counts the tasks that the leaf received and its nodes that still have capacity.
    pub(super) fn gain(&self, group: &Group) -> PlacementTotals {
        let got = |&(key, node): &(Key, u32)| i64::from(group.own[node as usize] - key.1);
        PlacementTotals {
            tasks: self.ranked.iter().map(got).sum(),
            with_room: self.ranked.iter().filter(|it| group.has_room(it.1)).count() as u32,
        }
    }

    /// Records which nodes received more tasks than equally good nodes that still have capacity.
    /// `others` is the number of such nodes in other leaves.
    pub(super) fn record_ties(&self, others: u32, group: &mut Group) {
        if others > 0 {
            let got = |it: &&(Key, u32)| group.own[it.1 as usize] > it.0.1;
            let ahead: Vec<u32> = self.ranked.iter().filter(got).map(|it| it.1).collect();
            for node in ahead {
                group.tie(node, others);
            }
        }
        let mut rest = self.ranked.as_slice();
        while let Some(&(key, _)) = rest.first() {
            let (equals, others) = rest.split_at(rest.partition_point(|it| it.0 == key));
            rest = others;
            let outside = if others.is_empty() { self.outside } else { 0 };
            let gained = |node: u32| group.own[node as usize] - key.1;
            let most = equals.iter().map(|it| gained(it.1)).max().unwrap_or_default();
            let behind = equals.iter().filter(|it| gained(it.1) < most && group.has_room(it.1));
            let behind = behind.count() as u32 + outside;
            if most == 0 || behind == 0 {
                continue;
            }
            let ahead = equals.iter().map(|it| it.1).filter(|&it| gained(it) == most);
            let ahead: Vec<u32> = ahead.collect();
            for node in ahead {
                group.tie(node, behind);
            }
        }
    }
}

/// Assigns up to `wanted` tasks to `nodes`, which are sorted best first and have room for one.
/// Returns how many were placed.
///
/// The nodes wait in a queue, which a full node leaves. In its first turn, a node takes tasks until
/// the next one is strictly better. The last node, and every later turn, gets one task. As in Swarm,
/// this does not rebalance an unbalanced service.
fn assign_tasks(nodes: &[u32], wanted: u64, group: &mut Group) -> u64 {
    // Each turn is a node, and the node that it must not fall behind to keep the turn.
    let rivals = nodes.iter().skip(1).copied().map(Some).chain([None]);
    let mut queue: VecDeque<_> = nodes.iter().copied().zip(rivals).collect();
    let most = wanted.min(group.left);
    let mut placed = 0;
    while placed < most
        && let Some((node, rival)) = queue.pop_front()
    {
        // Swarm does not check the first node again, which matters for the counts in its message.
        if placed == 0 || group.admits(node) {
            group.put(node);
            placed += 1;
            if rival.is_some_and(|it| group.key(node) <= group.key(it)) {
                queue.push_front((node, rival));
            } else {
                queue.push_back((node, None));
            }
        }
    }
    placed
}
