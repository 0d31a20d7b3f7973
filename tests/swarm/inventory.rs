//! Builds an inventory of the real swarm, including its services and tasks.

use serde_json::{Map, Value, json};

use crate::swarm::docker::{Swarm, list, text};

/// Returns the nodes, networks, services and tasks in the format that `-n` reads.
pub fn of(swarm: &Swarm) -> String {
    let nodes: Map<String, Value> = list(&swarm.get("/nodes"))
        .map(|it| (text(&it["Description"]["Hostname"]), node(it)))
        .collect();
    let networks: Map<String, Value> = list(&swarm.get("/networks"))
        .map(|it| (text(&it["Name"]), json!({"driver": it["Driver"], "scope": it["Scope"]})))
        .collect();
    let tasks: Vec<Value> = swarm
        .tasks()
        .into_iter()
        .filter(|it| it.node.is_some() && it.state != "new" && it.desired != "remove")
        .map(|source| {
            let mut task = json!({
                "service": source.service, "node": source.node, "state": source.state,
                "desired_state": source.desired,
            });
            if let Some(slot) = source.slot.filter(|it| *it > 0) {
                task["slot"] = json!(slot);
            }
            task
        })
        .collect();
    let services: Vec<Value> = list(&swarm.get("/services"))
        .map(|it| json!({"ID": it["ID"], "Spec": it["Spec"]}))
        .collect();
    let mut services = json!(services).to_string();
    for (id, name) in swarm.object_names() {
        services = services.replace(&id, &name);
    }
    let services: Value = serde_json::from_str(&services).unwrap();
    json!({"nodes": nodes, "networks": networks, "services": services, "tasks": tasks}).to_string()
}

fn node(node: &Value) -> Value {
    let (spec, description) = (&node["Spec"], &node["Description"]);
    let resources = &description["Resources"];
    let plugins: Vec<String> = list(&description["Engine"]["Plugins"])
        .map(|it| format!("{}/{}", text(&it["Type"]), text(&it["Name"])))
        .collect();
    let mut generic = Map::new();
    for resource in list(&resources["GenericResources"]) {
        if let Some(discrete) = resource.get("DiscreteResourceSpec") {
            generic.insert(text(&discrete["Kind"]), discrete["Value"].clone());
        } else {
            let named_spec = &resource["NamedResourceSpec"];
            let names = generic.entry(text(&named_spec["Kind"])).or_insert_with(|| json!([]));
            names.as_array_mut().unwrap().push(named_spec["Value"].clone());
        }
    }
    json!({
        "id": node["ID"], "role": spec["Role"], "availability": spec["Availability"],
        "state": node["Status"]["State"], "address": node["Status"]["Addr"],
        "os": description["Platform"]["OS"], "arch": description["Platform"]["Architecture"],
        "nano_cpus": resources["NanoCPUs"], "memory_bytes": resources["MemoryBytes"],
        "labels": spec["Labels"], "engine_labels": description["Engine"]["Labels"],
        "generic_resources": generic, "plugins": plugins,
    })
}
