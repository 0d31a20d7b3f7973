//! Tests of `swarm-plan unused` against mock Engines.

use std::path::Path;
use std::process::{Command, Output};

use serde_json::{Value, json};

use crate::engine::{Server, answer, engine, swarm};
use crate::support::{read, root};

/// Returns the default swarm after several deploys that left old configs, secrets and networks.
pub fn deployed_often() -> Value {
    let mut swarm = swarm();
    let stack = json!({ "com.docker.stack.namespace": "shop" });
    let object = |name: String| json!({ "ID": format!("id{name}"), "Spec": { "Name": name, "Labels": stack } });
    let versions = |kind: &str, count: usize| {
        (1..=count).rev().map(|it| object(format!("shop_{kind}_v{it}"))).collect::<Vec<_>>()
    };
    swarm["/configs"] = versions("site", 10).into();
    swarm["/secrets"] = versions("key", 3).into();
    let networks = swarm["/networks"].as_array_mut().unwrap();
    networks.push(json!({ "Id": "idold", "Name": "shop_back_v1", "Scope": "swarm" }));
    let config = |name: &str| json!([{ "ConfigID": format!("id{name}"), "ConfigName": name }]);
    let service = &mut swarm["/services"][0];
    service["PreviousSpec"] = service["Spec"].clone();
    service["Spec"]["TaskTemplate"]["ContainerSpec"]["Configs"] = config("shop_site_v10");
    service["PreviousSpec"]["TaskTemplate"]["ContainerSpec"]["Configs"] = config("shop_site_v9");
    let secret = json!([{ "SecretID": "idshop_key_v3", "SecretName": "shop_key_v3" }]);
    service["Spec"]["TaskTemplate"]["ContainerSpec"]["Secrets"] = secret;
    swarm
}

fn run(folder: &Path, host: &str, more: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    command.args(["unused", "-H", host]).args(more).current_dir(folder).output().unwrap()
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8(bytes.to_vec()).unwrap()
}

#[test]
fn objects_of_a_service_and_its_rollback_are_kept() {
    let (server, folder) = (Server::start(engine(deployed_often())), tempfile::tempdir().unwrap());
    let output = run(folder.path(), &server.socket(), &["--format", "json"]);
    assert_eq!(text(&output.stderr), "");
    let found: Value = serde_json::from_slice(&output.stdout).unwrap();
    let versions = (1..=8).map(|it| format!("shop_site_v{it}")).collect::<Vec<_>>().join(" ");
    let docker = format!("docker -H {}", server.socket());
    let commands = [
        format!("{docker} config rm {versions}"),
        format!("{docker} secret rm shop_key_v1 shop_key_v2"),
        format!("{docker} network rm shop_back_v1"),
    ];
    assert_eq!(found["commands"], json!(commands));
    let schema = read(&root().join("schemas/unused.schema.json"));
    let schema = jsonschema::validator_for(&serde_json::from_str(&schema).unwrap()).unwrap();
    let errors: Vec<_> = schema.iter_errors(&found).map(|it| it.to_string()).collect();
    assert!(errors.is_empty(), "{errors:?}");
    let asked = server.asked();
    assert!(asked.len() > 6 && asked.iter().all(|it| it.starts_with("GET ")), "{asked:?}");
}

#[test]
fn declared_objects_are_kept() {
    let (server, folder) = (Server::start(engine(deployed_often())), tempfile::tempdir().unwrap());
    let stack = "services: {web: {image: a, deploy: {replicas: 2}}}\n\
                 secrets: {old: {external: true, name: shop_key_v1}}\n\
                 configs: {old: {external: true, name: \"shop_site_v${VERSION}\"}}\n";
    std::fs::write(folder.path().join("stack.yml"), stack).unwrap();
    let output = text(&run(folder.path(), &server.socket(), &[]).stdout);
    assert!(output.contains(" secret rm shop_key_v2\n"), "{output}");
    assert!(!output.contains("config rm"), "{output}");
    assert!(!output.contains("No stack file was found"), "{output}");
}

/// Tools such as doco-cd put a hash of the content in the name of a config.
#[test]
fn a_name_with_the_hash_of_a_file_is_kept() {
    let mut swarm = crate::diff::live::swarm("name-with-content-hash");
    swarm["/services"][0]["Spec"]["TaskTemplate"]["ContainerSpec"]["Configs"] = json!([]);
    let (server, folder) = (Server::start(engine(swarm)), tempfile::tempdir().unwrap());
    let settings = "object-names = \"{stack}_{name}_{sha256}\"\n\
                    [[stacks]]\nname = \"s\"\nfiles = [\"stack.yml\"]\n";
    for (name, text) in [
        ("swarm-plan.toml", settings),
        ("stack.yml", "services: {web: {image: a}}\nconfigs: {site: {file: site.conf}}\n"),
        ("site.conf", "x\n"),
    ] {
        std::fs::write(folder.path().join(name), text).unwrap();
    }
    let output = run(folder.path(), &server.socket(), &[]);
    let message = text(&output.stdout);
    assert!(message.contains("s_site_deadbeef"), "{message} {}", text(&output.stderr));
    assert!(!message.contains("s_site_73cb3858"), "{message}");
}

#[test]
fn forbidden_lists_are_reported_and_not_checked() {
    let folder = tempfile::tempdir().unwrap();
    let without = |list: &'static str| {
        let rest = engine(deployed_often());
        let server = Server::start(move |path| {
            let is_forbidden = path.split('?').next().unwrap().ends_with(list);
            if is_forbidden { answer("403 Forbidden", "") } else { rest(path) }
        });
        (run(folder.path(), &server.socket(), &[]), server.socket())
    };
    let (output, host) = without("/secrets");
    assert_eq!(output.status.code(), Some(0));
    let message = text(&output.stderr);
    assert_eq!(
        message,
        format!("swarm-plan: cannot read the secrets: {host} forbids GET /secrets\n")
    );
    assert!(!text(&output.stdout).contains("secret"), "{output:?}");
    for list in ["/services", "/tasks"] {
        let (output, _) = without(list);
        assert_eq!((output.status.code(), text(&output.stdout)), (Some(2), String::new()));
        let message = text(&output.stderr);
        assert!(message.contains(&format!("access to GET {list} is forbidden")), "{message}");
    }
}
