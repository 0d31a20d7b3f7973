//! Simulates the stack's jobs, whose tasks start as earlier ones complete.

use crate::cluster::TaskState;
use crate::plan::assumptions::TaskConditions;
use crate::plan::service::PlannedService;
use crate::rollout::{Behaviour, Containers, Fault, FaultKind, RolloutEventKind, Settled};
use crate::swarm::spec::Mode;

/// One run of a job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Job {
    /// An index into the plan's services.
    pub service: usize,
    /// The maximum number of concurrent tasks.
    pub at_once: u64,
    /// The number of tasks that must complete.
    pub total: u64,
    /// The number of tasks that complete, assuming that none fails.
    pub completed: u64,
    /// The milliseconds until the last task completes, or `None` if some never get a node.
    pub done_at: Option<u64>,
}

/// The maximum number of tasks of a job to simulate.
const MAX_TASKS: u64 = 2_000;

/// Simulates each job of the stack while all other services are running.
pub(super) fn jobs(
    services: &[PlannedService],
    settled: &Settled,
    conditions: TaskConditions,
) -> Vec<Job> {
    let own = services.iter().enumerate();
    let own = own.filter(|(_, it)| it.key.is_some() && it.spec.mode.is_job());
    own.filter_map(|(index, it)| simulate_job(index, it, settled, conditions)).collect()
}

/// Simulates a job to find how many of its tasks complete, and when. Returns `None` if it is too large.
///
/// For example, a job with more replicas than fit at once runs them in several rounds. `index` is its position
/// in the plan, and `settled` is the swarm after the deploy. `done_at` stays `None` if the job never finishes, as
/// when its tasks find no node.
fn simulate_job(
    index: usize,
    service: &PlannedService,
    settled: &Settled,
    conditions: TaskConditions,
) -> Option<Job> {
    let (at_once, total) = if let Mode::ReplicatedJob(mode) = &service.spec.mode {
        let at_once = mode.max_concurrent.unwrap_or(1);
        (at_once, mode.total_completions.unwrap_or(at_once))
    } else {
        // A global job starts all of its tasks at once.
        let tasks = (service.running() + service.waiting()) as u64;
        (tasks, tasks)
    };

    if total > MAX_TASKS {
        return None;
    }

    // Each container exits successfully after the assumed working time.
    let successful_exit =
        Fault { kind: FaultKind::Complete, after: conditions.assumptions.work, first: None };
    let times = Behaviour { fault: Some(successful_exit), ..conditions.usual(service.spec) };
    let containers =
        Containers { services: [(service.name.to_owned(), times)].into(), ..Containers::default() };
    let timeline = settled.create(service.spec, containers);

    let index_in_timeline =
        timeline.services.iter().position(|it| it.service == service.name)? as u32;
    let completion_times: Vec<u64> = timeline
        .events
        .iter()
        .filter(|event| event.service == Some(index_in_timeline))
        .filter(|event| matches!(event.what, RolloutEventKind::State(_, TaskState::Complete, ..)))
        .map(|event| event.at)
        .collect();
    let completed = completion_times.len() as u64;
    let done_at =
        (completed >= total).then(|| completion_times.last().copied().unwrap_or_default());
    Some(Job { service: index, at_once, total, completed, done_at })
}
