//! `check --live` and `plan --live` without any stack file.

use crate::running_swarm::manager::{Manager, expect};

fn without_files(service: &str) -> Manager {
    let manager = Manager::with(&format!("services:\n  web: {{image: \"web:1\", {service}}}\n"));
    std::fs::remove_file(manager.folder.path().join("stack.yml")).unwrap();
    manager.state().task("shop_web.1 n3 running running");
    manager
}

#[test]
fn check_finds_a_password_and_does_not_print_it() {
    let manager = without_files("environment: {DB_PASSWORD: Hn4wQz8rTk2VbX6m}");
    for format in ["human", "json", "sarif", "markdown"] {
        let output = manager.run(&format!("check --live --verbose --format {format}"));
        expect(&output, 1, &["shop", "PASSWORD", "not: Hn4wQz8rTk2VbX6m"]);
    }
}

#[test]
fn check_finds_a_constraint_that_only_a_drained_node_matches() {
    let manager = without_files("deploy: {placement: {constraints: [node.hostname == n3]}}");
    manager.state().nodes[2]["Spec"]["Availability"] = "drain".into();
    expect(&manager.run("check --live --fail-on warning"), 1, &["shop (running)", "n3"]);
}

#[test]
fn plan_simulates_a_failure() {
    let manager = without_files("deploy: {placement: {constraints: [node.hostname == n3]}}");
    expect(&manager.run("plan --live --down n3"), 1, &["shop_web will stay down"]);
    expect(&Manager::new().run("plan --live"), 2, &["shows no stack"]);
}
