//! Tests for swarms so large that some failure simulations are skipped.

use serde_json::{Value, json};

use crate::support::Repository;

const STACK: &str = "services:\n  web:\n    image: nginx:1.27\n";

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_a_large_swarm_simulates_required_failures_and_counts_skipped_ones() {
    let workers: String = (0..7_200).map(|it| format!("  w{it}: {{role: worker}}\n")).collect();
    let managers = "  a: {role: manager}\n  b: {role: manager}\n  c: {role: manager}\n";
    let nodes = format!("nodes:\n{managers}{workers}");
    let stack =
        format!("{STACK}    deploy: {{placement: {{constraints: [node.hostname==w7199]}}}}\n");
    let dir = Repository::with(&[("stack.yml", &stack), ("nodes.yml", &nodes)]);
    let output = dir.run("diff -s shop stack.yml stack.yml -n nodes.yml");
    assert!(output.out.contains("not simulated: the failure of 266 nodes.\n"), "{output:?}");
    for (survive, code, left_out) in
        [("any-manager", 0, 266), ("w7199", 1, 265), ("any-node", 1, 0)]
    {
        dir.write("swarm-plan.toml", format!("[plan]\nsurvive = [\"{survive}\"]\n"));
        let output = dir.run("plan -s shop -c stack.yml -n nodes.yml --format json");
        let plan: Value = serde_json::from_str(&output.out).unwrap();
        assert_eq!(
            (output.code, &plan["failures_left_out"]),
            (code, &json!(left_out)),
            "{survive}"
        );
    }
}

/// In a ring of calls, each service affects the route of every other.
#[test]
fn the_page_grows_in_step_with_services_that_call_each_other() {
    let size = |count: usize| {
        let service = |at: usize| {
            let rule = format!("Host(`s{at}.example.org`)");
            let service = json!({
                "image": "app:1",
                "environment": { "NEXT_URL": format!("http://s{}:80", (at + 1) % count) },
                "deploy": { "labels": { format!("traefik.http.routers.s{at}.rule"): rule } },
            });
            (format!("s{at}"), service)
        };
        let stack = json!({ "services": (0..count).map(service).collect::<Value>() }).to_string();
        let nodes = "nodes: {m1: {role: manager}, w1: {}}\n";
        let dir = Repository::with(&[("stack.yml", &stack), ("nodes.yml", nodes)]);
        let page = dir.run("plan -s shop -c stack.yml --format html").out;
        assert_eq!(page.matches("\"is_needed\":true").count(), 2 * count, "the map has each arrow");
        page.len()
    };
    let [small, middle, large] = [40, 80, 120].map(size);
    assert!((large - middle) * 100 < (middle - small) * 105, "{small}, {middle}, {large} bytes");
}
