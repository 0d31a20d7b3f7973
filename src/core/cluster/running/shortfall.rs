//! Compares the number of running tasks of a service with the number that it should have.

use std::ptr;

use crate::cluster::running::activity::NO_NODE;
use crate::cluster::running::task::most_common_error;
use crate::cluster::running::{DeployedState, RunningService, RunningTask, VersionState};
use crate::cluster::{Availability, Cluster, Node, TaskState};
use crate::swarm::lifetime::{Lifetime, has_health_check};
use crate::swarm::spec::{Mode, ServiceSpec};
use crate::value::constraint;

/// The error shown for a server that exits with 0 and is restarted. Swarm itself records none.
const EXITED: &str = "exited with 0, for example after a failed health check";

/// A service that runs fewer tasks than it should.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Shortfall {
    /// Slots, or nodes of a global service, with a running task of any version.
    pub running: u64,
    /// The desired number of tasks. It is 0 for a global service that matches no node.
    pub desired: u64,
    /// Swarm's reason. `None` if the missing tasks are only starting.
    pub error: Option<String>,
    /// Whether all missing tasks are waiting for a node.
    pub is_pending: bool,
    /// Whether a task of a server has exited with 0, and the restart policy does not replace it.
    pub has_ended: bool,
    /// Whether a task has failed, and the restart policy allows no further attempt. A deploy does not start one either.
    pub is_given_up: bool,
}

impl RunningService {
    /// Returns how many tasks are missing and why, or `None` if all run or the tasks are unknown.
    ///
    /// A task that completed counts as running if the restart policy does not replace it, unless it is
    /// that of a server. A job falls short only if its last run cannot finish. With `cluster`, a global
    /// service also falls short on the nodes on which Swarm has stopped restarting it.
    #[doc(hidden)]
    pub fn shortfall(&self, cluster: Option<&Cluster>) -> Option<Shortfall> {
        self.shortfall_among(cluster, cluster.and_then(|it| it.running.as_deref()))
    }

    /// Returns why the service has fewer working tasks than it should, or `None` if it has enough or that is
    /// unknown.
    ///
    /// Unlike [`Self::shortfall`], it takes the other services of the `swarm`. They show whether this one has
    /// callers, and so whether a task that exited with 0 should have kept running.
    ///
    /// A global service has no `replicas`, so its desired number is counted from its tasks. `cluster` has the
    /// nodes, if they are known, and shows where such a task still belongs.
    #[doc(hidden)]
    pub fn shortfall_among(
        &self,
        cluster: Option<&Cluster>,
        swarm: Option<&DeployedState>,
    ) -> Option<Shortfall> {
        let versions = self.versions();
        let mut tasks_by_slot = versions.by_slot(&self.tasks.as_ref()?.all);

        let desired = match &self.spec.mode {
            // Swarm has not created the first task yet. For a global service, having no task can instead mean that no
            // node matches, which is reported below.
            Mode::Replicated(_) | Mode::GlobalJob(_) if tasks_by_slot.is_empty() => return None,
            Mode::Replicated(mode) => mode.replicas.unwrap_or(1),
            Mode::ReplicatedJob(mode) => {
                mode.total_completions.or(mode.max_concurrent).unwrap_or(1)
            }
            Mode::Global(_) | Mode::GlobalJob(_) => {
                // One task is desired on each node where it has completed or still belongs.
                tasks_by_slot.retain(|(_, node), tasks| {
                    versions.state_of_tasks(tasks) == VersionState::Completed
                        || self.belongs_on(node, tasks, cluster)
                });

                if tasks_by_slot.is_empty() {
                    return Some(self.without_any_task(cluster));
                }
                tasks_by_slot.len() as u64
            }
        };

        self.shortfall_of_slots(tasks_by_slot.into_values().collect(), desired, swarm)
    }

    /// Returns why fewer than `desired` of the `slots` have a working task, or `None` if enough do. For a service
    /// at 1/3 replicas, that might be a failed pull, or the lack of a suitable node.
    ///
    /// Each slot lists its tasks, including the ended ones. The other services of the `swarm` help to tell whether this
    /// one is a server, which should keep running.
    fn shortfall_of_slots(
        &self,
        slots: Vec<Vec<&RunningTask>>,
        desired: u64,
        swarm: Option<&DeployedState>,
    ) -> Option<Shortfall> {
        let versions = self.versions();
        let has_state = |tasks: &[&RunningTask], state| versions.state_of_tasks(tasks) == state;

        // An exit with 0 is a success for a migration, so its slot counts as filled. But a server that exits with 0 is
        // down for good if its restart policy starts no successor, as with `condition: on-failure`.
        let swarm_specs = swarm.iter().flat_map(|it| it.services.values()).map(|it| &it.spec);
        let has_ended = self.may_complete()
            && slots.iter().any(|tasks| has_state(tasks, VersionState::Completed))
            && Lifetime::of_spec(&self.spec, swarm_specs) == Lifetime::Server;
        let is_filled = |tasks: &Vec<&RunningTask>| match versions.state_of_tasks(tasks) {
            VersionState::Serves => true,
            VersionState::Completed => !has_ended,
            _ => false,
        };

        let (filled, missing): (Vec<_>, Vec<_>) = slots.into_iter().partition(is_filled);
        let running = filled.len() as u64;
        let error = self.error_of_empty_slots(&missing);
        // A job without errors may just not have finished yet.
        let is_healthy_job = self.spec.mode.is_job() && error.is_none();
        if running >= desired || is_healthy_job {
            return None;
        }

        let waits = |task: &&RunningTask| task.is_wanted() && task.state == TaskState::Pending;
        // The shortfall is *pending* if each slot without a working task has one that waits for a node.
        let is_pending = !missing.is_empty() && missing.iter().all(|it| it.iter().any(waits));
        // Swarm records no error for an exit with 0, so `why_ended` supplies the explanation.
        let error = if has_ended { Some(self.why_ended()) } else { error };
        // With `condition: none`, or after `max_attempts`, Swarm gives up: the failed slot has no task that is meant to
        // run.
        let mut failed = missing.iter().filter(|it| has_state(it, VersionState::Failed));
        let is_given_up =
            self.limits_attempts() && failed.any(|tasks| tasks.iter().all(|it| !it.is_desired()));

        Some(Shortfall { running, desired, error, is_pending, has_ended, is_given_up })
    }

