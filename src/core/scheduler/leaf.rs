//! Ranks the nodes in one leaf of the preference tree and assigns tasks to them.
//!
//! `SwarmKit`: `manager/scheduler/scheduler.go`.

use crate::scheduler::group::{NodeSortKey, TaskGroup};
use std::collections::VecDeque;

/// The nodes of one branch that can accept a task.
#[derive(Debug, Default)]
pub(super) struct PreferenceLeaf {
    pub(super) nodes: Vec<u32>,
    pub(super) visited: bool,
    /// The nodes with their keys at the first visit, best first.
    ranked: Vec<RankedNode>,
    /// The number of nodes that tie with the last one in `ranked`, but were cut off because there
    /// are fewer tasks than nodes.
    outside: u32,
}

/// A node with the key that it had before the group placed any task on it.
#[derive(Debug)]
struct RankedNode {
    key: NodeSortKey,
    node: u32,
}

impl RankedNode {
    /// Returns the number of tasks that the node has received from the group.
    fn gained(&self, group: &TaskGroup) -> u32 {
        let (_, own_before, _) = self.key;
        group.own[self.node as usize] - own_before
    }
}

/// A [`NodeSortKey`] and a list position packed into one integer for fast comparison. The position makes
/// the sort stable.
type Rank = u128;

