//! The definition of a running task, shared by `watch`, `diff`, `plan` and `unused`.
//!
//! A task's state alone is not enough. Swarm keeps the last state that a node reported for 24 hours
//! after the node goes down, and the desired state of a job's task is `complete` from the start.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::cluster::TaskState;

/// Whether a task is running, and if not, why not.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TaskActivity {
    /// Swarm wants the task to run, and it has not started yet.
    Starting,
    /// Swarm wants the task to run, and it does. It can be of an older version than its service.
    Running,
    /// Swarm has asked the task to stop. It still holds its resources.
    Stopping,
    /// Swarm wants the task to run, but its node is down. Only the tasks of replicated jobs stay so.
    Stranded,
    /// The task has ended, or was asked to stop on a node that is down.
    Ended,
}

impl TaskActivity {
    /// Classifies a task by its state, its desired state and the status of its node.
    pub fn new(state: TaskState, desired: TaskState, is_node_down: bool) -> Self {
        match (is_desired(desired), is_node_down) {
            _ if state > TaskState::Running => Self::Ended,
            (false, true) => Self::Ended,
            (false, false) => Self::Stopping,
            (true, true) => Self::Stranded,
            (true, false) if state == TaskState::Running => Self::Running,
            (true, false) => Self::Starting,
        }
    }

    /// Whether the task is running or expected to start.
    pub fn is_active(self) -> bool {
        matches!(self, Self::Starting | Self::Running)
    }
}

/// Whether a desired state means that Swarm wants the task to run.
pub(crate) fn is_desired(desired: TaskState) -> bool {
    desired <= TaskState::Complete
}

/// The error shown for a global service without tasks. Swarm itself records none.
pub(crate) const NO_NODE: &str = "no available node matches its constraints";

/// Returns the ids of the nodes that are down, from the response to `GET /nodes`.
pub(crate) fn down_nodes(nodes: &[Value]) -> BTreeSet<String> {
    nodes_with(nodes, "/Status/State", "down")
}

/// Returns the ids of the nodes that have `value` at the JSON pointer `path`.
pub(crate) fn nodes_with(nodes: &[Value], path: &str, value: &str) -> BTreeSet<String> {
    let matching = nodes.iter().filter(|node| node.pointer(path).is_some_and(|it| it == value));
    matching.filter_map(|node| Some(node.get("ID")?.as_str()?.to_owned())).collect()
}

/// Returns the host names of the managers that are down, or that the others cannot reach. `nodes` are the items of
/// `GET /nodes`.
pub fn lost_managers(nodes: &[Value]) -> Vec<String> {
    let is_lost = |node: &&Value| {
        node["ManagerStatus"]["Reachability"] == "unreachable"
            || (node["Spec"]["Role"] == "manager" && node["Status"]["State"] == "down")
    };
    nodes.iter().filter(is_lost).filter_map(name).collect()
}

/// Like [`lost_managers`], for the workers that are down and were not drained.
pub fn lost_workers(nodes: &[Value]) -> Vec<String> {
    let is_lost = |node: &&Value| {
        node["Spec"]["Role"] == "worker"
            && node["Spec"]["Availability"] != "drain"
            && node["Status"]["State"] == "down"
    };
    nodes.iter().filter(is_lost).filter_map(name).collect()
}

fn name(node: &Value) -> Option<String> {
    node["Description"]["Hostname"].as_str().or(node["ID"].as_str()).map(str::to_owned)
}
