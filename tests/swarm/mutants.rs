//! Sends the specs of mutated stack files to a real manager, and compares its errors with ours.

use std::fs;

use serde_json::{Value, json};
use swarm_plan_core::stack::RefusingStep;
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec, Specs};
use swarm_plan_core::swarm::validate::{self, SpecRefusal};

use crate::conformance::Tally;
use crate::conformance::mutants::Mutants;
use crate::support::root;
use crate::swarm::docker::{Swarm, text};
use crate::swarm::stack::Stack;

/// The number of mutants if `MUTANTS` is not set.
const DEFAULT_COUNT: usize = 500;

/// Errors with these strings are not compared, because they depend on the installed plugins or on
/// the Engine's version.
const IGNORED_ERRORS: [&str; 4] =
    ["plugin", "subnet", "invalid MountType: \"image\"", "invalid MountType: \"cluster\""];

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn the_manager_refuses_mutated_specs_as_predicted() {
    let swarm = Swarm::of_the_lab();
    swarm.set_all("drain");
    let refused = fs::read_dir(root().join("fixtures/swarm/refused")).unwrap();
    let refused = refused.map(|it| it.unwrap().path());
    let mut mutants = Mutants::new(
        refused.filter(|path| path.extension().is_some_and(|extension| extension == "yml")),
    );
    let mut tally = Tally::default();
    for _ in 0..Mutants::count(DEFAULT_COUNT) {
        let mutant = mutants.next();
        let stack = Stack::read("m", &mutant.folder.join("stack.yml"));
        if stack.refusal.is_some_and(|it| it.step != RefusingStep::Manager) {
            continue;
        }
        for (kind, spec, own) in created(stack.specs) {
            judge(&swarm, kind, &spec, &own, &mutant.name, &mut tally);
        }
    }
    tally.finish();
}

/// Returns the kind, the spec and the predicted errors of each object that the deploy would create.
fn created(specs: Specs) -> Vec<(&'static str, Value, Vec<SpecRefusal>)> {
    let services = specs.services.into_values().map(without_dependencies);
    let services = services.map(|it| ("services", json!(it), validate::service(&it)));
    let networks = specs.networks.values();
    let networks = networks.map(|it| ("networks", json!(it), validate::network(it)));
    let secrets = specs.secrets.iter().map(|it| ("secrets", json!(it), validate::secret(it)));
    let configs = specs.configs.iter().map(|it| ("configs", json!(it), validate::config(it)));
    services.chain(networks).chain(secrets).chain(configs).collect()
}

/// Removes the service's references to networks, secrets and configs, and scales it to zero.
fn without_dependencies(mut spec: ServiceSpec) -> ServiceSpec {
    spec.task_template.networks.clear();
    spec.task_template.container_spec.secrets.clear();
    spec.task_template.container_spec.configs.clear();
    let none = |count: &mut Option<u64>| *count = count.filter(|it| (*it as i64) < 0).or(Some(0));
    match &mut spec.mode {
        Mode::Replicated(it) => none(&mut it.replicas),
        Mode::ReplicatedJob(it) => none(&mut it.total_completions),
        Mode::Global(_) | Mode::GlobalJob(_) => {}
    }
    spec
}

fn judge(
    swarm: &Swarm,
    kind: &str,
    spec: &Value,
    own: &[SpecRefusal],
    name: &str,
    tally: &mut Tally,
) {
    let (status, answer) = swarm.send("POST", &format!("/{kind}/create"), spec);
    let actual = if status < 300 {
        let id = text(if kind == "networks" { &answer["Id"] } else { &answer["ID"] });
        swarm.send("DELETE", &format!("/{kind}/{id}"), &Value::Null);
        "taken".to_owned()
    } else {
        text(&answer["message"])
    };
    let here = own.first().map_or_else(|| "taken".to_owned(), ToString::to_string);
    // The message is empty if the Engine crashes, as it does on a generic resource without a kind.
    if actual.is_empty() || IGNORED_ERRORS.iter().any(|it| actual.contains(it) || here.contains(it))
    {
        return;
    }
    tally.count(&format!("swarm: {kind} of mutants"), name, actual == here, || {
        format!("\n    Swarm: {actual}\n    here:  {here}\n    of:    {spec}")
    });
}
