//! The event loop of the simulation.

use crate::cluster::Cluster;
use crate::rollout::clock::Timer;
use crate::rollout::dirty::EffectOnTasks;
use crate::rollout::reaper::Reaper;
use crate::rollout::restart::RestartSupervisor;
use crate::rollout::scenario::{Action, Older, Scenario, ScenarioAction};
use crate::rollout::scheduling::SchedulerQueue;
use crate::rollout::state::{Notification, RolloutState};
use crate::rollout::task::{RolloutService, RolloutTask};
use crate::rollout::timeline::{Left, RolloutSummary, Stuck, Timeline};
use crate::rollout::updater::Updater;
use crate::scheduler::TieBreaker;
use rustc_hash::FxHashMap;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// The maximum number of tasks in a simulation. Beyond it, [`Timeline::is_cut`] is set.
pub(crate) const MOST_TASKS: usize = 100_000;
/// The maximum number of events in a simulation.
const MAX_EVENTS: usize = 1_000_000;

/// Simulates a scenario. The result is deterministic.
///
/// If Swarm's order depends on the iteration of a Go map, this uses slot numbers and node names.
/// The orchestrators see that a task has ended before the updater does.
pub fn play(scenario: &Scenario) -> Timeline {
    play_by(scenario, TieBreaker::ByName)
}

/// Like [`play`], but orders slots, services, equally good nodes and concurrent components by
/// `choice`.
pub fn play_by(scenario: &Scenario, choice: TieBreaker) -> Timeline {
    play_on(scenario, &[], choice)
}

/// Like [`play_by`], but some tasks start with an older spec, as after a paused update. The next
/// update of their service replaces them.
pub(crate) fn play_on(scenario: &Scenario, older: &[Older], choice: TieBreaker) -> Timeline {
    let changes_node =
        |it: &ScenarioAction| matches!(it.action, Action::Node(_) | Action::RemoveNode(_));
    // The nodes are copied only if a step changes one.
    let copies = scenario.steps.iter().any(changes_node).then(|| clusters(scenario));
    let clusters = copies.as_deref().unwrap_or(std::slice::from_ref(scenario.cluster));

    let mut run = RolloutRun::new(scenario, RolloutState::new(scenario, older, clusters));
    run.choice = choice;
    run.play();
    run.finish()
}

/// Returns the indexes of the steps in chronological order.
fn order(scenario: &Scenario) -> Vec<usize> {
    let mut order: Vec<usize> = (0..scenario.steps.len()).collect();
    order.sort_by_key(|&it| scenario.steps[it].at);
    order
}

/// Returns the cluster at the start and after each step that changes a node.
pub(super) fn clusters(scenario: &Scenario) -> Vec<Cluster> {
    let mut nodes = scenario.cluster.nodes.clone();
    let cluster =
        |nodes| Cluster { nodes, volumes: scenario.cluster.volumes.clone(), ..Cluster::default() };

    let mut clusters = vec![cluster(nodes.clone())];
    for step in order(scenario) {
        match &scenario.steps[step].action {
            Action::Node(node) => {
                match nodes.iter_mut().find(|it| it.name.value == node.name.value) {
                    Some(it) => *it = (**node).clone(),
                    None => nodes.push((**node).clone()),
                }
            }
            Action::RemoveNode(name) => nodes.retain(|it| it.name.value != *name),
            _ => continue,
        }
        clusters.push(cluster(nodes.clone()));
    }
    clusters
}

/// Returns the tasks that a service has at the end of the simulation.
fn left(tasks: &[RolloutTask], service: &RolloutService) -> Vec<Left> {
    let all = service.places.values().flatten();
    let all = all.map(|&task| (task, &tasks[task as usize]));
    // The ended tasks of a job count too, because they are meant to end.
    let is_left =
        |it: &RolloutTask| it.is_wanted() && (!it.is_over() || service.spec.mode.is_job());
    let left = all.filter(|(_, it)| is_left(it));

    left.map(|(task, it)| Left {
        task,
        place: it.place,
        node: it.node,
        state: it.state,
        desired: it.desired,
        message: it.message.clone(),
        is_current: it.version == service.version,
    })
    .collect()
}

