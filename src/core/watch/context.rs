//! The status of nodes, the configured delays of services, and the versions of services and tasks.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde_json::Value;

use crate::cluster::UpdateState;
use crate::cluster::running::expectation::{TaskExpectation, always_restarts};
use crate::cluster::running::times::{between, deployed_at, predates, unix_millis};
use crate::cluster::running::{TaskActivity, activity, without_nulls};
use crate::swarm::lifetime::{Lifetime, has_health_check};
use crate::swarm::spec::ServiceSpec;
use crate::watch::rollback::RollbackEffect;
use crate::watch::{PreviousSpecState, Restart, WatchedService, WatchedTask};

/// Docker's default `stop_grace_period`, in milliseconds.
const STOP_GRACE_PERIOD: u64 = 10_000;

/// Docker's default `interval` and `timeout` of a health check, in milliseconds.
const HEALTH_INTERVAL: u64 = 30_000;

/// Docker's default `retries` of a health check.
const HEALTH_RETRIES: u64 = 3;

/// An update that ended this many milliseconds before the newest one began is of an earlier deploy.
const SAME_DEPLOY: u64 = 10 * 60_000;

/// Facts for [`Watch::observe`](super::Watch::observe) that [`Answers`](super::Answers) has no field for.
#[derive(Clone, Debug, Default)]
pub struct WatchContext {
    down_nodes: BTreeSet<String>,
    drained_nodes: BTreeSet<String>,
    paused_nodes: BTreeSet<String>,
    /// The delays of each service, by its id.
    delays: BTreeMap<String, AllowedDelays>,
    /// The previous spec of each service, by its id.
    earlier: BTreeMap<String, PreviousSpecState>,
    /// The rollback of each service, by its id.
    rollbacks: BTreeMap<String, RollbackEffect>,
    /// The spec of each service, by its id.
    specs: BTreeMap<String, Arc<ServiceSpec>>,
    /// The image of each task, by its id.
    images: BTreeMap<String, String>,
    /// The program of each service, by its id.
    programs: BTreeMap<String, Program>,
    /// When the last update of each service was completed, by its id.
    completed_at: BTreeMap<String, Option<String>>,
    /// When a task last changed its state.
    last_change: String,
    /// When the last deploy of each service began, by its id.
    deployed_at: BTreeMap<String, Option<String>>,
    /// The host names of the managers that are down.
    lost_managers: Vec<String>,
    /// The time of the manager at its last response, in milliseconds since 1970; 0 if it is unknown.
    now: u64,
}

/// What is known about the program of a service.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Program {
    pub(super) expectation: TaskExpectation,
    pub(super) has_health_check: bool,
}

/// The waiting times that a service's spec allows, in milliseconds.
#[derive(Clone, Copy, Debug)]
pub(super) struct AllowedDelays {
    pub(super) stop_grace_period: u64,
    pub(super) start_period: u64,
    /// The sum of all delays, grace periods and health check attempts for one task.
    pub(super) total: u64,
}

impl WatchContext {
    /// Reads the items of `GET /nodes`.
    pub fn set_nodes(&mut self, nodes: &[Value]) {
        self.down_nodes = activity::down_nodes(nodes);
        self.drained_nodes = activity::nodes_with(nodes, "/Spec/Availability", "drain");
        self.paused_nodes = activity::nodes_with(nodes, "/Spec/Availability", "pause");
        self.lost_managers = activity::lost_managers(nodes);
    }

    /// Returns the host names of the managers that are down.
    pub fn lost_managers(&self) -> &[String] {
        &self.lost_managers
    }

