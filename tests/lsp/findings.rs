//! Tests for diagnostics as documents are opened, changed and closed, including stacks of several
//! files.

use serde_json::{Value, json};

use super::client::pulling;
use super::{Client, Repository};

const STACK: &str = "services:\n  web:\n    image: nginx\n    networks: [front]\n";
const NETWORKS: &str = "services: {}\nnetworks:\n  front: {}\n";
const SETTINGS: &str = "\
nodes = \"nodes.yml\"

[[stacks]]
name = \"shop\"
files = [\"web.yml\", \"networks.yml\"]
";
const NODES: &str = "nodes:\n  one: {role: manager, cpus: 2, memory: 4GiB}\n";

#[test]
fn findings_are_updated_after_each_edit() {
    let folder = Repository::with(&[]);
    let mut client = Client::in_folder(&folder);
    let uri = folder.uri("stack.yml");
    client.open(&uri, STACK);
    let before = ["2:11 info image-latest-tag", "3:15 error undefined-network"];
    assert_eq!(client.short(&uri), before);
    let at = json!({ "line": 2, "character": 16 });
    client.change(&uri, &json!([{ "range": { "start": at, "end": at }, "text": ":1.27" }]));
    assert_eq!(client.short(&uri), ["3:15 error undefined-network"]);
    client.replace(&uri, "services:\n  web:\n    image: nginx:1.27\n");
    assert_eq!(client.short(&uri), [""; 0]);
    client.close(&uri);
    client.open(&uri, STACK);
    assert_eq!(client.short(&uri), before);
}

#[test]
fn diagnostics_include_related_locations_links_and_tags() {
    let folder = Repository::with(&[]);
    let capabilities = json!({
        "textDocument": { "publishDiagnostics": { "relatedInformation": true } },
        "workspace": { "textDocumentContent": {} },
    });
    let (mut client, _) = Client::with(&folder, capabilities);
    let uri = folder.uri("stack.yml");
    let text = "services:\n  web:\n    image: nginx:1\n    image: nginx:2\nvolumes:\n  old:\n";
    client.open(&uri, text);
    let found = client.findings(&uri);
    let twice = found.iter().find(|it| it["code"] == "duplicate-key").unwrap();
    assert_eq!(twice["source"], "swarm-plan");
    assert_eq!(twice["relatedInformation"][0]["location"]["uri"], json!(uri));
    assert_eq!(twice["relatedInformation"][0]["location"]["range"]["start"]["line"], 2);
    let page = twice["codeDescription"]["href"].as_str().unwrap();
    let page = client.ask("workspace/textDocumentContent", json!({ "uri": page }));
    assert!(page["text"].as_str().unwrap().contains("## Why"), "{page}");

    client.replace(&uri, "services:\n  web:\n    image: nginx:1.27\nvolumes:\n  old:\n");
    let found = client.findings(&uri);
    assert_eq!(found[0]["code"], "unused-volume");
    assert_eq!(found[0]["tags"], json!([1]), "{}", found[0]);
}

#[test]
fn files_of_one_stack_are_checked_together() {
    let files = [("swarm-plan.toml", SETTINGS), ("web.yml", STACK), ("networks.yml", NETWORKS)];
    let folder = Repository::with(&files);
    folder.write("nodes.yml", NODES);
    let mut client = Client::in_folder(&folder);
    let (web, networks) = (folder.uri("web.yml"), folder.uri("networks.yml"));
    client.open(&web, STACK);
    assert_eq!(client.short(&web), ["2:11 info image-latest-tag"]);
    // The open document takes precedence over the file on disk.
    client.open(&networks, NETWORKS);
    assert_eq!(client.short(&networks), [""; 0]);
    client.replace(&networks, "services: {}\n");
    assert_eq!(client.short(&networks), [""; 0]);
    client.until(&web, 2);
    // After it is closed, the file on disk applies again.
    client.close(&networks);
    client.until(&web, 1);
}

#[test]
fn an_override_is_checked_on_top_of_its_base() {
    let base = "services:\n  web:\n    image: nginx:1.27\n";
    let over = "services:\n  web:\n    deploy: {replicas: 2, mode: globl}\n";
    let files = [("docker-compose.yml", base), ("docker-compose.prod.yml", over)];
    let folder = Repository::with(&files);
    let mut client = Client::in_folder(&folder);
    let uri = folder.uri("docker-compose.prod.yml");
    client.open(&uri, over);
    assert_eq!(client.short(&uri), ["2:32 error invalid-enum"]);
}

#[test]
fn checks_the_inventory_and_the_settings() {
    let files = [("swarm-plan.toml", SETTINGS), ("nodes.yml", NODES)];
    let folder = Repository::with(&files);
    folder.write("web.yml", "services:\n  web:\n    image: nginx:1.27\n");
    folder.write("networks.yml", "services: {}\n");
    let mut client = Client::in_folder(&folder);
    let (nodes, settings) = (folder.uri("nodes.yml"), folder.uri("swarm-plan.toml"));
    client.open(&nodes, "nodes:\n  one: {role: boss}\n");
    let found = client.short(&nodes);
    assert_eq!(found.len(), 1, "{found:?}");
    assert!(found[0].ends_with("invalid-inventory"), "{found:?}");
    client.open_as(&settings, "toml", "presett = \"all\"\n");
    assert_eq!(client.short(&settings), ["0:0 error settings"]);
    client.replace(&settings, "[[stacks]]\nname = \"a\"\nfiles = [\"gone.yml\"]\n");
    let found = client.findings(&settings);
    assert!(
        found[0]["message"].as_str().unwrap().contains("there is no file `gone.yml`"),
        "{found:?}"
    );
}

#[test]
fn changing_the_inventory_updates_the_findings_of_stacks() {
    let folder =
        Repository::with(&[("swarm-plan.toml", "nodes = \"nodes.yml\"\n"), ("nodes.yml", NODES)]);
    let text = "services:\n  web:\n    image: nginx:1.27\n    deploy:\n      \
                placement:\n        constraints: [node.labels.disk == ssd]\n";
    let refresh = json!({ "workspace": { "inlayHint": { "refreshSupport": true } } });
    let (mut client, _) = Client::with(&folder, refresh);
    let uri = folder.uri("stack.yml");
    client.open(&uri, text);
    assert_eq!(client.short(&uri), ["5:22 error constraint-unsatisfiable"]);
    folder.write("nodes.yml", "nodes:\n  one: {role: manager, labels: {disk: ssd}}\n");
    let changes = json!({ "changes": [{ "uri": folder.uri("nodes.yml"), "type": 2 }] });
    client.notify("workspace/didChangeWatchedFiles", changes);
    client.wait_for("workspace/inlayHint/refresh");
    client.until(&uri, 0);
}

#[test]
fn reports_a_port_that_another_stack_publishes() {
    let settings = "nodes = \"nodes.yml\"\n\
                    [[stacks]]\nname = \"a\"\nfiles = [\"a.yml\"]\n\
                    [[stacks]]\nname = \"b\"\nfiles = [\"b.yml\"]\n";
    let text = "services:\n  web:\n    image: nginx:1.27\n    ports: [\"8080:80\"]\n";
    let files =
        [("swarm-plan.toml", settings), ("nodes.yml", NODES), ("a.yml", text), ("b.yml", text)];
    let folder = Repository::with(&files);
    let mut client = Client::in_folder(&folder);
    let (a, b) = (folder.uri("a.yml"), folder.uri("b.yml"));
    client.open(&a, text);
    assert_eq!(client.short(&a), ["3:13 error port-held-by-another-service"]);
    // An edit to the other stack resolves the conflict.
    client.open(&b, text);
    client.replace(&b, &text.replace("8080", "8081"));
    client.until(&a, 0);
}

#[test]
fn ignores_files_that_are_not_stacks() {
    let folder = Repository::with(&[]);
    let compose = "services:\n  web:\n    image: nginx\n";
    let deploy = "services:\n  web:\n    image: nginx\n    deploy: {replicas: 2}\n";
    for (name, language, text, is_ours) in [
        ("values.yml", "yaml", "a: b\n", false),
        ("compose.yml", "dockercompose", compose, false),
        ("compose.yml", "dockercompose", deploy, true),
        ("docker-compose.yaml", "yaml.docker-compose", deploy, true),
        ("anything.yml", "yaml", deploy, true),
        ("anything.yml", "yaml", compose, false),
        ("stack.yml", "yaml", compose, true),
        ("web-stack.yaml", "plaintext", compose, true),
    ] {
        // Use a new server for each case, so that late diagnostics of one cannot affect the next.
        let mut client = Client::in_folder(&folder);
        let uri = folder.uri(name);
        client.open_as(&uri, language, text);
        // This file is checked last, so its diagnostics show that the server has handled the first
        // one.
        let own = folder.uri("zzz-stack.yml");
        client.open(&own, STACK);
        client.findings(&own);
        if is_ours {
            assert!(!client.findings(&uri).is_empty(), "{name} ({language})");
        } else {
            let shown = client.shown.get(&uri).map(|it| it["diagnostics"].clone());
            let mut all = shown.iter().flat_map(|it| it.as_array().unwrap());
            assert!(all.all(|it| it["code"] == "not-checked"), "{name} ({language})");
        }
        assert_eq!(client.shut_down().code(), Some(0));
    }
}

#[test]
fn supports_pull_diagnostics() {
    let folder = Repository::with(&[("a/stack.yml", STACK), ("b/stack.yml", STACK)]);
    let (mut client, answer) = Client::with(&folder, pulling());
    assert_eq!(answer["capabilities"]["diagnosticProvider"]["workspaceDiagnostics"], true);
    let uri = folder.uri("a/stack.yml");
    client.open(&uri, STACK);
    let of = json!({ "textDocument": { "uri": uri } });
    let report = client.ask("textDocument/diagnostic", of.clone());
    assert_eq!(report["kind"], "full");
    assert_eq!(report["items"].as_array().unwrap().len(), 2);
    let again = json!({ "textDocument": { "uri": uri }, "previousResultId": report["resultId"] });
    assert_eq!(client.ask("textDocument/diagnostic", again.clone())["kind"], "unchanged");
    // An editor drops the diagnostics in replaced text, so they must be sent again.
    client.replace(&uri, &format!("{STACK}# The end.\n"));
    let report = client.ask("textDocument/diagnostic", again);
    assert_eq!(report["items"].as_array().map(Vec::len), Some(2), "{report}");
    client.replace(&uri, "services:\n  web:\n    image: nginx\n");
    let report = client.ask("textDocument/diagnostic", of);
    assert_eq!(report["items"].as_array().unwrap().len(), 1);
    let all = client.ask("workspace/diagnostic", json!({ "previousResultIds": [] }));
    let counts = all["items"].as_array().unwrap().iter();
    let counts: Vec<_> = counts.map(|it| it["items"].as_array().unwrap().len()).collect();
    // The closed file has its error, but not its info.
    assert_eq!(counts, [1, 1], "{all}");
    assert!(client.unread.iter().all(|it| it["method"] != "textDocument/publishDiagnostics"));
}

#[test]
fn features_can_be_switched_off() {
    let folder = Repository::with(&[]);
    let mut client = Client::in_folder(&folder);
    let uri = folder.uri("stack.yml");
    let settings = json!({ "settings": { "swarm-plan": { "diagnostics": false } } });
    client.notify("workspace/didChangeConfiguration", settings);
    client.open(&uri, STACK);
    client.fails("textDocument/unheardOf", Value::Null);
    assert!(client.shown.is_empty());
    let settings = json!({ "settings": { "swarm-plan": {} } });
    client.notify("workspace/didChangeConfiguration", settings);
    assert_eq!(client.short(&uri).len(), 2);
}

#[test]
fn a_policy_is_reported_like_a_rule() {
    let stack = "services:\n  web: {image: 'nginx:1.27', deploy: {replicas: 2}}\n";
    let folder = Repository::with(&[
        ("swarm-plan.toml", "[[policies]]\nid = \"limits\"\nschema = \"limits.json\"\n"),
        ("limits.json", r#"{"properties": {"deploy": {"required": ["resources"]}}}"#),
        ("stack.yml", stack),
    ]);
    let mut client = Client::in_folder(&folder);
    let uri = folder.uri("stack.yml");
    client.open(&uri, stack);
    let found = client.short(&uri);
    assert!(found.iter().any(|it| it.ends_with("error limits")), "{found:?}");
}

#[test]
fn a_client_that_cannot_be_asked_to_pull_gets_new_findings_after_a_pause() {
    let folder = Repository::with(&[]);
    let capabilities = json!({ "textDocument": { "diagnostic": {} } });
    let (mut client, answer) = Client::with_settings(folder.path(), capabilities, &json!({}), &[]);
    assert!(answer["capabilities"]["diagnosticProvider"].is_null());
    let uri = folder.uri("stack.yml");
    client.open(&uri, "services:\n  web:\n    image: nginx:1.27\n");
    client.until(&uri, 0);
    client.replace(&uri, STACK);
    client.until(&uri, 2);
}

#[test]
fn no_new_finding_is_pushed_before_a_pause_or_a_save() {
    let folder = Repository::with(&[("stack.yml", STACK)]);
    let mut client = Client::typing(&folder, json!({}));
    let uri = folder.uri("stack.yml");
    client.open(&uri, STACK);
    let before = client.short(&uri);
    for typed in ["    co", "    command: [\"", "    command: [a]\n    portz: 1\n"] {
        client.replace(&uri, &format!("{STACK}{typed}"));
        assert_eq!(client.short(&uri), before, "{typed}");
    }
    client.notify("textDocument/didSave", json!({ "textDocument": { "uri": uri } }));
    client.until(&uri, before.len() + 1);
}
