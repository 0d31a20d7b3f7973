//! A swarm in which one service at a time is updated, each time from the same start. Services that have
//! all their tasks do not change during an update. They are read once, and every update uses them.

use crate::cluster::{Availability, Cluster};
use crate::rollout::container::Containers;
use crate::rollout::crash_loop::CrashLoop;
use crate::rollout::queues::Queues;
use crate::rollout::replicated::is_lost;
use crate::rollout::rivals::Rivals;
use crate::rollout::run::Run;
use crate::rollout::scenario::{Action, Scenario, Step, horizon};
use crate::rollout::timeline::Timeline;
use crate::rollout::world::World;
use crate::scheduler::{Choice, Demand, Fate, Held, Live, NetworkDrivers, Schedule, State};
use crate::swarm::spec::{Mode, ServiceSpec};
use rustc_hash::FxHashSet;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// So many services that lack tasks are all played beside each update.
const FEW: usize = 8;

/// Services whose tasks run as a schedule says.
#[derive(Debug)]
pub struct Settled<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) networks: &'a NetworkDrivers,
    /// The nodes with all tasks on them.
    pub(super) state: State<'a>,
    pub(super) services: Vec<Beside<'a>>,
    places: BTreeMap<&'a str, usize>,
    /// Services that something may happen to while another is updated.
    restless: BTreeSet<usize>,
    /// Those that do nothing but wait for room, where there are many.
    queues: Queues<'a>,
    /// How many lots are drawn for the slots of the services before each one, the restless aside.
    drawn: Vec<usize>,
    pub(super) rivals: Rivals,
}

/// A service and its running tasks.
#[derive(Debug)]
pub(super) struct Beside<'a> {
    pub(super) spec: &'a ServiceSpec,
    pub(super) demand: Arc<Demand<'a>>,
    pub(super) live: Live,
    /// The slots of the tasks, and what each has taken of its node.
    pub(super) tasks: Vec<(u64, Held<'a>)>,
}

/// A service that is played, and how many lots are drawn for those before it that are not.
pub(super) struct Played {
    pub(super) service: usize,
    pub(super) drawn: usize,
}

impl<'a> Settled<'a> {
    /// The cluster is the one of the schedule.
    pub fn new(
        cluster: &'a Cluster,
        schedule: &'a Schedule<'a>,
        networks: &'a NetworkDrivers,
    ) -> Self {
        let mut settled = Self {
            cluster,
            networks,
            state: schedule.state.emptied(cluster),
            services: Vec::new(),
            places: BTreeMap::new(),
            restless: BTreeSet::new(),
            queues: Queues::default(),
            drawn: vec![0],
            rivals: Rivals::default(),
        };
        for (index, it) in schedule.services.iter().enumerate() {
            let demand = Arc::new(Demand::of(it.spec, networks));
            settled.state.prepare(&demand);
            let mut live = Live::default();
            let running = it.tasks.iter().filter(|it| matches!(it.fate, Fate::Kept | Fate::Placed));
            let running = running.filter_map(|it| Some((it.slot.unwrap_or_default(), it.node?)));
            let tasks: Vec<_> = running
                .map(|(slot, node)| (slot, settled.state.put(node, &demand, Some(&mut live))))
                .collect();
            let beside = Beside { spec: it.spec, demand, live, tasks };
            let slots = beside.slots(cluster);
            // The tasks of a job do not end while others are played, and those that ended are not missing.
            let may_end = it.spec.mode.is_job() || it.tasks.iter().any(|it| it.fate == Fate::Ended);
            if slots.is_none() && (!may_end || it.pending() > 0) {
                settled.restless.insert(index);
            }
            let drawn = settled.drawn[index] + slots.unwrap_or_default().saturating_sub(1);
            settled.drawn.push(drawn);
            settled.places.entry(it.name).or_insert(index);
            settled.rivals.add(index as u32, it.spec);
            settled.services.push(beside);
        }
        settled.state.sort_by_tasks();
        for &it in &settled.restless {
            settled.state.remember(&settled.services[it].demand);
        }
        if settled.restless.len() > FEW {
            let mut restless = std::mem::take(&mut settled.restless);
            restless.retain(|&it| !settled.queue(it, schedule.services[it].pending()));
            settled.restless = restless;
        }
        settled
    }

