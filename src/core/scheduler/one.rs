//! A single task: only the best node matters, and most of the others are not even looked at.

use crate::scheduler::choice::Choice;
use crate::scheduler::demand::Demand;
use crate::scheduler::filter::Changing;
use crate::scheduler::node_set::NodeSet;
use crate::scheduler::screen::{ADMITTED, Screen};
use crate::scheduler::shape::Shape;
use crate::scheduler::spread::{Fill, spread};
use crate::scheduler::state::{Live, State};

/// Of so many nodes one at most may have no task of the service, for the others to be left out.
const DENSE: usize = 8;
/// Of so many nodes one at most may have a task of the service, for the emptiest nodes to be asked first.
const SPARSE: usize = 4;

/// How good a node is, less is better: tasks of the service and tasks at all, in one number, and the
/// place by name.
type Key = (u64, u32);

impl<'a> State<'a> {
    /// The node that one more task gets. None where there is none, or where a closer look is needed:
    /// at nodes on which the service fails, too, which are the last choice.
    pub(super) fn best(
        &mut self,
        demand: &Demand<'a>,
        live: &Live,
        choice: &Choice,
        fails: &[(u32, u32)],
    ) -> Option<u32> {
        // A volume may be taken on one node for all others.
        if !demand.volumes.is_empty() || matches!(choice, Choice::Random(_)) {
            return None;
        }
        let screen = &*self.screen(demand);
        let shape = (!demand.preferences.is_empty()).then(|| self.shape(&demand.preferences));
        let open = if shape.is_none() { self.open(demand, self.nodes.len() / DENSE) } else { None };
        let all = self.nodes.len();
        let without = live.without(all as u32);
        let is_sparse = (all - without) * SPARSE <= all;
        if is_sparse {
            self.sort_by_tasks();
        }
        let least = (u64::MAX, u32::MAX);
        let (filters, has_passed_over, best) = (Changing::of(demand), false, None);
        let mut search =
            Search { state: self, demand, screen, filters, fails, has_passed_over, best, least };
        if let Some(shape) = shape {
            let choice = choice.clone();
            let mut branches =
                Branches { search, live, shape: &shape, choice, is_sparse, is_sure: true };
            spread(&shape, &shape.tasks(live), 1, &mut branches);
            return branches.search.best.filter(|_| branches.is_sure);
        }
        if let Some(open) = open {
            for node in open {
                search.look(node, live.on(node));
            }
        } else if is_sparse {
            search.look_at_emptiest(&screen.allowed, live);
        } else if without * DENSE <= all {
            live.each_without(all as u32, &mut |it| search.look(it, 0));
            if search.best.is_none() {
                live.all().for_each(|(node, own)| search.look(node, own));
            }
        } else {
            live.on_each(0..all as u32).for_each(|(node, own)| search.look(node, own));
        }
        search.best
    }
}

/// The search where a task goes to a branch first.
struct Branches<'b, 's, 'a> {
    search: Search<'s, 'a>,
    live: &'b Live,
    shape: &'b Shape,
    choice: Choice,
    /// Whether few nodes have a task of the service.
    is_sparse: bool,
    /// Whether no branch was left out that may have had room on nodes on which the service fails.
    is_sure: bool,
}

impl Fill for Branches<'_, '_, '_> {
    fn fill(&mut self, branch: usize, _: u64) -> u64 {
        // There is but one task.
        if self.search.best.is_some() {
            return 0;
        }
        let fork = &self.shape.forks[branch];
        if self.is_sparse {
            self.search.look_at_emptiest(&fork.among(&self.search.screen.allowed), self.live);
        } else {
            let nodes = self.live.on_each(fork.nodes.iter().copied());
            nodes.for_each(|(node, own)| self.search.look(node, own));
        }
        let found = self.search.best.is_some();
        self.is_sure &= found || !self.search.has_passed_over;
        u64::from(found)
    }

    fn choice(&mut self) -> &mut Choice {
        &mut self.choice
    }
}

struct Search<'s, 'a> {
    state: &'s State<'a>,
    demand: &'s Demand<'a>,
    screen: &'s Screen,
    filters: Changing,
    /// Nodes on which the service fails, and how often.
    fails: &'s [(u32, u32)],
    /// Whether one of these was left out that may have had room.
    has_passed_over: bool,
    best: Option<u32>,
    /// How good the best node is.
    least: Key,
}

impl Search<'_, '_> {
    /// Looks at nodes in the order of their tasks, up to the first that has room and none of the service.
    fn look_at_emptiest(&mut self, among: &NodeSet, live: &Live) {
        let mut level = NodeSet::default();
        for it in self.state.levels.ascending() {
            level.intersect(among, it);
            for node in level.places().map(|it| self.state.by_name[it as usize]) {
                let own = live.on(node);
                self.look(node, own);
                if own == 0 && self.best == Some(node) {
                    return;
                }
            }
        }
    }

    /// Most nodes are no better than the best one so far, and that is all that has to be known of them.
    #[inline]
    fn look(&mut self, node: u32, own_tasks: u32) {
        let at = node as usize;
        let tasks = u64::from(own_tasks) << u32::BITS | u64::from(self.state.nodes[at].tasks);
        let key = (tasks, self.state.ranks[at]);
        if key < self.least {
            self.ask(node, own_tasks, key);
        }
    }

    #[inline(never)]
    fn ask(&mut self, index: u32, own_tasks: u32, key: Key) {
        let at = index as usize;
        if self.screen.said[at] != ADMITTED || self.state.is_lost(index) {
            return;
        }
        if self.fails.iter().any(|it| it.0 == index) {
            self.has_passed_over = true;
            return;
        }
        if self.filters.admit(self.demand, &self.state.candidate(index, own_tasks)) {
            (self.best, self.least) = (Some(index), key);
        }
    }
}
