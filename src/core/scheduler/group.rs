//! One group: the tasks of one service that wait at the same time.
//!
//! `SwarmKit`: `manager/scheduler/scheduler.go`.

use crate::scheduler::choice::Choice;
use crate::scheduler::demand::Demand;
use crate::scheduler::few::Equals;
use crate::scheduler::filter::{Candidate, Changing};
use crate::scheduler::filters;
use crate::scheduler::leaf::Leaf;
use crate::scheduler::screen::{ADMITTED, Screen};
use crate::scheduler::spread::{Fill, spread};
use crate::scheduler::state::{Held, Live, State};
use crate::scheduler::tree::Tree;
use std::collections::BTreeMap;
use std::sync::Arc;

/// From so many failures on a node is the last choice.
const MANY_FAILURES: u32 = 5;

/// The place of the filter that turns lost nodes away: it comes before all others.
pub(super) const READY: u8 = 0;

/// How many nodes each filter turned away.
pub(crate) type Refused = [usize; filters::ALL.len()];

/// How good a node is: less is better. Recent failures if there are many, tasks of the service,
/// tasks at all. Free resources, images and roles do not matter to Swarm.
pub(super) type Key = (u32, u32, u32);

/// What became of a group.
#[derive(Debug, Default)]
pub(crate) struct Outcome<'a> {
    /// In the order in which they were placed.
    pub(crate) placed: Vec<Held<'a>>,
    /// Nodes turned away since a node was last admitted, by filter: Swarm's count for its message.
    pub(crate) refused: Refused,
    /// Of nodes that got more than others that were as good, how many those were, by the nodes'
    /// places. Empty where nothing is a tie.
    ties: Vec<u32>,
}

impl Outcome<'_> {
    /// How many other nodes were as good as this one and got less.
    pub(super) fn ties(&self, node: u32) -> u32 {
        self.ties.get(node as usize).copied().unwrap_or_default()
    }
}

/// A group being placed.
pub(super) struct Group<'g, 'a> {
    pub(super) state: &'g mut State<'a>,
    pub(super) demand: &'g Demand<'a>,
    live: &'g mut Live,
    /// Live tasks of the service, for every node.
    pub(super) own: Vec<u32>,
    /// Empty, or counts for every node.
    failures: Vec<u32>,
    pub(super) choice: &'g mut Choice,
    /// How many tasks wait.
    pub(super) size: u64,
    pub(super) left: u64,
    pub(super) screen: Arc<Screen>,
    filters: Changing,
    pub(super) outcome: Outcome<'a>,
    /// Whether any node was turned away since one was admitted.
    has_refused: bool,
    /// Whether any node was admitted when it was asked again.
    has_admitted: bool,
}

#[cfg(test)]
thread_local! {
    static GROUPS: std::cell::Cell<u64> = const { std::cell::Cell::new(0) };
}

/// How many groups this thread has placed so far: what a test counts instead of time.
#[cfg(test)]
pub(crate) fn groups_so_far() -> u64 {
    GROUPS.get()
}

/// Places up to `count` tasks of one service, as one pass of Swarm's scheduler does.
///
/// `failures` counts the recent failures of the service on nodes. `tells_ties` says whether anybody
/// wants to know of nodes that were as good.
pub(crate) fn place<'a>(
    state: &mut State<'a>,
    demand: &Demand<'a>,
    live: &mut Live,
    failures: &BTreeMap<u32, u32>,
    count: u64,
    choice: &mut Choice,
    tells_ties: bool,
) -> Outcome<'a> {
    #[cfg(test)]
    GROUPS.set(GROUPS.get() + 1);
    if let Some(refused) = state.refuses(demand, live) {
        draw_in_vain(state, demand, live, count, choice);
        return Outcome { refused, ..Outcome::default() };
    }
    let many: Vec<(u32, u32)> =
        failures.iter().map(|it| (*it.0, *it.1)).filter(|it| it.1 >= MANY_FAILURES).collect();
    if count == 1
        && !tells_ties
        && let Some(node) = state.best(demand, live, choice, &many)
    {
        let placed = vec![state.put(node, demand, Some(live))];
        return Outcome { placed, ..Outcome::default() };
    }
    let group = Group::new(state, demand, live, &many, count, choice);
    let equals = group.equals(tells_ties);
    group.run(equals, tells_ties)
}

/// Draws the lots that a look at all nodes would, none of which takes a task: what follows is the same
/// whether their answers were kept or not.
fn draw_in_vain<'a>(
    state: &mut State<'a>,
    demand: &Demand<'a>,
    live: &Live,
    count: u64,
    choice: &mut Choice,
) {
    choice.pass(state.nodes.len());
    if matches!(choice, Choice::Random(_)) && !demand.preferences.is_empty() {
        let shape = state.shape(&demand.preferences);
        spread(&shape, &shape.tasks(live), count, &mut Full(choice));
    }
}

