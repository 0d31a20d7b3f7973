//! The servers, the authentication services and the Docker endpoint in the files of Traefik.
//!
//! `file` parses YAML or TOML into the nodes of `tree`. The routing table in `behavior::traefik` uses the same tree for
//! labels, flags and variables.

pub(crate) mod file;
pub(crate) mod tree;

use crate::behavior::calls::config::ConfigReading;
use crate::behavior::calls::config::traefik::file::{ParsedTraefikFile, TraefikFileSource, parse};
use crate::behavior::calls::config::traefik::tree::{TraefikNode, TraefikValue};

/// Returns the addresses of the Docker API, of authentication servers and of the servers of services in one of
/// Traefik's files. The file is YAML unless `is_toml` is set.
pub(super) fn read(content: &str, is_toml: bool) -> ConfigReading<'_> {
    let mut reading = ConfigReading::default();
    let source = TraefikFileSource { is_toml, is_template: true, ..TraefikFileSource::default() };
    let ParsedTraefikFile { tree, error, .. } = parse(content, source);
    // After a syntax error, the rest of the file may have addresses that we miss.
    reading.given_up.extend(error.map(|at| content.get(at..).unwrap_or(content)));

    for setting in ["providers.docker.endpoint", "providers.swarm.endpoint"] {
        if let Some(address) = written(tree.get(setting), content) {
            reading.add(setting, address);
        }
    }
    for middleware in tree.below("http.middlewares") {
        if let Some(address) = written(middleware.get("forwardauth.address"), content) {
            reading.add("address", address);
        }
    }
    // The top-level keys with `services` are `http`, `tcp` and `udp`.
    for service in tree.children.iter().flat_map(|it| it.below("services")) {
        read_service(service, content, &mut reading);
    }
    reading
}

/// Adds the addresses of the servers of a Traefik service, such as `url: http://web:80` under `loadBalancer.servers`.
fn read_service<'a>(service: &TraefikNode, content: &'a str, reading: &mut ConfigReading<'a>) {
    let start = reading.upstreams.len();
    let servers = service.get("loadbalancer.servers");
    // The items of a list are named `[0]`, `[1]` and so on.
    let items = servers.iter().flat_map(|it| &it.children).filter(|it| it.name.starts_with('['));

    // The `url` belongs in an item of the list. One that is misplaced, directly under `servers` or under the service,
    // is read too.
    for node in items.chain(servers).chain([service]) {
        // Traefik expects keys here. A plain value may hide an address, so record it as not understood.
        if !matches!(node.value, TraefikValue::None | TraefikValue::Null) {
            reading.given_up.extend(written(Some(node), content));
        }
        for setting in ["url", "address"] {
            if let Some(address) = written(node.child(setting), content) {
                reading.add(setting, address);
            }
        }
    }

    if service.has("loadbalancer.sticky") {
        reading.make_sticky(start);
    }
}

/// Returns the slice of a file that has the value of a node.
fn written<'a>(node: Option<&TraefikNode>, content: &'a str) -> Option<&'a str> {
    content.get(node?.value_at.file()?.range.clone())
}
