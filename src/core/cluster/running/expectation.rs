//! The definition of a failed, a completed and a recovered task, shared by `watch`, `diff` and `unused`.
//!
//! All times are in milliseconds.

use crate::cluster::{TaskError, TaskState};
use crate::swarm::lifetime::{Lifetime, has_health_check};
use crate::swarm::spec::ServiceSpec;

/// A restart delay of at least this length is a schedule, as in `restart_policy: {delay: 1h}` for a backup.
const MIN_SCHEDULE: u64 = 30_000;

/// A worker that exits with 0 sooner after its creation has done no work. This includes the default restart delay.
const MIN_WORK: u64 = 15_000;

/// A task that fails within this time has failed during its startup.
pub(crate) const STARTUP: u64 = 60_000;

/// A task that ran for longer than this before it failed is not in a crash loop.
const MAX_CRASH_LIFE: u64 = 10 * 60_000;

/// The minimum time by which a task must outlive those before it. This covers the default restart delay.
const RECOVERY_MARGIN: u64 = 10_000;

/// The difference between the clocks of a node and a manager that is tolerated.
const CLOCK_SKEW: u64 = 5_000;

/// How the tasks of a service are expected to end.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct TaskExpectation {
    pub(crate) lifetime: Lifetime,
    /// Whether Swarm also replaces a task that exits with 0.
    pub(crate) always_restarts: bool,
    /// The configured restart delay, or 0.
    pub(crate) restart_delay: u64,
    /// Whether no client waits for an answer from the program, so that a restart now and then does no harm.
    pub(crate) is_worker: bool,
}

/// A task that has ended and has a successor in its slot.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ReplacedTask<'a> {
    pub(crate) state: TaskState,
    pub(crate) error: TaskError<&'a str>,
    /// The time from its creation until its node reported its end.
    pub(crate) life: u64,
    /// The time from its creation to that of its successor.
    pub(crate) replaced_after: u64,
}

impl TaskExpectation {
    pub(crate) fn of_spec(spec: &ServiceSpec) -> Self {
        Self::with_lifetime(spec, Lifetime::of_spec(spec, []))
    }

    /// Like [`Self::of_spec`], if the callers of the service tell more about its lifetime.
    pub(crate) fn with_lifetime(spec: &ServiceSpec, lifetime: Lifetime) -> Self {
        Self {
            lifetime,
            always_restarts: always_restarts(spec),
            restart_delay: restart_delay(spec),
            is_worker: is_worker(spec, lifetime),
        }
    }

    /// Whether the restart policy runs a script at intervals.
    pub(crate) fn is_scheduled(self) -> bool {
        self.always_restarts
            && self.lifetime != Lifetime::Server
            && self.restart_delay >= MIN_SCHEDULE
    }

    /// Whether a task that exits with 0 needs no immediate successor.
    pub(crate) fn allows_completion(self) -> bool {
        !self.always_restarts || self.is_scheduled()
    }

    /// Whether a task in this state, and with this error, has failed.
    pub(crate) fn is_failure(self, state: TaskState, error: TaskError<&str>) -> bool {
        is_crash(state, error) || (state == TaskState::Complete && !self.allows_completion())
    }

    /// Whether a worker exited with 0 after doing some work, and relies on Swarm to start it again. Many do so to free
    /// their memory. `life` is the time from the creation of the task to its end.
    pub(crate) fn was_recycled(self, state: TaskState, life: u64) -> bool {
        self.is_worker
            && state == TaskState::Complete
            && !self.allows_completion()
            && life.saturating_sub(self.restart_delay) >= MIN_WORK
    }

