//! Tests for completion and hover in inventories and settings files.

use serde_json::{Value, json};

use super::client::{applied, split};
use super::{Client, Repository};

fn editor() -> (Repository, Client) {
    let folder = Repository::with(&[("swarm-plan.toml", ""), ("shop.yml", "services: {}\n")]);
    let item = json!({ "snippetSupport": true });
    let capabilities = json!({ "textDocument": { "completion": { "completionItem": item } } });
    let client = Client::with(&folder, capabilities).0;
    (folder, client)
}

/// Returns the text without its `‸`, and the completions at that position.
fn offered(client: &mut Client, uri: &str, text: &str) -> (String, Vec<Value>) {
    let (text, at) = split(text);
    client.replace(uri, &text);
    let params = json!({ "textDocument": { "uri": uri }, "position": at });
    let answer = client.ask("textDocument/completion", params);
    (text, answer["items"].as_array().unwrap().clone())
}

/// Returns the text after accepting the completion with `label`.
fn taken(client: &mut Client, uri: &str, text: &str, label: &str) -> String {
    let (text, items) = offered(client, uri, text);
    let labels: Vec<_> = items.iter().map(|it| it["label"].as_str().unwrap()).collect();
    let item = items.iter().find(|it| it["label"] == label);
    let item = item.unwrap_or_else(|| panic!("{label} is not offered in {text}: {labels:?}"));
    applied(&text, &json!([item["textEdit"]]))
}

#[test]
fn an_inventory_is_completed_from_its_schema() {
    let (folder, mut client) = editor();
    let uri = folder.uri("nodes.yml");
    client.open(&uri, "");
    for (text, label, wanted) in [
        ("no‸", "nodes", "nodes:\n  $0"),
        ("nodes:\n  a: {ro‸}\n", "role", "nodes:\n  a: {role: ${1|worker,manager|}}\n"),
        ("nodes:\n  a:\n    role: ‸\n", "manager", "nodes:\n  a:\n    role: manager\n"),
        (
            "nodes:\n  a:\n    role: worker\n    av‸\n",
            "availability",
            "nodes:\n  a:\n    role: worker\n    availability: ${1|active,pause,drain|}\n",
        ),
    ] {
        assert_eq!(taken(&mut client, &uri, text, label), wanted, "{text}");
    }
    let (_, items) = offered(&mut client, &uri, "nodes:\n  a:\n    role: worker\n    ‸\n");
    assert!(items.iter().all(|it| it["label"] != "role"), "it is there already");
}

#[test]
fn settings_are_completed_from_their_schema() {
    let (folder, mut client) = editor();
    let uri = folder.uri("swarm-plan.toml");
    client.open_as(&uri, "toml", "");
    for (text, label, wanted) in [
        ("pre‸", "preset", "preset = \"${1|default,pedantic,all|}\""),
        ("preset = ‸", "all", "preset = \"all\""),
        ("preset = \"‸\"", "pedantic", "preset = \"pedantic\""),
        ("nodes = \"sh‸\"", "shop.yml", "nodes = \"shop.yml\""),
        ("‸", "stacks", "[[stacks]]\nname = \"$1\"\nfiles = [\"$2\"]"),
        ("[ru‸]", "rules", "[rules]"),
        ("[st‸", "stacks", "[[stacks]]"),
        (
            "[rules]\nimage-la‸\n",
            "image-latest-tag",
            "[rules]\nimage-latest-tag = \"${1|off,hint,info,warning,error|}\"\n",
        ),
        ("[rules]\nimage-latest-tag = \"‸\"\n", "off", "[rules]\nimage-latest-tag = \"off\"\n"),
        ("disc‸\n", "discover", "discover = ${1|true,false|}\n"),
        ("discover = ‸\n", "false", "discover = false\n"),
        ("plac‸\n", "placeholders", "placeholders = [\"$0\"]\n"),
        ("stacks = [{ rew‸ }]\n", "rewritten-by", "stacks = [{ rewritten-by = \"$0\" }]\n"),
        ("[plan]\nsurvive = [‸]\n", "any-node", "[plan]\nsurvive = [\"any-node\"]\n"),
    ] {
        assert_eq!(taken(&mut client, &uri, text, label), wanted, "{text}");
    }
    let (_, items) = offered(&mut client, &uri, "[rules]\nimage-la‸\n");
    let rule = items.iter().find(|it| it["label"] == "image-latest-tag").unwrap();
    assert!(rule["detail"].as_str().unwrap().contains("latest"), "{rule}");
}

#[test]
fn hover_explains_inventory_and_settings_keys() {
    let (folder, mut client) = editor();
    let (nodes, settings) = (folder.uri("nodes.yml"), folder.uri("swarm-plan.toml"));
    client.open(&nodes, "");
    client.open_as(&settings, "toml", "");
    for (uri, text, expected) in [
        (&nodes, "nodes:\n  a: {av‸ailability: drain}\n", "Whether the node accepts new tasks"),
        (&nodes, "clu‸ster: {}\n", "the whole swarm"),
        (&settings, "pre‸set = \"all\"\n", "The set of rules"),
        (&settings, "[rules]\nimage-la‸test-tag = \"off\"\n", "## Why"),
        (&settings, "[[stacks]]\nfi‸les = []\n", "Docker merges them in this order"),
    ] {
        let (text, at) = split(text);
        client.replace(uri, &text);
        let params = json!({ "textDocument": { "uri": uri }, "position": at });
        let hover = client.ask("textDocument/hover", params);
        let found = hover["contents"]["value"].as_str().unwrap_or_default();
        assert!(found.contains(expected), "{text}: {hover}");
    }
}
