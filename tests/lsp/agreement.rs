//! Tests that the editor and `swarm-plan check` use the same inventory, stacks and variables.

use std::fmt::Write;
use std::path::Path;
use std::process::Command;

use serde_json::{Value, json};

use super::client::{applied, split};
use super::{Client, Repository};

const NODES: &str = "\
nodes:
  m1: {role: manager, labels: {disk: ssd}}
  w1: {role: worker, labels: {disk: hdd}}
";
const FLOPPY: &str = "\
services:
  web:
    image: nginx:1.27
    deploy:
      placement:
        constraints: [node.labels.disk == floppy]
";

/// Starts a client with the given initialization options and capabilities.
fn configured(folder: &Repository, options: Value, capabilities: Value) -> Client {
    let mut client = Client::uninitialized(folder.path());
    let uri = format!("file://{}", folder.path().display());
    let params = json!({
        "processId": null,
        "workspaceFolders": [{ "uri": uri, "name": "here" }],
        "initializationOptions": options,
        "capabilities": capabilities,
    });
    client.ask("initialize", params);
    client.notify("initialized", json!({}));
    client
}

/// Runs a command in `folder` and returns its standard output and exit code.
fn printed(folder: &Path, args: &[&str]) -> (String, Option<i32>) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    let output = command.args(args).current_dir(folder).env_clear().output().unwrap();
    (String::from_utf8(output.stdout).unwrap(), output.status.code())
}

/// Returns the findings of `check` for the stack files, in the format of `Client::short`.
fn checked(folder: &Path) -> Vec<String> {
    let (text, _) = printed(folder, &["check", "--format", "short"]);
    let short = |line: &str| {
        let mut parts = line.splitn(5, ':');
        let (file, line, column) = (parts.next()?, parts.next()?, parts.next()?);
        let (severity, message) = (parts.next()?.trim(), parts.next()?);
        let place = [line, column].map(|it| it.parse::<usize>().unwrap() - 1);
        let rule = message.rsplit_once('[')?.1.trim_end_matches(']');
        (file != "nodes.yml").then(|| format!("{}:{} {severity} {rule}", place[0], place[1]))
    };
    text.lines().filter_map(short).collect()
}

#[test]
fn uses_an_inventory_next_to_the_stack() {
    let folder =
        Repository::with(&[("nodes.yml", NODES), ("stack.yml", FLOPPY), (".git/HEAD", "")]);
    let mut client = Client::in_folder(&folder);
    let uri = folder.uri("stack.yml");
    client.open(&uri, FLOPPY);
    assert_eq!(client.short(&uri), ["5:22 error constraint-unsatisfiable"]);
    assert_eq!(checked(folder.path()), client.short(&uri));
    let whole =
        json!({ "start": { "line": 0, "character": 0 }, "end": { "line": 9, "character": 0 } });
    let params = json!({ "textDocument": { "uri": uri }, "range": whole });
    assert_ne!(
        client.ask("textDocument/inlayHint", params).as_array().unwrap().as_slice().len(),
        0
    );
    let (plan, code) = printed(folder.path(), &["plan", "stack.yml"]);
    assert!(plan.contains("cannot run") && code == Some(1), "{plan}");

    // Completion offers the labels of the inventory.
    let (text, at) = split(&FLOPPY.replace("== floppy", "== ‸"));
    client.replace(&uri, &text);
    let params = json!({ "textDocument": { "uri": uri }, "position": at });
    let offered = client.ask("textDocument/completion", params);
    let offered = offered["items"].as_array().unwrap();
    assert!(offered.iter().any(|it| it["label"] == "node.labels.disk == hdd"), "{offered:?}");
}

#[test]
fn ignores_the_example_inventory_and_unrelated_nodes_files() {
    let folder = Repository::with(&[("stack.yml", FLOPPY), (".git/HEAD", "")]);
    let example = "\
nodes:
  manager-1: {role: manager, address: 192.0.2.11}
  manager-2: {role: manager, address: 192.0.2.12}
  manager-3: {role: manager, address: 192.0.2.13}
  worker-1: {address: 192.0.2.21}
";
    for nodes in [example, "all:\n  hosts: {a: }\n", "nodes:\n  a: {shape: box, color: red}\n"] {
        folder.write("nodes.yml", nodes);
        let mut client = Client::in_folder(&folder);
        let uri = folder.uri("stack.yml");
        client.open(&uri, FLOPPY);
        assert_eq!(client.short(&uri), [""; 0], "{nodes}");
        assert_eq!(checked(folder.path()), [""; 0], "{nodes}");
    }
}

