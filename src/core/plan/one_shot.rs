//! Defines the services whose tasks are meant to end.

use crate::cluster::running::expectation::TaskExpectation;
use crate::swarm::lifetime::{Lifetime, is_cron_job, is_named_like_server};
use crate::swarm::spec::ServiceSpec;

/// Servers also get restart delays of up to this many milliseconds, which only slow down a crash loop.
const LONGEST_BACKOFF: u64 = 120_000;

/// No worker waits this many milliseconds after a crash, so such a delay is a schedule whatever the service is called.
const CERTAIN_SCHEDULE: u64 = 3_600_000;

/// A service that does its work and ends. It has no downtime, and nothing waits for it to be running.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OneShot {
    /// It has the mode `replicated-job` or `global-job`.
    Job,
    /// It runs after each deploy that changes it, as `manage.py migrate` does.
    Once,
    /// It is meant to run once, but its restart policy starts it again even after it succeeds.
    Repeats,
    /// swarm-cronjob starts it, or its restart policy does, with a `delay` such as `24h`.
    Scheduled,
}

impl OneShot {
    /// Whether a restart delay of this many milliseconds is long enough to be the time between two runs.
    pub fn is_schedule_delay(delay: u64) -> bool {
        delay > LONGEST_BACKOFF
    }

    /// Classifies a service whose tasks are meant to end, such as a migration or a nightly backup. Returns `None` if
    /// it is not recognized as one. `all` are the services that might connect to it, which suggests a server.
    pub fn of<'a>(
        spec: &ServiceSpec,
        all: impl IntoIterator<Item = &'a ServiceSpec>,
    ) -> Option<Self> {
        if spec.mode.is_job() {
            return Some(Self::Job);
        }

        let expectation = TaskExpectation::of_spec(spec);
        let kind = if is_cron_job(spec) || restarts_on_schedule(spec, expectation) {
            Self::Scheduled
        } else if expectation.lifetime == Lifetime::OneShot {
            // With the default `condition: any`, Swarm starts a migration again even after it succeeds.
            if expectation.always_restarts { Self::Repeats } else { Self::Once }
        } else {
            return None;
        };
        // Searching for callers is slow, and can only disprove a one-shot, so it comes last.
        (Lifetime::of_spec(spec, all) != Lifetime::Server).then_some(kind)
    }
}

/// Whether the restart delay is the time between two runs, and not a pause after a crash.
fn restarts_on_schedule(spec: &ServiceSpec, expectation: TaskExpectation) -> bool {
    let delay = expectation.restart_delay;
    if !expectation.is_scheduled() || !OneShot::is_schedule_delay(delay) {
        return false;
    }

    // A schedule would end after `max_attempts` runs.
    let attempts = spec.task_template.restart_policy.as_ref().and_then(|it| it.max_attempts);
    delay >= CERTAIN_SCHEDULE || (attempts.unwrap_or(0) == 0 && !is_named_like_server(spec))
}
