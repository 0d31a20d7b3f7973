//! Simulates many single-service updates from the same initial state.
//!
//! A service that has all its tasks does not change while another one is updated. Its reservations
//! are computed once, and it is left out of the event loop.

use crate::cluster::{Availability, Cluster};
use crate::rollout::conflict_index::ConflictIndex;
use crate::rollout::container::Containers;
use crate::rollout::crash_loop::CrashLoop;
use crate::rollout::queues::PendingQueues;
use crate::rollout::replicated::is_lost;
use crate::rollout::run::RolloutRun;
use crate::rollout::scenario::{Action, Scenario, ScenarioAction, horizon};
use crate::rollout::state::RolloutState;
use crate::rollout::timeline::Timeline;
use crate::scheduler::{
    Demand, Live, NetworkDrivers, Schedule, Scheduled, State, TaskAllocation, TaskDisposition,
    TieBreaker,
};
use crate::swarm::spec::{Mode, ServiceSpec};
use rustc_hash::FxHashSet;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The largest number of unsettled services that are all simulated with every update.
const MAX_UNSETTLED: usize = 8;

/// A cluster whose tasks are running as placed by a schedule.
#[derive(Debug)]
pub struct Settled<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) networks: &'a NetworkDrivers,
    /// The scheduler state with all tasks placed.
    pub(super) state: State<'a>,
    pub(super) services: Vec<SettledService<'a>>,
    places: BTreeMap<&'a str, usize>,
    /// The services that may change while another one is updated.
    unsettled: BTreeSet<usize>,
    /// The services that only wait for capacity. Used if there are many unsettled services.
    queues: PendingQueues<'a>,
    /// Prefix sums of the random numbers that shuffling each settled service's slots would consume.
    /// Skipping these numbers keeps random orders the same as in a full simulation.
    skipped_draws: Vec<usize>,
    pub(super) conflicts: ConflictIndex,
}

/// A service and its running tasks.
#[derive(Debug)]
pub(super) struct SettledService<'a> {
    pub(super) spec: &'a ServiceSpec,
    pub(super) demand: Arc<Demand<'a>>,
    pub(super) live: Live,
    /// The slot of each task, and the resources that it holds.
    pub(super) tasks: Vec<(u64, TaskAllocation<'a>)>,
}

/// A simulated service, with the count of random numbers to skip for the omitted services before
/// it.
pub(super) struct SimulatedService {
    pub(super) service: usize,
    pub(super) skipped_draws: usize,
}

impl<'a> Settled<'a> {
    /// Prepares to simulate many single updates in a swarm whose tasks run as `schedule` has placed them. `cluster`
    /// must be the one for which it was computed.
    ///
    /// A service that has all its tasks can't change while another one is updated, so only its reservations are kept.
    /// One that can change, as with pending tasks, is *unsettled*, and is simulated with the updates that may affect
    /// it.
    pub fn new(
        cluster: &'a Cluster,
        schedule: &'a Schedule<'a>,
        networks: &'a NetworkDrivers,
    ) -> Self {
        let mut settled = Self {
            cluster,
            networks,
            state: schedule.state.without_tasks(cluster),
            services: Vec::new(),
            places: BTreeMap::new(),
            unsettled: BTreeSet::new(),
            queues: PendingQueues::default(),
            skipped_draws: vec![0],
            conflicts: ConflictIndex::default(),
        };
        for scheduled in &schedule.services {
            settled.add_service(scheduled);
        }

        // Every simulation clones the state, and so inherits these caches.
        settled.state.sort_by_tasks();
        for &index in &settled.unsettled {
            settled.state.cache_rejections(&settled.services[index].demand);
        }

        // If many services are unsettled, those that fit nowhere move to the queues. They are then
        // simulated only with the updates that may free room for them.
        if settled.unsettled.len() > MAX_UNSETTLED {
            let mut unsettled = std::mem::take(&mut settled.unsettled);
            unsettled.retain(|&it| !settled.queue(it, schedule.services[it].pending()));
            settled.unsettled = unsettled;
        }
        settled
    }

