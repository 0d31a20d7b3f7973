//! What a plan assumes of containers: how long they take to start and to stop.

use crate::rollout::Behaviour;
use crate::swarm::images;
use crate::swarm::spec::{HealthConfig, PortConfig, ServiceSpec};

/// What nobody knows before, in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Assumptions {
    /// To pull an image.
    pub pull: u64,
    /// From a container's start until it can do its work.
    pub start: u64,
    /// From the signal until a container is gone. Docker sends it [`WITHDRAWAL`] after it was told
    /// to, where the task is in a network.
    pub stop: u64,
    /// From the time a job's container can do its work until it has ended.
    pub work: u64,
}

/// How long a node lets others hear that a task goes before it signals its container, in
/// milliseconds: fixed in Docker.
pub const WITHDRAWAL: u64 = 2_000;

impl Default for Assumptions {
    fn default() -> Self {
        Self { pull: 10_000, start: 5_000, stop: 1_000, work: 10_000 }
    }
}

/// How long a container of the service takes where all goes well.
pub fn usual(spec: &ServiceSpec, it: Assumptions) -> Behaviour {
    let container = &spec.task_template.container_spec;
    let grace = container.stop_grace_period.map_or(10_000, |it| (it / 1_000_000).max(0) as u64);
    let start = images::health_check(spec).map_or(it.start, |check| healthy(&check, it.start));
    let wait = if is_in_network(spec) { WITHDRAWAL } else { 0 };
    Behaviour { prepare: it.pull, start, stop: wait + it.stop.min(grace), fault: None }
}

/// Whether its tasks answer in a network that Docker looks after.
fn is_in_network(spec: &ServiceSpec) -> bool {
    let ports = spec.endpoint_spec.iter().flat_map(|it| &it.ports);
    spec.task_template.networks.iter().any(|it| it.target != "bridge")
        || ports.into_iter().any(PortConfig::is_ingress)
}

/// A container with a health check runs once a check went well; the first comes after an interval.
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