    /// Records what is needed to follow a deploy from the items of `GET /services`, such as the spec of each service,
    /// how long its tasks may take, when it was updated, and what a rollback would do.
    pub fn set_services(&mut self, services: &[Value]) {
        self.delays = by_id(services, AllowedDelays::read);
        self.specs = by_id(services, |it| {
            Arc::new(serde_json::from_value(without_nulls(&it["Spec"])).unwrap_or_default())
        });
        // Find out from each spec whether its program is meant to exit, and whether it has a health check.
        self.programs = programs(&self.specs);
        self.rollbacks = by_id(services, RollbackEffect::read);

        self.deployed_at = by_id(services, |it| deployed_at(it).map(str::to_owned));
        self.completed_at =
            by_id(services, |it| it["UpdateStatus"]["CompletedAt"].as_str().map(str::to_owned));

        // Assume that the newest update is part of the deploy. A service whose own update ended long before that was
        // then not changed by it, so its previous spec is not one to roll back to.
        let newest =
            services.iter().filter_map(|it| it["UpdateStatus"]["StartedAt"].as_str()).max();
        self.earlier = by_id(services, |it| earlier_spec(it, newest));
    }

    /// Reads the items of `GET /tasks`.
    pub fn set_tasks(&mut self, tasks: &[Value]) {
        self.images = by_id(tasks, |it| image(&it["Spec"]));
        let times = tasks.iter().filter_map(|it| it["Status"]["Timestamp"].as_str());
        times.max().unwrap_or_default().clone_into(&mut self.last_change);
    }

    /// Sets the time of the manager, in milliseconds since 1970.
    pub fn set_time(&mut self, now: u64) {
        self.now = now;
    }

    /// Returns the milliseconds since a task reached its state, or 0 if that is unknown.
    pub(super) fn time_in_state(&self, task: &WatchedTask) -> u64 {
        unix_millis(&task.created)
            .map_or(0, |it| self.now.saturating_sub(it).saturating_sub(task.age))
    }

    /// Whether a task was created before the last deploy of its service. Both times are from the leader's clock.
    pub(super) fn predates_deploy(&self, task: &WatchedTask) -> bool {
        let start = self.deployed_at.get(&task.service).and_then(Option::as_deref);
        start.is_some_and(|it| predates(&task.created, it))
    }

    pub(super) fn program(&self, service: &WatchedService) -> Program {
        self.programs.get(&service.id).copied().unwrap_or_default()
    }

    pub(super) fn expectation(&self, service: &WatchedService) -> TaskExpectation {
        TaskExpectation {
            always_restarts: !service.is_job() && matches!(service.restart, Restart::Always(_)),
            ..self.program(service).expectation
        }
    }

    /// Whether an update is under way or has stopped, or was completed shortly before the tasks last changed.
    pub(super) fn has_recent_update(&self, service: &WatchedService) -> bool {
        let end = self.completed_at.get(&service.id).and_then(Option::as_deref);
        let age = end.and_then(|it| between(it, &self.last_change));
        service.update != UpdateState::None && age.is_none_or(|it| it <= SAME_DEPLOY)
    }

    pub(super) fn earlier(&self, service: &WatchedService) -> PreviousSpecState {
        self.earlier.get(&service.id).cloned().unwrap_or_default()
    }

    pub(super) fn spec(&self, service: &WatchedService) -> Arc<ServiceSpec> {
        self.specs.get(&service.id).cloned().unwrap_or_default()
    }

    pub(super) fn rollback(&self, service: &WatchedService) -> RollbackEffect {
        self.rollbacks.get(&service.id).cloned().unwrap_or_default()
    }

    pub(super) fn image(&self, task: &WatchedTask) -> Option<&String> {
        self.images.get(&task.id).filter(|it| !it.is_empty())
    }

    pub(super) fn activity(&self, task: &WatchedTask) -> TaskActivity {
        TaskActivity::new(task.state, task.desired, self.down_nodes.contains(&task.node))
    }

    pub(super) fn is_down(&self, node: &str) -> bool {
        self.down_nodes.contains(node)
    }

    pub(super) fn is_paused(&self, node: &str) -> bool {
        self.paused_nodes.contains(node)
    }

    /// Whether the node with this id is down or drained.
    pub(super) fn is_lost(&self, node: &str) -> bool {
        self.down_nodes.contains(node) || self.drained_nodes.contains(node)
    }

