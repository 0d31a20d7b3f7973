//! Ranks the nodes in one leaf of the preference tree and assigns tasks to them.
//!
//! `SwarmKit`: `manager/scheduler/scheduler.go`.

use crate::scheduler::group::{Group, Key};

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
        if self.nodes.is_empty() {
            return 0;
        }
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

/// Assigns up to `wanted` tasks to `nodes` and returns how many were placed.
///
/// The first pass stays on a node until the next one is strictly better, and never goes back. After
/// that the nodes take turns. As in Swarm, this does not rebalance an unbalanced service.
fn assign_tasks(nodes: &[u32], wanted: u64, group: &mut Group) -> u64 {
    let mut turns = RoundRobin::new(nodes.len());
    let mut placed = 0;
    while group.left > 0 {
        let turn = turns.at % nodes.len();
        group.put(nodes[turn]);
        placed += 1;
        if placed == wanted {
            break;
        }
        let is_first_pass = turns.at + 1 < nodes.len();
        if !is_first_pass || group.key(nodes[turn + 1]) < group.key(nodes[turn]) {
            turns.at += 1;
        }
        loop {
            let Some(turn) = turns.seek() else { return placed };
            if group.admits(nodes[turn]) {
                break;
            }
            turns.drop_out(turn);
        }
    }
    placed
}

/// A round-robin cursor that skips the nodes that have become full.
struct RoundRobin {
    /// The number of steps taken. The current position is this value modulo the number of nodes.
    at: usize,
    /// A union-find forest: a removed position points to a later one, and any other to itself.
    next: Vec<u32>,
}

impl RoundRobin {
    fn new(nodes: usize) -> Self {
        Self { at: 0, next: (0..=nodes as u32).collect() }
    }

    /// Advances to the next remaining position, or returns `None` if all were removed.
    fn seek(&mut self) -> Option<usize> {
        let all = self.next.len() - 1;
        let turn = self.at % all;
        let mut found = self.find(turn);
        if found < all {
            self.at += found - turn;
            return Some(found);
        }
        found = self.find(0);
        if found == all {
            return None;
        }
        self.at += all - turn + found;
        Some(found)
    }

    fn drop_out(&mut self, turn: usize) {
        self.next[turn] = turn as u32 + 1;
    }

    /// Returns the first remaining position at or after `start`, or the number of nodes if there is
    /// none. Compresses the path.
    fn find(&mut self, start: usize) -> usize {
        let mut end = start;
        while self.next[end] as usize != end {
            end = self.next[end] as usize;
        }
        let mut at = start;
        while at != end {
            at = std::mem::replace(&mut self.next[at], end as u32) as usize;
        }
        end
    }
}
