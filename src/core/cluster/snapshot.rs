//! The state of a swarm at one moment, with the field names of the Engine API. `snapshot` saves it,
//! and commands that query a running swarm build it in memory.
//!
//! Unless the user asks to see them, possible secrets are replaced with a [`crate::private::StoredHash`]: variables with
//! `NAME=sha256:…`, and any other value that [`crate::cluster::hide`] finds. The content of a config becomes
//! `{"sha256": "…"}`. The Engine never returns the content of a secret.

use crate::cluster::hide::{self, Hashing};
use crate::cluster::running::crashes::mark_tasks;
use crate::cluster::running::database_outage::mark_crashes_without_database;
use crate::cluster::running::times::{deployed_at, unix_millis};
use crate::private::{PrivateText, Salt, SwarmPieces, TextOrigin};
use crate::source::read_json;
use rustc_hash::{FxHashMap, FxHashSet};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use std::sync::Arc;
use std::time::Duration;

/// The name and version of the file format.
pub const SCHEMA: &str = "swarm-plan/snapshot/2";

/// The versions that can be read. The hashes of version 1 have the empty salt.
pub const READABLE_SCHEMAS: [&str; 2] = ["swarm-plan/snapshot/1", SCHEMA];

/// The state of a swarm. The lists have the items of the Engine API's lists, possibly without
/// unused fields. A list is `None` if access to it was denied.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Snapshot {
    /// The format: [`SCHEMA`].
    pub schema: String,
    /// The origin of the data, such as the Engine's address.
    pub source: String,
    /// Whether possible secrets are replaced with hashes.
    pub hashed: bool,
    /// The response to `GET /info`.
    pub info: Value,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub nodes: Option<Vec<Value>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub services: Option<Vec<Value>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tasks: Option<Vec<Value>>,
    /// Whether outdated tasks have their `Spec`. Tasks with the current spec of their service omit
    /// it.
    #[serde(skip_serializing_if = "is_false")]
    pub task_specs: bool,
    /// The networks with swarm scope, and the local ones of the manager that answered.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub networks: Option<Vec<Value>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub secrets: Option<Vec<Value>>,
    /// The configs. `Spec.Data` is base64, or an object with the content's `sha256`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub configs: Option<Vec<Value>>,
}

