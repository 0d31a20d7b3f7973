//! Finds the configs, secrets and networks that are not used by any service, rollback spec, active
//! task or stack file.
//!
//! `removable` lists the candidates, and `ObjectUsers` says which of them are needed. `files` collects the names that
//! stack files declare, and `reverts` the objects that a failing service may need again. `spared` has the reasons
//! to keep an object that nothing needs yet.

mod files;
mod reverts;
mod spared;

pub use files::Declared;
pub use spared::{BranchAdditions, MAX_BRANCH_AGE, MIN_AGE, RESTORE_LOCK_SUFFIX, SpareReason};

use std::collections::BTreeSet;
use std::time::Duration;

use serde_json::Value;

use crate::cluster::TaskState;
use crate::cluster::running::{TaskActivity, activity, unix_millis};
use crate::stack::Object;
use crate::swarm::convert::NAMESPACE_LABEL;
use crate::unused::reverts::FailingService;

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
    /// The time of its creation since 1970, if the manager says it.
    pub created: Option<Duration>,
    /// Why no command removes it, if there is such a reason.
    pub spared: Option<SpareReason>,
}

/// All that can need a config, a secret or a network.
#[derive(Debug)]
pub struct ObjectUsers<'a> {
    /// The IDs in the specs of services and tasks.
    ids: BTreeSet<&'a str>,
    /// The services whose repair may go back to an earlier version.
    failing: Vec<FailingService>,
    declared: &'a Declared,
    /// The items of `GET /volumes`. Swarm does not protect the secrets of cluster volumes from removal. `None` if they
    /// cannot be read, so that they may need any secret.
    pub volumes: Option<Vec<Value>>,
}

impl<'a> ObjectUsers<'a> {
    /// `nodes` are the items of `GET /nodes`. Tasks that are due to stop on a node that is down need nothing.
    ///
    /// `now` is the time of the manager in milliseconds since 1970. With 0, no task has outlived the crashes before it,
    /// which errs towards keeping an object.
    pub fn new(swarm: &'a Swarm, nodes: &[Value], declared: &'a Declared, now: u64) -> Self {
        Self {
            ids: strings_in_use(swarm, &activity::down_nodes(nodes)),
            failing: FailingService::all(swarm, nodes, now),
            declared,
            volumes: Some(Vec::new()),
        }
    }

    /// Whether one of them needs the object, or might.
    pub fn need(&self, object: &Unused) -> bool {
        self.refer_to(object) || self.failing.iter().any(|it| it.may_need(object))
    }

    /// Returns the names of the failing services that are the only reason to keep an object.
    pub fn reverts_that_may_need(&self, object: &Unused) -> Vec<&str> {
        if self.refer_to(object) {
            return Vec::new();
        }
        self.failing.iter().filter(|it| it.may_need(object)).map(|it| it.name.as_str()).collect()
    }

    /// Whether a service spec, a task, a stack file or a cluster volume refers to a config, secret or network, or
    /// might.
    fn refer_to(&self, object: &Unused) -> bool {
        let has_secret = |volume: &Value| {
            let mut secrets =
                volume["ClusterVolume"]["Spec"]["Secrets"].as_array().into_iter().flatten();
            secrets.any(|it| it["Secret"] == object.id || it["Secret"] == object.name)
        };
        // Swarm doesn't protect the secrets of cluster volumes from removal. If the volumes couldn't be read, they may
        // need any secret.
        let volume_may_need_it = || {
            object.object == Object::Secret
                && self.volumes.as_ref().is_none_or(|it| it.iter().any(has_secret))
        };

        self.ids.contains(object.id.as_str())
            || self.declared.has(object.object, &object.name)
            || volume_may_need_it()
    }
}

/// Returns the objects that a command can remove, whether or not they are used, sorted by kind and name.
pub fn removable(swarm: &Swarm) -> Vec<Unused> {
    let lists = [
        (Object::Config, &swarm.configs),
        (Object::Secret, &swarm.secrets),
        (Object::Network, &swarm.networks),
    ];

    lists
        .into_iter()
        .flat_map(|(object, list)| removable_of_kind(object, list.as_deref().unwrap_or_default()))
        .collect()
}

/// Returns those of the configs, secrets or networks in `list` that a command can remove, sorted by name. Objects that
/// share a name are marked as ambiguous, so that the command uses their ID.
fn removable_of_kind(object: Object, list: &[Value]) -> Vec<Unused> {
    let objects: Vec<Unused> = list.iter().map(|value| read_object(object, value)).collect();
    let mut seen = BTreeSet::new();
    let repeated: BTreeSet<_> =
        objects.iter().map(|it| &it.name).filter(|name| !seen.insert(*name)).collect();

    let mut removable = Vec::new();
    for (value, unused) in list.iter().zip(&objects) {
        // The ingress network and the local networks of a node are never offered for removal.
        if object != Object::Network || is_removable_network(value) {
            let is_ambiguous = repeated.contains(&unused.name);
            removable.push(Unused { is_ambiguous, ..unused.clone() });
        }
    }
    removable.sort_by(|a, b| natural(&a.name).cmp(&natural(&b.name)));
    removable
}

/// Returns a set that has the IDs of the configs, secrets and networks that services and tasks use.
///
/// It simply has every string in the specs of services and in the tasks that have not ended. IDs are random, so a
/// string that equals one is taken for a reference to that object.
fn strings_in_use<'a>(swarm: &'a Swarm, down_nodes: &BTreeSet<String>) -> BTreeSet<&'a str> {
    let mut found = BTreeSet::new();
    // A rollback needs the objects of the previous spec.
    let specs = swarm.services.iter().flat_map(|it| [it.get("Spec"), it.get("PreviousSpec")]);
    // A task that has ended needs nothing. That includes one that is due to stop on a node that is down.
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
    TaskActivity::new(state("/Status/State"), state("/DesiredState"), is_node_down)
        == TaskActivity::Ended
}

/// Returns whether a network has swarm scope and is not the ingress network.
fn is_removable_network(network: &Value) -> bool {
    network.get("Scope").is_some_and(|it| it == "swarm")
        && network.get("Ingress").is_none_or(|it| it != true)
}

/// Reads a config, secret or network from the Engine API as a candidate for removal.
///
/// Each field has two paths: the first is that of configs and secrets, and the second that of networks.
fn read_object(object: Object, item: &Value) -> Unused {
    let text = |path: &str| item.pointer(path).and_then(Value::as_str).map(str::to_owned);
    let label =
        |labels: &str| item.pointer(labels)?.get(NAMESPACE_LABEL)?.as_str().map(str::to_owned);
    let created = text("/CreatedAt").or_else(|| text("/Created"));
    Unused {
        object,
        id: text("/ID").or_else(|| text("/Id")).unwrap_or_default(),
        name: text("/Spec/Name").or_else(|| text("/Name")).unwrap_or_default(),
        stack: label("/Spec/Labels").or_else(|| label("/Labels")),
        is_ambiguous: false,
        created: created.as_deref().and_then(unix_millis).map(Duration::from_millis),
        spared: None,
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