fn rank(key: NodeSortKey, at: u32) -> Rank {
    let (failures, own, all) = key;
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

/// Returns the part of a rank that comes from the node's key.
fn key_of(rank: Rank) -> Rank {
    rank >> u32::BITS
}

/// Returns the part of a rank that is the node's position in its list.
fn position_of(rank: Rank) -> usize {
    rank as u32 as usize
}

/// Moves the `count` best ranks to the front, in order. The others may stay unsorted.
fn sort_best(ranks: &mut [Rank], count: usize) {
    if ranks.is_sorted() {
        return;
    }
    if (1..ranks.len()).contains(&count) {
        ranks.select_nth_unstable(count - 1);
    }
    ranks[..count].sort_unstable();
}

/// Sorts the nodes from best to worst, and lets the exhaustive search decide between equally good ones.
///
/// That search tries every option of each decision, so this asks for few: which of the equal nodes get tasks, and in
/// which order, unless that is certain not to matter.
fn arrange_ties(nodes: &mut [u32], group: &mut TaskGroup) {
    nodes.sort_by_key(|&node| group.key(node));
    let keys: Vec<NodeSortKey> = nodes.iter().map(|&node| group.key(node)).collect();
    let mut wanted = usize::try_from(group.size).unwrap_or(usize::MAX);
    // If each selected node gets exactly one task, the order among them is irrelevant. That is certain if there are
    // enough nodes, none has failures or tasks of the service, and no preference or cluster volume interferes.
    let gets_one_each = wanted <= nodes.len()
        && group.demand.preferences.is_empty()
        && group.demand.volumes.is_empty()
        && keys.iter().all(|&(failures, own_tasks, _)| failures == 0 && own_tasks == 0);

    let mut start = 0;
    for equal_keys in keys.chunk_by(|one, other| one == other) {
        let equals = &mut nodes[start..start + equal_keys.len()];
        let selected = wanted.min(equals.len());
        group.choice.select(equals, selected);
        if !gets_one_each {
            group.choice.arrange(&mut equals[..selected]);
        }
        wanted -= selected;
        start += equal_keys.len();
    }
}

impl PreferenceLeaf {
    /// Places up to `wanted` tasks and returns how many were placed.
    ///
    /// A leaf holds the nodes that agree in all placement preferences, such as one zone for `spread:
    /// node.labels.zone`. It can be visited several times for one group, and its nodes may have filled up since
    /// the last visit.
    ///
    /// It sorts the nodes by `group.key`, in which fewer failures and fewer tasks are better, and fills the best
    /// ones. A `Rank` packs that key and the node's position into one integer, so that sorting is fast and stable.
    pub(super) fn place(&mut self, wanted: u64, group: &mut TaskGroup) -> u64 {
        // On the first visit, the caller has just filtered the nodes.
        if self.visited {
            self.nodes.retain(|&node| group.admits(node));
        }

        // A rank includes the node's position, so this order decides between equally good nodes.
        // An *enumerated* choice is that of the exhaustive search, which tries the ways to break ties in turn.
        if group.choice.is_enumerated() {
            arrange_ties(&mut self.nodes, group);
        } else {
            group.choice.arrange(&mut self.nodes);
        }
        let mut ranks: Vec<Rank> =
            (0..).zip(&self.nodes).map(|(at, &node)| rank(group.key(node), at)).collect();

        // Swarm keeps as many nodes as there are tasks.
        let kept = usize::try_from(group.size).unwrap_or(usize::MAX).min(ranks.len());
        sort_best(&mut ranks, kept);
        let (best, dropped) = ranks.split_at(kept);
        self.nodes = best.iter().map(|&rank| self.nodes[position_of(rank)]).collect();

        // Remember the first ranking, and how many dropped nodes tie with the worst kept one.
        // `record_ties` needs both to tell where Swarm could have chosen another node.
        if !self.visited {
            let worst = best.last().copied().map(key_of);
            self.outside =
                dropped.iter().filter(|&&rank| Some(key_of(rank)) == worst).count() as u32;
            self.ranked =
                self.nodes.iter().map(|&node| RankedNode { key: group.key(node), node }).collect();
        }
        self.visited = true;

        assign_tasks(&self.nodes, wanted, group)
    }

    /// Counts the tasks that the leaf received and its nodes that still have capacity.
    pub(super) fn gain(&self, group: &TaskGroup) -> PlacementTotals {
        PlacementTotals {
            tasks: self.ranked.iter().map(|it| i64::from(it.gained(group))).sum(),
            with_room: self.ranked.iter().filter(|it| group.has_room(it.node)).count() as u32,
        }
    }

    /// Records where Swarm could have chosen another node: which nodes of this leaf of the preference tree received
    /// more tasks than equally good nodes that still have room. `others` is the number of such alternatives in other
    /// leaves.
    pub(super) fn record_ties(&self, others: u32, group: &mut TaskGroup) {
        if others > 0 {
            for ranked in &self.ranked {
                if ranked.gained(group) > 0 {
                    group.tie(ranked.node, others);
                }
            }
        }

        // `ranked` has the best nodes, at most one for each task. `outside` counts those that were cut off although
        // they tie with the worst of them, so they are alternatives to the last set only.
        let mut sets = self.ranked.chunk_by(|a, b| a.key == b.key).peekable();
        while let Some(equals) = sets.next() {
            let is_worst = sets.peek().is_none();
            record_ties_among(equals, if is_worst { self.outside } else { 0 }, group);
        }
    }
}

/// Records the ties among nodes with the same key. `outside` more of them were never considered.
fn record_ties_among(equals: &[RankedNode], outside: u32, group: &mut TaskGroup) {
    let most = equals.iter().map(|it| it.gained(group)).max().unwrap_or_default();
    let behind = equals.iter().filter(|it| it.gained(group) < most && group.has_room(it.node));
    let behind = behind.count() as u32 + outside;
    if most == 0 || behind == 0 {
        return;
    }

    for ranked in equals {
        if ranked.gained(group) == most {
            group.tie(ranked.node, behind);
        }
    }
}

/// Deals out up to `wanted` tasks to `nodes`, as Swarm does, and returns how many were placed. The nodes are sorted
/// best first, and each has room for at least one task.
///
/// In the first round, each node takes tasks until its *rival*, the next node in the list, is strictly better. That
/// lets an emptier node catch up. After that, the nodes take one task each in turn, and a full one drops out. A lower
/// `group.key` is better.
fn assign_tasks(nodes: &[u32], wanted: u64, group: &mut TaskGroup) -> u64 {
    // The last node has no rival.
    let rivals = nodes.iter().skip(1).copied().map(Some).chain([None]);
    let mut queue: VecDeque<_> = nodes.iter().copied().zip(rivals).collect();
    let most = wanted.min(group.left);
    let mut placed = 0;

    while placed < most
        && let Some((node, rival)) = queue.pop_front()
    {
        // Swarm does not filter the first node again. Doing so would reset the counts for `no suitable node`.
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