    /// Returns the most common reason why these slots have no working task, or `None` if nothing has gone wrong.
    fn error_of_empty_slots<'a>(&'a self, slots: &[Vec<&'a RunningTask>]) -> Option<String> {
        // Errors from before a slot last served don't explain why it is empty now.
        let recent_tasks: Vec<_> =
            slots.iter().map(|tasks| self.since_last_served(tasks)).collect();
        let error = most_common_error(recent_tasks.iter().flat_map(|tasks| explaining(tasks)));

        // A server that keeps exiting with 0 leaves no error message.
        error.or_else(|| {
            let versions = self.versions();
            let keeps_exiting =
                recent_tasks.iter().any(|it| versions.state_of_tasks(it) == VersionState::Failed)
                    && Lifetime::of_spec(&self.spec, []) == Lifetime::Server;
            keeps_exiting.then(|| EXITED.to_owned())
        })
    }

    /// Returns the tasks of an empty slot that can tell why it is empty. Neither the failures of another version can,
    /// nor those from which the slot has since recovered.
    fn since_last_served<'a>(&'a self, slot: &[&'a RunningTask]) -> Vec<&'a RunningTask> {
        let versions = self.versions();
        let is_own = |task: &&'a RunningTask| versions.is_task_of(task, &self.spec.task_template);

        let last_served = versions.results(slot).rfind(|it| it.was_stopped());
        let start = last_served.and_then(|task| slot.iter().position(|it| ptr::eq(*it, task)));
        // A task that waits for a node blocks its slot, whatever its version.
        slot[start.unwrap_or(0)..]
            .iter()
            .copied()
            .filter(|it| is_own(it) || it.lacks_node())
            .collect()
    }

    /// Returns the shortfall of a global service that has no task.
    fn without_any_task(&self, cluster: Option<&Cluster>) -> Shortfall {
        let has_node = cluster.is_some_and(|it| matching_nodes(&self.spec, it) > 0);
        let error = (!has_node).then(|| NO_NODE.to_owned());
        Shortfall { error, ..Shortfall::default() }
    }

    /// Whether Swarm stops replacing tasks that fail. Each deploy gives a job new attempts.
    pub(crate) fn limits_attempts(&self) -> bool {
        let Some(policy) = &self.spec.task_template.restart_policy else { return false };
        !self.spec.mode.is_job() && (policy.condition == "none" || policy.max_attempts > Some(0))
    }

    /// Returns the error to show for a completed task of a server. Swarm itself records none.
    fn why_ended(&self) -> String {
        let check = if has_health_check(&self.spec) { "a failed health check or " } else { "" };
        let policy = self.spec.task_template.restart_policy.as_ref();
        let condition = policy.map_or("", |it| it.condition.as_str());
        format!(
            "exited with 0, as after {check}a signal to stop, and `condition: {condition}` starts no other task"
        )
    }

    /// Whether a global service should have a task on the node with this id.
    fn belongs_on(&self, node: &str, tasks: &[&RunningTask], cluster: Option<&Cluster>) -> bool {
        if tasks.iter().any(|it| it.is_desired()) {
            return true;
        }
        let Some(cluster) = cluster else {
            return tasks
                .iter()
                .all(|it| matches!(it.state, TaskState::Failed | TaskState::Rejected));
        };
        let node = cluster.nodes.iter().find(|it| it.id.value == node);
        node.is_some_and(|it| takes_global_task(it, constraints(&self.spec)))
    }
}

/// Returns the tasks whose errors explain an empty slot. The error of a waiting task is more recent than
/// those of the tasks that ended before it.
fn explaining<'a>(tasks: &[&'a RunningTask]) -> Vec<&'a RunningTask> {
    let is_current = |task: &&RunningTask| task.is_desired() && task.error().explains_absence();
    let current: Vec<_> = tasks.iter().copied().filter(is_current).collect();
    if current.is_empty() { tasks.to_vec() } else { current }
}

/// Returns the placement constraints of a service.
pub(crate) fn constraints(spec: &ServiceSpec) -> &[String] {
    spec.task_template.placement.as_ref().map_or(&[], |it| &it.constraints)
}

/// Returns the number of nodes on which Swarm starts a task of a global service.
pub(crate) fn matching_nodes(spec: &ServiceSpec, cluster: &Cluster) -> usize {
    cluster.nodes.iter().filter(|it| takes_global_task(it, constraints(spec))).count()
}

/// Whether Swarm starts a task of a global service with these constraints on the node.
pub(crate) fn takes_global_task(node: &Node, constraints: &[String]) -> bool {
    !node.is_lost() && node.availability.value == Availability::Active && matches(node, constraints)
}

/// Whether the node matches all constraints. Swarm ignores them all if one is invalid.
pub(crate) fn matches(node: &Node, constraints: &[String]) -> bool {
    let parsed: Result<Vec<_>, _> = constraints.iter().map(|it| constraint::read(it)).collect();
    let facts = node.facts();
    parsed.unwrap_or_default().iter().all(|it| it.matches(&facts))
}