/// One simulation of a [`Scenario`]: the managers' state, and the components that react to it.
///
/// SwarmKit's components run concurrently, and communicate through changes to a shared store. Here, `state` is
/// that store, and each component is a group of methods in its own file: the control API (`control`), the
/// orchestrators (`replicated`, `global` and `job`), the `updater`, the restart supervisor (`restart`), the
/// scheduler (`scheduling`), the constraint enforcer (`enforce`), the task `reaper`, and each node's `agent`.
///
/// For example, a deploy changes the image of `web`. The orchestrator passes its slots to an updater, which
/// creates a new task and stops an old one. The scheduler assigns the new task to a node, whose agent starts
/// it. Once it runs, the updater continues with the next slot.
///
/// The loop in `play_until` delivers changes until no component has work left, and then jumps to the next
/// timer. It ends when no timer is due by the scenario's `until`, or is cut off after too many tasks or events.
/// No container runs: durations and crashes are assumptions of the scenario. One run follows only one of the
/// orders that Swarm can take, which `choice` selects.
pub(super) struct RolloutRun<'a> {
    pub(super) scenario: &'a Scenario<'a>,
    pub(super) state: RolloutState<'a>,
    pub(super) waiting: SchedulerQueue,
    pub(super) restarts: RestartSupervisor,
    /// The updates in progress, by service index.
    pub(super) updaters: BTreeMap<u32, Box<Updater<'a>>>,
    /// The services whose updaters may have work to do.
    pub(super) due: BTreeSet<u32>,
    pub(super) reaper: Reaper,
    /// Caches the [`EffectOnTasks`] of each `(old version, new version)`.
    pub(super) effects: FxHashMap<(u32, u32), EffectOnTasks>,
    /// The number of tasks started so far for each image that has a fault.
    pub(super) fault_counts: FxHashMap<Rc<str>, u64>,
    /// The tasks to replace, if their restart policy allows it.
    pub(super) ended: BTreeSet<u32>,
    /// The services that their orchestrator must reconcile.
    pub(super) changed: BTreeSet<u32>,
    /// Breaks the ties that Swarm breaks randomly.
    pub(super) choice: TieBreaker,
    /// The indexes of the scenario's steps, in chronological order.
    order: Vec<usize>,
    /// Whether the simulation has hit its limit on tasks or events.
    pub(super) is_cut: bool,
}

impl<'a> RolloutRun<'a> {
    /// Prepares a simulation that starts from the state `world`. Ties are broken by name, unless the caller sets
    /// `choice`.
    pub(super) fn new(scenario: &'a Scenario<'a>, world: RolloutState<'a>) -> Self {
        Self {
            scenario,
            state: world,
            waiting: SchedulerQueue::default(),
            restarts: RestartSupervisor::default(),
            updaters: BTreeMap::new(),
            due: BTreeSet::new(),
            reaper: Reaper::default(),
            effects: FxHashMap::default(),
            fault_counts: FxHashMap::default(),
            ended: BTreeSet::new(),
            changed: BTreeSet::new(),
            choice: TieBreaker::ByName,
            order: order(scenario),
            is_cut: false,
        }
    }

    pub(super) fn play(&mut self) {
        self.play_until(&mut |_| false);
    }

    /// Runs until the scenario ends or `is_enough` returns `true`.
    pub(super) fn play_until(&mut self, is_enough: &mut dyn FnMut(&Self) -> bool) {
        // Set a timer for each step, and announce the initial tasks to the components.
        for (rank, &step) in self.order.iter().enumerate() {
            let at = self.scenario.steps[step].at;
            self.state.clock.after(at, Timer::Step { step: rank });
        }
        let tasks = 0..self.state.tasks.len() as u32;
        self.state.changes.extend(tasks.map(Notification::Task));

        let mut due = Vec::new();
        loop {
            self.settle();
            if is_enough(self) {
                break;
            }

            self.state.clock.advance(self.scenario.until, &mut due);
            if due.is_empty() || self.is_cut {
                break;
            }
            for timer in due.drain(..) {
                self.fire(timer);
            }
        }
    }

