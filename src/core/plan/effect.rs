//! Tables that give the effect of changing each field of a spec.
//!
//! They follow SwarmKit's `manager/orchestrator/task.go`, which decides whether a task is replaced,
//! and `manager/controlapi`, which rejects updates. The row with the longest matching prefix
//! applies.

use serde_json::{Map, Value};

use crate::plan::diff::Keyed;

/// The effect of changing a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldEffect {
    /// The change applies immediately and does not affect tasks.
    InPlace,
    /// Tasks are added or removed. The others keep running.
    Scale,
    /// A task is kept if its node meets the new constraints and nothing else in it changes.
    WhereAllowed,
    /// Every task is replaced.
    Restart,
    /// The manager rejects the update.
    Refused,
    /// Docker does not send the change, or the manager ignores it.
    Ignored,
}

/// The unit of a value in a spec, which determines how it is displayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// A value that needs no conversion.
    Plain,
    /// Nanoseconds.
    Duration,
    /// Bytes.
    Bytes,
    /// Billionths of a CPU.
    Cpus,
    /// Permission bits.
    Mode,
    /// The hash of a secret's or config's content. The content itself is never shown.
    Content,
}

/// The entry for a field and all fields nested in it.
#[derive(Clone, Copy, Debug)]
pub struct Row {
    /// The path in the Engine API. `[]` matches any list item or user-defined key.
    pub field: &'static str,
    /// The field's name in a stack file.
    pub name: &'static str,
    pub effect: FieldEffect,
    pub unit: Unit,
}

const fn row(field: &'static str, name: &'static str, effect: FieldEffect, unit: Unit) -> Row {
    Row { field, name, effect, unit }
}

use FieldEffect::{Ignored, InPlace, Refused, Restart, Scale, WhereAllowed};
use Unit::{Bytes, Content, Cpus, Duration, Mode, Plain};

