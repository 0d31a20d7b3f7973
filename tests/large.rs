//! Swarms so large that some simulations are left out.

use serde_json::{Value, json};

use crate::support::Folder;

const STACK: &str = "services:\n  web:\n    image: nginx:1.27\n";

#[test]
fn a_large_swarm_survives_what_the_settings_ask_for_and_the_rest_is_said_to_be_left_out() {
    let workers: String = (0..7_200).map(|it| format!("  w{it}: {{role: worker}}\n")).collect();
    let managers = "  a: {role: manager}\n  b: {role: manager}\n  c: {role: manager}\n";
    let nodes = format!("nodes:\n{managers}{workers}");
    let stack =
        format!("{STACK}    deploy: {{placement: {{constraints: [node.hostname==w7199]}}}}\n");
    let it = Folder::with(&[("stack.yml", &stack), ("nodes.yml", &nodes)]);
    let said = it.run("diff -s shop stack.yml stack.yml -n nodes.yml");
    assert!(said.out.contains("not simulated: the failure of 266 nodes.\n"), "{said:?}");
    for (survive, code, left_out) in
        [("any-manager", 0, 266), ("w7199", 1, 265), ("any-node", 1, 0)]
    {
        it.write("swarm-plan.toml", format!("[plan]\nsurvive = [\"{survive}\"]\n"));
        let said = it.run("plan -s shop -c stack.yml -n nodes.yml --format json");
        let plan: Value = serde_json::from_str(&said.out).unwrap();
        assert_eq!((said.code, &plan["failures_left_out"]), (code, &json!(left_out)), "{survive}");
    }
}
