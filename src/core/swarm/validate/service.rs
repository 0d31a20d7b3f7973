//! Runs all checks of a service in Docker's order, and validates its mode, update config and ports.

use crate::stack::refused::Amount;
use crate::swarm::spec::{EndpointSpec, JobMode, Mode, ServiceSpec, UpdateConfig};
use crate::swarm::validate::refusal::{Field, Refused, SpecRefusal};
use crate::swarm::validate::{container, engine, name, reference, task};
use rustc_hash::FxHashMap;

/// Returns the refusals of a service that do not depend on the state of the swarm.
pub fn service(spec: &ServiceSpec) -> Vec<SpecRefusal> {
    let template = &spec.task_template;
    let mut refusals = engine::all(spec);
    refusals.extend(name::dns(&spec.name, Refused::ServiceName));
    refusals.extend(template.resources.iter().flat_map(task::resources));
    refusals.extend(template.restart_policy.iter().flat_map(task::restart));
    refusals.extend(template.placement.iter().flat_map(task::placement));
    refusals.extend(reference::all(&template.container_spec));
    refusals.extend(container::all(&template.container_spec));
    refusals.extend(mode(&spec.mode));
    refusals.extend(spec.update_config.iter().flat_map(|it| update(it, &spec.mode)));
    refusals.extend(spec.endpoint_spec.iter().flat_map(endpoint));
    refusals.extend(task::networks(&template.networks));
    refusals
}

/// Validates the number of replicas, or the counts of a job. They are unsigned in the spec, but the manager reads them
/// as `i64`, and refuses one that is then negative.
fn mode(mode: &Mode) -> Vec<SpecRefusal> {
    let counts = match mode {
        Mode::Replicated(replicated) => {
            vec![("Mode.Replicated.Replicas", Amount::Replicas, replicated.replicas)]
        }
        Mode::ReplicatedJob(JobMode { max_concurrent, total_completions }) => vec![
            ("Mode.ReplicatedJob.MaxConcurrent", Amount::MaxConcurrent, *max_concurrent),
            ("Mode.ReplicatedJob.TotalCompletions", Amount::Completions, *total_completions),
        ],
        Mode::Global(_) | Mode::GlobalJob(_) => Vec::new(),
    };

    let negative =
        counts.into_iter().filter(|(_, _, count)| count.is_some_and(|it| (it as i64) < 0));
    negative
        .map(|(path, amount, _)| SpecRefusal::new(Field::of(path), Refused::Negative(amount)))
        .collect()
}

/// Validates the update config. The manager never validates the rollback config.
fn update(config: &UpdateConfig, mode: &Mode) -> Vec<SpecRefusal> {
    let refused = |path, reason| SpecRefusal::new(Field::of(path), reason);
    if mode.is_job() {
        return vec![refused("UpdateConfig", Refused::JobUpdate)];
    }

    let mut refusals = Vec::new();
    if config.delay < 0 {
        refusals.push(refused("UpdateConfig.Delay", Refused::Negative(Amount::UpdateDelay)));
    }
    if config.monitor < 0 {
        refusals.push(refused("UpdateConfig.Monitor", Refused::Negative(Amount::UpdateMonitor)));
    }
    if config.max_failure_ratio < 0.0 || config.max_failure_ratio > 1.0 {
        refusals.push(refused("UpdateConfig.MaxFailureRatio", Refused::FailureRatio));
    }
    refusals
}