/// The table for services.
pub static SERVICE: &[Row] = &[
    row("Labels", "deploy.labels", InPlace, Plain),
    row("Mode", "deploy.mode", Refused, Plain),
    row("Mode.Replicated.Replicas", "deploy.replicas", Scale, Plain),
    // Every update runs a job again, whatever it changes.
    row("Mode.ReplicatedJob.MaxConcurrent", "deploy.replicas at once", Restart, Plain),
    row("Mode.ReplicatedJob.TotalCompletions", "deploy.replicas", Restart, Plain),
    row("UpdateConfig", "deploy.update_config", InPlace, Plain),
    row("UpdateConfig.Delay", "deploy.update_config.delay", InPlace, Duration),
    row("UpdateConfig.Monitor", "deploy.update_config.monitor", InPlace, Duration),
    row("RollbackConfig", "deploy.rollback_config", InPlace, Plain),
    row("RollbackConfig.Delay", "deploy.rollback_config.delay", InPlace, Duration),
    row("RollbackConfig.Monitor", "deploy.rollback_config.monitor", InPlace, Duration),
    row("EndpointSpec.Mode", "deploy.endpoint_mode", Restart, Plain),
    row("EndpointSpec.Ports", "ports", Restart, Plain),
    row("TaskTemplate.Placement", "deploy.placement", WhereAllowed, Plain),
    row("TaskTemplate.Placement.Constraints", "deploy.placement.constraints", WhereAllowed, Plain),
    row("TaskTemplate.Placement.Preferences", "deploy.placement.preferences", WhereAllowed, Plain),
    row(
        "TaskTemplate.Placement.MaxReplicas",
        "deploy.placement.max_replicas_per_node",
        WhereAllowed,
        Plain,
    ),
    row("TaskTemplate.Resources.Limits", "deploy.resources.limits", Restart, Plain),
    row("TaskTemplate.Resources.Limits.NanoCPUs", "deploy.resources.limits.cpus", Restart, Cpus),
    row(
        "TaskTemplate.Resources.Limits.MemoryBytes",
        "deploy.resources.limits.memory",
        Restart,
        Bytes,
    ),
    // A stack file cannot set these two, but a manual update can.
    row("TaskTemplate.Resources.SwapBytes", "swap", Restart, Bytes),
    row("TaskTemplate.Resources.MemorySwappiness", "swappiness", Restart, Plain),
    row("TaskTemplate.Resources.Reservations", "deploy.resources.reservations", Restart, Plain),
    row(
        "TaskTemplate.Resources.Reservations.NanoCPUs",
        "deploy.resources.reservations.cpus",
        Restart,
        Cpus,
    ),
    row(
        "TaskTemplate.Resources.Reservations.MemoryBytes",
        "deploy.resources.reservations.memory",
        Restart,
        Bytes,
    ),
    row("TaskTemplate.RestartPolicy", "deploy.restart_policy", Restart, Plain),
    row("TaskTemplate.RestartPolicy.Delay", "deploy.restart_policy.delay", Restart, Duration),
    row("TaskTemplate.RestartPolicy.Window", "deploy.restart_policy.window", Restart, Duration),
    row("TaskTemplate.Networks", "networks", Restart, Plain),
    row("TaskTemplate.LogDriver", "logging", Restart, Plain),
    row("TaskTemplate.ForceUpdate", "forced update", Restart, Plain),
    row("TaskTemplate.ContainerSpec.Image", "image", Restart, Plain),
    row("TaskTemplate.ContainerSpec.Command", "entrypoint", Restart, Plain),
    row("TaskTemplate.ContainerSpec.Args", "command", Restart, Plain),
    row("TaskTemplate.ContainerSpec.Env", "environment", Restart, Plain),
    row("TaskTemplate.ContainerSpec.Labels", "labels", Restart, Plain),
    row("TaskTemplate.ContainerSpec.Dir", "working_dir", Restart, Plain),
    row("TaskTemplate.ContainerSpec.Mounts", "volumes", Restart, Plain),
    row("TaskTemplate.ContainerSpec.Mounts[].TmpfsOptions.SizeBytes", "volumes", Restart, Bytes),
    row("TaskTemplate.ContainerSpec.Secrets", "secrets", Restart, Plain),
    row("TaskTemplate.ContainerSpec.Secrets[].File.Mode", "secrets", Restart, Mode),
    row("TaskTemplate.ContainerSpec.Configs", "configs", Restart, Plain),
    row("TaskTemplate.ContainerSpec.Configs[].File.Mode", "configs", Restart, Mode),
    row("TaskTemplate.ContainerSpec.Healthcheck", "healthcheck", Restart, Plain),
    row(
        "TaskTemplate.ContainerSpec.Healthcheck.Interval",
        "healthcheck.interval",
        Restart,
        Duration,
    ),
    row("TaskTemplate.ContainerSpec.Healthcheck.Timeout", "healthcheck.timeout", Restart, Duration),
    row(
        "TaskTemplate.ContainerSpec.Healthcheck.StartPeriod",
        "healthcheck.start_period",
        Restart,
        Duration,
    ),
    row(
        "TaskTemplate.ContainerSpec.Healthcheck.StartInterval",
        "healthcheck.start_interval",
        Restart,
        Duration,
    ),
    row("TaskTemplate.ContainerSpec.StopGracePeriod", "stop_grace_period", Restart, Duration),
    row("TaskTemplate.ContainerSpec.Hosts", "extra_hosts", Restart, Plain),
    row("TaskTemplate.ContainerSpec.DNSConfig.Nameservers", "dns", Restart, Plain),
    row("TaskTemplate.ContainerSpec.DNSConfig.Search", "dns_search", Restart, Plain),
    row("TaskTemplate.ContainerSpec.CapabilityAdd", "cap_add", Restart, Plain),
    row("TaskTemplate.ContainerSpec.CapabilityDrop", "cap_drop", Restart, Plain),
    row("TaskTemplate.ContainerSpec.TTY", "tty", Restart, Plain),
    row("TaskTemplate.ContainerSpec.OpenStdin", "stdin_open", Restart, Plain),
    // Hostname, user, init, read_only, sysctls, ulimits and the like.
    row("TaskTemplate.ContainerSpec", "", Restart, Plain),
    row("TaskTemplate", "", Restart, Plain),
];