/// Branches without room.
struct Full<'c>(&'c mut Choice);

impl Fill for Full<'_> {
    fn fill(&mut self, _: usize, _: u64) -> u64 {
        0
    }

    fn choice(&mut self) -> &mut Choice {
        self.0
    }
}

impl<'g, 'a> Group<'g, 'a> {
    /// `count` tasks that wait. `fails` are the nodes on which their service fails, and how often.
    pub(super) fn new(
        state: &'g mut State<'a>,
        demand: &'g Demand<'a>,
        live: &'g mut Live,
        fails: &[(u32, u32)],
        count: u64,
        choice: &'g mut Choice,
    ) -> Self {
        let mut own = vec![0; state.nodes.len()];
        for (node, count) in live.all() {
            own[node as usize] = count;
        }
        let mut failures = if fails.is_empty() { Vec::new() } else { vec![0; own.len()] };
        for &(node, count) in fails {
            if let Some(it) = failures.get_mut(node as usize) {
                *it = count;
            }
        }
        Self {
            screen: state.screen(demand),
            state,
            demand,
            live,
            own,
            failures,
            choice,
            size: count,
            left: count,
            filters: Changing::of(demand),
            outcome: Outcome::default(),
            has_refused: false,
            has_admitted: false,
        }
    }

    /// Places the tasks. Without `equals` all nodes are asked, as in Swarm; else only the best ones.
    pub(super) fn run(mut self, equals: Option<Equals>, tells_ties: bool) -> Outcome<'a> {
        if equals.is_some() {
            let mut order = self.choice.clone();
            self.choice.pass(self.own.len());
            self.state.sort_by_tasks();
            self.fill(Vec::new(), equals, tells_ties);
            if self.left > 0 && !self.has_admitted {
                self.count_last_refusals(&self.state.in_order(&mut order));
            }
        } else {
            let mut nodes = self.state.in_order(self.choice);
            self.count_last_refusals(&nodes);
            nodes.retain(|&it| self.refusing(it) == ADMITTED);
            self.fill(nodes, None, tells_ties);
        }
        self.live.update(&self.outcome.placed, &self.own);
        if self.outcome.placed.is_empty() {
            self.state.remember(self.demand);
        }
        self.outcome
    }

    /// Gives the tasks to these nodes, or with `equals` to the best of all.
    fn fill(&mut self, nodes: Vec<u32>, equals: Option<Equals>, tells_ties: bool) {
        if self.demand.preferences.is_empty() {
            let mut leaf = Leaf::default();
            leaf.nodes = equals.map_or(nodes, |mut it| self.best(&self.screen.allowed, &mut it));
            leaf.place(self.size, self);
            if tells_ties {
                leaf.tell_ties(0, self);
            }
        } else {
            let mut tree = Tree::new(self.state.shape(&self.demand.preferences), self.live);
            for node in nodes {
                tree.leaf(node).nodes.push(node);
            }
            tree.place(self.size, self, equals);
            if tells_ties {
                tree.tell_ties(self);
            }
        }
    }

    /// Swarm first asks all nodes, in this order, and counts those after the last one that it admits.
    fn count_last_refusals(&mut self, nodes: &[u32]) {
        for &node in nodes.iter().rev() {
            let (refusing, own) = (self.refusing(node), self.own[node as usize]);
            // One that has got a task since was admitted.
            if refusing == ADMITTED || own > 0 && own > self.live.on(node) {
                break;
            }
            self.outcome.refused[refusing as usize] += 1;
            self.has_refused = true;
        }
    }

    /// The place of the first filter that turns a node away, or [`ADMITTED`].
    #[inline]
    fn refusing(&self, node: u32) -> u8 {
        let screened =
            if self.state.is_lost(node) { READY } else { self.screen.said[node as usize] };
        screened.min(self.filters.refusing(self.demand, &self.candidate(node)))
    }

    /// Whether a node can take one more task. Swarm counts the answer for its message.
    pub(super) fn admits(&mut self, node: u32) -> bool {
        let refusing = self.refusing(node);
        if refusing != ADMITTED {
            self.outcome.refused[refusing as usize] += 1;
            self.has_refused = true;
        } else if self.has_refused {
            self.outcome.refused = Refused::default();
            self.has_refused = false;
        }
        self.has_admitted |= refusing == ADMITTED;
        refusing == ADMITTED
    }

    /// Whether a node could take one more; nobody counts it.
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

    pub(super) fn key(&self, node: u32) -> Key {
        let at = node as usize;
        let failures = self.failures.get(at).copied().unwrap_or_default();
        (failures, self.own[at], self.state.nodes[at].tasks)
    }

    /// Notes that a node got more than so many others that were as good.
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
