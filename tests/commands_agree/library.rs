//! The library's `plan` and `diff` answer as the program does, also where the answer rests on more than the specs.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::{Value, json};
use swarm_plan::analysis::{self, Analysis};
use swarm_plan::plan::{self, diff};
use swarm_plan::source::{NoFiles, Sources};
use swarm_plan::stack::environment::Environment;
use swarm_plan::{cluster, side, testing};

use crate::support::Repository;

/// Analyzes a stack called `shop`, whose deploy sets `VALUE`.
fn analyze(text: &str) -> Analysis {
    let mut sources = Sources::default();
    let request = analysis::Request {
        files: &[sources.add("stack.yml", text)],
        working_dir: Path::new("/srv/shop"),
        environment: &Environment::default().with_unknown_values(&BTreeSet::from(["VALUE".into()])),
        disk: &NoFiles,
        levels: &swarm_plan::settings::Levels::default(),
        stack_name: "shop",
        existing: &swarm_plan::swarm::convert::Existing::default(),
        cluster: None,
        inventory: &[],
    };
    analysis::analyze(&mut sources, &request)
}

const SETTINGS: (&str, &str) = ("swarm-plan.toml", "given = [\"VALUE\"]\n");

fn web(key: &str) -> String {
    format!("services:\n  web:\n    image: example/web:1.4\n    {key}\n")
}

/// Returns the plan of the library, after comparing it with that of the program.
fn agreed_plan(stack: &str, nodes: &str) -> Value {
    let analysis = analyze(stack);
    let (cluster, _) = cluster::inventory::read(Sources::default().add("nodes.yml", nodes), nodes);
    let (policy, what_if, assumptions) = Default::default();
    let plan = plan::plan(&plan::Request {
        stack: "shop",
        specs: &analysis.specs,
        cluster: &cluster,
        policy: &policy,
        what_if: &what_if,
        assumptions,
    });
    let library: Value = serde_json::from_str(&testing::plan_as_json(&plan).unwrap()).unwrap();

    let folder = Repository::with(&[("stack.yml", stack), ("nodes.yml", nodes), SETTINGS]);
    let program = folder.json("plan -s shop stack.yml --nodes nodes.yml");
    for part in ["services", "pending", "update", "failures"] {
        assert_eq!(library[part], program[part], "{part}");
    }
    library
}

#[test]
fn plan_knows_the_shared_paths() {
    let stack = web("volumes: [/mnt/nfs/uploads:/data]");
    let nodes = "nodes: {m1: {role: manager}, w1: {}}\n";
    let leaves_data = |nodes: &str| {
        agreed_plan(&stack, nodes)["failures"].to_string().contains("/mnt/nfs/uploads")
    };
    assert!(leaves_data(nodes));
    assert!(!leaves_data(&format!("{nodes}shared-paths: [/mnt/nfs]\n")));
}

/// Returns the outcome of each changed field, after comparing them with those of the program.
fn agreed_fields(old: &str, new: &str) -> Vec<Value> {
    let (before, after) = (analyze(old), analyze(new));
    let running = side::running("old.yml", &before.specs);
    let diff = diff::diff(&diff::Request {
        name: "shop",
        stack: &after.stack,
        specs: &after.specs,
        running: &running,
        prune: false,
        cluster: None,
    });
    let fields = diff.changes().flat_map(|it| &it.fields);
    let library: Vec<_> = fields.map(|it| json!(it.outcome.word())).collect();

    let folder = Repository::with(&[("old.yml", old), ("stack.yml", new), SETTINGS]);
    let steps = folder.list("diff -s shop old.yml stack.yml", "steps");
    let changes = steps.iter().flat_map(|it| it["changes"].as_array().unwrap());
    let fields = changes.flat_map(|it| it["fields"].as_array().unwrap());
    assert_eq!(library, fields.map(|it| it["outcome"].clone()).collect::<Vec<_>>());
    library
}

#[test]
fn diff_knows_the_unknown_values() {
    let replicas = |count: &str| web(&format!("deploy: {{replicas: {count}}}"));
    assert_eq!(agreed_fields(&replicas("2"), &replicas("3")), ["scale"]);
    assert_eq!(agreed_fields(&replicas("'${VALUE}'"), &replicas("3")), ["unknown"]);
    assert_eq!(agreed_fields(&replicas("3"), &replicas("'${VALUE}'")), ["unknown"]);
}