#[test]
fn inventory_from_the_editor_settings_takes_precedence() {
    let ssd = "nodes:\n  a: {role: manager, labels: {disk: floppy}}\n";
    let files = [("nodes.yml", ssd), ("swarms/test.yml", NODES)];
    let folder = Repository::with(&files);
    let uri = folder.uri("stack.yml");
    for options in [
        json!({ "nodes": "swarms/test.yml" }),
        json!({ "swarm-plan": { "nodes": "swarms/test.yml" } }),
    ] {
        let mut client = configured(&folder, options, json!({}));
        client.open(&uri, FLOPPY);
        assert_eq!(client.short(&uri), ["5:22 error constraint-unsatisfiable"]);
        // Without the setting, the nearest inventory applies.
        let settings = json!({ "settings": { "swarm-plan": { "nodes": "" } } });
        client.notify("workspace/didChangeConfiguration", settings);
        client.until(&uri, 0);
    }
}

#[test]
fn recognizes_stacks_with_any_file_name() {
    let folder = Repository::with(&[]);
    let mut client = Client::in_folder(&folder);
    let text = "services:\n  web:\n    image: nginx:1.27\n    networks: [x]\n    ‸";
    for name in ["traefik.yml", "shop.yml", "stacks/shop.yml"] {
        let (text, at) = split(text);
        let uri = folder.uri(name);
        client.open(&uri, &text);
        let params = json!({ "textDocument": { "uri": uri }, "position": at });
        let offered = client.ask("textDocument/completion", params);
        assert!(offered["items"].as_array().unwrap().len() > 40, "{name}");
        let key = json!({ "line": 2, "character": 5 });
        let params = json!({ "textDocument": { "uri": uri }, "position": key });
        assert!(client.ask("textDocument/hover", params).is_object(), "{name}");
    }
    let uri = folder.uri("stacks/shop.yml");
    // Only a key for Swarm makes the file a stack, not the name of its directory.
    assert_eq!(client.short(&uri), ["0:0 hint not-checked"]);
    let text = text.replace('‸', "deploy: {mode: global}\n");
    client.replace(&uri, &text);
    let found = client.short(&uri);
    assert_eq!(found, ["3:15 error undefined-network"]);
    folder.write("stacks/shop.yml", &text);
    assert_eq!(checked(folder.path()), found);
}

const VARIABLES: &str = "\
services:
  web:
    image: registry.example.com/web:${TAG}
    environment:
      DB_HOST: ${DB_HOST}
      DB_USER: ${DB_USER}
      DB_NAME: ${DB_NAME}
      SMTP_HOST: ${SMTP_HOST}
      SMTP_PORT: ${SMTP_PORT}
      PUBLIC_URL: ${PUBLIC_URL}
      LOG_LEVEL: ${LOG_LEVEL}
      REGION: ${REGION}
";

#[test]
fn unset_variables_share_one_fix() {
    for (settings, wanted) in [
        (Some("strict = true\n"), "given = [\"TAG\", \"DB_HOST\", "),
        (Some("strict = true\n[rules]\n"), "strict = true\ngiven = [\"TAG\", "),
    ] {
        let folder = Repository::with(&[(".git/HEAD", ""), ("stack.yml", VARIABLES)]);
        if let Some(text) = settings {
            folder.write("swarm-plan.toml", text);
        }
        let related = json!({
            "textDocument": { "publishDiagnostics": { "relatedInformation": true } },
            "workspace": {
                "workspaceEdit": { "documentChanges": true, "resourceOperations": ["create"] },
            },
        });
        let mut client = configured(&folder, json!({ "diagnosticDelay": 0 }), related);
        let uri = folder.uri("stack.yml");
        client.open(&uri, VARIABLES);
        let found = client.findings(&uri);
        assert_eq!(client.short(&uri)[0], "2:36 error unset-variable");
        assert_eq!(found.len(), 9);
        let (text, _) = printed(folder.path(), &["check", "--format", "json"]);
        let report: Value = serde_json::from_str(&text).unwrap();
        assert_eq!(report["findings"].as_array().unwrap().len(), 9);
        assert!(printed(folder.path(), &["check"]).0.contains("`given`"));

        let range = &found[0]["range"];
        let context = json!({ "diagnostics": found, "only": ["quickfix"] });
        let params = json!({ "textDocument": { "uri": uri }, "range": range, "context": context });
        let actions = client.ask("textDocument/codeAction", params);
        let title = "Declare all 9 variables as set at deploy time";
        let action = actions.as_array().unwrap().iter().find(|it| it["title"] == title);
        let steps = action.unwrap()["edit"]["documentChanges"].as_array().unwrap();
        let toml = folder.uri("swarm-plan.toml");
        assert_eq!(steps[0]["kind"] == "create", settings.is_none(), "{steps:?}");
        let edit = steps.last().unwrap();
        assert_eq!(edit["textDocument"]["uri"], toml);
        let new = applied(settings.unwrap_or_default(), &edit["edits"]);
        assert!(new.contains(wanted), "{new}");
        // The editor opens the settings file to apply the edit. The findings then disappear in the
        // editor and on the command line.
        client.open_as(&toml, "toml", &new);
        client.until(&uri, 0);
        folder.write("swarm-plan.toml", &new);
        assert_eq!(printed(folder.path(), &["check"]).1, Some(0));
        // A misspelling of a given variable is still reported.
        let text = format!("{VARIABLES}      USER: ${{DB_USR}}\n");
        client.replace(&uri, &text);
        let found = client.findings(&uri);
        let message = found[0]["message"].as_str().unwrap();
        assert!(message.contains("did you mean `DB_USER`?") && found.len() == 1, "{found:?}");
    }
}

