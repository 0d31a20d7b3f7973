//! Inventories are read completely and as written.

use serde_json::{Value, json};
use swarm_plan_core::cluster::{Cluster, inventory};
use swarm_plan_core::source::SourceId;

use crate::support::{read, root};

/// Returns the cluster, and each problem as the text that it marks and its message.
fn parse(text: &str) -> (Cluster, Vec<String>) {
    let (cluster, problems) = inventory::read(SourceId::default(), text);
    let problems =
        problems.iter().map(|it| format!("{}: {}", &text[it.span.range()], it.message()));
    (cluster, problems.collect())
}

fn inspected(name: &str) -> Value {
    json!({ "ID": format!("{name}id"), "Spec": { "Role": "worker" }, "Description": { "Hostname": name } })
}

#[test]
fn all_documents_are_read() {
    let [a, b, c] = ["a", "b", "c"].map(inspected);
    for text in [
        format!("{:#}\n{:#}\n{:#}\n", json!([a]), json!([b]), json!([c])),
        format!("\u{feff}[{a}]\r\n\u{feff}[{b},{c}]\r\n[]"),
        format!("{a}\n{b}\n{c}\n"),
        format!("[{a}]\n---\n[{b}][{c}]"),
        "nodes: {a: }\n---\nnodes: {b: }\n...\n---\n# empty\n---\nnodes:\n  c:\n".to_owned(),
        "---\ndefaults: {os: linux}\n---\ndefaults: {os: linux}\nnodes: [a]\n---\nnodes: [b, c]\n"
            .to_owned(),
    ] {
        let (cluster, problems) = parse(&text);
        let names: Vec<_> = cluster.nodes.iter().map(|it| it.name.value.as_str()).collect();
        assert_eq!((names, problems), (vec!["a", "b", "c"], vec![]), "{text}");
        for node in &cluster.nodes {
            assert_eq!(text[node.name.span().range()].trim_matches('"'), node.name.value);
        }
    }
}

#[test]
fn problems_in_later_documents_are_located() {
    for (rest, expected) in [
        ("nodes: {b: {rol: manager}}", "rol: unknown key `rol`"),
        ("nodes: {a: }", "a: 2 nodes have the name `a`"),
        ("defaults: {os: windows}", "defaults: `defaults` is defined twice"),
        ("nodes: [b]", "[b]: this has another form"),
    ] {
        let (_, problems) =
            parse(&format!("defaults: {{os: linux}}\nnodes: {{a: }}\n---\n{rest}\n"));
        assert!(problems.len() == 1 && problems[0].starts_with(expected), "{problems:?}");
    }
    let first = json!([inspected("a")]);
    for rest in ["[{\"ID\": ", "Error: No such node: b\n"] {
        assert!(!parse(&format!("{first}\n{rest}")).1.is_empty(), "{rest}");
    }
}

#[test]
fn labels_keep_their_spelling() {
    for value in ["1.10", "010", "0x1F", "1e3", "1_000", "+1", "True", "2024-01-02", ".5"] {
        let text = format!("nodes: {{a: }}\n---\nnodes: {{b: {{labels: {{{value}: {value}}}}}}}");
        let (cluster, problems) = parse(&text);
        assert_eq!(cluster.nodes[1].labels.get(value).map(String::as_str), Some(value));
        assert!(problems.is_empty(), "{problems:?}");
    }
}

#[test]
fn other_output_of_docker_node_gets_the_right_command() {
    let table = "HOSTNAME   STATUS\nm1         Ready\n";
    for text in [
        table,
        &format!("$ docker node ls --format \"$FORMAT\"\n{table}"),
        "{\"Availability\":\"Active\",\"Hostname\":\"m1\",\"ID\":\"x1\"}\n",
        "ID:\t\t\tx1\nHostname:              \tm1\nJoined at:             \t2026-03-01\n",
    ] {
        let (_, problems) = parse(text);
        assert_eq!(problems.len(), 1, "{problems:?}");
        assert!(problems[0].contains("docker node inspect $(docker node ls -q)"), "{problems:?}");
    }
}

#[test]
fn the_manual_describes_every_key() {
    fn check(schema: &Value, page: &str) {
        let keys = schema["properties"].as_object().into_iter().flat_map(|it| it.keys());
        for key in keys.filter(|it| it.starts_with(char::is_lowercase)) {
            assert!(page.contains(&format!("| `{key}` |")), "docs/inventory.md lacks `{key}`");
        }
        schema.as_object().into_iter().flatten().for_each(|(_, it)| check(it, page));
        schema.as_array().into_iter().flatten().for_each(|it| check(it, page));
    }
    check(&inventory::json_schema(), &read(&root().join("docs/inventory.md")));
}