    /// Queues a service if its `waiting` tasks may go to any node, and none has room; says whether it did.
    fn queue(&mut self, index: usize, waiting: usize) -> bool {
        let Beside { spec, demand, live, tasks } = &self.services[index];
        if waiting == 0 || matches!(spec.mode, Mode::Global(_) | Mode::GlobalJob(_)) {
            return false;
        }
        let replicas = (tasks.len() + waiting) as u64;
        let waits = self.state.refuses(demand, live).is_some();
        if waits {
            self.queues.add(index, demand.clone(), waiting, replicas);
        }
        waits
    }

    /// Gives one service another spec; the others and all nodes stay as they are.
    ///
    /// The time to look at is long enough for an update that goes well.
    pub fn update(&self, spec: &ServiceSpec, containers: Containers, choice: Choice) -> Timeline {
        self.play(spec, Action::Update(&spec.name, spec), containers, choice, |run| {
            run.play();
        })
    }

    /// The same where the new version crashes and no other does. It ends as soon as it is known how the
    /// update ends, how many old tasks are left, and how few tasks run at worst.
    pub(crate) fn crash(
        &self,
        spec: &ServiceSpec,
        containers: Containers,
        choice: Choice,
    ) -> Timeline {
        self.play(spec, Action::Update(&spec.name, spec), containers, choice, |run| {
            let mut own = run.world.service(&spec.name).map(CrashLoop::new);
            run.play_until(&mut |run| own.as_mut().is_some_and(|it| it.has_begun(run)));
        })
    }

    /// Creates one of the services in a swarm that runs only the others.
    pub(crate) fn create(&self, spec: &ServiceSpec, containers: Containers) -> Timeline {
        self.play(spec, Action::Create(spec), containers, Choice::ByName, |run| {
            run.play();
        })
    }

    /// The timeline of one action on a service; empty where there is no such service.
    fn play(
        &self,
        spec: &ServiceSpec,
        action: Action,
        containers: Containers,
        choice: Choice,
        go: impl FnOnce(&mut Run),
    ) -> Timeline {
        let Some(&own) = self.places.get(spec.name.as_str()) else { return Timeline::default() };
        let scenario = Scenario {
            cluster: self.cluster,
            services: Vec::new(),
            tasks: Vec::new(),
            others: Vec::new(),
            networks: self.networks,
            until: horizon(spec, self.services[own].tasks.len() as u64, &containers),
            containers,
            steps: vec![Step { at: 0, action }],
        };
        let mut run = Run::new(&scenario, World::beside(&scenario, self, own, &choice));
        run.choice = choice;
        go(&mut run);
        run.finish()
    }

    /// The services to be played when one is updated, and how many lots are drawn after them.
    pub(super) fn played(&self, own: usize, choice: &Choice) -> (Vec<Played>, usize) {
        let mut all = self.queues.served(own, self, choice);
        all.extend(self.restless.iter().chain([&own]));
        all.sort_unstable();
        all.dedup();
        let mut done = 0;
        let mut played = Vec::new();
        for service in all {
            played.push(Played { service, drawn: self.drawn[service] - done });
            done = self.drawn[service + 1];
        }
        (played, self.drawn[self.services.len()] - done)
    }
}

impl Beside<'_> {
    /// How many slots there are, where each has its one task and none is missing: then nothing is done
    /// for the service.
    fn slots(&self, cluster: &Cluster) -> Option<usize> {
        match &self.spec.mode {
            Mode::Replicated(it) => {
                let slots: FxHashSet<u64> = self.tasks.iter().map(|it| it.0).collect();
                let is_full = slots.len() == self.tasks.len()
                    && slots.len() as u64 == it.replicas.unwrap_or(1);
                is_full.then_some(slots.len())
            }
            Mode::Global(_) => self.nodes(cluster),
            Mode::ReplicatedJob(_) | Mode::GlobalJob(_) => None,
        }
    }

    /// The same of a service that has a task on each node.
    fn nodes(&self, cluster: &Cluster) -> Option<usize> {
        let mut slots = 0;
        for (node, at) in cluster.nodes.iter().zip(0..) {
            let (facts, tasks) = (node.facts(), self.live.on(at));
            let is_lost = is_lost(Some(node));
            let is_allowed =
                !is_lost && self.demand.constraints.iter().all(|it| it.matches(&facts));
            let is_paused = node.availability.value == Availability::Pause;
            match (is_allowed, is_paused, tasks) {
                (false, _, 0) | (true, true, _) => {}
                (true, false, 1) => slots += 1,
                _ => return None,
            }
        }
        Some(slots)
    }
}