#[test]
fn reports_conflicts_between_stacks_of_one_swarm() {
    let stack = |name: &str, own: &str| {
        format!(
            "services:\n  {name}: {{image: \"nginx:1.27\", networks: [proxy]}}\n  {own}1: {{image: \
             \"nginx:1.27\"}}\n  {own}2: {{image: \"nginx:1.27\"}}\nnetworks: {{proxy: {{external: true}}}}\n"
        )
    };
    let folder = Repository::with(&[(".git/HEAD", ""), ("nodes.yml", NODES)]);
    folder.write("a/stack.yml", stack("web", "a"));
    folder.write("b/stack.yml", stack("web", "b"));
    let mut client = Client::in_folder(&folder);
    let (a, b) = (folder.uri("a/stack.yml"), folder.uri("b/stack.yml"));
    client.open(&a, &stack("web", "a"));
    assert_eq!(client.short(&a), ["1:2 info alias-conflict"]);
    assert_eq!(checked(folder.path()), ["1:2 info alias-conflict"]);
    // An edit to one stack updates the findings of the other.
    client.open(&b, &stack("site", "b"));
    client.until(&a, 0);
}

#[test]
fn compares_the_stacks_of_one_script_without_an_inventory() {
    let stack = |port: usize| {
        format!("services:\n  web:\n    image: nginx:1.27\n    ports: [\"{port}:80\"]\n")
    };
    let folder = Repository::with(&[(".git/HEAD", "")]);
    let mut script = String::new();
    for at in 0..300 {
        folder.write(&format!("s{at}.yml"), stack(8000 + at % 299));
        writeln!(script, "docker stack deploy -c s{at}.yml s{at}").unwrap();
    }
    folder.write("deploy.sh", script);
    let mut client = Client::in_folder(&folder);
    let (first, last) = (folder.uri("s0.yml"), folder.uri("s299.yml"));
    client.open(&last, &stack(8000));
    assert_eq!(client.short(&last), ["3:13 error port-held-by-another-service"]);
    assert_eq!(checked(folder.path()), ["3:13 error port-held-by-another-service"]);
    client.open(&first, &stack(7000));
    client.until(&last, 0);
}

#[test]
fn places_the_tasks_of_a_stack_that_needs_a_secret_of_an_earlier_one() {
    let nodes = "secrets: [other]\nnodes:\n  m: {role: manager, cpus: 2, memory: 4GiB}\n";
    let infra = "services:\n  web: {image: \"nginx:1.27\", secrets: [key]}\n\
                 secrets: {key: {name: key, file: key.txt}}\n";
    let app = "services:\n  web:\n    image: nginx:1.27\n    secrets: [key]\n    \
               deploy: {resources: {reservations: {memory: 3G}}}\n\
               secrets: {key: {external: true}}\n";
    let script = "for name in infra a b; do docker stack deploy -c $name.yml $name; done\n";
    let folder = Repository::with(&[(".git/HEAD", ""), ("nodes.yml", nodes), ("key.txt", "a")]);
    for (name, text) in [("infra.yml", infra), ("a.yml", app), ("b.yml", app), ("go.sh", script)] {
        folder.write(name, text);
    }
    let mut client = Client::in_folder(&folder);
    let uri = folder.uri("b.yml");
    client.open(&uri, app);
    let found = client.short(&uri);
    assert_eq!(found, ["4:48 error unplaceable-task"]);
    assert_eq!(checked(folder.path()), found);
    let (alone, _) = printed(folder.path(), &["check", "b.yml"]);
    assert!(alone.contains("unplaceable-task"), "{alone}");
}
