//! Tasks that found no node: what each node said to them is kept, and only nodes that have changed since
//! are asked again. In a full swarm that is all the work.

use crate::scheduler::demand::Demand;
use crate::scheduler::filter::Changing;
use crate::scheduler::filters;
use crate::scheduler::group::{READY, Refused};
use crate::scheduler::screen::{ADMITTED, Screen};
use crate::scheduler::state::{Live, State};
use rustc_hash::FxHashMap;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The answers to all demands that no node has met at some time.
#[derive(Clone, Debug, Default)]
pub(super) struct Scarce<'a> {
    /// By [`Demand::fingerprint`]. Copies of a state share those that they do not ask for.
    answers: FxHashMap<u64, Arc<Answers<'a>>>,
    /// A node for each change of one, since there are any answers.
    changed: Vec<u32>,
}

/// What the nodes say to a task whose service has none there.
#[derive(Clone, Debug)]
struct Answers<'a> {
    demand: Demand<'a>,
    screen: Arc<Screen>,
    /// For each node the first filter that turns it away, or [`ADMITTED`].
    said: Vec<u8>,
    refused: Refused,
    /// The nodes that are admitted.
    open: BTreeSet<u32>,
    /// How many of the changes are taken into account.
    seen: usize,
}

impl Scarce<'_> {
    /// Notes that a node may answer otherwise from now on.
    pub(super) fn touch(&mut self, node: u32) {
        if !self.answers.is_empty() {
            self.changed.push(node);
        }
    }
}

impl<'a> State<'a> {
    /// Keeps the answers to a demand from now on. Not with cluster volumes: one node takes them for all.
    pub(crate) fn remember(&mut self, demand: &Demand<'a>) {
        let key = demand.fingerprint();
        if !demand.volumes.is_empty() || self.scarce.answers.contains_key(&key) {
            return;
        }
        let mut answers = Answers {
            demand: demand.clone(),
            screen: self.screen(demand),
            said: vec![READY; self.nodes.len()],
            refused: Refused::default(),
            open: BTreeSet::new(),
            seen: 0,
        };
        answers.refused[READY as usize] = self.nodes.len();
        answers.ask(&self.by_name, self);
        self.scarce.answers.insert(key, Arc::new(answers));
    }

    /// How many nodes each filter turns away, where the answers are kept and no node takes a task.
    pub(crate) fn refuses(&mut self, demand: &Demand, live: &Live) -> Option<Refused> {
        let answers = self.answers(demand)?;
        let limit = demand.max_replicas;
        let is_limited = |it: &u32| limit > 0 && u64::from(live.on(*it)) >= limit;
        answers.open.iter().all(is_limited).then(|| {
            let mut refused = answers.refused;
            refused[filters::MAX_REPLICAS] = answers.open.len();
            refused
        })
    }

    /// The only nodes that may take a task, where the answers are kept and these are `most` or fewer.
    pub(super) fn open(&mut self, demand: &Demand, most: usize) -> Option<Vec<u32>> {
        let answers = self.answers(demand)?;
        (answers.open.len() <= most).then(|| answers.open.iter().copied().collect())
    }

    /// The answers as they are now, where they are kept.
    fn answers(&mut self, demand: &Demand) -> Option<Arc<Answers<'a>>> {
        if self.scarce.answers.is_empty() {
            return None;
        }
        let key = demand.fingerprint();
        let known = self.scarce.answers.get(&key).filter(|it| it.demand.asks_the_same(demand))?;
        let changed = &self.scarce.changed[known.seen..];
        if changed.is_empty() {
            return Some(known.clone());
        }
        let mut known = self.scarce.answers.remove(&key)?;
        let nodes = if changed.len() < self.nodes.len() { changed } else { &self.by_name };
        Arc::make_mut(&mut known).ask(nodes, self);
        self.scarce.answers.insert(key, known.clone());
        Some(known)
    }
}

impl Answers<'_> {
    /// Asks these nodes again: no other has changed.
    fn ask(&mut self, nodes: &[u32], state: &State) {
        let demand = &self.demand;
        let filters = Changing::of(demand);
        for &node in nodes {
            let screened =
                if state.is_lost(node) { READY } else { self.screen.said[node as usize] };
            let now = screened.min(filters.refusing(demand, &state.candidate(node, 0)));
            match std::mem::replace(&mut self.said[node as usize], now) {
                before if before == now => continue,
                ADMITTED => _ = self.open.remove(&node),
                before => self.refused[before as usize] -= 1,
            }
            match now {
                ADMITTED => _ = self.open.insert(node),
                _ => self.refused[now as usize] += 1,
            }
        }
        self.seen = state.scarce.changed.len();
    }
}