    pub(super) fn delays(&self, service: &WatchedService) -> AllowedDelays {
        self.delays.get(&service.id).copied().unwrap_or_else(|| AllowedDelays::read(&Value::Null))
    }
}

fn by_id<T>(items: &[Value], read: impl Fn(&Value) -> T) -> BTreeMap<String, T> {
    items.iter().filter_map(|it| Some((it.get("ID")?.as_str()?.to_owned(), read(it)))).collect()
}

/// Describes the previous spec of a service. `newest` is when the last update of any service began.
fn earlier_spec(service: &Value, newest: Option<&str>) -> PreviousSpecState {
    let times = service["UpdateStatus"]["CompletedAt"].as_str().zip(newest);
    let age = times.and_then(|(end, newest)| between(end, newest));
    if age.is_some_and(|it| it > SAME_DEPLOY) {
        return PreviousSpecState::Same;
    }

    match &service["PreviousSpec"] {
        Value::Null => PreviousSpecState::Absent,
        spec if *spec == service["Spec"] => PreviousSpecState::Same,
        spec => PreviousSpecState::Other(image(&spec["TaskTemplate"])),
    }
}

fn programs(specs: &BTreeMap<String, Arc<ServiceSpec>>) -> BTreeMap<String, Program> {
    let program = |spec: &ServiceSpec| {
        // Callers matter only if Swarm lets a task end, and finding them takes long in a large stack.
        let lifetime = if always_restarts(spec) {
            Lifetime::of_spec(spec, [])
        } else {
            Lifetime::of_spec(spec, specs.values().map(Arc::as_ref))
        };
        Program {
            expectation: TaskExpectation::with_lifetime(spec, lifetime),
            has_health_check: has_health_check(spec),
        }
    };
    specs.iter().map(|(id, spec)| (id.clone(), program(spec))).collect()
}

fn image(template: &Value) -> String {
    template["ContainerSpec"]["Image"].as_str().unwrap_or_default().to_owned()
}

impl AllowedDelays {
    /// Reads the delays of an item of `GET /services`, in milliseconds, and sums them.
    ///
    /// The sum says how long one task can take without anything being wrong. A service with a long
    /// `start_period`, for example, gets that much more time before it counts as stalled.
    fn read(service: &Value) -> Self {
        // In a spec, 0 counts as not set.
        let number = |path: &str| service.pointer(path)?.as_u64().filter(|it| *it > 0);
        let millis = |path: &str| number(path).map(|nanoseconds| nanoseconds / 1_000_000);
        let container_millis =
            |key: &str| millis(&format!("/Spec/TaskTemplate/ContainerSpec/{key}"));

        let stop_grace_period = container_millis("StopGracePeriod").unwrap_or(STOP_GRACE_PERIOD);
        // The interval and the timeout of a health check have the same default.
        let health_attempt = container_millis("Healthcheck/Interval").unwrap_or(HEALTH_INTERVAL)
            + container_millis("Healthcheck/Timeout").unwrap_or(HEALTH_INTERVAL);
        let retries = number("/Spec/TaskTemplate/ContainerSpec/Healthcheck/Retries");
        let start_period = container_millis("Healthcheck/StartPeriod").unwrap_or(0);

        let delays = [
            Some(stop_grace_period),
            Some(health_attempt.saturating_mul(retries.unwrap_or(HEALTH_RETRIES))),
            Some(start_period),
            millis("/Spec/TaskTemplate/RestartPolicy/Delay"),
            millis("/Spec/UpdateConfig/Delay"),
            millis("/Spec/UpdateConfig/Monitor"),
            millis("/Spec/RollbackConfig/Delay"),
            millis("/Spec/RollbackConfig/Monitor"),
        ];
        Self {
            stop_grace_period,
            start_period,
            total: delays.into_iter().flatten().fold(0, u64::saturating_add),
        }
    }
}
