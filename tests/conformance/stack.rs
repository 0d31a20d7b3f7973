//! Compares stack files with the recordings: the verdict, the stage and message of an error, the
//! specs, and the output of `docker stack config`.

use std::collections::BTreeSet;
use std::panic;
use std::path::Path;

use serde_json::{Map, Value, json};
use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::plan::diff::{self, Object};
use swarm_plan_core::source::SourceId;
use swarm_plan_core::stack::StackProblemDetails;
use swarm_plan_core::swarm::spec::{ServiceSpec, Specs};
use swarm_plan_core::value::release::Release;
use swarm_plan_core::yaml;

use crate::conformance::case::{Answer, Case};
use crate::conformance::{Tally, stacks};

#[test]
fn conformance_stack() {
    let mut tally = Tally::default();
    for folder in stacks() {
        for release in Release::ALL {
            run(&folder, release, &mut tally);
        }
    }
    tally.finish();
}

/// Compares one case with the recording of a release. A case that cannot be run counts as a
/// difference.
fn run(folder: &Path, release: Release, tally: &mut Tally) {
    let ran = panic::catch_unwind(|| {
        let case = Case::read(folder.to_owned(), release)?;
        let answer = case.answer()?;
        let mut tally = Tally::default();
        judge(&case, &answer, &mut tally);
        Ok::<_, String>(tally)
    });
    let ran = ran.unwrap_or_else(|_| Err("the program panics".to_owned()));
    let name = format!("{} (client {release})", folder.display());
    tally.count("stack: cases that could be run", &name, ran.is_ok(), || {
        ran.as_ref().err().cloned().unwrap_or_default()
    });
    if let Ok(judged) = ran {
        tally.add(judged);
    }
}

/// Returns the recorded result, and its variants if Docker is not deterministic.
fn answers(expected: &Value) -> Vec<&Value> {
    let variants = expected["variants"].as_array().into_iter().flatten();
    std::iter::once(expected).chain(variants).collect()
}

fn errors(expected: &Value) -> Vec<&str> {
    let possible = expected["errors_possible"].as_array().into_iter().flatten();
    possible.chain([&expected["error"]]).filter_map(Value::as_str).collect()
}

fn judge(case: &Case, answer: &Answer, tally: &mut Tally) {
    let name = &case.name;
    let expected = &case.expected;
    let ok = expected["ok"] == true;
    let stage = answer.deploy.as_ref().map(|it| it.0);
    let wanted = expected["stage"].as_str();
    tally.count("stack: accepted or refused", name, ok == stage.is_none(), || {
        format!("Docker: {} {:?}, here: {:?}", expected["ok"], errors(expected), answer.deploy)
    });
    if let Some((stage, text)) = &answer.deploy {
        tally.count("stack: stage of the refusal", name, wanted == Some(stage), || {
            format!("Docker: {wanted:?}, here: {stage}")
        });
        let possible = errors(expected);
        tally.count("stack: error message", name, possible.contains(&text.as_str()), || {
            format!("\n    Docker: {possible:?}\n    here:   {text:?}")
        });
    } else if ok {
        let own = json!({
            "services": answer.specs.services,
            "networks": answer.specs.networks,
            "external_networks": answer.specs.external_networks,
            "secrets": answer.specs.secrets,
            "configs": answer.specs.configs,
        });
        let same = |key: &str| {
            let own = without_order_of_ties(&own[key]);
            answers(expected).iter().any(|it| same(&without_order_of_ties(&it[key]), &own))
        };
        for key in ["services", "networks", "external_networks", "secrets", "configs"] {
            let kind = format!("stack: {}", key.replace('_', " "));
            tally.count(&kind, name, same(key), || {
                format!("\n    Docker: {}\n    here:   {}", expected[key], own[key])
            });
        }
        warnings(case, answer, tally);
        check_redeploy(case, answer, tally);
    }
    config(case, answer, tally);
}

/// Checks `diff` for a redeploy of the same file over the specs that each client release sent. It
/// must report exactly the services whose specs differ between the clients, for example in the
/// order of ports.
fn check_redeploy(case: &Case, answer: &Answer, tally: &mut Tally) {
    let own = case.environment.release();
    let differs = case.folder.join(format!("expected-{}.json", Release::V29)).exists();
    for release in Release::ALL.into_iter().filter(|it| differs || *it == own) {
        let Ok(before) = Case::read(case.folder.clone(), release) else { continue };
        if before.expected["ok"] != true {
            continue;
        }
        let sent: Specs = serde_json::from_value(before.expected).unwrap();
        let running = DeployedState::of_specs("the swarm", &sent, &|_| true);
        let request = diff::Request {
            name: case.namespace(),
            stack: &answer.stack,
            specs: &answer.specs,
            running: &running,
            prune: false,
            cluster: None,
        };
        let is_job =
            |name: &str| sent.services.values().any(|it| it.name == name && it.mode.is_job());
        let diff = diff::diff(&request);
        let changed = diff.changes().filter(|it| it.object == Object::Service);
        // A change without fields can be a refusal by the manager, which is not a difference.
        let changed = changed.filter(|it| !it.fields.is_empty() && !is_job(&it.name));
        let changed: BTreeSet<_> = changed.map(|it| it.name.as_str()).collect();
        let is_same = |name: &String, own: &ServiceSpec| {
            let plain = |it: &ServiceSpec| without_order_of_ties(&without_empty_fields(&json!(it)));
            sent.services.get(name).map(plain) == Some(plain(own))
        };
        let differ = answer.specs.services.iter().filter(|(name, own)| !is_same(name, own));
        let differ: BTreeSet<_> = differ.map(|it| it.1.name.as_str()).collect();
        tally.count("diff: what another deploy changes", &case.name, changed == differ, || {
            format!(
                "deployed by client {release}: {differ:?} have different specs, here: {changed:?}"
            )
        });
    }
}

