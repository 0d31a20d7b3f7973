//! Which versions of a service serve, have failed or have completed.
//!
//! The spec of a service says only what was deployed last. After a bad release, its tasks crash while those of an
//! older version still serve, and its previous spec may have crashed too.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::TaskState;
use crate::cluster::running::expectation::{TaskExpectation, always_restarts};
use crate::cluster::running::task::TaskPosition;
use crate::cluster::running::{RunningService, RunningTask};
use crate::image::{self, Kind};
use crate::swarm::lifetime::Lifetime;
use crate::swarm::local_data::local_volumes;
use crate::swarm::spec::{ContainerSpec, Mode, Mount, ServiceSpec, TaskSpec};
use crate::swarm::task_history::history_limit;

/// What the tasks of one version, or of one slot, show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VersionState {
    /// A task runs, and is not merely between two crashes.
    Serves,
    /// The newest task that has ended failed or was rejected, and none serves.
    Failed,
    /// The newest task exited with 0, and needs no successor.
    Completed,
    /// Anything else. Swarm forgets old tasks, so this is no proof that the version works.
    NotKnownToFail,
}

/// The versions of one service. A version is a task template.
#[derive(Clone, Copy, Debug)]
pub struct ServiceVersions<'a> {
    service: &'a RunningService,
    /// All its tasks, the oldest first.
    tasks: &'a [RunningTask],
    expectation: TaskExpectation,
}

impl RunningService {
    /// Returns its versions. If its tasks are unknown, none is known to serve or to have failed.
    #[doc(hidden)]
    pub fn versions(&self) -> ServiceVersions<'_> {
        let tasks = self.tasks.as_ref().map_or(&[][..], |it| &it.all);
        // The expectation is slow to compute, and matters only for a task that has exited with 0 or waits to start.
        let needs_expectation = tasks
            .iter()
            .any(|it| it.state == TaskState::Complete || it.desired == TaskState::Ready);
        let expectation = if needs_expectation {
            TaskExpectation::of_spec(&self.spec)
        } else {
            TaskExpectation::default()
        };

        ServiceVersions { service: self, tasks, expectation }
    }

    /// Whether Swarm starts no successor for a task that exits with 0.
    #[doc(hidden)]
    pub fn may_complete(&self) -> bool {
        !always_restarts(&self.spec)
    }

    /// Whether it is known to have no task that serves, although it is not a program that has done its work.
    #[doc(hidden)]
    pub fn is_down(&self) -> bool {
        let has_no_replicas = |spec: &ServiceSpec| matches!(&spec.mode, Mode::Replicated(it) if it.replicas == Some(0));
        if has_no_replicas(&self.spec) {
            // A service that stays at 0 replicas from one deploy to the next is not meant to run. But a release during
            // the maintenance of a database leaves two such specs too.
            let keeps_data = self.is_database() || local_volumes(&self.spec).next().is_some();
            return keeps_data || !self.previous.as_ref().is_some_and(has_no_replicas);
        }

        let expectation = TaskExpectation::of_spec(&self.spec);
        self.tasks.is_some()
            && self.versions().serving().next().is_none()
            && expectation.lifetime != Lifetime::OneShot
            && !expectation.is_scheduled()
    }

    /// Whether its image is that of a known database.
    #[doc(hidden)]
    pub fn is_database(&self) -> bool {
        is_database_image(&self.spec.task_template.container_spec.image)
    }

    /// Whether some of its tasks have failed and not recovered, or cannot start.
    #[doc(hidden)]
    pub fn is_failing(&self) -> bool {
        let is_stuck = self.shortfall(None).is_some_and(|it| it.desired > 0 && it.error.is_some());
        is_stuck || self.versions().has_failed_slot()
    }
}

impl<'a> ServiceVersions<'a> {
    /// Returns the state of the version in the spec of the service.
    pub fn current(self) -> VersionState {
        self.state(&self.service.spec.task_template)
    }

    /// Returns the state of any version.
    pub fn state(self, version: &TaskSpec) -> VersionState {
        self.state_of_tasks(&self.tasks_of(version))
    }

