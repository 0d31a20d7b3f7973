//! Indexes a timeline by service, to avoid scanning all events for each service.

use crate::cluster::TaskState;
use crate::plan::{Happens, TaskEvent, Track};
use crate::rollout::{Event, RolloutEventKind, RolloutSummary, SlotOrNode, Timeline};
use rustc_hash::FxHashSet;
use std::collections::BTreeMap;

/// A timeline with its events grouped by service name.
pub(super) struct TimelineIndex<'t> {
    pub(super) timeline: &'t Timeline,
    services: BTreeMap<&'t str, ServiceEvents<'t>>,
}

/// The part of a timeline that belongs to one service.
struct ServiceEvents<'t> {
    course: &'t RolloutSummary,
    events: Vec<&'t Event>,
    /// The tasks that ran at the start.
    initially_running: Vec<u32>,
}

impl<'t> TimelineIndex<'t> {
    /// Groups the events of a simulated rollout by service, and notes which tasks of each service ran at its start.
    pub(super) fn new(timeline: &'t Timeline) -> Self {
        let without_events =
            |course| ServiceEvents { course, events: Vec::new(), initially_running: Vec::new() };
        let mut all: Vec<ServiceEvents> = timeline.services.iter().map(without_events).collect();
        for event in &timeline.events {
            if let Some(it) = event.service.and_then(|at| all.get_mut(at as usize)) {
                it.events.push(event);
            }
        }

        // `starts` has the node and state of each initial task. Those are the first entries of `tasks`.
        let starts = (0..).zip(timeline.tasks.iter().zip(&timeline.starts));
        for (task, (name, &(_, state))) in starts {
            if state == TaskState::Running {
                all[name.service as usize].initially_running.push(task);
            }
        }

        // Reversed, so that the first of several services with the same name wins.
        let services = all.into_iter().rev().map(|it| (it.course.service.as_str(), it));
        Self { timeline, services: services.collect() }
    }

    pub(super) fn course(&self, service: &str) -> Option<&'t RolloutSummary> {
        Some(self.services.get(service)?.course)
    }

    /// Converts the simulator's events for a service into the steps that reports show: a task is created, runs, is
    /// asked to stop, has stopped or fails. Other events, such as the assignment to a node, are left out.
    ///
    /// `running` is the initial number of running tasks, and each step records the number after it. `State` and
    /// `Wanted` events have a task's actual or desired state before and after the change.
    pub(super) fn steps(&self, service: &str, running: u64) -> Vec<TaskEvent> {
        let Some(history) = self.services.get(service) else { return Vec::new() };
        let mut steps = Vec::new();
        let mut running_tasks: FxHashSet<u32> = history.initially_running.iter().copied().collect();
        let mut running = running;

        for event in &history.events {
            let Some(id) = event.task else { continue };
            let Some(task) = self.timeline.tasks.get(id as usize) else { continue };
            let what = match &event.what {
                RolloutEventKind::Created(_) => Happens::Made,
                RolloutEventKind::Wanted(_, TaskState::Shutdown | TaskState::Remove) => {
                    Happens::Stops
                }
                RolloutEventKind::State(_, TaskState::Running, ..) => Happens::Runs,
                RolloutEventKind::State(_, TaskState::Failed | TaskState::Rejected, ..) => {
                    Happens::Fails
                }
                RolloutEventKind::State(TaskState::Running, ..) => Happens::Stopped,
                // A deleted task no longer counts as running, even if its container is still
                // stopping.
                RolloutEventKind::Deleted if running_tasks.contains(&id) => Happens::Stopped,
                _ => continue,
            };

            // The set keeps the count right: a task that fails before it has run must not lower it.
            match what {
                Happens::Runs => running += u64::from(running_tasks.insert(id)),
                Happens::Stopped | Happens::Fails => {
                    running = running.saturating_sub(u64::from(running_tasks.remove(&id)));
                }
                Happens::Stops | Happens::Made => {}
            }
            steps.push(TaskEvent { at: event.at, place: task.place, what, running });
        }
        steps
    }

    /// Returns the intervals in which each slot or node of a service had a running task.
    ///
    /// A gap between two intervals is downtime, as with `stop-first`, and an overlap means that two tasks ran at
    /// once, as with `start-first`. Each interval has its start and end in milliseconds, and whether the task is a
    /// new one.
    pub(super) fn tracks(&self, service: &str) -> Vec<Track> {
        let Some(history) = self.services.get(service) else { return Vec::new() };
        let timeline = self.timeline;
        let mut running_since: BTreeMap<u32, u64> =
            history.initially_running.iter().map(|task| (*task, 0)).collect();

        let mut runs: BTreeMap<SlotOrNode, Vec<(u64, u64, bool)>> = BTreeMap::new();
        let mut add_run = |task: u32, from: u64, until: u64| {
            let place = timeline.tasks[task as usize].place;
            // The timeline lists the initial tasks first.
            let is_new = task as usize >= timeline.starts.len();
            runs.entry(place).or_default().push((from, until, is_new));
        };

        for event in &history.events {
            let Some(task) = event.task else { continue };
            // A `State` event has the old state first, and then the new one.
            let starts = matches!(event.what, RolloutEventKind::State(_, TaskState::Running, ..));
            let stops = matches!(
                event.what,
                RolloutEventKind::State(TaskState::Running, ..) | RolloutEventKind::Deleted
            );
            if starts {
                running_since.insert(task, event.at);
            } else if stops && let Some(from) = running_since.remove(&task) {
                add_run(task, from, event.at);
            }
        }

        // The tasks that still run get an interval up to the last event.
        let end = timeline.events.last().map_or(0, |event| event.at);
        for (task, from) in running_since {
            add_run(task, from, end);
        }
        runs.into_iter().map(|(place, runs)| Track { place, runs }).collect()
    }
}
