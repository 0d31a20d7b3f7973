//! Tests of `diff --live` without a stack, which compares the whole swarm with the repository.

use std::path::Path;
use std::process::{Command, Output};

use serde_json::{Value, json};

use crate::engine::{Server, engine, swarm};
use crate::support::git;
use crate::support::{read, root, verdict};

fn run(folder: &Path, args: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    command.args(args).current_dir(folder).output().unwrap()
}

/// Writes the stack with an image, and commits it.
fn commit(folder: &Path, image: &str) {
    let stack = format!("services:\n  web:\n    image: {image}\n    deploy: {{replicas: 2}}\n");
    std::fs::write(folder.join("stack.yml"), stack).unwrap();
    crate::support::commit(folder);
}

#[test]
fn compares_the_whole_swarm_with_the_repository() {
    let folder = tempfile::tempdir().unwrap();
    let folder = folder.path();
    git(folder, &["init", "-q", "."]);
    let settings = "[[stacks]]\nname = \"shop\"\nfiles = [\"stack.yml\"]\n\n\
                    [[stacks]]\nname = \"blog\"\nfiles = [\"blog.yml\"]\n";
    std::fs::write(folder.join("swarm-plan.toml"), settings).unwrap();
    std::fs::write(folder.join("blog.yml"), "services: {web: {image: \"blog:1\"}}\n").unwrap();
    commit(folder, "shop:1");
    let specs = run(folder, &["specs", "-s", "shop"]).stdout;
    let specs: Value = serde_json::from_slice(&specs).unwrap();
    commit(folder, "shop:2");
    let service =
        |id: &str, spec: &Value| json!({ "ID": id, "Version": { "Index": 7 }, "Spec": spec });
    let web = specs["services"]["web"].clone();
    let mut other = web.clone();
    other["Name"] = json!("old_db");
    other["Labels"]["com.docker.stack.namespace"] = json!("old");
    let live = |web: &Value| {
        let mut swarm = swarm();
        swarm["/services"] = json!([service("x1", web), service("x2", &other)]);
        let server = Server::start(engine(swarm));
        let done = run(folder, &["diff", "--live", "--exit-code", "-H", &server.socket()]);
        let printed = String::from_utf8(done.stdout).unwrap();
        assert_eq!(done.status.code(), Some(1), "{printed}");
        printed
    };
    let printed = live(&web);
    assert!(verdict(&printed).starts_with("! the swarm needs attention in 2 places"), "{printed}");
    assert!(printed.contains("~ image: shop:1 → 2\n      It runs revision "), "{printed}");
    assert!(printed.contains("! blog is not deployed (blog.yml)\n"), "{printed}");
    assert!(printed.contains("! old is running, but has no stack file (old_db)\n"), "{printed}");
    let mut swarm = swarm();
    let mut standalone = web.clone();
    (standalone["Name"], standalone["Labels"]) = (json!("debug"), json!({}));
    swarm["/services"] =
        json!([service("x1", &web), service("x2", &other), service("x3", &standalone)]);
    let server = Server::start(engine(swarm));
    let done = run(folder, &["diff", "--live", "--format", "json", "-H", &server.socket()]);
    let found: Value = serde_json::from_slice(&done.stdout).unwrap();
    assert_eq!(found["undeclared"], json!([{ "name": "old", "services": ["old_db"] }]));
    assert_eq!(found["standalone_services"], json!(["debug"]));
    let schema = read(&root().join("schemas/diffs.schema.json"));
    let schema = jsonschema::validator_for(&serde_json::from_str(&schema).unwrap()).unwrap();
    assert!(schema.is_valid(&found), "{found:#}");
    let mut by_hand = web.clone();
    by_hand["Mode"]["Replicated"]["Replicas"] = json!(5);
    let printed = live(&by_hand);
    assert!(printed.contains("changed by hand: no commit has the running value"), "{printed}");
}
