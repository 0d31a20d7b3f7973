//! A swarm behind Portainer: a path in the address, and custom headers.

use serde_json::{Value, json};

use crate::engine::swarm;
use crate::images::project_with;
use crate::images::server::{Response, Server};

const KEY: &str = "Zq4vN8xw2LkT";

/// Starts a gateway, and returns a project whose `DOCKER_HOST` points to it.
fn portainer(stack: &str) -> (Server, crate::images::Repository) {
    let swarm = swarm();
    let server = Server::start(None, move |request| {
        let key = request.header("x-api-key");
        let path = request.path.strip_prefix("/api/endpoints/1/docker").unwrap_or("/other");
        match (path, &swarm[path.trim_start_matches("/v1.43")]) {
            _ if key != KEY => Response::json(500, &json!({ "message": format!("{key} expired") })),
            ("/_ping", _) => Response::new(200, "OK").with("Api-Version", "1.43"),
            (_, Value::Null) => Response::json(404, &json!({ "message": "not found" })),
            (_, answer) => Response::json(200, answer),
        }
    });
    let mut project = project_with(stack);
    project.set("DOCKER_HOST", &format!("tcp://{}/api/endpoints/1/docker/", server.address));
    (server, project)
}

#[test]
fn sends_the_headers_of_the_docker_config() {
    let (server, project) = portainer("");
    project
        .write(".docker/config.json", json!({ "HttpHeaders": { "X-API-Key": KEY } }).to_string());
    let run = project.run("snapshot --verbose").exits(0).lacks(KEY);
    assert!(serde_json::from_str::<Value>(&run.out).unwrap()["nodes"].is_array());
    assert!(server.requests().iter().all(|it| it.header("host") == server.address));
}

#[test]
fn the_variable_replaces_the_headers_of_the_config() {
    let (server, mut project) = portainer("");
    project.write(".docker/config.json", r#"{"HttpHeaders": {"X-Old": "1"}}"#);
    project.set("DOCKER_CUSTOM_HEADERS", &format!("X-API-Key={KEY},\"X-Teams=a,b\""));
    project.run("snapshot").exits(0).lacks(KEY);
    let request = &server.requests()[0];
    assert_eq!((request.header("x-teams"), request.header("x-old")), ("a,b", ""));
}

#[test]
fn errors_do_not_show_header_values() {
    let (server, mut project) = portainer("");
    project.set("DOCKER_CUSTOM_HEADERS", "X-API-Key=older");
    project.run("snapshot").exits(2).says("*** expired").lacks("older");
    let before = server.requests().len();
    for invalid in
        [KEY.to_owned(), format!("={KEY}"), format!("A={KEY}\r\nB: 1"), format!("\"A={KEY}")]
    {
        project.set("DOCKER_CUSTOM_HEADERS", &invalid);
        project.run("snapshot").exits(2).says("DOCKER_CUSTOM_HEADERS").lacks(KEY);
    }
    assert_eq!(server.requests().len(), before);
}

#[test]
fn unused_says_that_services_can_be_hidden() {
    let (_server, mut project) = portainer("");
    project.set("DOCKER_CUSTOM_HEADERS", &format!("X-API-Key={KEY}"));
    project.run("unused").says("Portainer can hide services");
}

#[test]
fn watch_says_that_a_missing_stack_can_be_hidden() {
    let (_server, mut project) = portainer("");
    project.set("DOCKER_CUSTOM_HEADERS", &format!("X-API-Key={KEY}"));
    project.run("watch blog").says("Portainer can hide services");
}