    /// Returns the tasks of a version, the oldest first.
    ///
    /// New constraints keep the tasks that meet them, but can repair a failure. So a task that has ended counts
    /// only with the same constraints.
    pub fn tasks_of(self, version: &TaskSpec) -> Vec<&'a RunningTask> {
        self.tasks.iter().filter(|it| self.is_task_of(it, version)).collect()
    }

    /// Whether a task is among the [tasks of a version](Self::tasks_of).
    pub(super) fn is_task_of(self, task: &'a RunningTask, version: &TaskSpec) -> bool {
        let own = self.version_of(task);
        is_same_version(own, version)
            && (!self.has_failed(task) || constraints(own) == constraints(version))
    }

    /// Returns the version that a task was created from.
    pub fn version_of(self, task: &'a RunningTask) -> &'a TaskSpec {
        task.template.as_deref().unwrap_or(&self.service.spec.task_template)
    }

    /// Whether a task has ended although it should have kept running, or should have completed.
    pub fn has_failed(self, task: &RunningTask) -> bool {
        // With `condition: on-failure`, a server that exits with 0 after a failed health check gets no successor,
        // but Swarm still rolls its update back.
        let caused_rollback = task.state == TaskState::Complete
            && task.template.is_some()
            && self.expectation.lifetime == Lifetime::Server
            && self.service.update.is_rollback();
        caused_rollback || self.expectation.is_failure(task.state, task.error())
    }

    /// Returns the tasks that serve, or that served until they were replaced, the oldest first.
    pub fn served(self) -> impl DoubleEndedIterator<Item = &'a RunningTask> {
        self.tasks.iter().filter(|it| it.serves() || it.was_stopped())
    }

    /// Whether the current version has failed, and none of the tasks that Swarm remembers ever served with it.
    pub fn has_never_worked(self) -> bool {
        let current = &self.service.spec.task_template;
        self.current() == VersionState::Failed
            && !self.served().any(|it| is_same_version(self.version_of(it), current))
    }

    /// Returns the last failed task of each version that has failed, the newest first.
    pub fn failures(self) -> Vec<&'a RunningTask> {
        let mut last: Vec<&RunningTask> = Vec::new();
        for task in self.tasks.iter().rev().filter(|it| self.has_failed(it)) {
            if last.iter().all(|it| it.template != task.template) {
                last.push(task);
            }
        }

        last.retain(|it| self.state(self.version_of(it)) == VersionState::Failed);
        last
    }

    /// Whether the current version has failed in at least one slot. It may serve in others.
    pub fn has_failed_slot(self) -> bool {
        let current = self.tasks_of(&self.service.spec.task_template);
        self.by_slot(current).values().any(|it| self.state_of_tasks(it) == VersionState::Failed)
    }

    /// Returns the tasks that serve, whatever their version.
    pub fn serving(self) -> impl Iterator<Item = &'a RunningTask> {
        self.tasks.iter().filter(|it| it.serves())
    }

    /// Returns the newest version other than the current one that serves, or else that served until it was replaced.
    pub fn last_good(self) -> Option<&'a TaskSpec> {
        let serving = self.tasks.iter().rev().filter(|it| it.serves());
        let replaced = self.tasks.iter().rev().filter(|it| it.was_stopped());

        let mut checked = vec![&self.service.spec.task_template];
        for version in serving.chain(replaced).map(|it| self.version_of(it)) {
            if !checked.contains(&version) && self.state(version) != VersionState::Failed {
                return Some(version);
            }
            checked.push(version);
            checked.dedup();
        }
        None
    }

    /// Whether the last update went back to a version that had served before the previous one.
    pub fn is_undo(self) -> bool {
        let Some(previous) = &self.service.previous else { return false };
        let is_of = |task, version| is_same_version(self.version_of(task), version);

        let Some(first) = self.tasks.iter().position(|it| is_of(it, &previous.task_template))
        else {
            return false;
        };
        let mut served = self.tasks[..first].iter().filter(|it| it.serves() || it.was_stopped());
        served.any(|it| is_of(it, &self.service.spec.task_template))
    }

    /// Whether a task ran on the node with this id, and the service has run on another node since.
    pub fn has_left(self, node: &str) -> bool {
        let has_ended_there =
            |it: &RunningTask| it.node == node && it.has_started() && !it.is_wanted();
        let Some(first) = self.tasks.iter().position(has_ended_there) else { return false };

        // An older snapshot has no times, so that only a task which runs now is known to be later.
        let mut later = self.tasks[first..].iter().chain(self.serving());
        later.any(|it| it.node != node && it.has_started())
    }

    /// Returns the ids of the nodes on which a version last ran, in any of its slots.
    pub fn nodes_of(self, version: &TaskSpec) -> BTreeSet<&'a str> {
        let mut tasks = self.tasks_of(version);
        tasks.retain(|it| it.serves() || it.was_stopped());

        self.by_slot(tasks).into_values().filter_map(|it| Some(it.last()?.node.as_str())).collect()
    }

    /// Returns the ids of the nodes on which the service runs, or last ran, in any of its slots. Its local data is there.
    pub fn last_nodes(self) -> BTreeSet<&'a str> {
        let slots = self.by_slot(self.served()).into_values();
        let last = slots.filter_map(|tasks| tasks.into_iter().max_by_key(|it| it.serves()));
        last.map(|it| it.node.as_str()).collect()
    }

    /// Returns the oldest task that has served in each slot, if its node can be taken for the one where the data began.
    ///
    /// Once the history of a slot is full, Swarm may have forgotten an earlier stay on today's node, to which the service
    /// has returned. Such a slot counts only if it has just moved, so that its last task is the first on its node.
    pub fn original_tasks(self) -> impl Iterator<Item = &'a RunningTask> {
        let limit = history_limit(&self.service.spec.task_template);
        self.by_slot(self.tasks).into_values().filter_map(move |tasks| {
            let mut served = tasks.iter().copied().filter(|it| it.serves() || it.was_stopped());
            let last = served.clone().max_by_key(|it| it.serves())?;
            let first_on_node = tasks.iter().find(|it| it.node == last.node && it.has_started());
            let has_just_moved = first_on_node.is_none_or(|it| std::ptr::eq(*it, last));
            served.next().filter(|_| tasks.len() < limit || has_just_moved)
        })
    }

    /// Returns the task that failed last, whatever its version.
    pub fn last_failure(self) -> Option<&'a RunningTask> {
        self.tasks.iter().rfind(|it| self.has_failed(it))
    }

    /// Groups tasks by their slot, or by their node in a global mode. Slots that were scaled away are left out.
    pub(super) fn by_slot(
        self,
        tasks: impl IntoIterator<Item = &'a RunningTask>,
    ) -> BTreeMap<TaskPosition<'a>, Vec<&'a RunningTask>> {
        let is_replicated_job = matches!(self.service.spec.mode, Mode::ReplicatedJob(_));

        let mut slots: BTreeMap<TaskPosition, Vec<&RunningTask>> = BTreeMap::new();
        for task in tasks.into_iter().filter(|it| it.desired != TaskState::Remove) {
            // The API omits slot 0, the first slot of a job.
            let position = if is_replicated_job { (task.slot, "") } else { task.position() };
            slots.entry(position).or_default().push(task);
        }
        slots
    }

    /// Returns those of the `tasks` that have served, completed or failed.
    pub(super) fn results<'t>(
        self,
        tasks: &[&'t RunningTask],
    ) -> impl DoubleEndedIterator<Item = &'t RunningTask> {
        // A restart of the manager can replace the waiting task of a scheduled script, which is no run of it.
        let is_waiting = self.expectation.is_scheduled()
            && tasks.iter().any(|it| it.desired == TaskState::Ready);
        tasks.iter().copied().filter(move |it| {
            it.state == TaskState::Complete
                || self.has_failed(it)
                || (it.was_stopped() && !is_waiting)
        })
    }

    /// Says whether the `tasks` of one version, or of one slot, show that it serves, has failed or has completed. They
    /// are sorted from the oldest to the newest.
    pub(super) fn state_of_tasks(self, tasks: &[&RunningTask]) -> VersionState {
        if tasks.iter().any(|it| it.serves()) {
            return VersionState::Serves;
        }

        // Nothing serves, so the newest task with a result decides: one that completed, failed or was stopped.
        let Some(newest) = self.results(tasks).next_back() else {
            return VersionState::NotKnownToFail;
        };

        // An exit with 0 is no completion if Swarm wants another task to run. The exception is a script that a long
        // restart delay schedules, whose successor only waits for the next run.
        let has_successor =
            !self.expectation.is_scheduled() && tasks.iter().any(|it| it.is_wanted());
        if self.has_failed(newest) {
            VersionState::Failed
        } else if newest.state == TaskState::Complete && !has_successor {
            VersionState::Completed
        } else {
            VersionState::NotKnownToFail
        }
    }
}

