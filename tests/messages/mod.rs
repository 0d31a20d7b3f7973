//! Tests that messages name what the user has to change.

mod wording;

use crate::support::{Repository, repository};

const WEB: &str = "services:\n  web:\n    image: example/web:1.4\n    deploy: {replicas: 2}\n";

fn with_policy(schema: &str) -> Repository {
    let settings = "[[policies]]\nid = 'limits'\nschema = 'limits.json'\nlevel = 'warning'\n";
    Repository::with(&[("swarm-plan.toml", settings), ("limits.json", schema), ("stack.yml", WEB)])
}

#[test]
fn a_policy_without_a_message_names_the_key() {
    for (schema, message) in [
        (r#"{"properties": {"deploy": {"required": ["resources"]}}}"#, "no `deploy.resources`"),
        (r#"{"properties": {"image": {"pattern": "^own/"}}}"#, "`image` of `web` does not"),
    ] {
        let output = with_policy(schema).run("check --format short stack.yml");
        assert!(output.out.contains(message), "{output:?}");
    }
}

#[test]
fn rules_describes_a_policy() {
    let folder = with_policy("{}");
    let page = folder.run("rules limits").out;
    assert!(page.starts_with("limits\nwarning · policy") && page.contains("limits.json"), "{page}");
    assert_eq!(folder.json("rules limits")["rules"][0]["severity"], "warning");
}

#[test]
fn init_mentions_the_assumed_nodes_only_if_it_wrote_them() {
    assert!(Repository::with(&[]).run("init").out.contains("are assumed"));
    let output = Repository::with(&[("nodes.yml", "nodes: {m1: {role: manager}}\n")]).run("init");
    assert!(output.out.contains("kept") && !output.out.contains("assumed"), "{output:?}");
}

#[test]
fn a_new_secret_that_does_not_exist_gets_a_fix() {
    let stack = format!("{WEB}    secrets: [key_v1]\nsecrets: {{key_v1: {{external: true}}}}\n");
    let nodes = "nodes: {m1: {role: manager}}\nsecrets: [key_v1]\n";
    let folder = repository(&[("stack.yml", &stack), ("nodes.yml", nodes)]);
    folder.write("stack.yml", stack.replace("v1", "v2"));
    let report = folder.run("diff --git main stack.yml").out;
    assert!(report.contains("docker secret create key_v2 FILE"), "{report}");
    assert!(report.contains("secrets: key_v1 → key_v2"), "{report}");
}

#[test]
fn the_row_of_an_unchanged_stack_says_why_it_fails() {
    let folder = repository(&[
        ("deploy.sh", "docker stack deploy -c a.yml a\ndocker stack deploy -c b.yml b\n"),
        ("a.yml", WEB),
        ("b.yml", WEB),
        ("nodes.yml", "nodes: {m1: {role: manager}}\n"),
        ("swarm-plan.toml", "[plan]\nsurvive = ['any-node']\n"),
    ]);
    folder.write("a.yml", format!("# The shop\n{WEB}"));
    let report = folder.run("diff --git main").out;
    assert!(report.ends_with("will still break a\n"), "{report}");
    assert!(report.contains("if `m1` fails, a task of `web` will not be replaced"), "{report}");
}
