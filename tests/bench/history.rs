//! Commands that search the Git history.

use std::fs;
use std::path::Path;
use std::process::Command;

use divan::Bencher;
use serde_json::{Value, json};

use crate::mode::sized;

const WEB: &str = "services:\n  web: {image: 'example/web:1.4', deploy: {replicas: 2}}\n";

const DATABASE: &str = "services:
  db:
    image: postgres:VERSION
    environment: {POSTGRES_PASSWORD_FILE: /run/secrets/db}
    secrets: [db]
    volumes: ['data:/var/lib/postgresql/data']
    deploy: {placement: {constraints: [node.hostname == one]}}
volumes: {data: {}}
secrets: {db: {external: true}}
";

fn write_stacks(root: &Path, text: &str) {
    for name in (0..sized(40, 2)).map(|it| format!("app{it}")) {
        let script = format!("docker stack deploy -c {name}.yml {name}\n");
        fs::write(root.join(format!("{name}.yml")), text).unwrap();
        fs::write(root.join(format!("deploy-{name}.sh")), script).unwrap();
    }
}

fn commit(root: &Path) {
    let script = "git init -q && git add . && git -c user.name=a -c user.email=a@example.org commit -qm change";
    assert!(Command::new("sh").args(["-c", script]).current_dir(root).status().unwrap().success());
}

fn run(root: &Path, words: &str) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    let output = command.args(words.split(' ')).current_dir(root).output().unwrap();
    assert!(matches!(output.status.code(), Some(0 | 1)));
    String::from_utf8(output.stdout).unwrap()
}

const DIFF: &str = "diff app0 --snapshot .git/snapshot.json";

/// One service was scaled on the swarm, and the last 30 commits only touch application code. `diff` should take at
/// most 5 times as long as `check`.
#[divan::bench(args = ["check", DIFF], sample_count = 5, sample_size = 1)]
fn scaled_manually(bencher: Bencher, words: &str) {
    let directory = tempfile::tempdir().unwrap();
    let root = directory.path();
    write_stacks(root, WEB);
    for number in 0..=sized(30, 2) {
        fs::write(root.join("version.txt"), number.to_string()).unwrap();
        commit(root);
    }

    let mut specs: Value = serde_json::from_str(&run(root, "specs -s app0")).unwrap();
    let spec = &mut specs["services"]["web"];
    spec["Mode"]["Replicated"]["Replicas"] = json!(5);
    let snapshot =
        json!({"schema": "swarm-plan/snapshot/1", "services": [{"ID": "s1", "Spec": spec}]});
    fs::write(root.join(".git/snapshot.json"), snapshot.to_string()).unwrap();

    assert!(run(root, DIFF).contains("scale-overwritten"));
    bencher.bench(|| run(root, words));
}

const HOOK: &str = "check --new --changed";

/// All databases get a new major version, after 20 commits that touch all of them. The hook should take at most 25
/// times as long as `check`.
#[divan::bench(args = ["check", HOOK], sample_count = 5, sample_size = 1)]
fn many_failing_stacks(bencher: Bencher, words: &str) {
    let directory = tempfile::tempdir().unwrap();
    let root = directory.path();
    for minor in 0..=sized(20, 2) {
        write_stacks(root, &DATABASE.replace("VERSION", &format!("16.{minor}")));
        commit(root);
    }
    write_stacks(root, &DATABASE.replace("VERSION", "17.2"));

    assert!(run(root, HOOK).contains("image-major-jump"));
    bencher.bench(|| run(root, words));
}

/// A snapshot with a scaled service, in this repository with its thousands of scripts and its long history.
#[divan::bench(sample_count = 5, sample_size = 1)]
fn snapshot_in_this_repository() -> String {
    let words =
        "diff -s shop -c fixtures/engine/stack.yml --snapshot fixtures/engine/snapshot.json";
    run(Path::new(env!("CARGO_MANIFEST_DIR")), words)
}
