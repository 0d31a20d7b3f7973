//! Tests for the code lenses that compare an open stack with the last commit, a saved swarm or the
//! running swarm.

use std::process::Command;

use serde_json::{Value, json};

use super::{Client, Repository};
use crate::engine::{Server, engine};
use crate::support::commit;
pub(super) use crate::support::git;
use crate::support::{read, root};

const STACK: &str = "\
services:
  web:
    image: nginx:1.27
    deploy:
      replicas: 3
  agent:
    image: busybox:1.36
    deploy:
      mode: global
";

const NODES: &str = "\
nodes:
  m1: {role: manager, cpus: 4, memory: 8GiB}
  w1: {role: worker, cpus: 4, memory: 8GiB}
  w2: {role: worker, cpus: 4, memory: 8GiB}
";

/// Creates a git repository with one commit that contains `files`.
pub(super) fn repository(files: &[(&str, &str)]) -> Repository {
    let folder = Repository::with(files);
    git(folder.path(), &["init", "--quiet"]);
    commit(folder.path());
    folder
}

/// Returns the code lenses as `LINE title`, with zero-based lines.
pub(super) fn lenses(client: &mut Client, uri: &str) -> Vec<String> {
    let lenses = client.ask("textDocument/codeLens", json!({ "textDocument": { "uri": uri } }));
    let line = |it: &Value| {
        format!("{} {}", it["range"]["start"]["line"], it["command"]["title"].as_str().unwrap())
    };
    lenses.as_array().unwrap().iter().map(line).collect()
}

#[test]
fn lenses_show_the_effect_of_a_deploy() {
    let folder = repository(&[
        ("stack.yml", STACK),
        ("join.sh", "docker swarm join --token \"$1\" m1:2377\n"),
    ]);
    let mut client = Client::in_folder(&folder);
    let uri = folder.uri("stack.yml");
    client.open(&uri, STACK);
    assert_eq!(lenses(&mut client, &uri), [""; 0]);
    for (old, new, lens) in [
        ("nginx:1.27", "nginx:1.28", "1 will restart 3 tasks: image changed"),
        // The warning about this image is only a diagnostic.
        ("busybox:1.36", "shopfront:1.4", "5 will restart all tasks: image changed"),
        ("replicas: 3", "replicas: 5", "1 will start 2 more tasks, no restart"),
        ("replicas: 3", "replicas: 2", "1 will stop 1 task, no restart"),
        ("replicas: 3", "replicas: 3\n      labels: [a=b]", "1 no restart"),
        (
            "image: nginx:1.27",
            "image: nginx:1.28\n    command: [a]\n    environment: {A: b}",
            "1 will restart 3 tasks: image, command and environment changed",
        ),
    ] {
        client.replace(&uri, &STACK.replace(old, new));
        assert_eq!(lenses(&mut client, &uri), [lens], "{new}");
    }
    let more = format!("{STACK}  new:\n    image: nginx:1.27\n");
    client.replace(&uri, &more);
    assert_eq!(lenses(&mut client, &uri), ["9 new, will start 1 task"]);
    // A new commit becomes the baseline.
    folder.write("stack.yml", &more);
    commit(folder.path());
    assert_eq!(lenses(&mut client, &uri), [""; 0]);
}

#[test]
fn lenses_show_duration_and_pending_tasks_with_an_inventory() {
    let folder = repository(&[
        ("swarm-plan.toml", "nodes = \"nodes.yml\"\n"),
        ("nodes.yml", NODES),
        ("stack.yml", STACK),
    ]);
    let mut client = Client::in_folder(&folder);
    let uri = folder.uri("stack.yml");
    client.open(&uri, &STACK.replace("nginx:1.27", "nginx:1.28"));
    let titles = lenses(&mut client, &uri);
    assert!(titles[0].starts_with("1 will restart 3 tasks, takes about "), "{titles:?}");
    assert!(titles[0].ends_with("s: image changed"), "{titles:?}");
    let at = json!({ "textDocument": { "uri": uri }, "position": { "line": 1, "character": 3 } });
    let hover = client.ask("textDocument/hover", at)["contents"]["value"].to_string();
    assert!(hover.contains("compared with the last commit"), "{hover}");
    let at_once = "replicas: 3\n      update_config: {parallelism: 0}";
    client.replace(&uri, &STACK.replace("1.27", "1.28").replace("replicas: 3", at_once));
    let titles = lenses(&mut client, &uri);
    assert!(titles[0].contains("all 3 replicas of web down at the same time"), "{titles:?}");
    assert!(titles[0].contains("; will restart 3 tasks, down for"), "{titles:?}");
    let placed = "replicas: 3\n      placement: {constraints: [node.labels.disk == ssd]}";
    client.replace(&uri, &STACK.replace("replicas: 3", placed));
    assert_eq!(lenses(&mut client, &uri), [""; 0], "a diagnostic says it");
    let off = "nodes = \"nodes.yml\"\n[rules]\nconstraint-unsatisfiable = \"off\"\nunplaceable-task = \"off\"\n";
    client.open_as(&folder.uri("swarm-plan.toml"), "toml", off);
    // The update stalls at its first task, and the other tasks keep running.
    let titles = lenses(&mut client, &uri);
    assert_eq!(titles[0], "1 1 of 3 tasks will stay pending: no node has disk=ssd");
    let new = "  new:\n    image: example/a:1\n    deploy: {placement: {constraints: [node.labels.disk == ssd]}}\n";
    client.replace(&uri, &format!("{STACK}{new}"));
    assert_eq!(lenses(&mut client, &uri)[0], "9 will stay pending: no node has disk=ssd");
}

