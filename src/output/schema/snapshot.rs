//! The types that generate `schemas/snapshot.schema.json`.
//!
//! A [`Snapshot`] holds the Engine's objects as untyped JSON, so their main fields are declared
//! here. With `serde(remote)`, the compiler checks that [`SnapshotFile`] has its top-level fields.

#![expect(dead_code, reason = "only the schemas of these types are used")]

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::Deserialize;
use serde_json::Value;
use swarm_plan_core::cluster::snapshot::{READABLE_SCHEMAS, Snapshot};

use crate::output::schema::may_be_absent;

type Object = serde_json::Map<String, Value>;
type Labels = BTreeMap<String, String>;

/// The state of a swarm, with the field names of the Docker Engine API. New versions only add fields.
#[derive(Deserialize, JsonSchema)]
#[serde(remote = "Snapshot")]
pub(super) struct SnapshotFile {
    #[schemars(extend("enum" = READABLE_SCHEMAS))]
    schema: String,
    /// The address of the Docker Engine, such as `unix:///var/run/docker.sock`.
    source: String,
    /// Whether private values are replaced with hashes: those of variables and other private text with
    /// `sha256:SALT.HEX`, and the content of configs with `{"sha256": HEX}`. Version 1 has `sha256:HEX`.
    hashed: bool,
    /// From `GET /info`.
    #[schemars(with = "Info")]
    info: Value,
    /// From `GET /nodes`, by host name. Missing without permission to read it.
    #[schemars(with = "Option<Vec<Node>>")]
    nodes: Option<Vec<Value>>,
    /// From `GET /services`, by name.
    #[schemars(with = "Option<Vec<Service>>")]
    services: Option<Vec<Value>>,
    /// From `GET /tasks`, by service, slot and node.
    #[schemars(with = "Option<Vec<Task>>")]
    tasks: Option<Vec<Value>>,
    /// Whether tasks have a `Spec` if their service has a different one now. Older snapshots do not
    /// contain it.
    #[schemars(with = "Option<bool>")]
    task_specs: bool,
    /// From `GET /networks`, by name: the networks of the swarm, and those of the manager that
    /// answered.
    #[schemars(with = "Option<Vec<Network>>")]
    networks: Option<Vec<Value>>,
    /// From `GET /secrets`, by name. Docker does not show the content of secrets.
    #[schemars(with = "Option<Vec<SwarmObject<NamedSpec>>>")]
    secrets: Option<Vec<Value>>,
    /// From `GET /configs`, by name.
    #[schemars(with = "Option<Vec<SwarmObject<ConfigSpec>>>")]
    configs: Option<Vec<Value>>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "PascalCase")]
struct Info {
    name: Option<String>,
    server_version: Option<String>,
    api_version: Option<String>,
    swarm: Option<SwarmInfo>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "PascalCase")]
struct SwarmInfo {
    #[schemars(rename = "NodeID")]
    node_id: Option<String>,
    local_node_state: Option<String>,
    control_available: Option<bool>,
    cluster: Option<ClusterInfo>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "PascalCase")]
struct ClusterInfo {
    #[schemars(rename = "ID")]
    id: Option<String>,
    #[schemars(transform = may_be_absent)]
    default_addr_pool: Option<Vec<String>>,
    subnet_size: Option<i64>,
    data_path_port: Option<i64>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "PascalCase")]
struct SwarmObject<Spec> {
    #[schemars(rename = "ID")]
    id: String,
    version: Option<Version>,
    spec: Spec,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "PascalCase")]
struct Version {
    index: Option<i64>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "PascalCase")]
struct NamedSpec {
    name: String,
    #[schemars(transform = may_be_absent)]
    labels: Option<Labels>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "PascalCase")]
struct Node {
    #[schemars(flatten)]
    object: SwarmObject<NodeSpec>,
    #[schemars(transform = may_be_absent)]
    description: Option<Object>,
    status: Option<NodeStatus>,
    #[schemars(transform = may_be_absent)]
    manager_status: Option<Object>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "PascalCase")]
struct NodeSpec {
    #[schemars(transform = may_be_absent)]
    labels: Option<Labels>,
    role: Option<String>,
    availability: Option<String>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "PascalCase")]
struct NodeStatus {
    state: Option<String>,
    message: Option<String>,
    addr: Option<String>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "PascalCase")]
struct Service {
    #[schemars(flatten)]
    object: SwarmObject<NamedSpec>,
    #[schemars(transform = may_be_absent)]
    previous_spec: Option<Object>,
    #[schemars(transform = may_be_absent)]
    endpoint: Option<Object>,
    #[schemars(transform = may_be_absent)]
    update_status: Option<Object>,
    #[schemars(transform = may_be_absent)]
    job_status: Option<Object>,
    /// Only for a service with a pending task.
    updated_at: Option<String>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "PascalCase")]
struct Task {
    #[schemars(rename = "ID")]
    id: String,
    #[schemars(rename = "ServiceID")]
    service_id: Option<String>,
    #[schemars(rename = "NodeID")]
    node_id: Option<String>,
    slot: Option<i64>,
    status: Option<TaskStatus>,
    desired_state: Option<String>,
    #[schemars(transform = may_be_absent)]
    job_iteration: Option<Object>,
    /// Only if a task of its service does not run.
    created_at: Option<String>,
    /// The specification of the task, if its service has a different one now.
    spec: Option<Object>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "PascalCase")]
struct TaskStatus {
    state: Option<String>,
    message: Option<String>,
    err: Option<String>,
    /// Not a field of Docker: the tasks before this one have crashed, and it has not outlived them.
    between_crashes: Option<bool>,
    /// Not a field of Docker: the task worked until something else ended it, such as a reboot of its node.
    interrupted: Option<bool>,
    /// Not a field of Docker: the task crashed while this database was down, which is running again.
    missed_database: Option<String>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "PascalCase")]
struct Network {
    id: String,
    name: String,
    driver: Option<String>,
    scope: Option<String>,
    #[schemars(rename = "IPAM", transform = may_be_absent)]
    ipam: Option<Object>,
    internal: Option<bool>,
    attachable: Option<bool>,
    ingress: Option<bool>,
    #[schemars(transform = may_be_absent)]
    options: Option<Object>,
    #[schemars(transform = may_be_absent)]
    labels: Option<Labels>,
}

#[derive(JsonSchema)]
#[schemars(rename_all = "PascalCase")]
struct ConfigSpec {
    #[schemars(flatten)]
    named: NamedSpec,
    /// The content in base64, or its SHA-256.
    data: Option<ConfigData>,
}

#[derive(JsonSchema)]
#[schemars(untagged)]
enum ConfigData {
    Base64(String),
    Hash {
        #[schemars(pattern("^[0-9a-f]{64}$"))]
        sha256: String,
    },
}
