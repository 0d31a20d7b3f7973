//! Simulates an update whose new tasks never become healthy.

use crate::cluster::{Cluster, Node};
use crate::plan::crash::{Crash, crashed};
use crate::plan::update_simulation::with_next_image;
use crate::rollout::{self, Behaviour, Containers, Fault, FaultKind, Scenario};
use crate::scheduler::{self, Options};
use crate::source::{Named, Spanned, ValueLocation};
use crate::swarm::spec::{Mode, ServiceSpec};

/// The most tasks that are simulated. Only the share of failed tasks decides how an update ends.
const MAX_TASKS: u64 = 50;

/// How long Docker takes to give up on a task, in milliseconds. By default, that is three checks 30 seconds apart.
const UNHEALTHY_AFTER: u64 = 90_000;

/// Returns how the update of a service with this many `tasks` ends if no new task ever counts as running.
///
/// That follows from the service's update and restart settings, so it is simulated alone, on nodes that have room.
pub fn unhealthy_release(spec: &ServiceSpec, tasks: u64) -> Crash {
    let tasks = tasks.clamp(1, MAX_TASKS);
    let old = with_only_update_settings(spec, tasks);
    let new = with_next_image(&old);

    // Every container of the new image stays in `Starting` until Docker gives up on its health check.
    let fault = Fault { kind: FaultKind::Start, after: 0, first: None };
    let unhealthy =
        Behaviour { start: UNHEALTHY_AFTER, fault: Some(fault), ..Behaviour::default() };
    let images = [(new.task_template.container_spec.image.clone(), unhealthy)].into();
    let containers = Containers { images, ..Containers::default() };

    let cluster = Cluster { nodes: (0..tasks).map(unlimited_node).collect(), ..Cluster::default() };
    let options = Options::default();
    let schedule = scheduler::schedule(&[&old], &cluster, &options);
    let scenario =
        Scenario::of_update(&cluster, &schedule, &options.networks, containers, &old.name, &new);
    crashed(&[&old], &old.name, &rollout::play(&scenario))
}

fn with_only_update_settings(spec: &ServiceSpec, tasks: u64) -> ServiceSpec {
    let mut plain = ServiceSpec {
        name: "service".to_owned(),
        mode: Mode::new(spec.mode.kind(), Some(tasks)),
        update_config: spec.update_config.clone(),
        rollback_config: spec.rollback_config.clone(),
        ..ServiceSpec::default()
    };
    "old-version".clone_into(&mut plain.task_template.container_spec.image);
    plain.task_template.restart_policy.clone_from(&spec.task_template.restart_policy);
    plain
}

fn unlimited_node(number: u64) -> Named<Node> {
    let name = Spanned::new(number.to_string(), ValueLocation::default());
    Named { value: Node { id: name.clone(), hostname: name.clone(), ..Node::default() }, name }
}
