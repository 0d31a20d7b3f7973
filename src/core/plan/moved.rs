//! Tells whether a task leaves the node that has its local volume, or returns to it.

use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::running::RunningService;
use crate::cluster::running::shortfall::{constraints, matches, takes_global_task};
use crate::cluster::{Cluster, TaskState};
use crate::plan::local_volumes;
use crate::swarm::spec::ServiceSpec;
use crate::value::constraint::{self, Key, Operator};
use crate::watch::WatchedTask;

/// A task that runs on another node than the one that has its data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MovedTask {
    pub service: String,
    pub volume: String,
    /// The id of the node that has the data.
    pub from: String,
    /// The id of the node that runs the task.
    pub to: String,
}

/// Returns the tasks that an update has moved, given the timestamp at which it `started`. `tasks` includes the ended
/// ones.
///
/// Only moves that separate a task from its local volume count: Docker creates an empty volume on the new node,
/// so a database starts there without its data.
pub fn moved_tasks(
    service: &RunningService,
    started: &str,
    tasks: &[WatchedTask],
    cluster: &Cluster,
) -> Vec<MovedTask> {
    let Some(volume) = kept_volume(service) else { return Vec::new() };

    let (data_nodes, new) = split_at_update(service, started, tasks);

    let mut moved = Vec::new();
    for task in new.into_iter().filter(|it| it.state == TaskState::Running) {
        let Some(&old_node) = data_nodes.get(&task.slot) else { continue };
        // Replicas on one node share its volume, so the node of any old slot has data. So does a node that the service
        // has left earlier, and is now pinned to again.
        let has_data = data_nodes.values().any(|it| **it == task.node)
            || is_return(service, &service.spec, &task.node, cluster);
        if !has_data {
            moved.push(MovedTask {
                service: service.spec.name.clone(),
                volume: volume.to_owned(),
                from: old_node.clone(),
                to: task.node.clone(),
            });
        }
    }
    moved
}

/// Returns the last node that accepted the task of each slot before an update `started`, and the tasks since then.
pub(super) fn split_at_update<'a>(
    service: &RunningService,
    started: &str,
    tasks: &'a [WatchedTask],
) -> (BTreeMap<u64, &'a String>, Vec<&'a WatchedTask>) {
    // A task of a global service has no slot, and cannot change its node.
    let is_placed_replica = |task: &WatchedTask| task.slot > 0 && !task.node.is_empty();
    let replicas = tasks.iter().filter(|it| it.service == service.id && is_placed_replica(it));
    let (mut old, new): (Vec<&WatchedTask>, Vec<&WatchedTask>) =
        replicas.partition(|it| it.created.as_str() < started);

    old.retain(|it| it.state != TaskState::Rejected);
    old.sort_by_key(|it| &it.created);
    (old.iter().map(|it| (it.slot, &it.node)).collect(), new)
}

/// Whether `spec` brings a service back to its data: it allows only the node with this id, which the service has left.
pub fn is_return(
    service: &RunningService,
    spec: &ServiceSpec,
    node: &str,
    cluster: &Cluster,
) -> bool {
    let is_only_node = if cluster.nodes.is_empty() {
        names_node(spec)
    } else {
        allowed_nodes(spec, cluster) == BTreeSet::from([node])
    };
    is_only_node && service.versions().has_left(node)
}

/// Returns the ids of the available nodes that meet the constraints of a spec.
pub fn allowed_nodes<'a>(spec: &ServiceSpec, cluster: &'a Cluster) -> BTreeSet<&'a str> {
    let nodes = cluster.nodes.iter().filter(|it| takes_global_task(it, constraints(spec)));
    nodes.map(|it| it.value.id.value.as_str()).collect()
}

/// Whether a task of a spec can be on the node with this id. A paused node takes no new task, but keeps those it has.
pub fn may_run_on(spec: &ServiceSpec, node: &str, cluster: &Cluster) -> bool {
    let node = cluster.node(node).map(|it| &cluster.nodes[it]);
    node.is_some_and(|it| !it.is_lost() && matches(it, constraints(spec)))
}

/// Whether a constraint allows only one node, whatever the nodes are.
pub(crate) fn names_node(spec: &ServiceSpec) -> bool {
    let mut all = constraints(spec).iter().filter_map(|it| constraint::read(it).ok());
    all.any(|it| it.operator == Operator::Equal && matches!(it.key, Key::Hostname | Key::Id))
}

/// Returns a local volume that the service has, and had before its last update.
fn kept_volume(service: &RunningService) -> Option<&str> {
    let previous = service.previous.as_ref().unwrap_or(&service.spec);
    let mut volumes = local_volumes(&service.spec).map(|it| it.source.as_str());
    volumes.find(|name| local_volumes(previous).any(|it| it.source == *name))
}