    /// Whether a task that seems to have failed really worked until it [was recycled](Self::was_recycled), or until
    /// something like a reboot of its node ended it. Its end then says nothing about its version.
    pub(crate) fn was_interrupted(self, task: ReplacedTask) -> bool {
        // A rejected task never ran, and an unhealthy one did not work.
        let is_candidate = self.is_failure(task.state, task.error)
            && task.state != TaskState::Rejected
            && !task.error.is_unhealthy();
        // A job or a scheduled script has only worked if it ends well, however long it ran.
        let must_complete = self.lifetime == Lifetime::OneShot || self.is_scheduled();
        if !is_candidate || must_complete {
            return false;
        }
        // Many workers exit with 0 after some work to free their memory, and rely on Swarm to start them again.
        if self.was_recycled(task.state, task.life) {
            return true;
        }

        // The task ran until its end (`life`) or its replacement, whichever came first. Both count from its creation.
        // Assume that it first waited for the restart delay.
        let uptime = task.life.min(task.replaced_after).saturating_sub(self.restart_delay);
        // A node that comes back reports the tasks that Swarm has replaced in the meantime as failed.
        let is_reported_late = task.state == TaskState::Failed
            && task.life > task.replaced_after.saturating_add(CLOCK_SKEW);
        // If its node was away, it is enough that the task got past its startup. Otherwise, it must have run for too
        // long to be a part of a crash loop.
        uptime > if is_reported_late { STARTUP } else { MAX_CRASH_LIFE }
    }
}

/// Whether a long-running program has no port, route or health check, and is not that of a known server.
fn is_worker(spec: &ServiceSpec, lifetime: Lifetime) -> bool {
    match lifetime {
        Lifetime::OneShot => false,
        Lifetime::Unknown => true,
        Lifetime::Server if has_health_check(spec) => false,
        // A queue worker counts as a server only because of its command.
        Lifetime::Server => {
            let mut without_command = spec.clone();
            without_command.task_template.container_spec.command.clear();
            without_command.task_template.container_spec.args.clear();
            Lifetime::of_spec(&without_command, []) != Lifetime::Server
        }
    }
}

/// Whether Swarm replaces a task of this service even if it exits with 0.
pub(crate) fn always_restarts(spec: &ServiceSpec) -> bool {
    let policy = spec.task_template.restart_policy.as_ref();
    !spec.mode.is_job()
        && policy.is_none_or(|it| !matches!(it.condition.as_str(), "none" | "on-failure"))
}

/// Returns the configured restart delay, or 0.
pub(crate) fn restart_delay(spec: &ServiceSpec) -> u64 {
    let nanoseconds = spec.task_template.restart_policy.as_ref().and_then(|it| it.delay);
    nanoseconds.and_then(|it| u64::try_from(it / 1_000_000).ok()).unwrap_or_default()
}

/// Whether a task ended with an error, which is a failure for every kind of service.
pub(crate) fn is_crash(state: TaskState, error: TaskError<&str>) -> bool {
    matches!(state, TaskState::Failed | TaskState::Rejected)
        && !error.is_reassignment()
        && !error.is_network_cleanup()
}

/// Whether a node could not pull the image of a task.
pub(crate) fn is_failed_pull(state: TaskState, error: TaskError<&str>) -> bool {
    state == TaskState::Rejected && error.is_pull_error()
}

/// Whether a task of this `age` has outlived the crash loop before it, or follows none.
///
/// `lives` are those of the failed tasks directly before it in its slot, the newest first. It takes `min_crashes` of
/// a similar length to make a loop. A task that served for eight minutes until its database went down is therefore
/// not part of the loop of the two that crashed at once afterwards.
pub(crate) fn has_recovered(age: u64, lives: &[u64], min_crashes: usize) -> bool {
    let Some(&latest) = lives.first() else { return true };
    let is_in_loop = |&life: &u64| {
        life <= MAX_CRASH_LIFE && life.max(latest) <= STARTUP.max(3 * life.min(latest))
    };
    let crashes = lives.iter().copied().take_while(is_in_loop);

    let longest = crashes.clone().max().unwrap_or_default();
    crashes.count() < min_crashes || age > longest + RECOVERY_MARGIN.max(longest / 2)
}