    /// Appends a service and reserves the resources of its running tasks.
    ///
    /// It also decides whether the service is *unsettled*: whether it can change while another one is updated, as
    /// when a pending task takes freed room. Only such services need to be simulated with that update.
    fn add_service(&mut self, scheduled: &Scheduled<'a>) {
        let index = self.services.len();
        let demand = Arc::new(Demand::of(scheduled.spec, self.networks));
        self.state.prepare(&demand);

        let mut live = Live::default();
        let mut tasks = Vec::new();
        for task in scheduled
            .tasks
            .iter()
            .filter(|it| matches!(it.fate, TaskDisposition::Kept | TaskDisposition::Placed))
        {
            let Some(node) = task.node else { continue };
            let held = self.state.put(node, &demand, Some(&mut live));
            tasks.push((task.slot.unwrap_or_default(), held));
        }
        let service = SettledService { spec: scheduled.spec, demand, live, tasks };
        // The number of tasks, if the service has exactly those that it should have. It is `None` for a job.
        let complete_slots = service.slots(self.cluster);
        // Assume that a job, or a service with an ended task, only changes during another service's update if it has a
        // pending task. An ended task may never be replaced, as with `condition: none`.
        let may_end = scheduled.spec.mode.is_job()
            || scheduled.tasks.iter().any(|it| it.fate == TaskDisposition::Ended);
        let is_settled = complete_slots.is_some() || (may_end && scheduled.pending() == 0);
        if !is_settled {
            self.unsettled.insert(index);
        }

        // In a full simulation with random ties, this service's slots would be shuffled, which draws one random number
        // less than there are slots. A simulation that leaves the service out must skip those numbers, to break later
        // ties alike. `skipped_draws` has their running total.
        let draws = complete_slots.unwrap_or_default().saturating_sub(1);
        self.skipped_draws.push(self.skipped_draws[index] + draws);
        self.places.entry(scheduled.name).or_insert(index);
        self.conflicts.add(index as u32, scheduled.spec);
        self.services.push(service);
    }

    /// Queues a service if its `waiting` tasks are not bound to nodes and fit nowhere. Returns
    /// whether it was queued.
    fn queue(&mut self, index: usize, waiting: usize) -> bool {
        let SettledService { spec, demand, live, tasks } = &self.services[index];
        if waiting == 0 || spec.mode.is_per_node() {
            return false;
        }

        let replicas = (tasks.len() + waiting) as u64;
        let waits = self.state.rejection_counts(demand, live).is_some();
        if waits {
            self.queues.add(index, demand.clone(), waiting, replicas);
        }
        waits
    }

    /// Simulates updating one service to `spec`, while the other services and the nodes stay
    /// unchanged.
    ///
    /// The simulation lasts long enough for a successful update.
    pub fn update(
        &self,
        spec: &ServiceSpec,
        containers: Containers,
        choice: TieBreaker,
    ) -> Timeline {
        self.play(spec, Action::Update(&spec.name, spec), containers, choice, |run| {
            run.play();
        })
    }

    /// Like [`Self::update`], for the case that only the new version crashes. Stops as soon as the
    /// outcome, the surviving old tasks and the minimum number of running tasks are known.
    pub(crate) fn crash(
        &self,
        spec: &ServiceSpec,
        containers: Containers,
        choice: TieBreaker,
    ) -> Timeline {
        self.play(spec, Action::Update(&spec.name, spec), containers, choice, |run| {
            let mut own = run.state.service(&spec.name).map(CrashLoop::new);
            run.play_until(&mut |run| own.as_mut().is_some_and(|it| it.is_outcome_final(run)));
        })
    }

    /// Simulates creating one of the services while all others are already running.
    pub(crate) fn create(&self, spec: &ServiceSpec, containers: Containers) -> Timeline {
        self.play(spec, Action::Create(spec), containers, TieBreaker::ByName, |run| {
            run.play();
        })
    }

