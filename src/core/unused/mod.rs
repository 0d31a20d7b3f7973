//! Finds the configs, secrets and networks that are not used by any service, rollback spec, active
//! task or stack file.

mod files;

pub use files::Declared;

use std::collections::BTreeSet;

use serde_json::Value;

use crate::cluster::TaskState;
use crate::cluster::running::{Activity, activity};
use crate::stack::Object;
use crate::swarm::convert::NAMESPACE_LABEL;

/// The objects of a swarm, as the Engine API returns them. A list is `None` if it could not be
/// read.
#[derive(Clone, Debug, Default)]
pub struct Swarm {
    /// The services, with their `Spec` and `PreviousSpec`.
    pub services: Vec<Value>,
    /// The tasks with their `Spec`, including the attachment tasks of containers that Swarm did not
    /// start.
    pub tasks: Vec<Value>,
    pub configs: Option<Vec<Value>>,
    pub secrets: Option<Vec<Value>>,
    pub networks: Option<Vec<Value>>,
}

/// A config, secret or network that can be removed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unused {
    pub object: Object,
    pub id: String,
    pub name: String,
    /// The stack that it was deployed with.
    pub stack: Option<String>,
    /// Whether another object of this kind has the same name, so that a command must use the ID.
    pub is_ambiguous: bool,
}

/// Returns the unused objects, sorted by kind and name. Unknown lists are skipped.
pub fn unused(swarm: &Swarm, declared: &Declared) -> Vec<Unused> {
    unused_on(swarm, &[], declared)
}

/// Removes the secrets that cluster volumes pass to their CSI plugins, given the items of `GET /volumes`.
/// Swarm does not protect these secrets from removal.
#[doc(hidden)]
pub fn spare_volume_secrets(unused: &mut Vec<Unused>, volumes: &[Value]) {
    let lists =
        volumes.iter().filter_map(|it| it.pointer("/ClusterVolume/Spec/Secrets")?.as_array());
    let used: BTreeSet<&str> =
        lists.flatten().filter_map(|it| it.get("Secret")?.as_str()).collect();
    let is_used = |it: &Unused| used.contains(it.id.as_str()) || used.contains(it.name.as_str());
    unused.retain(|it| it.object != Object::Secret || !is_used(it));
}

/// Like [`unused`], but ignores tasks that are due to stop on a node that is down. `nodes` are the
/// items of `GET /nodes`.
#[doc(hidden)]
pub fn unused_on(swarm: &Swarm, nodes: &[Value], declared: &Declared) -> Vec<Unused> {
    let ids = used(swarm, &activity::down_nodes(nodes));
    let lists = [
        (Object::Config, &swarm.configs),
        (Object::Secret, &swarm.secrets),
        (Object::Network, &swarm.networks),
    ];
    let mut found = Vec::new();
    for (object, list) in lists {
        let all: Vec<(&Value, Unused)> =
            list.iter().flatten().map(|it| (it, described(object, it))).collect();
        let is_alone = |name: &str| all.iter().filter(|it| it.1.name == name).count() < 2;
        let mut free: Vec<Unused> = (all.iter())
            .filter(|(value, _)| object != Object::Network || is_removable_network(value))
            .filter(|(_, it)| !ids.contains(it.id.as_str()) && !declared.has(object, &it.name))
            .map(|(_, it)| Unused { is_ambiguous: !is_alone(&it.name), ..it.clone() })
            .collect();
        free.sort_by(|a, b| natural(&a.name).cmp(&natural(&b.name)));
        found.extend(free);
    }
    found
}

/// Collects every string in the service specs and active tasks. IDs are random, so a string that
/// equals an ID is a reference to that object.
fn used<'a>(swarm: &'a Swarm, down_nodes: &BTreeSet<String>) -> BTreeSet<&'a str> {
    let mut found = BTreeSet::new();
    let specs = swarm.services.iter().flat_map(|it| [it.get("Spec"), it.get("PreviousSpec")]);
    let tasks = swarm.tasks.iter().filter(|it| !has_ended(it, down_nodes)).map(Some);
    let mut left: Vec<&Value> = specs.chain(tasks).flatten().collect();
    while let Some(it) = left.pop() {
        match it {
            Value::String(text) => _ = found.insert(text.as_str()),
            Value::Array(items) => left.extend(items),
            Value::Object(entries) => left.extend(entries.values()),
            _ => {}
        }
    }
    found
}

fn has_ended(task: &Value, down_nodes: &BTreeSet<String>) -> bool {
    let text = |path: &str| task.pointer(path).and_then(Value::as_str).unwrap_or_default();
    let state = |path: &str| TaskState::read(text(path)).unwrap_or(TaskState::New);
    let is_node_down = down_nodes.contains(text("/NodeID"));
    Activity::new(state("/Status/State"), state("/DesiredState"), is_node_down) == Activity::Ended
}

/// Returns whether a network has swarm scope and is not the ingress network.
fn is_removable_network(network: &Value) -> bool {
    network.get("Scope").is_some_and(|it| it == "swarm")
        && network.get("Ingress").is_none_or(|it| it != true)
}

fn described(object: Object, it: &Value) -> Unused {
    let text = |path: &str| it.pointer(path).and_then(Value::as_str).map(str::to_owned);
    let label =
        |labels: &str| it.pointer(labels)?.get(NAMESPACE_LABEL)?.as_str().map(str::to_owned);
    Unused {
        object,
        id: text("/ID").or_else(|| text("/Id")).unwrap_or_default(),
        name: text("/Spec/Name").or_else(|| text("/Name")).unwrap_or_default(),
        stack: label("/Spec/Labels").or_else(|| label("/Labels")),
        is_ambiguous: false,
    }
}

/// Returns a key for natural sorting, in which `site_v9` comes before `site_v10`.
fn natural(name: &str) -> Vec<(u128, &str)> {
    let mut parts = Vec::new();
    let mut rest = name;
    while !rest.is_empty() {
        let is_number = rest.starts_with(|c: char| c.is_ascii_digit());
        let end = rest.find(|c: char| c.is_ascii_digit() != is_number).unwrap_or(rest.len());
        parts.push((rest[..end].parse().unwrap_or(u128::MAX), &rest[..end]));
        rest = &rest[end..];
    }
    parts
}

#[cfg(test)]
mod tests;
