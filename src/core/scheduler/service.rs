//! One service while its tasks are placed, and the list of them in the end.

use crate::cluster::TaskState;
use crate::scheduler::demand::Demand;
use crate::scheduler::existing::Old;
use crate::scheduler::explain::{refused_by, unsuitable};
use crate::scheduler::group::Refused;
use crate::scheduler::schedule::{Fate, Options, Scheduled, Task};
use crate::scheduler::state::{Held, Live, State};
use crate::swarm::spec::{Mode, ServiceSpec};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// A service on its way.
pub(super) struct Service<'a> {
    pub(super) spec: &'a ServiceSpec,
    pub(super) demand: Arc<Demand<'a>>,
    /// What its old tasks were made from, where that is known to be something else.
    pub(super) old_demand: Option<Arc<Demand<'a>>>,
    pub(super) is_deployed: bool,
    pub(super) old: Vec<Old<'a>>,
    pub(super) surplus: BTreeSet<usize>,
    pub(super) live: Live,
    pub(super) failures: BTreeMap<u32, u32>,
    /// Slots that wait, the last first.
    pub(super) slots: Vec<u64>,
    /// Nodes whose task waits.
    pub(super) nodes: Vec<u32>,
    /// New tasks: the slot, what it holds, and how many other nodes were as good.
    pub(super) placed: Vec<(Option<u64>, Held<'a>, u32)>,
    pub(super) refused: Refused,
    pub(super) one_by_one: bool,
    pub(super) beyond: u64,
}

impl<'a> Service<'a> {
    /// One without any task.
    pub(super) fn new(
        spec: &'a ServiceSpec,
        demand: Arc<Demand<'a>>,
        is_deployed: bool,
        options: &'a Options,
    ) -> Self {
        let mut failures = BTreeMap::new();
        for it in options.failures.iter().filter(|it| it.service == spec.name) {
            let count: &mut u32 = failures.entry(it.node as u32).or_default();
            *count = count.saturating_add(it.count);
        }
        Self {
            spec,
            demand,
            old_demand: None,
            is_deployed,
            old: Vec::new(),
            surplus: BTreeSet::new(),
            live: Live::default(),
            failures,
            slots: Vec::new(),
            nodes: Vec::new(),
            placed: Vec::new(),
            refused: Refused::default(),
            one_by_one: false,
            beyond: 0,
        }
    }

    /// How many of its tasks wait.
    pub(super) fn pending(&self) -> usize {
        self.slots.len() + self.nodes.len()
    }

    /// Lists its tasks, old and new.
    #[expect(deprecated, reason = "the text is kept as programs know it")]
    pub(super) fn finish(self, state: &State<'a>) -> Scheduled<'a> {
        let has_slots = matches!(self.spec.mode, Mode::Replicated(_) | Mode::ReplicatedJob(_));
        let mut tasks = Vec::with_capacity(self.old.len() + self.placed.len() + self.pending());
        for (index, old) in self.old.iter().enumerate() {
            let fate = match old {
                _ if self.surplus.contains(&index) => Fate::Removed,
                it if it.live => Fate::Kept,
                it if it.occupies() && it.state <= TaskState::Running => Fate::Leaving,
                _ => Fate::Ended,
            };
            let slot = has_slots.then_some(old.slot);
            tasks.push(Task::of(slot, old.held.as_ref(), Some(old.node), fate));
        }
        for (slot, held, ties) in &self.placed {
            let task = Task::of(*slot, Some(held), Some(held.node), Fate::Placed);
            tasks.push(Task { ties: *ties, ..task });
        }
        for &node in &self.nodes {
            let filter = state.first_refusal(&self.demand, &self.live, node).unwrap_or_default();
            let fate = Fate::Pending(Some(String::from(refused_by(filter)).into()));
            tasks.push(Task::of(None, None, Some(node), fate));
        }
        let waiting = self.slots.iter().rev();
        tasks.extend(waiting.map(|&it| Task::of(Some(it), None, None, Fate::Pending(None))));
        tasks.sort_by_key(|it| (it.slot, it.node));
        Scheduled {
            name: &self.spec.name,
            spec: self.spec,
            message: (!self.slots.is_empty()).then(|| unsuitable(&self.refused).into()),
            demand: Arc::unwrap_or_clone(self.demand),
            is_deployed: self.is_deployed,
            tasks,
            live: self.live,
            beyond: self.beyond,
        }
    }
}

impl Task {
    fn of(slot: Option<u64>, held: Option<&Held>, node: Option<u32>, fate: Fate) -> Self {
        let names = held.and_then(|it| it.own.as_deref()).map_or(&[][..], |it| &it.names);
        let resources = names.iter().map(|it| (it.kind.to_owned(), it.name.to_owned())).collect();
        Self { slot, node, fate, ties: 0, resources }
    }
}
