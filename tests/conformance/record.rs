//! Records the results of a Docker CLI for the cases in `stack/`, by deploying each one to a mock
//! Engine. See `fixtures/conformance/README.md` for usage.

use std::fs;
use std::path::Path;

use serde_json::{Map, Value, json};
use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml;

use crate::conformance::case::Case;
use crate::conformance::client::{Client, ClientOutput};
use crate::conformance::engine::RecordedRequests;
use crate::conformance::stacks;

/// The number of runs for a case with a new result. The result can depend on Go's random map order.
const RUNS: usize = 24;

/// The maximum number of complete results stored for one case.
const VARIANTS: usize = 6;

#[test]
#[ignore = "records the results of the Docker client"]
fn record_docker() {
    let client = Client::start();
    let folders = stacks();
    let count = folders.len();
    let written = folders.iter().filter(|it| record(it, &client)).inspect(|folder| {
        println!("{}", folder.display());
    });
    let written = written.count();
    println!("client {}: {written} of {count} cases were rewritten", client.version);
}

/// Updates the recording of a case if the result has changed, and returns whether it did.
/// `expected.json` is for the oldest client, and `expected-29.json` exists only if client 29
/// differs.
fn record(folder: &Path, client: &Client) -> bool {
    let case = Case::without_recording(folder.to_owned(), client.release()).unwrap();
    let recorded = |file: &Path| -> Value {
        fs::read_to_string(file).map_or(Value::Null, |it| serde_json::from_str(&it).unwrap())
    };
    let first = folder.join("expected.json");
    let oldest = recorded(&first);
    let major = client.version.split('.').next().unwrap();
    let of_major = folder.join(format!("expected-{major}.json"));
    let newer = recorded(&of_major);
    let known: Vec<_> = [&newer, &oldest].into_iter().filter(|it| !it.is_null()).collect();
    let deploys = answers(&known, deploys, || deploy(&case, client));
    let configs = answers(&known, configs, || config(&case, client));
    let is_in = |recording: &Value| {
        !recording.is_null()
            && deploys.iter().all(|own| self::deploys(recording).contains(own))
            && configs.iter().all(|own| self::configs(recording).contains(own))
    };
    if is_in(&oldest) {
        // Delete the recording of an earlier version of this client, which is now obsolete.
        return fs::remove_file(of_major).is_ok();
    }
    if is_in(&newer) {
        return false;
    }
    let is_oldest = oldest["oracle"].as_str().is_none_or(|it| it.contains(&format!("v{major}.")));
    let oracle = format!("docker/cli v{} ({})", client.version, client.commit);
    let text = serde_json::to_string_pretty(&build_recording(&oracle, deploys, &configs)).unwrap();
    fs::write(if is_oldest { first } else { of_major }, text + "\n").unwrap();
    true
}

/// Returns the distinct results of `RUNS` runs, sorted. Stops after the first run if its result is
/// already recorded.
fn answers(
    recorded: &[&Value],
    known: fn(&Value) -> Vec<Value>,
    run: impl Fn() -> Value,
) -> Vec<Value> {
    let first = run();
    if recorded.iter().any(|it| known(it).contains(&first)) {
        return vec![first];
    }
    let mut found = vec![first];
    for _ in 1..RUNS {
        let next = run();
        if !found.contains(&next) {
            found.push(next);
        }
    }
    found.sort_by_key(|it| (it["error"].as_str().map(str::to_owned), it.to_string()));
    found
}

/// Returns the results of `docker stack deploy` in a recording.
fn deploys(recorded: &Value) -> Vec<Value> {
    let own = ["oracle", "deterministic", "errors_possible", "variants", "config"];
    let first = recorded.as_object().unwrap().iter().filter(|it| !own.contains(&it.0.as_str()));
    let first: Map<_, _> = first.map(|(key, it)| (key.clone(), it.clone())).collect();
    let variants = recorded["variants"].as_array().cloned().unwrap_or_default();
    with_errors(Value::Object(first), recorded).into_iter().chain(variants).collect()
}

/// Returns the results of `docker stack config` in a recording.
fn configs(recorded: &Value) -> Vec<Value> {
    let mut first = recorded["config"].clone();
    if let Some(fields) = first.as_object_mut() {
        fields.shift_remove("errors_possible");
    }
    with_errors(first, &recorded["config"])
}

/// Returns `first`, followed by a copy for each message in `errors_possible`.
fn with_errors(first: Value, recorded: &Value) -> Vec<Value> {
    let errors = recorded["errors_possible"].as_array().into_iter().flatten();
    let others = errors.map(|error| {
        let mut other = first.clone();
        other["error"] = error.clone();
        other
    });
    let others: Vec<_> = others.collect();
    std::iter::once(first).chain(others).collect()
}

/// Builds the content of a recording from all results of a case.
fn build_recording(oracle: &str, deploys: Vec<Value>, configs: &[Value]) -> Value {
    let errors = |them: &[Value]| -> Vec<Value> {
        let mut errors: Vec<_> = them.iter().filter_map(|it| it.get("error")).cloned().collect();
        errors.dedup();
        errors
    };
    let mut file = Map::new();
    file.insert("oracle".to_owned(), json!(oracle));
    file.insert("deterministic".to_owned(), json!(deploys.len() == 1 && configs.len() == 1));
    if deploys.len() > 1 {
        let possible = errors(&deploys);
        if possible.len() > 1 {
            file.insert("errors_possible".to_owned(), json!(possible));
        }
        file.insert("variants".to_owned(), json!(deploys[..deploys.len().min(VARIANTS)]));
    }
    let first = deploys.into_iter().next().unwrap();
    file.extend(first.as_object().unwrap().clone());
    let mut config = configs[0].clone();
    if configs.len() > 1 {
        config["errors_possible"] = json!(errors(configs));
    }
    file.insert("config".to_owned(), config);
    Value::Object(file)
}