/// Sorts the ports that have the same published port, in each list of 13 or more. The order in which
/// Docker leaves them is not known.
fn without_order_of_ties(value: &Value) -> Value {
    let Value::Object(map) = value else { return value.clone() };
    let field = |(name, value): (&String, &Value)| {
        let mut value = without_order_of_ties(value);
        if let Some(ports) = value.as_array_mut().filter(|it| name == "Ports" && it.len() >= 13) {
            for tie in ports.chunk_by_mut(|a, b| a["PublishedPort"] == b["PublishedPort"]) {
                tie.sort_by_key(|it| {
                    ["TargetPort", "Protocol", "PublishMode"].map(|key| it[key].to_string())
                });
            }
        }
        (name.clone(), value)
    };
    map.iter().map(field).collect::<Map<_, _>>().into()
}

/// Removes null, zero and empty fields, which the manager treats as absent.
fn without_empty_fields(value: &Value) -> Value {
    match value {
        Value::Object(map) => {
            let fields = map.iter().map(|(name, it)| (name.clone(), without_empty_fields(it)));
            let is_set = |it: &Value| !it.is_null() && *it != 0 && *it != "" && *it != json!([]);
            fields.filter(|it| is_set(&it.1)).collect::<Map<_, _>>().into()
        }
        Value::Array(items) => items.iter().map(without_empty_fields).collect(),
        _ => value.clone(),
    }
}

/// Whether two values are equal, treating null and empty collections as equal.
fn same(a: &Value, b: &Value) -> bool {
    let empty = |value: &Value| match value {
        Value::Null => true,
        Value::Array(items) => items.is_empty(),
        Value::Object(map) => map.is_empty(),
        _ => false,
    };
    a == b || (empty(a) && empty(b))
}

fn warnings(case: &Case, answer: &Answer, tally: &mut Tally) {
    let (mut unsupported, mut deprecated, mut log) = (Vec::new(), Vec::new(), Vec::new());
    for problem in &answer.stack.problems {
        match &problem.fact {
            StackProblemDetails::UnsupportedKey { key } => unsupported.push(key.clone()),
            StackProblemDetails::DeprecatedKey { key, .. } => deprecated.push(key.clone()),
            StackProblemDetails::PortAddressIgnored { warnings, .. } => {
                log.extend(warnings.iter().map(|it| format!("warning: {it}")));
            }
            _ => {}
        }
    }
    for keys in [&mut unsupported, &mut deprecated] {
        keys.sort();
        keys.dedup();
    }
    log.sort();
    let wanted = &case.expected["warnings"];
    let names: Vec<_> =
        wanted["deprecated"].as_object().into_iter().flatten().map(|it| it.0.clone()).collect();
    let lines: Vec<_> = wanted["log"]
        .as_array()
        .into_iter()
        .flatten()
        .filter_map(Value::as_str)
        .filter(|it| it.contains("ignoring IP"))
        .map(str::to_owned)
        .collect();
    let agrees =
        same(&wanted["unsupported"], &json!(unsupported)) && names == deprecated && lines == log;
    tally.count("stack: warnings", &case.name, agrees, || {
        format!("Docker: {wanted}, here: {unsupported:?} {deprecated:?} {log:?}")
    });
}

fn config(case: &Case, answer: &Answer, tally: &mut Tally) {
    let name = &case.name;
    let expected = &case.expected["config"];
    if expected.is_null() {
        return;
    }
    match (&answer.config, expected["ok"] == true) {
        (Ok(text), true) => {
            let wanted = expected["yaml"].as_str().unwrap();
            let tree = |text: &str| yaml::parse(SourceId::default(), text);
            let (a, b) = (tree(wanted), tree(text));
            let agrees = b.errors.is_empty() && a.root == b.root;
            tally.count("config: equal after parsing", name, agrees, || {
                format!("\n--- Docker\n{wanted}\n--- here\n{text}")
            });
            let exact = "config: the same byte for byte";
            tally.count(exact, name, wanted == text, || {
                format!("\n--- Docker\n{wanted}--- here\n{text}")
            });
        }
        (Err(text), false) => {
            let possible = errors(expected);
            let agrees = possible.contains(&text.as_str());
            tally.count("config: error message", name, agrees, || {
                format!("\n    Docker: {possible:?}\n    here:   {text:?}")
            });
        }
        (own, ok) => tally.count("config: accepted or refused", name, false, || {
            format!("Docker: {ok} {:?}, here: {own:?}", errors(expected))
        }),
    }
}
