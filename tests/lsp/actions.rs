//! Tests for code actions, and for hints that show where a service's tasks run.

use serde_json::{Value, json};

use super::client::applied;
use super::{Client, Repository, editor};
use crate::support::{Case, Sweep, read, rule_fixtures};

/// Returns the code actions at the first occurrence of `needle`.
fn offered(client: &mut Client, uri: &str, text: &str, needle: &str) -> Vec<Value> {
    let offset = text.find(needle).unwrap();
    let line = text[..offset].matches('\n').count();
    let at = json!({ "line": line, "character": offset - text[..offset].rfind('\n').map_or(0, |it| it + 1) });
    let range = json!({ "start": at, "end": at });
    let shown = client.findings(uri);
    let context = json!({ "diagnostics": shown });
    let params = json!({ "textDocument": { "uri": uri }, "range": range, "context": context });
    client.ask("textDocument/codeAction", params).as_array().unwrap().clone()
}

/// Returns `text` with the edits of `action` applied.
fn after(text: &str, uri: &str, action: &Value) -> String {
    applied(text, &action["edit"]["changes"][uri])
}

/// Returns the specs that differ between two versions of a stack, such as `services/web`.
fn changed(before: &str, after: &str) -> Vec<String> {
    let specs = |text| serde_json::to_value(Case::of(text).check().analysis.specs).unwrap();
    let (before, after) = (specs(before), specs(after));
    let mut found = Vec::new();
    for (section, old) in before.as_object().unwrap() {
        let (Some(old), Some(new)) = (old.as_object(), after[section].as_object()) else {
            found.extend((*old != after[section]).then(|| section.clone()));
            continue;
        };
        let names = old.keys().chain(new.keys().filter(|it| !old.contains_key(*it)));
        let others = names.filter(|it| old.get(*it) != new.get(*it));
        found.extend(others.map(|it| format!("{section}/{it}")));
    }
    found
}

fn titled<'a>(actions: &'a [Value], title: &str) -> &'a Value {
    let is_it = |it: &&Value| it["title"].as_str().unwrap().starts_with(title);
    actions.iter().find(is_it).unwrap_or_else(|| panic!("no {title} in {actions:#?}"))
}

#[test]
fn actions_make_only_the_described_change() {
    for (text, needle, title, wanted) in [
        (
            "services:\n  web:\n    image: nginx:1.27\n    networks: [front]\n",
            "front",
            "Declare it at the top level",
            "services:\n  web:\n    image: nginx:1.27\n    networks: [front]\nnetworks:\n  front: \
             {}\n",
        ),
        (
            "services:\n  web:\n    image: nginx\n",
            "nginx",
            "Ignore `image-latest-tag` here",
            "services:\n  web:\n    image: nginx # swarm-plan: ignore[image-latest-tag]\n",
        ),
        (
            "services:\n  web:\n    image: nginx:1.27\n    ports:\n      - \"8080:80\"\n",
            "8080",
            "Use the long form",
            "services:\n  web:\n    image: nginx:1.27\n    ports:\n      - target: 80\n        \
             published: 8080\n        protocol: tcp\n        mode: ingress\n",
        ),
        (
            "services:\n  web:\n    image: nginx:1.27\n    ports:\n      - target: 53\n        \
             published: 53\n        protocol: udp\n        mode: ingress\n",
            "target",
            "Use the short form",
            "services:\n  web:\n    image: nginx:1.27\n    ports:\n      - \"53:53/udp\"\n",
        ),
        (
            "services:\n  web:\n    image: nginx:1.27\n    volumes: [\"data:/d:ro\"]\nvolumes: \
             {data: {}}\n",
            "data:/d",
            "Use the long form",
            "services:\n  web:\n    image: nginx:1.27\n    volumes: [{type: volume, source: data, \
             target: /d, read_only: true}]\nvolumes: {data: {}}\n",
        ),
        (
            "services:\n  web:\n    image: nginx:1.27\n    secrets:\n      - key\nsecrets:\n  key: \
             {external: true}\n",
            "- key",
            "Use the long form",
            "services:\n  web:\n    image: nginx:1.27\n    secrets:\n      - source: \
             key\nsecrets:\n  key: {external: true}\n",
        ),
        (
            "services:\n  db:\n    image: postgres:17\n    environment:\n      POSTGRES_PASSWORD: \
             x\n",
            "POSTGRES_PASSWORD",
            "Use the secret `postgres_password`",
            "services:\n  db:\n    image: postgres:17\n    environment:\n      \
             POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password\n    secrets:\n      - \
             postgres_password\nsecrets:\n  postgres_password:\n    external: true\n",
        ),
    ] {
        let (_folder, mut client, uri) = editor(text);
        let skip = usize::from(needle == "- key") * 2;
        let needle = &needle[skip..];
        let needle = if skip > 0 { &text[text.find("- key").unwrap() + 2..] } else { needle };
        let actions = offered(&mut client, &uri, text, needle);
        let action = titled(&actions, title);
        let after = after(text, &uri, action);
        assert_eq!(after, wanted, "{title}");
        // The action must not change any other spec.
        let meant: &[&str] = match title {
            "Declare it at the top level" => &["services/web"],
            _ if title.starts_with("Use the secret") => &["services/db"],
            _ => &[],
        };
        assert_eq!(changed(text, &after), meant, "{title}");
    }
}