/// Validates the ports of one service. The manager refuses a port that is published twice with the same protocol, and
/// any port on the routing mesh with `endpoint_mode: dnsrr`.
fn endpoint(endpoint: &EndpointSpec) -> Vec<SpecRefusal> {
    let mut taken = FxHashMap::default();
    let mut refusals = Vec::new();
    for (index, port) in endpoint.ports.iter().enumerate() {
        let field = Field::item("EndpointSpec.Ports[]", index);
        if endpoint.mode == "dnsrr" && port.is_ingress() {
            refusals.push(SpecRefusal::new(field, Refused::MeshPortWithDnsrr));
        }

        // For 0, a free port is picked, so it can't be a duplicate.
        if port.published_port == 0 {
            continue;
        }
        let first = *taken.entry((port.published_port, port.transport())).or_insert(index);
        if first != index {
            let other = Field::item("EndpointSpec.Ports[]", first);
            refusals.push(SpecRefusal::new(field, Refused::DuplicatePort).because_of(other));
        }
    }
    refusals
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, json};

    /// Returns the refusals of a service `web` with the image `nginx` and the given extra fields.
    fn messages(task: &Value, rest: &Value) -> Vec<String> {
        let mut spec = json!({ "Name": "web", "TaskTemplate": task });
        spec["TaskTemplate"]["ContainerSpec"]["Image"] = json!("nginx");
        for (key, value) in rest.as_object().into_iter().flatten() {
            spec[key] = value.clone();
        }
        let spec: ServiceSpec = serde_json::from_value(spec).expect("a service");
        service(&spec).iter().map(|it| format!("{}: {it}", it.field)).collect()
    }

    const INVALID: &str = "rpc error: code = InvalidArgument desc =";

    #[test]
    fn refusals_are_in_the_order_of_dockers_checks() {
        let task = json!({
            "ContainerSpec": {
                "Mounts": [
                    { "Type": "volume", "Target": "/a{{.Task.Slot}}" },
                    { "Type": "VOLUME", "Target": "/a1" },
                    { "Type": "disk", "Target": "/b", "BindOptions": { "Propagation": "all" } },
                ],
                "Healthcheck": { "StartInterval": 5, "Retries": 4_294_967_295_u32 },
            },
            "RestartPolicy": { "Condition": "sometimes" },
            "Resources": { "Reservations": { "NanoCPUs": -5_000_000_000_i64, "MemoryBytes": 1 } },
            "Placement": { "Constraints": ["node.role==worker", "node.role"] },
        });
        let rest = json!({ "UpdateConfig": { "FailureAction": "cry", "Order": "any" } });
        let container = "TaskTemplate.ContainerSpec";
        let reserved = "TaskTemplate.Resources.Reservations";
        assert_eq!(
            messages(&task, &rest),
            [
                format!("{container}.Mounts[2].Type: invalid MountType: \"disk\""),
                format!(
                    "{container}.Mounts[2].BindOptions.Propagation: \
                     invalid MountPropagation: \"all\""
                ),
                "TaskTemplate.RestartPolicy.Condition: invalid RestartCondition: \"sometimes\""
                    .to_owned(),
                "UpdateConfig.FailureAction: unrecognized update failure action cry".to_owned(),
                "UpdateConfig.Order: unrecognized update order any".to_owned(),
                format!(
                    "{reserved}.NanoCPUs: {INVALID} invalid cpu value -5: Must be at least 0.001"
                ),
                format!(
                    "{reserved}.MemoryBytes: {INVALID} \
                     invalid memory value 1: Must be at least 4MiB"
                ),
                "TaskTemplate.Placement.Constraints[1]: rpc error: code = Unknown desc = \
                 constraint expected one operator from ==, !="
                    .to_owned(),
                format!(
                    "{container}.Mounts[1].Target: {INVALID} \
                     ContainerSpec: duplicate mount point: /a1"
                ),
                format!(
                    "{container}.Healthcheck.StartInterval: {INVALID} \
                     ContainerSpec: StartInterval in HealthConfig cannot be less than 1ms"
                ),
                format!(
                    "{container}.Healthcheck.Retries: {INVALID} \
                     ContainerSpec: Retries in HealthConfig cannot be negative"
                ),
            ]
        );
    }

    #[test]
    fn validates_ports_and_endpoint_mode() {
        let ports = |mode: &str, ports: Value| {
            messages(&json!({}), &json!({ "EndpointSpec": { "Mode": mode, "Ports": ports } }))
        };
        let port = |mode: &str, protocol: &str, published: u16| json!({ "PublishMode": mode, "Protocol": protocol, "PublishedPort": published });
        let [first, second] = ["EndpointSpec.Ports[0]", "EndpointSpec.Ports[1]"];
        assert_eq!(
            ports("dnsrr", json!([port("typo", "tcp", 0), port("host", "tcp", 0)])),
            [format!(
                "{first}: {INVALID} EndpointSpec: port published with ingress mode can't be used \
                 with dnsrr mode"
            )]
        );
        let twice = "EndpointSpec: duplicate published ports provided";
        assert_eq!(
            ports("", json!([port("ingress", "", 80), port("host", "TCP", 80)])),
            [format!("{second}: {INVALID} {twice}")]
        );
        assert_eq!(
            ports("vip", json!([port("", "udp", 80), port("", "tcp", 80)])),
            [] as [String; 0]
        );
        assert_eq!(
            ports("VIP", json!([])),
            ["EndpointSpec.Mode: invalid resolution mode: \"VIP\""]
        );
    }

    #[test]
    fn a_credential_spec_has_one_source_and_its_config_is_referred_to() {
        let spec = |source: Value, configs: Value| {
            let privileges = json!({ "CredentialSpec": source });
            let container = json!({ "Privileges": privileges, "Configs": configs });
            messages(&json!({ "ContainerSpec": container }), &json!({}))
        };
        let runtime = json!([{ "ConfigID": "id", "ConfigName": "c", "Runtime": {} }]);
        assert_eq!(spec(json!({ "Config": "id" }), runtime), [] as [String; 0]);
        let privileges = "TaskTemplate.ContainerSpec.Privileges.CredentialSpec";
        assert_eq!(
            spec(json!({ "File": "f", "Registry": "r" }), json!([])),
            [format!(
                "{privileges}: invalid CredentialSpec: \
                 cannot specify both \"file\" and \"registry\" credential specs"
            )]
        );
        assert_eq!(
            spec(json!({ "Config": "id" }), json!([])),
            [format!(
                "{privileges}.Config: {INVALID} CredentialSpec references config 'id', but that \
                 config isn't in config references with RuntimeTarget"
            )]
        );
    }
}
