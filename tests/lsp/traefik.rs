//! Tests of completion, hover and definition in the labels of Traefik.

use serde_json::{Value, json};

use super::client::split;
use super::{Client, Repository};

const EDGE: &str = "\
services:
  proxy:
    image: traefik:v3.7
    volumes: [./proxy:/etc/traefik]
    deploy:
      labels:
        traefik.http.middlewares.login.forwardauth.address: https://login.example.org
        traefik.http.services.none.loadbalancer.server.port: 1
";
const OPTIONS: &str = "\
[providers.swarm]
[providers.file]
filename = '/etc/traefik/routes.yml'
[entryPoints]
web.address = ':80'
dns.address = ':53/udp'
[certificatesResolvers.le.acme.tlsChallenge]
";

/// Sends a request at the `‸` in the only label of a service. Traefik is in another stack.
fn ask(method: &str, label: &str) -> Value {
    let (text, position) = split(&format!(
        "services:\n  web:\n    image: shop:1\n    deploy:\n      labels:\n        {label}\n"
    ));
    let folder = Repository::with(&[
        ("edge.yml", EDGE),
        ("shop.yml", &text),
        ("proxy/traefik.toml", OPTIONS),
        ("proxy/routes.yml", "http:\n  middlewares:\n    zip: {compress: {}}\n"),
        (
            "deploy.sh",
            "docker stack deploy -c edge.yml edge\ndocker stack deploy -c shop.yml shop\n",
        ),
    ]);
    let (mut client, uri) = (Client::in_folder(&folder), folder.uri("shop.yml"));
    client.open(&uri, &text);
    client.ask(
        &format!("textDocument/{method}"),
        json!({ "textDocument": { "uri": uri }, "position": position }),
    )
}

#[test]
fn completes_the_names_of_the_swarm() {
    for (label, expected) in [
        ("- traefik.http.routers.a.entrypoints=‸", "web"),
        ("traefik.udp.routers.a.entryPoints: ‸", "dns"),
        ("- \"traefik.http.routers.a.middlewares=login, z‸\"", "login zip@file"),
        ("traefik.http.routers.a.tls.certresolver: l‸", "le"),
        ("- traefik.tcp.routers.a.rule=HostSNI(`a.b`) && ‸", "ALPN ClientIP HostSNI HostSNIRegexp"),
    ] {
        let answer = ask("completion", label);
        let items = answer["items"].as_array().unwrap().iter();
        let names: Vec<_> = items.map(|it| it["label"].as_str().unwrap()).collect();
        assert_eq!(names.join(" "), expected, "{label}");
    }
}

#[test]
fn shows_the_type_of_a_key() {
    let answer = ask("hover", "- traefik.http.middlewares.a.retry.time‸out=3s").to_string();
    assert!(answer.contains("a duration") && answer.contains("3.7 and newer"), "{answer}");
}

#[test]
fn goes_to_definitions_in_other_stacks_and_their_files() {
    for (label, file, line) in [
        ("- traefik.http.routers.a.middlewares=zip@file,lo‸gin", "edge.yml", 6),
        ("- traefik.http.routers.a.middlewares=z‸ip@file,login", "routes.yml", 2),
        ("traefik.http.routers.a.entrypoints: w‸eb", "traefik.toml", 4),
    ] {
        let answer = ask("definition", label);
        assert!(
            answer[0]["uri"].as_str().is_some_and(|it| it.ends_with(file)),
            "{label}: {answer}"
        );
        assert_eq!(answer[0]["range"]["start"]["line"], line, "{label}");
    }
}