#[test]
fn fix_all_applies_every_safe_fix() {
    let text = "services:\n  web:\n    image: nginx:1.27\n    dns: [10.0.0.1, 10.0.0.1]\n";
    let (_folder, mut client, uri) = editor(text);
    let zero = json!({ "line": 0, "character": 0 });
    let params = json!({
        "textDocument": { "uri": uri },
        "range": { "start": zero, "end": zero },
        "context": { "diagnostics": [], "only": ["source.fixAll"] },
    });
    let actions = client.ask("textDocument/codeAction", params);
    let after = after(text, &uri, &actions[0]);
    client.replace(&uri, &after);
    assert!(after != text && client.findings(&uri).is_empty(), "{after}");
}

/// Applies the quick fixes for a sample of the rule fixtures. Each must remove its finding.
#[test]
fn fixes_of_every_rule_are_offered() {
    let folder = Repository::with(&[]);
    let mut client = Client::in_folder(&folder);
    let uri = folder.uri("stack.yml");
    client.open(&uri, "");
    let mut count = 0;
    let files = rule_fixtures().into_iter().filter(|it| it.is_file());
    let sweep = Sweep::one_in(4);
    for path in sweep.of(files.step_by(3)) {
        let text = read(&path);
        client.replace(&uri, &text);
        let shown = client.findings(&uri);
        let Some(it) = shown.first() else { continue };
        let context = json!({ "diagnostics": [it], "only": ["quickfix"] });
        let params =
            json!({ "textDocument": { "uri": uri }, "range": it["range"], "context": context });
        let actions = client.ask("textDocument/codeAction", params);
        for action in actions.as_array().unwrap() {
            let resolved = &action["diagnostics"];
            if action["edit"]["changes"][&uri].is_null() || resolved.is_null() {
                continue;
            }
            client.replace(&uri, &after(&text, &uri, action));
            let message = &resolved[0]["message"];
            let alike = |findings: &[Value]| {
                findings
                    .iter()
                    .filter(|it| it["message"] == *message && it["code"] == resolved[0]["code"])
                    .count()
            };
            let after = client.findings(&uri);
            assert!(alike(&after) < alike(&shown), "{}: {action}", path.display());
            count += 1;
        }
    }
    assert!(count > sweep.share(40), "{count} actions");
}

const NODES: &str = "\
nodes:
  m1: {role: manager, cpus: 4, memory: 8GiB}
  w1: {role: worker, cpus: 4, memory: 8GiB}
  w2: {role: worker, cpus: 4, memory: 8GiB}
";

#[test]
fn hints_show_the_nodes_of_each_service() {
    let folder =
        Repository::with(&[("swarm-plan.toml", "nodes = \"nodes.yml\"\n"), ("nodes.yml", NODES)]);
    let text = "services:\n  web:\n    image: nginx:1.27\n    deploy:\n      replicas: 3\n  agent:\n    \
                image: nginx:1.27\n    deploy:\n      mode: global\n      placement:\n        \
                constraints: [node.role == worker]\n";
    let mut client = Client::in_folder(&folder);
    let uri = folder.uri("stack.yml");
    client.open(&uri, text);
    let whole =
        json!({ "start": { "line": 0, "character": 0 }, "end": { "line": 99, "character": 0 } });
    let params = json!({ "textDocument": { "uri": uri }, "range": whole });
    let hints = client.ask("textDocument/inlayHint", params.clone());
    let labels: Vec<_> = hints.as_array().unwrap().iter().map(|it| it["label"].clone()).collect();
    assert_eq!(labels, ["→ m1, w1, w2", "→ w1, w2"]);
    assert_eq!(hints[0]["position"], json!({ "line": 1, "character": 6 }));
    let lenses = client.ask("textDocument/codeLens", params.clone());
    let title = lenses[0]["command"]["title"].as_str().unwrap();
    assert!(
        title.starts_with("3 of 3 tasks can run · an update will take about ")
            && title.contains("at least 2"),
        "{title}"
    );
    // An unsaved change to the inventory takes effect immediately.
    client.open(&folder.uri("nodes.yml"), "nodes:\n  w9: {role: worker, cpus: 4, memory: 8GiB}\n");
    let hints = client.ask("textDocument/inlayHint", params);
    assert_eq!(hints[0]["label"], "→ w9 ×3");
}
