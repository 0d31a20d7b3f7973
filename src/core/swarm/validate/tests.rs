//! Compares validation with responses recorded from a Swarm manager.

use crate::swarm::spec::{
    ConfigReference, ConfigSpec, Data, FileTarget, GlobalMode, HealthConfig, JobMode, Limit, Mode,
    Mount, ReplicatedMode, Resources, RestartPolicy, SecretReference, SecretSpec, ServiceSpec,
    Specs, UpdateConfig,
};
use crate::swarm::validate::{config, secret, service, stack};
use crate::value::duration;
use serde_json::Value;
use std::path::{Path, PathBuf};

/// A simulated swarm in which the recorded cases are created in order.
#[derive(Clone, Default)]
struct Swarm(Specs);

impl Swarm {
    /// Creates the object that a case describes, or returns the manager's error.
    fn create(&mut self, case: &Value) -> Result<(), String> {
        let mut specs = self.0.clone();
        let refusals = if let Some(object) = case.get("secret") {
            specs.secrets.push(SecretSpec {
                name: text(object, "name"),
                data: data(object),
                ..SecretSpec::default()
            });
            specs.secrets.last().map(secret)
        } else if let Some(object) = case.get("config") {
            specs.configs.push(ConfigSpec {
                name: text(object, "name"),
                data: data(object),
                ..ConfigSpec::default()
            });
            specs.configs.last().map(config)
        } else {
            let spec = read_service(case);
            let refusals = service(&spec);
            specs.services.insert(spec.name.clone(), spec);
            Some(refusals)
        };

        let clash = stack(&specs).into_iter().map(|it| it.refusal);
        if let Some(refusal) = refusals.into_iter().flatten().chain(clash).next() {
            return Err(refusal.to_string());
        }

        self.0 = specs;
        Ok(())
    }
}

fn text(value: &Value, key: &str) -> String {
    value[key].as_str().unwrap_or_default().to_owned()
}

fn data(value: &Value) -> Data {
    Data::new(&vec![b'x'; value["size"].as_u64().unwrap_or_default() as usize])
}

fn list(value: &Value, key: &str) -> Vec<Value> {
    value[key].as_array().cloned().unwrap_or_default()
}

fn time(value: &Value, key: &str) -> Option<i64> {
    value[key].as_str().map(|it| duration::read(it).expect("a duration"))
}

/// Builds the spec for a recorded case, with the same defaults as the program that recorded it.
fn read_service(case: &Value) -> ServiceSpec {
    let mut spec = ServiceSpec { name: text(case, "name"), ..ServiceSpec::default() };
    spec.mode = match case["mode"].as_str() {
        Some("replicated-job") => Mode::ReplicatedJob(JobMode::default()),
        Some("global-job") => Mode::GlobalJob(GlobalMode {}),
        _ => Mode::Replicated(ReplicatedMode { replicas: case["replicas"].as_u64() }),
    };
    spec.update_config = case.get("update_config").map(read_update);
    spec.rollback_config = case.get("rollback_config").map(read_update);

    let task = &mut spec.task_template;
    task.resources = case.get("limits").map(|it| Resources {
        limits: Some(Limit {
            nano_cpus: it["nano_cpus"].as_i64().unwrap_or(0),
            ..Limit::default()
        }),
        ..Resources::default()
    });
    task.restart_policy = case.get("restart_policy").map(|it| RestartPolicy {
        condition: text(it, "condition"),
        delay: time(it, "delay"),
        window: time(it, "window"),
        ..RestartPolicy::default()
    });

    let container = &mut task.container_spec;
    container.image = case["image"].as_str().unwrap_or("nginx:1.27").to_owned();
    container.hostname = text(case, "hostname");
    container.env =
        list(case, "env").iter().filter_map(|it| it.as_str().map(str::to_owned)).collect();
    container.healthcheck = case.get("healthcheck").map(|it| HealthConfig {
        interval: time(it, "interval").unwrap_or(0),
        timeout: time(it, "timeout").unwrap_or(0),
        start_period: time(it, "start_period").unwrap_or(0),
        retries: it["retries"].as_i64().unwrap_or(0),
        ..HealthConfig::default()
    });

    let mounts = list(case, "mounts");
    let mount = |it: &Value| Mount {
        kind: text(it, "type"),
        source: text(it, "source"),
        target: text(it, "target"),
        ..Mount::default()
    };
    container.mounts = mounts.iter().map(mount).collect();

    let file = |it: &Value| Some(FileTarget { name: text(it, "target"), ..FileTarget::default() });
    let id = "an id".to_owned();
    let secret =
        |it: &Value| SecretReference { file: file(it), id: id.clone(), name: text(it, "name") };
    container.secrets = list(case, "secrets").iter().map(secret).collect();

    let config = |it: &Value| ConfigReference {
        file: file(it),
        runtime: None,
        id: id.clone(),
        name: text(it, "name"),
    };
    container.configs = list(case, "configs").iter().map(config).collect();
    spec
}

fn read_update(update: &Value) -> UpdateConfig {
    UpdateConfig {
        parallelism: 1,
        delay: time(update, "delay").unwrap_or(0),
        monitor: time(update, "monitor").unwrap_or(0),
        max_failure_ratio: update["max_failure_ratio"].as_f64().unwrap_or(0.0) as f32,
        ..UpdateConfig::default()
    }
}

fn recorded(name: &str) -> Option<Vec<Value>> {
    let default = concat!(env!("CARGO_MANIFEST_DIR"), "/../../fixtures/conformance");
    let root = std::env::var_os("CONFORMANCE_DIR").map_or(PathBuf::from(default), PathBuf::from);
    let text = std::fs::read_to_string(Path::new(&root).join(name)).ok()?;
    Some(serde_json::from_str(&text).expect("recorded cases"))
}

#[test]
#[expect(clippy::print_stdout, reason = "prints the conformance totals")]
fn conformance_validate() {
    let (Some(cases), Some(answers)) =
        (recorded("validate_input.json"), recorded("validate_output.json"))
    else {
        return;
    };
    let mut swarm = Swarm::default();
    let mut differing = Vec::new();
    for (case, answer) in cases.iter().zip(&answers) {
        let (error, expected) = match answer["error"].as_str() {
            // The client stops a deploy at a missing secret or config, before the manager can refuse it. Such a
            // service has no other fault, and is not created.
            Some(it) if it.contains(" not found: ") => (swarm.clone().create(case).err(), None),
            expected => (swarm.create(case).err(), expected),
        };
        if error.as_deref() != expected {
            differing.push(format!("{case}\n  got {error:?}\n  instead of {answer}"));
        }
    }
    println!("validate: {} agreed, {} differ", cases.len() - differing.len(), differing.len());
    assert_eq!(cases.len(), answers.len());
    assert!(differing.is_empty(), "{}", differing.join("\n"));
}
