//! Assumed durations for pulling, starting and stopping containers.

use crate::rollout::Behaviour;
use crate::scheduler::SchedulingTrial;
use crate::swarm::facts::SpecFacts;
use crate::swarm::spec::{HealthConfig, PortConfig, ServiceSpec};

/// Durations that cannot be derived from the stack file, in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Assumptions {
    /// The time to pull an image.
    pub pull: u64,
    /// The time from starting a container until it is ready.
    pub start: u64,
    /// The time from the stop signal until the container exits. For a task on a network, Docker
    /// first waits for [`WITHDRAWAL`] before it sends the signal.
    pub stop: u64,
    /// The time from when a job's container is ready until it exits.
    pub work: u64,
}

/// The time that Docker waits between withdrawing a task from its networks and signaling its
/// container, in milliseconds. It is not configurable.
pub const WITHDRAWAL: u64 = 2_000;

impl Default for Assumptions {
    fn default() -> Self {
        Self { pull: 10_000, start: 5_000, stop: 1_000, work: 10_000 }
    }
}

/// Returns the timing of a container of this service that does not fail.
pub fn usual(spec: &ServiceSpec, it: Assumptions) -> Behaviour {
    TaskConditions::new(it, SpecFacts::NONE).usual(spec)
}

/// Everything besides their specs that decides how the tasks of a deploy behave.
#[derive(Clone, Copy, Debug)]
pub(super) struct TaskConditions<'a> {
    pub(super) assumptions: Assumptions,
    pub(super) facts: &'a SpecFacts,
    /// The order of the services, and the choices between equally good nodes.
    pub(super) trial: &'a SchedulingTrial,
}

impl<'a> TaskConditions<'a> {
    /// Returns the conditions of a deploy in the default order.
    pub(super) fn new(assumptions: Assumptions, facts: &'a SpecFacts) -> Self {
        Self { assumptions, facts, trial: SchedulingTrial::DEFAULT }
    }

    /// Like [`usual`], with the health check of the image.
    pub(super) fn usual(self, spec: &ServiceSpec) -> Behaviour {
        let it = self.assumptions;
        let container = &spec.task_template.container_spec;
        let grace = container.stop_grace_period.map_or(10_000, |it| (it / 1_000_000).max(0) as u64);
        let check = self.facts.of(spec).health_check.as_ref().or(container.healthcheck.as_ref());
        let start = check.map_or(it.start, |check| healthy(check, it.start));
        let wait = if is_in_network(spec) { WITHDRAWAL } else { 0 };
        Behaviour { prepare: it.pull, start, stop: wait + it.stop.min(grace), fault: None }
    }
}

/// Whether the service's tasks are attached to a Swarm network, including `ingress`.
fn is_in_network(spec: &ServiceSpec) -> bool {
    let ports = spec.endpoint_spec.iter().flat_map(|it| &it.ports);
    spec.task_template.networks.iter().any(|it| it.target != "bridge")
        || ports.into_iter().any(PortConfig::is_ingress)
}

/// Returns the milliseconds until a container that is ready after `start` passes its first health
/// check. Checks run only at the end of each interval, so the time is rounded up.
fn healthy(check: &HealthConfig, start: u64) -> u64 {
    if check.test.first().is_some_and(|it| it == "NONE") {
        return start;
    }

    let millis = |nanos: i64, default: u64| {
        if nanos > 0 { (nanos / 1_000_000).max(1) as u64 } else { default }
    };
    let period = millis(check.start_period, 0);
    let interval = millis(check.interval, 30_000);
    let early = millis(check.start_interval, 5_000).min(interval.max(1));
    let step = if period > 0 && start <= period { early } else { interval };
    start.div_ceil(step).max(1).saturating_mul(step)
}
