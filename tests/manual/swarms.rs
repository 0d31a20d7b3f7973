//! The mock swarms that the examples in the manual connect to.

use serde_json::{Value, json};

use crate::engine::swarm;
use crate::unused::deployed_often;
use crate::watch::paused;

/// Returns the swarm that a command on a page sees.
pub fn swarm_for(page: &str, command: &str) -> Value {
    match page {
        "diff" => scaled_by_hand(),
        "deploying" if command.contains("swarm-plan watch") => paused(),
        "deploying" if command.contains("swarm-plan unused") => deployed_often(),
        _ => swarm(),
    }
}

/// Returns a swarm that runs the stack of `docs/diff.md`, with `web` scaled up to five replicas.
fn scaled_by_hand() -> Value {
    let labels = json!({ "com.docker.stack.namespace": "shop" });
    let (mut services, mut tasks) = (Vec::new(), Vec::new());
    for (name, image, replicas) in [("web", "nginx:1.28", 5), ("mailer", "example/mailer:2.0", 1)] {
        let template = json!({
            "ContainerSpec": { "Image": format!("{image}@{}", digest_of(image)), "Labels": labels },
            "Networks": [{ "Target": "netdefault", "Aliases": [name] }],
        });
        services.push(json!({
            "ID": name,
            "Spec": {
                "Name": format!("shop_{name}"),
                "Labels": { "com.docker.stack.namespace": "shop", "com.docker.stack.image": image },
                "TaskTemplate": template,
                "Mode": { "Replicated": { "Replicas": replicas } },
            },
        }));
        for (slot, node) in (1..=replicas).zip(["w1id", "w2id", "m1id"].into_iter().cycle()) {
            tasks.push(json!({
                "ID": format!("{name}{slot}"),
                "ServiceID": name,
                "Slot": slot,
                "NodeID": node,
                "Spec": template,
                "Status": { "State": "running" },
                "DesiredState": "running",
            }));
        }
    }

    let mut swarm = swarm();
    swarm["/services"] = services.into();
    swarm["/tasks"] = tasks.into();
    for image in ["nginx:1.28", "example/mailer:2.0", "example/mailer:2.1"] {
        swarm[format!("/distribution/{image}/json")] = json!({
            "Descriptor": { "digest": digest_of(image) },
            "Platforms": [],
        });
    }
    swarm["/secrets"] = json!([]);
    swarm["/configs"] = json!([]);
    swarm["/networks"].as_array_mut().unwrap().push(json!({
        "Id": "netdefault",
        "Name": "shop_default",
        "Scope": "swarm",
        "Driver": "overlay",
        "Labels": labels,
    }));
    swarm
}

/// Returns a digest that differs between the images of the manual.
fn digest_of(image: &str) -> String {
    format!("sha256:{:064x}", image.bytes().map(u32::from).sum::<u32>())
}
