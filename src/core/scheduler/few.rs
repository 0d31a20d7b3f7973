//! A few tasks on many nodes: only the best nodes matter, and the others are not asked.

use crate::scheduler::choice::{Choice, Numbers};
use crate::scheduler::group::Group;
use crate::scheduler::node_set::NodeSet;

/// How many nodes there are to be for each task.
const SPARSE: u64 = 4;
/// Up to so many nodes, a random order shuffles all of them; with few services, and with many. Picking only some
/// is as random, but finds other rare outcomes: the verdict on a smaller swarm is not to change for speed.
const SHUFFLED: (usize, usize) = (1_000, 64);

/// Which of the nodes that are equally good are needed.
pub(super) enum Equals {
    /// All, to count the ties.
    All,
    /// The first by name.
    First,
    /// Random ones.
    Any(Numbers),
}

impl Group<'_, '_> {
    /// None where all nodes have to be asked.
    pub(super) fn equals(&self, tells_ties: bool) -> Option<Equals> {
        // A volume may be taken on one node for all others.
        if self.size > self.own.len() as u64 / SPARSE || !self.demand.volumes.is_empty() {
            return None;
        }
        let shuffled = if self.state.has_many_services { SHUFFLED.1 } else { SHUFFLED.0 };
        match &*self.choice {
            Choice::Random(_) if tells_ties || self.own.len() <= shuffled => None,
            Choice::Random(numbers) => Some(Equals::Any(numbers.clone())),
            _ if tells_ties => Some(Equals::All),
            _ => Some(Equals::First),
        }
    }

    /// Nodes that can take a task, by name or in reverse: at least the best ones, one for each task. `among` may
    /// run it, and have not changed since the nodes were sorted by their tasks.
    pub(super) fn best(&self, among: &NodeSet, equals: &mut Equals) -> Vec<u32> {
        let mut search = Search {
            group: self,
            places: Vec::with_capacity(self.size as usize),
            missing: self.size,
        };
        let mut level = NodeSet::default();
        for it in self.state.levels.ascending() {
            level.intersect(among, it);
            search.level(&mut level, equals);
            if search.missing == 0 {
                break;
            }
        }
        search.places.sort_unstable();
        if matches!(self.choice, Choice::Reverse) {
            search.places.reverse();
        }
        search.places.into_iter().map(|it| self.state.by_name[it as usize]).collect()
    }
}

struct Search<'s, 'g, 'a> {
    group: &'s Group<'g, 'a>,
    /// The places by name of the nodes so far.
    places: Vec<u32>,
    /// How many more are needed on which the service neither runs nor fails: no later node is better than those.
    missing: u64,
}

impl Search<'_, '_, '_> {
    /// Looks at nodes that have the same number of tasks.
    fn level(&mut self, nodes: &mut NodeSet, equals: &mut Equals) {
        if let Equals::Any(numbers) = equals {
            // After so many tries it is faster to take all that are left: they are shuffled later.
            for _ in 0..nodes.len() / 2 {
                let Some(place) = nodes.hit(numbers.next()) else { continue };
                nodes.remove(place);
                self.look(place);
                if self.missing == 0 {
                    return;
                }
            }
        }
        for place in nodes.places() {
            self.look(place);
            if self.missing == 0 && matches!(equals, Equals::First) {
                return;
            }
        }
    }

    #[inline]
    fn look(&mut self, place: u32) {
        let node = self.group.state.by_name[place as usize];
        if !self.group.state.is_lost(node) && self.group.has_room(node) {
            self.places.push(place);
            let is_best = matches!(self.group.key(node), (0, 0, _));
            self.missing = self.missing.saturating_sub(u64::from(is_best));
        }
    }
}