#[test]
fn lenses_open_a_report_if_the_editor_has_the_command() {
    let folder = repository(&[("stack.yml", STACK)]);
    let uri = folder.uri("stack.yml");
    for (settings, command, arguments) in [
        (json!({ "commands": ["swarm-plan.plan"] }), "swarm-plan.plan", json!([uri])),
        (
            json!({ "commands": ["swarm-plan.plan", "swarm-plan.diff"] }),
            "swarm-plan.diff",
            json!([uri, "commit"]),
        ),
        (Value::Null, "", Value::Null),
    ] {
        let (mut client, _) = Client::with_settings(folder.path(), json!({}), &settings, &[]);
        client.open(&uri, &STACK.replace("1.27", "1.28"));
        let params = json!({ "textDocument": { "uri": uri } });
        let lens = client.ask("textDocument/codeLens", params)[0]["command"].clone();
        assert_eq!((&lens["command"], &lens["arguments"]), (&json!(command), &arguments));
    }
}

#[test]
fn lenses_stay_until_a_half_typed_error_is_saved() {
    let folder = repository(&[("stack.yml", STACK)]);
    let refresh = json!({ "workspace": { "codeLens": { "refreshSupport": true } } });
    let (mut client, _) = Client::with(&folder, refresh);
    let uri = folder.uri("stack.yml");
    let edited = STACK.replace("1.36", "1.37");
    client.open(&uri, &edited);
    let until = |client: &mut Client, expected: &[&str]| {
        while lenses(client, &uri) != expected {
            client.wait_for("workspace/codeLens/refresh");
        }
    };
    until(&mut client, &["5 will restart all tasks: image changed"]);
    for half in ["replicas: x", "replicas", "replicas: ["] {
        client.replace(&uri, &edited.replace("replicas: 3", half));
        until(&mut client, &["5 will restart all tasks: image changed"]);
    }
    client.replace(&uri, &edited.replace("replicas: 3", "replicas: x"));
    client.notify("textDocument/didSave", json!({ "textDocument": { "uri": uri } }));
    until(&mut client, &[]);
    // The editor's file watcher reports a new commit.
    client.replace(&uri, &STACK.replace("nginx:1.27", "nginx:1.28"));
    until(&mut client, &["1 will restart 3 tasks: image changed"]);
    folder.write("stack.yml", STACK.replace("nginx:1.27", "nginx:1.28"));
    commit(folder.path());
    client.unread.clear();
    let changes = json!({ "changes": [{ "uri": folder.uri(".git/logs/HEAD"), "type": 2 }] });
    client.notify("workspace/didChangeWatchedFiles", changes);
    client.wait_for("workspace/codeLens/refresh");
    until(&mut client, &[]);
}

#[test]
fn an_unknown_variable_is_not_reported_as_a_change() {
    let text = STACK.replace("nginx:1.27", "nginx:${TAG}");
    let folder = repository(&[("stack.yml", &text)]);
    let mut client = Client::in_folder(&folder);
    let uri = folder.uri("stack.yml");
    client.open(&uri, &text);
    assert_eq!(lenses(&mut client, &uri), [""; 0]);
    client.replace(&uri, &text.replace("replicas: 3", "replicas: 4"));
    assert_eq!(lenses(&mut client, &uri)[0], "1 will start 1 more task, no restart");
    client.replace(&uri, &text.replace("nginx:", "httpd:"));
    assert_eq!(lenses(&mut client, &uri)[0], "1 will restart 3 tasks: image changed");
    client.replace(&uri, &text.replace("${TAG}", "${OTHER}"));
    assert_eq!(
        lenses(&mut client, &uri)[0],
        "1 might restart, depending on the value of OTHER and TAG"
    );
}

/// The recorded swarm that the next test uses.
const CASE: &str = "fixtures/live/left-behind-in-use";

