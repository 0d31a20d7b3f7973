//! Finds the tasks that a finished update has moved away from their local volumes.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::cluster::TaskState;
use crate::plan::local_volumes;
use crate::swarm::spec::{Mount, ServiceSpec};
use crate::value::constraint::{self, Key, Operator};
use crate::watch::Task;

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

/// Returns the moved tasks of an item of `GET /services`. `tasks` includes the ended ones.
pub fn moved_tasks(service: &Value, tasks: &[Task]) -> Vec<MovedTask> {
    let text = |path: &str| service.pointer(path).and_then(Value::as_str);
    let (Some(id), Some(name), Some(started)) =
        (text("/ID"), text("/Spec/Name"), text("/UpdateStatus/StartedAt"))
    else {
        return Vec::new();
    };
    let Some(volume) = kept_volume(service) else { return Vec::new() };
    // A task of a global service has no slot, and cannot change its node.
    let own = tasks.iter().filter(|it| it.service == id && it.slot > 0 && !it.node.is_empty());
    let (mut old, new): (Vec<&Task>, Vec<&Task>) =
        own.partition(|it| it.created.as_str() < started);
    old.sort_by_key(|it| &it.created);
    let ran = old.into_iter().filter(|it| it.state != TaskState::Rejected);
    let homes: BTreeMap<u64, &String> = ran.clone().map(|it| (it.slot, &it.node)).collect();
    // A constraint that names a node on which the service ran before brings it back to its data.
    let is_return = |task: &Task| names_node(service) && ran.clone().any(|it| it.node == task.node);
    let running = new.into_iter().filter(|it| it.state == TaskState::Running && !is_return(it));
    let strays = running.filter(|task| homes.values().all(|it| **it != task.node));
    let moved = |task: &Task| {
        let (from, to) = ((*homes.get(&task.slot)?).clone(), task.node.clone());
        Some(MovedTask { service: name.to_owned(), volume: volume.clone(), from, to })
    };
    strays.filter_map(moved).collect()
}

/// Whether a constraint of the service allows only one node.
fn names_node(service: &Value) -> bool {
    let all = service.pointer("/Spec/TaskTemplate/Placement/Constraints").and_then(Value::as_array);
    let mut all = all.into_iter().flatten().filter_map(|it| constraint::read(it.as_str()?).ok());
    all.any(|it| it.operator == Operator::Equal && matches!(it.key, Key::Hostname | Key::Id))
}

/// Returns a local volume that the service has, and had before its last update.
fn kept_volume(service: &Value) -> Option<String> {
    let volumes = |version: &str| {
        let mounts = service.get(version)?.pointer("/TaskTemplate/ContainerSpec/Mounts")?;
        let mut spec = ServiceSpec::default();
        spec.task_template.container_spec.mounts =
            serde_json::from_value::<Vec<Mount>>(mounts.clone()).ok()?;
        Some(local_volumes(&spec).map(|it| it.source.clone()).collect::<Vec<_>>())
    };
    let before = volumes("PreviousSpec");
    let is_kept = |it: &String| {
        before.as_ref().map_or(service.get("PreviousSpec").is_none(), |all| all.contains(it))
    };
    volumes("Spec")?.into_iter().find(is_kept)
}
