//! Tests for `diff --live` while services are down, rolled back or changed by hand.

use serde_json::json;

use crate::running_swarm::manager::{Manager, expect};

const DIFF: &str = "diff --live -s shop -c stack.yml";

fn stack(service: &str) -> String {
    format!("services:\n  web: {{{service}}}\n")
}

fn global(constraint: &str) -> String {
    stack(&format!(
        "image: \"web:1\", deploy: {{mode: global, placement: {{constraints: [{constraint}]}}}}"
    ))
}

#[test]
fn constraints_of_a_global_service_start_and_stop_tasks() {
    let manager = Manager::with(&global("node.role == manager"));
    manager.state().task("shop_web.0 n1 running running");
    manager.folder.write("stack.yml", global("node.role == worker"));
    expect(
        &manager.run(DIFF),
        0,
        &["without a restart", "2 tasks will start and 1 task will stop"],
    );
}

#[test]
fn reports_findings_that_a_change_causes_on_other_lines() {
    let database = |rest: &str| {
        format!("services:\n  web:\n    image: postgres:16\n    container_name: db\n{rest}")
    };
    let trusting = "    environment: {POSTGRES_HOST_AUTH_METHOD: trust}\n";
    let manager = Manager::with(&database(trusting));
    manager.state().task("shop_web.1 n1 running running");
    manager.folder.write("stack.yml", database(""));
    expect(&manager.run(DIFF), 0, &["database-never-starts", "not: key-ignored"]);

    let manager = Manager::with(&database(""));
    manager.state().task("shop_web.1 n1 running running");
    manager.folder.write("stack.yml", database("    hostname: db\n"));
    expect(&manager.run(DIFF), 0, &["hostname", "(not new)"]);
}

#[test]
fn reports_a_global_service_without_a_node() {
    let manager = Manager::with(&global("node.labels.gpu == yes"));
    for _ in ["running", "new"] {
        let output = manager.run(DIFF);
        expect(&output, output.code, &["available node matches its constraints", "not: ✓"]);
        manager.state().services.clear();
    }
}

#[test]
fn reports_that_this_version_was_rolled_back() {
    let manager = Manager::with(&stack("image: \"web:1\""));
    manager.state().service("shop_web")["UpdateStatus"] = json!({ "State": "rollback_completed" });
    manager.state().task("shop_web.1 n1 running running");
    manager.folder.write("stack.yml", stack("image: \"web:2\""));
    expect(&manager.run(DIFF), 0, &["last update was rolled back"]);
    manager.state().task("shop_web.1 n1 failed shutdown")["Spec"]["ContainerSpec"]["Image"] =
        "web:2".into();
    expect(
        &manager.run(DIFF),
        0,
        &["rolled this version back before: task: non-zero exit", "not: ✓"],
    );
    manager.folder.write("stack.yml", stack("image: \"web:3\""));
    expect(&manager.run(DIFF), 0, &["not: rolled"]);
}

#[test]
fn describes_a_limit_that_was_set_by_hand() {
    let manager = Manager::with(&stack("image: \"web:1\""));
    manager.state().task("shop_web.1 n1 running running");
    let declared = manager.state().service("shop_web")["Spec"].clone();
    let mut changed = declared.clone();
    changed["TaskTemplate"]["Resources"] =
        json!({ "Limits": { "MemoryBytes": 1 << 26 }, "Reservations": {} });
    manager.state().service("shop_web")["Spec"] = changed.clone();
    expect(&manager.run(DIFF), 0, &["limits.memory", "not: default value"]);
    manager.state().service("shop_web")["Spec"] = declared;
    manager.state().service("shop_web")["PreviousSpec"] = changed;
    let lost = "cannot restore the previous deploy.resources.limits.memory";
    expect(&manager.run(&format!("{DIFF} --format json")), 0, &[lost]);
    expect(&manager.run(DIFF), 0, &["no changes", "not: rollback", "not: risk"]);
    manager.folder.write("stack.yml", stack("image: \"web:1\", deploy: {replicas: 2}"));
    expect(&manager.run(DIFF), 0, &[lost]);
}

#[test]
fn names_each_key_of_a_lost_rollback_once() {
    let service = |version: u8, replicas: u8| {
        stack(&format!(
            "image: \"web:1\", deploy: {{replicas: {replicas}}}, \
             extra_hosts: [\"a:10.0.{version}.1\", \"b:10.0.{version}.2\"]"
        ))
    };
    let previous = Manager::with(&service(1, 1)).state().service("shop_web")["Spec"].clone();
    let manager = Manager::with(&service(2, 1));
    manager.state().task("shop_web.1 n1 running running");
    manager.state().service("shop_web")["PreviousSpec"] = previous;
    manager.folder.write("stack.yml", service(2, 2));
    expect(&manager.run(&format!("{DIFF} --format json")), 0, &["the previous extra_hosts."]);
}

#[test]
fn compares_the_whole_swarm_with_a_repository() {
    let file = |tag: &str| {
        stack(&format!("image: \"web:{tag}\", configs: [site]"))
            + "configs:\n  site: {file: site.conf}\n"
    };
    let manager = Manager::new();
    manager.folder.write("site.conf", "one");
    manager.folder.write("stack.yml", file("1"));
    manager.deploy("shop", "stack.yml");
    manager.folder.write("stack.yml", file("${TAG}"));
    manager.folder.write("deploy.sh", "docker stack deploy -c stack.yml shop\n");
    manager.state().task("shop_web.1 n1 running running");
    let command = "diff --live --exit-code";
    expect(&manager.run(command), 0, &["✓ no changes, unless TAG has changed"]);
    manager.state().set_last("failed");
    manager.state().task("shop_web.1 - pending running no suitable node");
    expect(&manager.run(command), 1, &["0 of 1 task runs: no suitable node", "not: ✓"]);
    manager.folder.write("site.conf", "two");
    manager.state().services.push(json!({ "ID": "stray", "Spec": { "Name": "stray" } }));
    manager.state().service("shop_web")["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] =
        "other:1".into();
    expect(
        &manager.run(command),
        1,
        &["config site has changed", "stray was created by hand", "image: other:1"],
    );
}