/// Whether two templates run the same program in the same way. Neither a new placement nor a forced update makes
/// a new version.
pub(crate) fn is_same_version(one: &TaskSpec, other: &TaskSpec) -> bool {
    is_same_container(&one.container_spec, &other.container_spec)
        && one.resources == other.resources
        && one.restart_policy == other.restart_policy
        && one.networks == other.networks
        && one.log_driver == other.log_driver
}

fn is_same_container(one: &ContainerSpec, other: &ContainerSpec) -> bool {
    let sorted = |it: &ContainerSpec| ContainerSpec { mounts: sorted_mounts(it), ..it.clone() };
    if one.mounts == other.mounts { one == other } else { sorted(one) == sorted(other) }
}

/// Returns the mounts in the order that every `docker service update` gives them.
pub(crate) fn sorted_mounts(container: &ContainerSpec) -> Vec<Mount> {
    let mut mounts = container.mounts.clone();
    mounts.sort_by(|a, b| (&a.source, &a.target).cmp(&(&b.source, &b.target)));
    mounts
}

fn constraints(version: &TaskSpec) -> &[String] {
    version.placement.as_ref().map_or(&[], |it| &it.constraints)
}

pub(super) fn is_database_image(name: &str) -> bool {
    image::recognize_image(name).is_some_and(|it| it.product.kind == Kind::Database)
}
