//! `unused` with cluster volumes and dead nodes.

use serde_json::json;

use crate::running_swarm::manager::{Manager, expect};

#[test]
fn secrets_of_cluster_volumes_are_not_unused() {
    let manager = Manager::new();
    let secret = |name: &str| json!({ "ID": format!("id{name}"), "Spec": { "Name": name } });
    manager.state().secrets = ["account", "key", "retired"].map(secret).into();
    let spec = json!({ "Secrets": [{ "Secret": "idaccount" }, { "Secret": "key" }] });
    manager.state().volumes =
        vec![json!({ "Name": "cache" }), json!({ "ClusterVolume": { "Spec": spec } })];
    expect(&manager.run("unused"), 0, &["1 secret is unused", "docker.sock secret rm retired"]);
    manager.state().forbidden.push("volumes");
    expect(&manager.run("unused"), 0, &["forbids GET /volumes", "not: secret rm"]);
}

#[test]
fn a_secret_of_a_replaced_task_on_a_dead_node_is_unused() {
    let manager = Manager::with("services:\n  web: {image: \"web:1\"}\n");
    manager.state().secrets.push(json!({ "ID": "idold", "Spec": { "Name": "old" } }));
    manager.state().task("shop_web.1 n2 running shutdown")["Spec"]["ContainerSpec"]["Secrets"] =
        json!([{ "SecretID": "idold" }]);
    expect(&manager.run("unused"), 0, &["not: secret rm"]);
    manager.state().set_down(2);
    expect(&manager.run("unused"), 0, &["docker.sock secret rm old"]);
}
