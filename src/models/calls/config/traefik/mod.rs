//! The servers, the authentication services and the Docker endpoint in the files of Traefik.

pub(crate) mod file;
pub(crate) mod tree;

use crate::models::calls::config::Reading;
use crate::models::calls::config::traefik::file::{Parsed, Source, parse};
use crate::models::calls::config::traefik::tree::{Node, Value};

/// Reads a file in TOML, or else in YAML.
pub(super) fn read(content: &str, is_toml: bool) -> Reading<'_> {
    let mut reading = Reading::default();
    let source = Source { is_toml, is_template: true, ..Source::default() };
    let Parsed { tree, error, .. } = parse(content, source);
    reading.given_up.extend(error.map(|at| content.get(at..).unwrap_or(content)));
    let written = |node: Option<&Node>| content.get(node?.value_at.file()?.range.clone());
    for setting in ["providers.docker.endpoint", "providers.swarm.endpoint"] {
        if let Some(address) = written(tree.get(setting)) {
            reading.add(setting, address);
        }
    }
    for address in tree
        .below("http.middlewares")
        .iter()
        .filter_map(|it| written(it.get("forwardauth.address")))
    {
        reading.add("address", address);
    }
    for service in tree.children.iter().flat_map(|it| it.below("services")) {
        let start = reading.upstreams.len();
        let servers = service.get("loadbalancer.servers").into_iter();
        let servers = servers
            .flat_map(|it| it.children.iter().filter(|it| it.name.starts_with('[')).chain([it]));
        for node in servers.chain([service]) {
            // Traefik expects a table here.
            if !matches!(node.value, Value::None | Value::Null) {
                reading.given_up.extend(written(Some(node)));
            }
            for setting in ["url", "address"] {
                if let Some(address) = written(node.child(setting)) {
                    reading.add(setting, address);
                }
            }
        }
        if service.has("loadbalancer.sticky") {
            reading.make_sticky(start);
        }
    }
    reading
}
