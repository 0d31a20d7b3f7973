//! `plan` on a running swarm.

use crate::running_swarm::manager::{Manager, expect};

/// Two services with one task each on `n3`. Only `n2` can take them, and it has `free` GiB of memory.
fn competing(free: u64) -> Manager {
    let deploy = "{placement: {constraints: [node.role == worker]}, resources: {reservations: {memory: 3G}}}";
    let manager = Manager::with(&format!(
        "services:\n  api: {{image: \"api:1\", deploy: {deploy}}}\n  web: {{image: \"web:1\", deploy: {deploy}}}\n"
    ));
    manager.state().nodes[1]["Description"]["Resources"]["MemoryBytes"] = (free << 30).into();
    manager.state().task("shop_api.1 n3 running running");
    manager.state().task("shop_web.1 n3 running running");
    manager
}

#[test]
fn reports_that_either_of_two_services_can_be_left_pending() {
    let either = "either shop_api or shop_web might be left pending";
    for option in ["--drain n3", "--down n3", "--down n3 --format markdown"] {
        let output = competing(4).run(&format!("plan --live -s shop -c stack.yml {option}"));
        assert!(output.out.replace('\\', "").replace('\n', " ").contains(either), "{output:?}");
    }
    let command = "plan --live -s shop -c stack.yml --drain n3";
    expect(&competing(2).run(command), 1, &["not: might be left pending"]);
    expect(&competing(8).run(command), 0, &["not: might be left pending"]);
    let report: serde_json::Value =
        serde_json::from_str(&competing(4).run(&format!("{command} --format json")).out).unwrap();
    assert_eq!(report["what_if"]["services"][0]["varies"], true);
}

#[test]
fn a_task_on_a_dead_node_does_not_count_as_running() {
    let manager = Manager::with("services:\n  web: {image: \"web:1\"}\n");
    manager.state().task("shop_web.1 n2 running shutdown");
    manager.state().task("shop_web.1 n3 running running");
    manager.state().set_down(2);
    manager.folder.write("stack.yml", "services:\n  web: {image: \"web:2\"}\n");
    expect(&manager.run("diff --live -s shop -c stack.yml"), 0, &["will restart and be down for"]);
}

#[test]
fn a_rejected_task_does_not_count_as_running() {
    for desired in ["ready", "shutdown"] {
        let manager = Manager::with("services:\n  web: {image: \"web:1\"}\n");
        manager
            .state()
            .task(&format!("shop_web.1 n2 rejected {desired} bind source path does not exist"));
        for command in ["plan", "diff"] {
            let output = manager.run(&format!("{command} --live -s shop -c stack.yml"));
            expect(&output, output.code, &["0 of 1 task", "bind source path", "not: ✓ shop"]);
        }
    }
}