fn swarm() -> Value {
    let lists: Value = serde_json::from_str(&read(&root().join(CASE).join("engine.json"))).unwrap();
    let lists = lists.as_object().unwrap();
    lists.iter().map(|(list, it)| (format!("/{list}"), it.clone())).collect()
}

#[test]
fn compares_with_the_running_swarm_only_if_enabled() {
    let server = Server::start(engine(swarm()));
    let text = read(&root().join(CASE).join("stack.yml"));
    let settings = "[[stacks]]\nname = \"s\"\nfiles = [\"stack.yml\"]\n";
    let folder = repository(&[("swarm-plan.toml", settings), ("stack.yml", &text)]);
    let uri = folder.uri("stack.yml");
    let socket = server.socket();
    let variables = [("DOCKER_HOST", socket.as_str())];
    for (settings, expected) in [(json!({}), 0), (json!({ "live": true }), 1)] {
        let (mut client, _) =
            Client::with_settings(folder.path(), json!({}), &settings, &variables);
        client.open(&uri, &text);
        let titles = lenses(&mut client, &uri);
        assert_eq!(
            titles.iter().any(|it| it.contains("will restart")),
            expected == 1,
            "{titles:?}"
        );
        assert_eq!(server.asked().is_empty(), expected == 0);
    }
    assert!(server.asked().iter().all(|it| it.starts_with("GET ")), "{:?}", server.asked());
}

#[test]
fn lenses_agree_with_diff_for_every_recorded_swarm() {
    for case in crate::diff::live::cases() {
        let server = Server::start(engine(crate::diff::live::swarm(&case)));
        let fixture = root().join("fixtures/live").join(&case);
        let file = |name: &str| std::fs::read_to_string(fixture.join(name)).unwrap_or_default();
        // The editor has no command line, so the flags come from a deploy script.
        let script = format!("docker stack deploy {} -c stack.yml s\n", file("args").trim());
        let texts = ["stack.yml", "swarm-plan.toml", "site.conf"].map(|name| (name, file(name)));
        let files: Vec<_> = texts.iter().map(|(name, text)| (*name, text.as_str())).collect();
        let folder = repository(&[&files[..], &[("deploy.sh", &script)]].concat());
        let socket = server.socket();

        let mut diff = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        diff.args(["diff", "-s", "s", "--live", "-H", &socket, "--format", "json"]);
        let output = diff.current_dir(folder.path()).env_clear().output().unwrap();
        let diff: Value = serde_json::from_slice(&output.stdout).unwrap();

        let (settings, variables) = (json!({ "live": true }), [("DOCKER_HOST", socket.as_str())]);
        let (mut client, _) =
            Client::with_settings(folder.path(), json!({}), &settings, &variables);
        let uri = folder.uri("stack.yml");
        client.open(&uri, &texts[0].1);
        let lenses = lenses(&mut client, &uri);
        let changes = diff["steps"][4]["changes"].as_array().unwrap();
        let changes: Vec<_> = changes.iter().filter(|it| it["outcome"] != "none").collect();
        assert_eq!(lenses.len(), changes.len(), "{case}: {lenses:?}");
        for change in changes {
            let expected = match change["outcome"].as_str().unwrap() {
                "restart" => format!("will restart {} task", change["replaced"]),
                "in_place" | "scale" => "no restart".to_owned(),
                "create" => "new, will start".to_owned(),
                other => panic!("{case}: {other}"),
            };
            let line = format!("{} ", change["place"]["line"].as_u64().unwrap() - 1);
            let lens = lenses.iter().find(|it| it.starts_with(&line)).unwrap();
            assert!(lens.contains(&expected), "{case}: {lens}, but diff says {expected}");
        }
    }
}

#[test]
fn a_finding_about_the_change_is_on_its_line() {
    let stack = "services:\n  db:\n    image: postgres:16.4\n    volumes: [data:/var/lib/postgresql/data]\nvolumes: {data: {}}\n";
    let folder = repository(&[("stack.yml", stack)]);
    let mut client = Client::in_folder(&folder);
    let uri = folder.uri("stack.yml");
    client.open(&uri, &stack.replace("16.4", "17.2"));
    let jump = |it: &Value| it["code"] == "image-major-jump";
    let finding = loop {
        let published = &client.wait_for("textDocument/publishDiagnostics")["params"];
        if let Some(it) = published["diagnostics"].as_array().unwrap().iter().find(|it| jump(it)) {
            break it.clone();
        }
    };
    assert_eq!(finding["range"]["start"]["line"], 2);
    client.replace(&uri, &stack.replace("16.4", "16.6"));
    assert!(!client.findings(&uri).iter().any(jump));
}
