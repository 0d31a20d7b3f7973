//! Tests of finding unused objects in small swarms.

use std::io;
use std::path::Path;

use serde_json::{Value, json};

use crate::source::{Files, Sources};
use crate::stack::environment::Environment;
use crate::stack::{Input, load};
use crate::unused::{Declared, ObjectUsers, Swarm, Unused, removable};

fn object(name: &str) -> Value {
    let stack = json!({ "com.docker.stack.namespace": "shop" });
    json!({ "ID": format!("id-{name}"), "Spec": { "Name": name, "Labels": stack } })
}

fn network(name: &str) -> Value {
    json!({ "Id": format!("id-{name}"), "Name": name, "Scope": "swarm", "Ingress": false })
}

/// The spec of a service with a config, a secret and a network.
fn spec(config: &str, secret: &str, network: &str) -> Value {
    json!({ "TaskTemplate": {
        "ContainerSpec": {
            "Configs": [{ "ConfigID": format!("id-{config}"), "ConfigName": config }],
            "Secrets": [{ "SecretID": format!("id-{secret}"), "SecretName": secret }],
        },
        "Networks": [{ "Target": format!("id-{network}") }],
    } })
}

fn task(state: &str, spec: &Value) -> Value {
    json!({ "ID": "t", "Status": { "State": state }, "Spec": spec["TaskTemplate"] })
}

fn unused(swarm: &Swarm, declared: &Declared) -> Vec<Unused> {
    let users = ObjectUsers::new(swarm, &[], declared, 0);
    removable(swarm).into_iter().filter(|it| !users.need(it)).collect()
}

fn names(swarm: &Swarm, declared: &Declared) -> Vec<String> {
    unused(swarm, declared).into_iter().map(|it| it.name).collect()
}

/// An empty file system.
struct EmptyDisk;

impl Files for EmptyDisk {
    fn read(&self, _: &Path) -> io::Result<Vec<u8>> {
        Err(io::ErrorKind::NotFound.into())
    }

    fn size(&self, _: &Path) -> io::Result<u64> {
        Err(io::ErrorKind::NotFound.into())
    }
}

/// Returns the objects that a stack file declares for the stack `shop`.
fn declared(text: &str) -> Declared {
    let mut sources = Sources::default();
    let files = [sources.add("stack.yml", text)];
    let environment = Environment::default();
    let input = Input {
        files: &files,
        working_dir: Path::new("/"),
        environment: &environment,
        interpolate: true,
        disk: &EmptyDisk,
    };
    let stack = load(&mut sources, &input);
    let mut declared = Declared::default();
    declared.add("shop", &stack, &sources, &environment);
    declared
}

/// Returns a swarm with versions 1 to 12 of a config, a secret and a network.
fn twelve_versions() -> Swarm {
    let all = |kind: &str| (1..=12).map(|it| object(&format!("{kind}_v{it}"))).collect();
    let networks = (1..=12).map(|it| network(&format!("net_v{it}"))).collect();
    Swarm {
        configs: Some(all("site")),
        secrets: Some(all("key")),
        networks: Some(networks),
        ..Swarm::default()
    }
}

#[test]
fn objects_of_rollback_specs_and_running_tasks_are_kept() {
    let now = json!({ "ID": "s", "Spec": spec("site_v12", "key_v12", "net_v12"),
        "PreviousSpec": spec("site_v11", "key_v11", "net_v11") });
    let tasks = vec![
        task("running", &spec("site_v10", "key_v10", "net_v10")),
        task("shutdown", &spec("site_v9", "key_v9", "net_v9")),
    ];
    let swarm = Swarm { services: vec![now], tasks, ..twelve_versions() };
    let expected = ["site", "key", "net"]
        .iter()
        .flat_map(|kind| (1..=9).map(move |it| format!("{kind}_v{it}")))
        .collect::<Vec<_>>();
    assert_eq!(names(&swarm, &Declared::default()), expected);
}

#[test]
fn ingress_and_local_networks_are_skipped() {
    let mut swarm = Swarm {
        networks: Some(vec![
            json!({ "Id": "a", "Name": "ingress", "Scope": "swarm", "Ingress": true }),
            json!({ "Id": "b", "Name": "bridge", "Scope": "local" }),
            json!({ "Id": "c", "Name": "front", "Scope": "swarm" }),
        ]),
        ..Swarm::default()
    };
    assert_eq!(names(&swarm, &Declared::default()), ["front"]);
    assert!(!unused(&swarm, &Declared::default())[0].is_ambiguous);
    let local = json!({ "Id": "d", "Name": "front", "Scope": "local" });
    swarm.networks.as_mut().expect("networks").push(local);
    assert!(unused(&swarm, &Declared::default())[0].is_ambiguous);
}

#[test]
fn declared_objects_are_kept() {
    let swarm = Swarm {
        configs: Some(["shop_site", "cert_2025", "shop_v1", "left"].map(object).to_vec()),
        secrets: Some(["key", "shop_key"].map(object).to_vec()),
        networks: Some(["shop_default", "shop_back", "proxy"].map(network).to_vec()),
        ..Swarm::default()
    };
    let declared = declared(
        "services: {web: {image: a, networks: [proxy, back]}}\n\
         configs:\n  site: {file: ./site}\n  cert: {external: true, name: \"cert_${YEAR}\"}\n  \
         own: {file: ./own, name: \"shop_${VERSION}\"}\n\
         secrets: {key: {external: true}}\n\
         networks: {proxy: {external: true}, back: {}}\n",
    );
    assert_eq!(names(&swarm, &declared), ["left", "shop_v1", "shop_key", "shop_default"]);
    let mut declared = Declared::default();
    declared.add_text("name: {{ shop_site }}".to_owned());
    assert!(!names(&swarm, &declared).contains(&"shop_site".to_owned()));
}

#[test]
fn unreadable_lists_are_skipped() {
    let swarm = Swarm { secrets: None, networks: None, ..twelve_versions() };
    assert!(names(&swarm, &Declared::default()).iter().all(|it| it.starts_with("site_")));
}