/// The table for existing networks.
pub static NETWORK: &[Row] = &[
    row("Options", "driver_opts", Ignored, Plain),
    row("IPAM.Driver", "ipam.driver", Ignored, Plain),
    row("IPAM.Config", "ipam.config", Ignored, Plain),
    row("", "", Ignored, Plain),
];

/// The table for existing secrets and configs.
pub static OBJECT: &[Row] = &[
    row("Labels", "labels", InPlace, Plain),
    row("Data", "content", Refused, Content),
    row("Templating", "template_driver", Ignored, Plain),
    row("", "", Ignored, Plain),
];

/// Returns the row with the longest path that is a prefix of `field`.
pub fn find(table: &'static [Row], field: &str) -> Option<&'static Row> {
    let is_under = |row: &&Row| {
        let rest = field.strip_prefix(row.field);
        rest.is_some_and(|it| row.field.is_empty() || it.is_empty() || it.starts_with(['.', '[']))
    };
    table.iter().filter(is_under).max_by_key(|it| it.field.len())
}

/// Whether `value` is the field's default. The manager still treats an explicit default as
/// different from an absent value.
pub fn is_default(field: &str, value: &Value) -> bool {
    match field.strip_prefix("TaskTemplate.").unwrap_or_default() {
        "RestartPolicy.Condition" => value == "any",
        "RestartPolicy.Delay" => value == 5_000_000_000_i64,
        "ContainerSpec.StopGracePeriod" => value == 10_000_000_000_i64,
        "ContainerSpec.Mounts[].BindOptions.Propagation" => value == "rprivate",
        "ContainerSpec.Mounts[].VolumeOptions.DriverConfig.Name" => value == "local",
        _ => value.as_object().is_some_and(Map::is_empty),
    }
}

/// Says how a diff matches the old and new items of a list or map in the Engine API, such as mounts by their `Target`.
/// `field` is a path such as `TaskTemplate.ContainerSpec.Mounts`. Returns `None` if its items have no keys.
pub fn keyed(field: &str) -> Option<Keyed> {
    let last = field.rsplit('.').next().unwrap_or_default();
    match last {
        "Labels" | "Options" | "DriverOpts" | "Sysctls" => Some(Keyed::Map),
        "Env" => Some(Keyed::Pairs),
        "Constraints" | "CapabilityAdd" | "CapabilityDrop" | "Hosts" | "Aliases" | "Groups" => {
            Some(Keyed::Words)
        }
        "Mounts" | "Networks" => Some(Keyed::By(&["Target"])),
        "Ports" => Some(Keyed::Ports),
        "Secrets" | "Configs" => Some(Keyed::By(&["File.Name"])),
        "Ulimits" => Some(Keyed::By(&["Name"])),
        // The list of subnets in a network's `IPAM`.
        "Config" => Some(Keyed::By(&["Subnet"])),
        "GenericResources" => Some(Keyed::By(&[
            "DiscreteResourceSpec.Kind",
            "NamedResourceSpec.Kind",
            "NamedResourceSpec.Value",
        ])),
        "Preferences" => Some(Keyed::By(&["Spread.SpreadDescriptor"])),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::{FieldEffect, SERVICE, find};
    use crate::rollout;
    use crate::swarm::spec::ServiceSpec;
    use serde_json::{Value, json};

    /// Returns a service spec that sets every field in the table.
    fn full() -> Value {
        let text = r#"{
            "Name": "shop_web",
            "Labels": { "a": "1" },
            "Mode": { "Replicated": { "Replicas": 2 } },
            "UpdateConfig": { "Parallelism": 1, "Delay": 1, "Monitor": 1, "Order": "stop-first" },
            "RollbackConfig": { "Parallelism": 1, "Delay": 1, "Monitor": 1 },
            "EndpointSpec": { "Mode": "vip", "Ports": [{ "TargetPort": 80 }] },
            "TaskTemplate": {
                "Placement": { "Constraints": ["node.role == worker"], "MaxReplicas": 1,
                    "Preferences": [{ "Spread": { "SpreadDescriptor": "node.labels.zone" } }] },
                "Resources": { "Limits": { "NanoCPUs": 1, "MemoryBytes": 1, "Pids": 1 },
                    "Reservations": { "NanoCPUs": 1, "MemoryBytes": 1 } },
                "RestartPolicy": { "Condition": "any", "Delay": 1, "MaxAttempts": 1, "Window": 1 },
                "Networks": [{ "Target": "n", "Aliases": ["web"] }],
                "LogDriver": { "Name": "gelf", "Options": { "a": "1" } },
                "ForceUpdate": 1,
                "ContainerSpec": { "Image": "a", "Command": ["a"], "Args": ["a"], "Env": ["A=1"],
                    "Labels": { "a": "1" }, "Dir": "/a", "User": "a", "Hostname": "a", "Init": true,
                    "Mounts": [{ "Type": "volume", "Source": "a", "Target": "/a" }],
                    "Secrets": [{ "File": { "Name": "a", "Mode": 256 }, "SecretName": "a" }],
                    "Configs": [{ "File": { "Name": "a", "Mode": 256 }, "ConfigName": "a" }],
                    "Healthcheck": { "Test": ["CMD", "a"], "Interval": 1, "Timeout": 1,
                        "StartPeriod": 1, "StartInterval": 1, "Retries": 1 },
                    "StopGracePeriod": 1, "StopSignal": "a", "Hosts": ["1.1.1.1 a"],
                    "DNSConfig": { "Nameservers": ["1.1.1.1"], "Search": ["a"] },
                    "CapabilityAdd": ["a"], "CapabilityDrop": ["a"], "TTY": true,
                    "OpenStdin": true, "ReadOnly": true, "Sysctls": { "a": "1" },
                    "Ulimits": [{ "Name": "nofile", "Soft": 1, "Hard": 1 }] }
            }
        }"#;
        serde_json::from_str(text).expect("JSON")
    }

    /// Collects the paths of all leaves. A list counts as a leaf.
    fn leaves(value: &Value, path: &str, found: &mut Vec<String>) {
        match value {
            Value::Object(map) => map.iter().for_each(|(key, it)| {
                let dot = if path.is_empty() { "" } else { "." };
                leaves(it, &format!("{path}{dot}{key}"), found);
            }),
            _ => found.push(path.to_owned()),
        }
    }

    fn changed(path: &str) -> Value {
        let mut all = full();
        let pointer = format!("/{}", path.replace('.', "/"));
        let value = all.pointer_mut(&pointer).expect("a leaf");
        *value = match &*value {
            Value::Number(_) => 7.into(),
            Value::Bool(it) => (!it).into(),
            Value::Array(_) => json!([]),
            _ => "other".into(),
        };
        all
    }

    #[test]
    fn table_agrees_with_the_rollout_model() {
        let spec = |it| serde_json::from_value::<ServiceSpec>(it).expect("a spec");
        let mut paths = Vec::new();
        leaves(&full(), "", &mut paths);
        assert!(paths.len() > 55, "{paths:?}");
        for path in paths.iter().filter(|it| *it != "Name") {
            let row = find(SERVICE, path).unwrap_or_else(|| panic!("no row for {path}"));
            let old = spec(full());
            let new = spec(changed(path));
            assert_ne!(old, new, "{path} is not in the spec");
            let expected = match rollout::effect(&old, &new) {
                rollout::EffectOnTasks::Replace => &[FieldEffect::Restart][..],
                rollout::EffectOnTasks::KeepWhereAllowed => &[FieldEffect::WhereAllowed],
                rollout::EffectOnTasks::Keep => &[FieldEffect::InPlace, FieldEffect::Scale],
            };
            assert!(expected.contains(&row.effect), "{path}: {:?}", row.effect);
        }
    }

    #[test]
    fn longest_matching_row_applies() {
        let name = |field: &str| find(SERVICE, field).map(|it| it.name);
        assert_eq!(name("UpdateConfig.Delay"), Some("deploy.update_config.delay"));
        assert_eq!(name("UpdateConfig.Order"), Some("deploy.update_config"));
        assert_eq!(name("TaskTemplate.ContainerSpec.Mounts[].Source"), Some("volumes"));
        assert_eq!(name("Labelsome"), None);
    }
}