    /// Simulates one action on a service. Returns an empty timeline if the service does not exist.
    ///
    /// `run_loop` runs the event loop, so the caller decides when to stop.
    ///
    /// The action creates or updates the service that has the name of `spec`. `containers` has the assumed start
    /// times and crashes, and `choice` breaks the ties that Swarm breaks randomly.
    fn play(
        &self,
        spec: &ServiceSpec,
        action: Action,
        containers: Containers,
        choice: TieBreaker,
        run_loop: impl FnOnce(&mut RolloutRun),
    ) -> Timeline {
        let Some(&service_index) = self.places.get(spec.name.as_str()) else {
            return Timeline::default();
        };
        // The scenario lists no services or tasks, because `from_settled` takes them from `self`.
        let scenario = Scenario {
            cluster: self.cluster,
            services: Vec::new(),
            tasks: Vec::new(),
            others: Vec::new(),
            networks: self.networks,
            until: horizon(spec, self.services[service_index].tasks.len() as u64, &containers),
            containers,
            steps: vec![ScenarioAction { at: 0, action }],
        };

        let mut run = RolloutRun::new(
            &scenario,
            RolloutState::from_settled(&scenario, self, service_index, &choice),
        );
        run.choice = choice;
        run_loop(&mut run);
        run.finish()
    }

    /// Selects the services that must be simulated for an update of the one with the index `own`: that service, those
    /// in `unsettled`, and those in `queues` whose pending tasks may take the room that it frees.
    ///
    /// The others are left out for speed. To break ties as a full simulation would, the random numbers that they
    /// would draw are skipped. Each selected service has the count to skip before it, and the second result is the
    /// count after the last one.
    pub(super) fn simulated(
        &self,
        own: usize,
        choice: &TieBreaker,
    ) -> (Vec<SimulatedService>, usize) {
        let mut all = self.queues.contenders(own, self, choice);
        all.extend(self.unsettled.iter().chain([&own]));
        all.sort_unstable();
        all.dedup();

        // `skipped_draws[index]` is the total for all services before that index.
        let mut counted = 0;
        let mut simulated = Vec::new();
        for service in all {
            simulated.push(SimulatedService {
                service,
                skipped_draws: self.skipped_draws[service] - counted,
            });
            counted = self.skipped_draws[service + 1];
        }
        (simulated, self.skipped_draws[self.services.len()] - counted)
    }
}

impl SettledService<'_> {
    /// Returns the number of slots if each has exactly one task and none is missing, which means
    /// that the orchestrator has nothing to do.
    fn slots(&self, cluster: &Cluster) -> Option<usize> {
        match &self.spec.mode {
            Mode::Replicated(mode) => {
                let slots: FxHashSet<u64> = self.tasks.iter().map(|(slot, _)| *slot).collect();
                let is_full = slots.len() == self.tasks.len()
                    && slots.len() as u64 == mode.replicas.unwrap_or(1);
                is_full.then_some(slots.len())
            }
            Mode::Global(_) => self.nodes(cluster),
            Mode::ReplicatedJob(_) | Mode::GlobalJob(_) => None,
        }
    }

    /// Returns the number of eligible nodes of a global service, if each has exactly one task, so that the
    /// orchestrator has nothing to do. Returns `None` if a task is missing or must be removed.
    fn nodes(&self, cluster: &Cluster) -> Option<usize> {
        let mut slots = 0;
        for (node, at) in cluster.nodes.iter().zip(0..) {
            let facts = node.facts();
            let tasks = self.live.on(at);
            let is_lost = is_lost(Some(node));
            let is_allowed =
                !is_lost && self.demand.constraints.iter().all(|it| it.matches(&facts));
            let is_paused = node.availability.value == Availability::Pause;

            match (is_allowed, is_paused, tasks) {
                // An unsuitable node must have no task. A paused one keeps what it has, and gets no new or updated
                // task.
                (false, _, 0) | (true, true, _) => {}
                (true, false, 1) => slots += 1,
                _ => return None,
            }
        }
        Some(slots)
    }
}
