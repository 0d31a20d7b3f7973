//! One group: the tasks of one service that wait at the same time.
//!
//! `SwarmKit`: `manager/scheduler/scheduler.go`.

use crate::scheduler::choice::Choice;
use crate::scheduler::demand::Demand;
use crate::scheduler::filter::{Candidate, Filter};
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
    /// What the filters say whose answer never changes.
    pub(super) screen: Screen,
    /// The others that apply, with their places in Swarm's order.
    filters: Vec<(u8, &'static Filter)>,
    pub(super) outcome: Outcome<'a>,
    /// Whether any node was turned away since one was admitted.
    has_refused: bool,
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
    let mut own = vec![0; state.nodes.len()];
    for (node, count) in live.all() {
        own[node as usize] = count;
    }
    let mut counts = Vec::new();
    if !many.is_empty() {
        counts = vec![0; own.len()];
        for (node, count) in many {
            if let Some(it) = counts.get_mut(node as usize) {
                *it = count;
            }
        }
    }
    let filters = (0..).zip(&filters::ALL).filter(|(_, it)| it.changes && (it.applies)(demand));
    let filters = filters.collect();
    let mut group = Group {
        screen: state.screen(demand),
        state,
        demand,
        live,
        own,
        failures: counts,
        choice,
        size: count,
        left: count,
        filters,
        outcome: Outcome::default(),
        has_refused: false,
    };
    if tells_ties || !group.place_few() {
        group.run();
    }
    group.live.update(&group.outcome.placed, &group.own);
    if group.outcome.placed.is_empty() {
        group.state.remember(demand);
    }
    group.outcome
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

impl<'a> Group<'_, 'a> {
    fn run(&mut self) {
        let mut nodes = self.state.by_name.clone();
        if !matches!(self.choice, Choice::ByName) {
            self.choice.arrange(Arc::make_mut(&mut nodes));
        }
        let (nodes, size) = (nodes.iter().copied(), self.size);
        if self.demand.preferences.is_empty() {
            let mut leaf = Leaf::default();
            leaf.nodes.reserve(nodes.len());
            leaf.nodes.extend(nodes.filter(|&it| self.admits(it, true)));
            leaf.place(size, self);
            leaf.tell_ties(0, self);
        } else {
            let mut tree = Tree::new(self.state.shape(&self.demand.preferences), self.live);
            for node in nodes.filter(|&it| self.admits(it, true)) {
                tree.leaf(node).nodes.push(node);
            }
            tree.place(size, self);
            tree.tell_ties(self);
        }
    }

    /// Whether a node can take a task. `at_first` says that it was not asked before, so that the
    /// filters whose answer never changes are asked too.
    pub(super) fn admits(&mut self, node: u32, at_first: bool) -> bool {
        let screened = match at_first {
            true if self.state.is_lost(node) => READY,
            true => self.screen[node as usize],
            false => ADMITTED,
        };
        let mut asked = self.filters.iter().take_while(|it| it.0 < screened);
        let refusing = asked.find(|(_, it)| !(it.admits)(self.demand, &self.candidate(node)));
        let refusing = refusing.map_or(screened, |it| it.0);
        if refusing != ADMITTED {
            self.outcome.refused[refusing as usize] += 1;
            self.has_refused = true;
        } else if self.has_refused {
            self.outcome.refused = Refused::default();
            self.has_refused = false;
        }
        refusing == ADMITTED
    }

    /// Whether a node could take one more; nobody counts it.
    pub(super) fn has_room(&self, node: u32) -> bool {
        self.filters.iter().all(|(_, it)| (it.admits)(self.demand, &self.candidate(node)))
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