/// Runs `docker stack deploy` and converts the result to the format of the recording.
fn deploy(case: &Case, client: &Client) -> Value {
    let (output, requests) = client.deploy(case);
    let warnings = warnings(&output);
    let answer = match output.result() {
        Ok(_) => {
            let mut answer = sent(case, &requests);
            answer["ok"] = json!(true);
            answer["warnings"] = warnings;
            let order = ["ok", "warnings", "services", "networks", "external_networks"];
            let order = order.into_iter().chain(["secrets", "configs"]);
            order.map(|it| (it.to_owned(), answer[it].take())).collect::<Map<_, _>>().into()
        }
        Err(error) => {
            let stage = stage(case, client, &requests, &error);
            let mut answer = json!({ "ok": false, "stage": stage, "error": error });
            if error.starts_with("panic: ") {
                answer["panic"] = json!(true);
            }
            answer["warnings"] = warnings;
            answer
        }
    };
    with_path_placeholders(case, &answer)
}

/// Runs `docker stack config` and converts the result to the format of the recording.
fn config(case: &Case, client: &Client) -> Value {
    with_path_placeholders(
        case,
        &match client.config(case).result() {
            Ok(yaml) => json!({ "ok": true, "yaml": yaml }),
            Err(error) => json!({ "ok": false, "error": error }),
        },
    )
}

/// Replaces the case's directory and its parent with placeholders, to make the recording portable.
fn with_path_placeholders(case: &Case, answer: &Value) -> Value {
    let above = case.folder.parent().unwrap().display().to_string();
    let text = answer.to_string().replace(&case.folder.display().to_string(), "@CASE@");
    serde_json::from_str(&text.replace(&above, "@PARENT@")).unwrap()
}

fn warnings(output: &ClientOutput) -> Value {
    let after = |start: &str| {
        let rest = output.ignored.split_once(start).map_or("", |it| it.1);
        rest.split("\n\n").next().unwrap_or_default()
    };
    let unsupported = after("Ignoring unsupported options: ").split(", ");
    let deprecated = after("Ignoring deprecated options:\n\n").lines();
    let deprecated = deprecated.filter_map(|it| it.split_once(": "));
    let mut log = output.log.clone();
    log.sort();
    json!({
        "unsupported": unsupported.filter(|it| !it.is_empty()).collect::<Vec<_>>(),
        "deprecated": deprecated.map(|(key, why)| (key.to_owned(), json!(why))).collect::<Map<_, _>>(),
        "log": log,
        "stderr": output.ignored,
    })
}

/// Returns the created objects in the format of the recording.
fn sent(case: &Case, requests: &RecordedRequests) -> Value {
    let created = |kind: &str| {
        let mut all = requests.created.get(kind).cloned().unwrap_or_default();
        all.iter_mut().for_each(Value::sort_all_objects);
        all
    };
    let name = |it: &Value| it["Name"].as_str().unwrap_or_default().to_owned();
    let sorted = |kind: &str| {
        let mut all = created(kind);
        all.sort_by_key(name);
        all
    };
    let prefix = format!("{}_", case.namespace());
    let mut services: Vec<_> = created("services");
    services.sort_by_key(name);
    for service in &mut services {
        // The client adds `:latest` when it sends the spec. The label has the original image.
        let image = service["Labels"]["com.docker.stack.image"].clone();
        service["TaskTemplate"]["ContainerSpec"]["Image"] = image;
    }
    let networks: Map<_, _> = sorted("networks").into_iter().map(|it| (name(&it), it)).collect();
    let targets = services.iter().filter_map(|it| it["TaskTemplate"]["Networks"].as_array());
    let targets = targets.flatten().filter_map(|it| it["Target"].as_str());
    let mut external: Vec<_> = targets.filter(|it| !networks.contains_key(*it)).collect();
    external.sort_unstable();
    external.dedup();
    let external = json!(external);
    let key = |it: &Value| name(it).trim_start_matches(prefix.as_str()).to_owned();
    json!({
        "services": services.into_iter().map(|it| (key(&it), it)).collect::<Map<_, _>>(),
        "networks": networks,
        "external_networks": external,
        "secrets": sorted("secrets"),
        "configs": sorted("configs"),
    })
}

/// Infers the stage at which a deploy failed from its error and the requests it had already sent.
fn stage(case: &Case, client: &Client, requests: &RecordedRequests, error: &str) -> &'static str {
    let has = |path: &str| requests.paths.iter().any(|it| it.starts_with(path));
    if !has("info") {
        return if error.starts_with("invalid stack name") { "name" } else { "load" };
    }
    if !requests.paths.iter().any(|it| it == "networks") {
        return "networks";
    }
    if error.starts_with("service ") || error.starts_with("panic: ") {
        return "services";
    }
    // The client lists secrets only after it has read all secret files.
    let printed = client.config(case).result().unwrap_or_default();
    let document = yaml::parse(SourceId::default(), &printed);
    let has_secrets = document.root.get("secrets").is_some();
    if has_secrets && !has("secrets") { "secrets" } else { "configs" }
}
