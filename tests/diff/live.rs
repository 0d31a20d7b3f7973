//! Tests of `diff --live` and `plan --live` against recorded swarms. Each directory in
//! `fixtures/live` has the Engine's responses, a stack file, the expected output, and optional
//! `args`.

use std::fs;
use std::process::{Command, Output};

use serde_json::{Map, Value};

use crate::engine::{Server, engine, forbidden};
use crate::support::{expect_file, read, root};

pub fn cases() -> Vec<String> {
    let folders = fs::read_dir(root().join("fixtures/live")).unwrap();
    let names = folders.map(|it| it.unwrap().file_name().into_string().unwrap());
    let mut names: Vec<String> = names.filter(|it| !it.contains('.')).collect();
    names.sort();
    names
}

/// Returns the recorded responses of the Engine by request path.
pub fn swarm(case: &str) -> Value {
    let text = read(&root().join(format!("fixtures/live/{case}/engine.json")));
    let lists: Map<String, Value> = serde_json::from_str(&text).unwrap();
    lists.into_iter().map(|(list, it)| (format!("/{list}"), it)).collect()
}

fn run(case: &str, command: &str, options: &[&str]) -> Output {
    // Inside this repository, every run would also read all of its scripts.
    let folder = tempfile::tempdir().unwrap();
    for file in fs::read_dir(root().join("fixtures/live").join(case)).unwrap().flatten() {
        fs::copy(file.path(), folder.path().join(file.file_name())).unwrap();
    }
    let args = fs::read_to_string(folder.path().join("args")).unwrap_or_default();
    Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
        .current_dir(folder.path())
        // The recordings have no answers about images.
        .args([command, "-s", "s", "-c", "stack.yml", "--images=false"])
        .args(args.split_whitespace())
        .args(options)
        .env_clear()
        .output()
        .unwrap()
}

fn text(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).unwrap()
}

/// Returns the output of `diff --exit-code`, followed by its exit code.
fn diff_output(case: &str, options: &[&str]) -> String {
    let output = run(case, "diff", &[&["--exit-code"], options].concat());
    assert!(output.stderr.is_empty(), "{case}: {}", String::from_utf8_lossy(&output.stderr));
    format!("{}\nexit code {}\n", text(&output), output.status.code().unwrap())
}

#[test]
fn recorded_swarms_match_their_expected_output() {
    for case in cases() {
        let server = Server::start(engine(swarm(&case)));
        let live = diff_output(&case, &["--live", "-H", &server.socket()]);

        let host = format!(" --host {}", server.socket());
        let plan = run(&case, "plan", &["--live", "-H", &server.socket()]);
        expect_file(&format!("fixtures/live/{case}/plan.txt"), &text(&plan).replace(&host, ""));
        // A snapshot of the swarm must give the same output.
        let folder = tempfile::tempdir().unwrap();
        let saved = folder.path().join("swarm.json").display().to_string();
        let snapshot = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
            .args(["snapshot", "-H", &server.socket()])
            .env_clear()
            .output()
            .unwrap();
        fs::write(&saved, &snapshot.stdout).unwrap();
        let offline = diff_output(&case, &["--snapshot", &saved]);
        expect_file(&format!("fixtures/live/{case}/diff.txt"), &offline);

        // Only the commands for a live swarm name its host.
        let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
        assert_eq!(words(&offline), words(&live).replace(&host, ""), "{case}");
    }
}

/// Older snapshots do not contain the specs of tasks.
#[test]
fn old_snapshot_assumes_that_a_paused_update_replaces_all_tasks() {
    let case = "paused-update-resumes";
    let server = Server::start(engine(swarm(case)));
    let snapshot = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
        .args(["snapshot", "-H", &server.socket()])
        .env_clear()
        .output()
        .unwrap();
    let mut snapshot: Value = serde_json::from_slice(&snapshot.stdout).unwrap();
    snapshot.as_object_mut().unwrap().remove("task_specs");
    for task in snapshot["tasks"].as_array_mut().unwrap() {
        task.as_object_mut().unwrap().remove("Spec");
    }
    let folder = tempfile::tempdir().unwrap();
    let saved = folder.path().join("swarm.json");
    fs::write(&saved, snapshot.to_string()).unwrap();
    let output = diff_output(case, &["--snapshot", saved.to_str().unwrap()]);
    assert!(
        output.replace("\n     ", "").contains("replace all tasks of the old version"),
        "{output}"
    );
    assert!(output.ends_with("exit code 1\n"), "{output}");
}

#[test]
fn objects_hidden_by_a_proxy_are_unknown() {
    let lists = ["/info", "/nodes", "/tasks", "/networks", "/secrets", "/configs"];
    let sets = lists.iter().map(|it| vec![*it]).chain([lists.to_vec()]);
    for hidden in sets {
        let engine = engine(swarm("left-behind-in-use"));
        let hides = hidden.clone();
        let server = Server::start(move |path| {
            if hides.iter().any(|it| path.ends_with(it)) { forbidden() } else { engine(path) }
        });
        let options = ["--live", "-H", &server.socket(), "--quiet", "--format", "json"];
        let output = run("left-behind-in-use", "diff", &options);
        let diff: Value = serde_json::from_slice(&output.stdout).unwrap();
        let steps = diff["steps"].as_array().unwrap();
        let changes = steps.iter().flat_map(|it| it["changes"].as_array().unwrap());
        for change in changes.filter(|it| it["object"] != "service") {
            let is_hidden = hidden.iter().any(|it| it.contains(change["object"].as_str().unwrap()));
            let expected = if is_hidden { "unknown" } else { "none" };
            assert_eq!(change["outcome"], expected, "without {hidden:?}: {change:#}");
        }
        let web = steps[4]["changes"].as_array().unwrap();
        let fields: Vec<_> = web[0]["fields"].as_array().unwrap().iter().collect();
        // Only the volume has changed.
        assert_eq!(fields.len(), 1, "without {hidden:?}: {fields:#?}");
        let left = diff["left"].as_array().unwrap();
        for object in left.iter().filter(|it| it["object"] != "service") {
            let list = format!("/{}s", object["object"].as_str().unwrap());
            assert!(!hidden.contains(&list.as_str()), "without {hidden:?}: {object:#}");
        }
        if ["/nodes", "/tasks"].iter().any(|it| hidden.contains(it)) {
            assert!(diff["plan"].is_null(), "without {hidden:?}");
        }
    }
}
