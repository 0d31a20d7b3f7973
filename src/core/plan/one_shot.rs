//! Defines the services whose tasks are meant to end.

use crate::cluster::running::expectation::TaskExpectation;
use crate::swarm::lifetime::{Lifetime, is_cron_job};
use crate::swarm::spec::ServiceSpec;

/// Servers also get restart delays of up to this many milliseconds, which only slow down a crash loop.
const LONGEST_BACKOFF: u64 = 120_000;

/// A service that does its work and ends. It has no downtime, and nothing waits for it to be running.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OneShot {
    /// It has the mode `replicated-job` or `global-job`.
    Job,
    /// It runs after each deploy that changes it, as `manage.py migrate` does.
    Once,
    /// swarm-cronjob starts it, or its restart policy does, with a `delay` such as `24h`.
    Scheduled,
}

impl OneShot {
    /// Returns `None` for a service that is meant to keep running. `all` are the services that might connect to it.
    pub fn of<'a>(
        spec: &ServiceSpec,
        all: impl IntoIterator<Item = &'a ServiceSpec>,
    ) -> Option<Self> {
        if spec.mode.is_job() {
            return Some(Self::Job);
        }

        // Searching for callers is slow, and can only disprove a one-shot, so it comes last.
        let expectation = TaskExpectation::of_spec(spec);
        let container = &spec.task_template.container_spec;
        let might_be_script = !container.command.is_empty()
            || container.args.first().is_some_and(|it| !it.starts_with('-'));
        let repeats = expectation.is_scheduled()
            && (might_be_script || expectation.restart_delay > LONGEST_BACKOFF);
        let kind = if is_cron_job(spec) || repeats {
            Self::Scheduled
        } else if expectation.lifetime == Lifetime::OneShot {
            Self::Once
        } else {
            return None;
        };
        (Lifetime::of_spec(spec, all) != Lifetime::Server).then_some(kind)
    }
}