    fn fire(&mut self, timer: Timer) {
        match timer {
            Timer::Schedule { turn } => self.debounced(turn),
            Timer::Agent { task, turn } => self.finish_agent_step(task, turn),
            Timer::Wake { task, .. } => self.wake(task),
            Timer::RestartDelayOver { task, turn } => self.restart_delay_over(task, turn),
            Timer::OldTaskTimeout { task, turn } => self.old_task_timeout(task, turn),
            Timer::Worker { service, turn, worker } => self.paused(service, turn, worker),
            Timer::Watched { service, turn } => self.watched(service, turn),
            Timer::Step { step } => self.apply_step(self.order[step]),
            Timer::Reap { turn } => self.reap(turn),
        }
    }

    /// Processes changes at the current instant until no component has work left, or until the simulation is cut off
    /// at its limit on tasks or events.
    fn settle(&mut self) {
        loop {
            let had_changes = !self.state.changes.is_empty();
            while let Some(change) = self.state.changes.pop_front() {
                self.observe(change);
            }
            // As in Swarm, changes postpone the next run of the scheduler a little, up to a limit.
            if had_changes {
                self.debounce();
            }

            self.is_cut |= self.state.events.len() > MAX_EVENTS;
            if self.is_cut {
                return;
            }
            // The orchestrators and updaters can cause further changes, which need another round.
            if !self.react() && self.state.changes.is_empty() {
                return;
            }
        }
    }

    /// Runs either the orchestrators or an updater, and returns whether there was any work. They
    /// are concurrent in Swarm, so either can be the first to see that a task has ended.
    fn react(&mut self) -> bool {
        let mut reactions = [Self::orchestrate, Self::run_updaters];
        self.choice.arrange(&mut reactions);
        reactions.into_iter().any(|it| it(self))
    }

    fn run_updaters(&mut self) -> bool {
        while let Some(&service) = self.due.first() {
            if self.proceed(service) {
                return true;
            }
            self.due.remove(&service);
        }
        false
    }

    /// Ends the simulation and returns its record.
    pub(super) fn finish(mut self) -> Timeline {
        // A simulation that was cut off at its limit on tasks or events knows nothing about the time after that.
        let end = if self.is_cut { self.state.clock.now } else { self.scenario.until };
        let indexes = 0..self.state.services.len() as u32;
        let services = indexes.map(|index| self.take_course(index, end)).collect();

        // `settled` is set if this is one of many simulations that each create or update a single service. For speed,
        // those skip copying the node names, unless a global service needs them to name its tasks.
        let world = self.state;
        let nodes =
            if world.settled.is_none() || world.services.iter().any(RolloutService::is_on_nodes) {
                world.nodes.iter().map(|it| it.name.to_owned()).collect()
            } else {
                Vec::new()
            };

        Timeline {
            events: world.events,
            services,
            tasks: world.names,
            starts: world.starts,
            nodes,
            is_cut: self.is_cut,
        }
    }

    /// Returns the summary of the service with this index, once the simulation has ended at the time `end`.
    ///
    /// `service.course` has the counts that were collected along the way. This adds the final state, such as the tasks
    /// that are `left`, those for which the update is `stuck`, and in `last`, the state and image of each task that was
    /// not told to stop.
    fn take_course(&mut self, index: u32, end: u64) -> RolloutSummary {
        let stuck = self.stuck_tasks(index);
        let RolloutState { services, tasks, names, .. } = &mut self.state;
        let service = &mut services[index as usize];
        service.count_time(end);

        let own = service.places.values().flatten().map(|&task| task as usize);
        let wanted = own.filter(|&task| tasks[task].is_wanted());
        RolloutSummary {
            last: wanted.map(|task| (tasks[task].state, names[task].image.clone())).collect(),
            left: left(tasks, service),
            stuck,
            end_running: service.running,
            update: service.status.take(),
            ..std::mem::take(&mut service.course)
        }
    }

    /// Returns the tasks that the updater of a service is still waiting for.
    fn stuck_tasks(&self, service: u32) -> Vec<Stuck> {
        let Some(updater) = self.updaters.get(&service) else { return Vec::new() };
        let stuck = updater.awaited.keys().map(|&task| {
            let record = &self.state.tasks[task as usize];
            let refused = self.state.refusals(task);
            Stuck { task, state: record.state, message: record.message.clone(), refused }
        });
        stuck.collect()
    }
}
