//! Simulates an update whose new version crashes.

use crate::cluster::TaskState;
use crate::plan::service::PlannedService;
use crate::rollout::{Behaviour, Containers, Fault, FaultKind, Timeline, UpdateState};
use crate::scheduler::TieBreaker;
use crate::sentence::Sentence;
use crate::swarm::spec::ServiceSpec;
use std::rc::Rc;

/// The result of an update whose new tasks crash.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Crash {
    pub state: UpdateState,
    /// Swarm's status message for the update.
    pub message: String,
    pub min_running: u64,
    /// The number of tasks of the previous version that are running at the end.
    pub old_running: u64,
}

impl Crash {
    /// Returns Swarm's status message for the update.
    pub fn message(&self) -> &Sentence {
        Sentence::of(&self.message)
    }
}

/// Returns what happens if `service` is updated to a version that crashes. `old` has its earlier specs, and `simulate`
/// plays that update with one way to make Swarm's random choices.
///
/// With `failure_action: rollback`, Swarm can restart a failed task before or after it begins the rollback, so this
/// tries both and reports the lower availability.
pub(super) fn crash(
    old: &[&ServiceSpec],
    service: &PlannedService,
    simulate: impl Fn(TieBreaker) -> Timeline,
) -> Crash {
    let usual = crashed(old, service.name, &simulate(TieBreaker::ByName));
    let config = service.spec.update_config.as_ref();
    if config.is_none_or(|it| it.failure_action != "rollback") {
        return usual;
    }

    let other = crashed(old, service.name, &simulate(TieBreaker::Reverse));
    let min_running = usual.min_running.min(other.min_running);
    Crash { min_running, ..usual }
}

/// Summarizes a simulated update of `service` to a failing version: how the update ends, and how many tasks keep
/// running. `old` has the earlier specs, whose images identify the old tasks.
pub(super) fn crashed(old: &[&ServiceSpec], service: &str, timeline: &Timeline) -> Crash {
    let Some(course) = timeline.course(service) else { return Crash::default() };
    let is_of = |image: &str, it: &ServiceSpec| it.task_template.container_spec.image == image;
    let is_old = |(state, image): &&(TaskState, Rc<str>)| {
        *state == TaskState::Running && old.iter().any(|it| is_of(image, it))
    };
    // Prefer the status with which the update first ended. After a rollback, the last status can be "completed".
    let end = timeline.outcome(service).map(|(_, status)| status).or(course.update.as_ref());

    Crash {
        state: end.map_or_default(|it| it.state),
        message: end.map_or_default(|it| timeline.sentence(it).into()),
        min_running: course.min_running,
        old_running: course.last.iter().filter(is_old).count() as u64,
    }
}

/// Makes the containers of `image` fail after one second. Their other timings are those of
/// `service`.
pub(super) fn crashing(mut containers: Containers, service: &str, image: &str) -> Containers {
    let fault = Fault { kind: FaultKind::Crash, after: 1_000, first: None };
    let usual = containers.of(service, "");
    containers.images.insert(image.to_owned(), Behaviour { fault: Some(fault), ..usual });
    containers
}