/// Returns the variables and arguments of a container that name an absolute path, such as `PGDATA=/data/pg`.
fn paths(container: &Value) -> impl Iterator<Item = &str> {
    let lists = ["Env", "Args"].into_iter().filter_map(|it| container[it].as_array());
    let texts = lists.flatten().filter_map(Value::as_str);
    texts.filter(|it| it.split_once('=').map_or(*it, |(_, value)| value).starts_with('/'))
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde hands it over so")]
fn is_false(it: &bool) -> bool {
    !it
}

impl Snapshot {
    /// Parses a snapshot. The error explains why the input is not one.
    pub fn read(text: &str) -> Result<Self, String> {
        let it: Self = read_json(text).map_err(|it| it.to_string())?;
        if READABLE_SCHEMAS.contains(&it.schema.as_str()) {
            Ok(it)
        } else {
            Err(format!("its schema is `{}`, not `{SCHEMA}`", it.schema))
        }
    }

    /// Reduces the tasks that a manager has listed to what a snapshot needs. `now` is its time, in milliseconds
    /// since 1970.
    pub fn reduce_tasks(&mut self, now: u64) {
        self.drop_unstarted_tasks();
        mark_tasks(self, now);
        mark_crashes_without_database(self);
        self.keep_old_task_specs();
        self.keep_needed_times();
    }

    /// Removes the tasks that Swarm shut down before they had a container, which would otherwise seem to have served.
    /// The status of the other containers is not needed afterwards.
    fn drop_unstarted_tasks(&mut self) {
        let Some(tasks) = &mut self.tasks else { return };
        tasks.retain_mut(|task| {
            let Some(Value::Object(status)) = task.get_mut("Status") else { return true };
            let container = status.shift_remove("ContainerStatus").unwrap_or_default();
            container["ContainerID"] != "" || task["Status"]["State"] != "shutdown"
        });
    }

    /// Shrinks the snapshot by removing the task specs that add nothing. The Engine lists a full `Spec` with every
    /// task, which is usually a copy of its service's `TaskTemplate`.
    ///
    /// A spec stays only if it differs from that template. That of an ended task must also be needed to explain what
    /// happened to its service.
    pub(crate) fn keep_old_task_specs(&mut self) {
        let templates: FxHashMap<String, &Value> = (self.services.iter().flatten())
            .filter_map(|it| Some((text(it, "/ID"), it.pointer("/Spec/TaskTemplate")?)))
            .collect();
        let has_other_storage = |task: &Value| {
            let specs = task.get("Spec").zip(templates.get(&text(task, "/ServiceID")));
            specs.is_some_and(|(task_spec, current)| {
                let [own, current] = [task_spec, *current].map(|it| &it["ContainerSpec"]);
                own["Mounts"] != current["Mounts"] || !paths(own).eq(paths(current))
            })
        };
        // After an error or an exit, the specs of ended tasks show which versions failed and which worked. After a
        // change of mounts or paths, they show where the data was.
        let needing_history = self.services_with_task(|it| {
            !text(it, "/Status/Err").is_empty()
                || it["Status"]["State"] == "complete"
                || has_other_storage(it)
        });

        let end_states = ["complete", "shutdown", "failed", "rejected", "remove", "orphaned"];
        for task in self.tasks.iter_mut().flatten() {
            let service = text(task, "/ServiceID");
            let has_ended = end_states.contains(&text(task, "/Status/State").as_str());
            let is_mere_history = has_ended && !needing_history.contains(&service);

            let Value::Object(fields) = task else { continue };
            let is_current = fields
                .get("Spec")
                .zip(templates.get(&service))
                .is_some_and(|(spec, template)| is_same(spec, template));
            if is_mere_history || is_current {
                fields.shift_remove("Spec");
            }
        }

        // This tells readers that an active task without a spec is up to date, and not of an unknown version.
        self.task_specs = self.services.is_some() && self.tasks.is_some();
    }

    /// Shrinks the snapshot by removing the timestamps of task statuses, and the less useful ones of tasks and
    /// services.
    fn keep_needed_times(&mut self) {
        let waiting = self.services_with_task(|it| it["Status"]["State"] == "pending");
        // `CreatedAt` tells which task followed which, so it only matters if one is not simply running. The desired
        // state counts too: the task of a dead node is still listed as running after Swarm has replaced it.
        let with_history = self.services_with_task(|it| {
            it["Status"]["State"] != "running" || it["DesiredState"] != "running"
        });

        for task in self.tasks.iter_mut().flatten() {
            if let Some(Value::Object(status)) = task.get_mut("Status") {
                status.shift_remove("Timestamp");
            }
            if !with_history.contains(&text(task, "/ServiceID"))
                && let Value::Object(fields) = task
            {
                fields.shift_remove("CreatedAt");
            }
        }

        // `UpdatedAt` tells whether a service was deployed while a task was pending. With a `PreviousSpec`, it also
        // tells whether a deploy that restores that spec reverts a recent update.
        for service in self.services.iter_mut().flatten() {
            if !waiting.contains(&text(service, "/ID"))
                && service["PreviousSpec"].is_null()
                && let Value::Object(fields) = service
            {
                fields.shift_remove("UpdatedAt");
            }
        }
    }

    /// Returns the name of each service, with the time of its last update since 1970.
    pub(crate) fn update_times(&self) -> impl Iterator<Item = (String, Duration)> {
        self.services.iter().flatten().filter_map(|service| {
            let millis = unix_millis(deployed_at(service)?)?;
            Some((text(service, "/Spec/Name"), Duration::from_millis(millis)))
        })
    }

    /// Returns the ids of the services that have a task which passes the `test`.
    fn services_with_task(&self, test: impl Fn(&Value) -> bool) -> FxHashSet<String> {
        self.tasks.iter().flatten().filter(|it| test(it)).map(|it| text(it, "/ServiceID")).collect()
    }

    /// Returns the snapshot with the default [`Hashing`]. That is enough for an inventory, which has no free text, and for
    /// a comparison, whose report applies the rule about private text itself.
    pub fn without_secrets(self) -> Self {
        self.with_hashes(Hashing::default())
    }

    /// Returns the snapshot as it is saved, with its private text and the `known` secrets hashed too.
    pub fn for_saving(self, salt: &Salt, known: &[String]) -> Self {
        let private =
            PrivateText::new(TextOrigin::Swarm, Arc::new(SwarmPieces::of_snapshot(&self)));
        self.with_hashes(Hashing { salt: Some(salt), private: Some(&private), known })
    }

    /// Masks the secrets in the errors of tasks. Findings quote those errors, and no rule needs the secrets.
    pub fn mask_task_errors(&mut self, private: Option<&PrivateText>) {
        let services = self.services.as_deref().unwrap_or_default();
        hide::in_task_errors(services, self.tasks.as_deref_mut().unwrap_or_default(), private);
    }

    /// Replaces possible secrets, such as the values of `environment`, with their hashes, unless that is already done.
    fn with_hashes(mut self, hashing: Hashing) -> Self {
        if self.hashed {
            return self;
        }

        self.hashed = true;
        self.mask_task_errors(hashing.private);
        let lists = [
            &mut self.services,
            &mut self.tasks,
            &mut self.networks,
            &mut self.secrets,
            &mut self.configs,
        ];
        lists.into_iter().flatten().flatten().for_each(|it| hashing.hide(it));
        // `private` also hashes the private pieces of free text. It doesn't apply to the labels of nodes and of the
        // Engine, which placement constraints are matched against.
        let of_nodes = Hashing { private: None, ..hashing };
        self.nodes.iter_mut().flatten().chain([&mut self.info]).for_each(|it| of_nodes.hide(it));
        self
    }

    /// Sorts all lists, so that the order does not depend on the Engine: tasks by service, slot and
    /// node, and everything else by name.
    pub fn sort(&mut self) {
        for node in self.nodes.iter_mut().flatten() {
            let plugins = node.pointer_mut("/Description/Engine/Plugins");
            if let Some(Value::Array(plugins)) = plugins {
                plugins.sort_by_cached_key(|it| (text(it, "/Type"), text(it, "/Name")));
            }
        }

        let names: FxHashMap<String, String> = (self.services.iter().flatten())
            .map(|it| (text(it, "/ID"), text(it, "/Spec/Name")))
            .collect();
        let task = |it: &Value| {
            let service = names.get(&text(it, "/ServiceID")).cloned().unwrap_or_default();
            let slot = it.get("Slot").and_then(Value::as_u64).unwrap_or_default();
            (service, slot, text(it, "/NodeID"), text(it, "/ID"))
        };

        by_name(&mut self.nodes, "/Description/Hostname");
        by_name(&mut self.services, "/Spec/Name");
        self.tasks.iter_mut().for_each(|it| it.sort_by_cached_key(task));
        by_name(&mut self.networks, "/Name");
        by_name(&mut self.secrets, "/Spec/Name");
        by_name(&mut self.configs, "/Spec/Name");
    }
}

/// Returns whether two task templates are equal. `Runtime` is ignored, because tasks omit it for
/// containers.
pub(super) fn is_same(one: &Value, other: &Value) -> bool {
    let (Value::Object(one), Value::Object(other)) = (one, other) else { return false };
    let is_within = |part: &Map<String, Value>, whole: &Map<String, Value>| {
        part.iter().all(|(name, value)| {
            name == "Runtime" || whole.get(name).unwrap_or(&Value::Null) == value
        })
    };
    is_within(one, other) && is_within(other, one)
}

/// Returns the string at a JSON pointer, or an empty string if there is none.
pub(super) fn text(value: &Value, path: &str) -> String {
    value.pointer(path).and_then(Value::as_str).unwrap_or_default().to_owned()
}

fn by_name(list: &mut Option<Vec<Value>>, name: &str) {
    let id = |it: &Value| text(it, "/ID") + &text(it, "/Id");
    if let Some(list) = list {
        list.sort_by_cached_key(|it| (text(it, name), id(it)));
    }
}

#[cfg(test)]
mod tests {
    use super::{SCHEMA, Snapshot};
    use serde_json::{Value, json};

    fn snapshot() -> Snapshot {
        let service = |id: &str, name: &str| {
            let task = json!({ "ContainerSpec": { "Env": ["A=Kx9vTq27LmW"] } });
            json!({ "ID": id, "Spec": { "Name": name, "TaskTemplate": task } })
        };
        let task = |id: &str, service: &str, slot: u64| json!({ "ID": id, "ServiceID": service, "Slot": slot, "NodeID": "n1" });
        let plugin = |kind: &str, name: &str| json!({ "Type": kind, "Name": name });
        let plugins = [plugin("Volume", "local"), plugin("Log", "gelf"), plugin("Log", "awslogs")];
        Snapshot {
            schema: SCHEMA.to_owned(),
            nodes: Some(vec![
                json!({ "ID": "n2", "Description": { "Hostname": "b", "Engine": { "Plugins": plugins } } }),
                json!({ "ID": "n1", "Description": { "Hostname": "a" } }),
            ]),
            services: Some(vec![service("s2", "web"), service("s1", "api")]),
            tasks: Some(vec![task("t3", "s2", 1), task("t2", "s1", 10), task("t1", "s1", 9)]),
            networks: Some(vec![
                json!({ "Id": "k2", "Name": "x" }),
                json!({ "Id": "k1", "Name": "x" }),
            ]),
            configs: Some(Vec::new()),
            ..Snapshot::default()
        }
    }

    fn ids(list: Option<&Vec<Value>>) -> Vec<&str> {
        list.into_iter()
            .flatten()
            .filter_map(|it| it.get("ID").or(it.get("Id"))?.as_str())
            .collect()
    }

    #[test]
    fn the_order_does_not_depend_on_the_engine() {
        let mut it = snapshot();
        it.sort();
        assert_eq!(ids(it.nodes.as_ref()), ["n1", "n2"]);
        assert_eq!(ids(it.services.as_ref()), ["s1", "s2"]);
        assert_eq!(ids(it.tasks.as_ref()), ["t1", "t2", "t3"]);
        assert_eq!(ids(it.networks.as_ref()), ["k1", "k2"]);
        let plugins = &it.nodes.as_ref().expect("nodes")[1]["Description"]["Engine"]["Plugins"];
        let names: Vec<_> =
            plugins.as_array().expect("plugins").iter().map(|it| &it["Name"]).collect();
        assert_eq!(names, ["awslogs", "gelf", "local"]);
    }

    #[test]
    fn snapshots_round_trip_and_omit_unknown_lists() {
        for it in [snapshot(), snapshot().without_secrets()] {
            let text = serde_json::to_string(&it).expect("JSON");
            assert!(!text.contains("\"secrets\"") && text.contains("\"configs\":[]"), "{text}");
            assert_eq!(text.contains("Kx9vTq27LmW"), !it.hashed, "{text}");
            assert_eq!(Snapshot::read(&text), Ok(it));
        }
        assert!(Snapshot::read("{}").is_err() && Snapshot::read("").is_err());
    }
}
