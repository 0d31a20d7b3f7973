//! The servers, the authentication services and the Docker endpoint in the files of Traefik.

use crate::rules::calls::config::{Upstream, items, lines, make_sticky};
use crate::source::SourceId;
use crate::yaml::{self, Node};

pub(super) fn upstreams(content: &str) -> Vec<Upstream<'_>> {
    let document = yaml::parse(SourceId::default(), content);
    if document.root.as_map().is_none() || !document.errors.is_empty() {
        return of_toml(content);
    }
    let section = |outer: &str, inner: &str| {
        let map = document.root.get(outer).and_then(|it| it.get(inner)).and_then(Node::as_map);
        map.into_iter().flat_map(|it| &it.entries).map(|it| &it.node)
    };
    let value = |node: &Node, key: &'static str| Upstream::of_node(key, node.get(key)?, content);
    let mut found = Vec::new();
    let services = ["http", "tcp", "udp"].into_iter().flat_map(|it| section(it, "services"));
    for balancer in services.filter_map(|it| it.get("loadBalancer")) {
        let (start, servers) = (found.len(), items(balancer, "servers").iter());
        found.extend(servers.filter_map(|it| value(it, "url").or_else(|| value(it, "address"))));
        if balancer.get("sticky").is_some() {
            make_sticky(&mut found[start..]);
        }
    }
    let logins = section("http", "middlewares").filter_map(|it| it.get("forwardAuth"));
    found.extend(logins.filter_map(|it| value(it, "address")));
    for (provider, setting) in
        [("docker", "providers.docker.endpoint"), ("swarm", "providers.swarm.endpoint")]
    {
        let endpoint =
            document.root.get("providers").and_then(|it| it.get(provider)?.get("endpoint"));
        found.extend(endpoint.and_then(|it| Upstream::of_node(setting, it, content)));
    }
    found
}

/// Returns the addresses of a TOML file, by the table that they are in.
fn of_toml(content: &str) -> Vec<Upstream<'_>> {
    let (mut found, mut table) = (Vec::new(), "");
    for line in lines(content).map(str::trim) {
        if line.starts_with('[') {
            table = line.trim_matches(['[', ']']);
        }
        let Some((key, value)) = line.split_once('=') else { continue };
        let setting = match (table, key.trim()) {
            ("providers.docker", "endpoint") => "providers.docker.endpoint",
            ("providers.swarm", "endpoint") => "providers.swarm.endpoint",
            (_, key @ ("address" | "url"))
                if table.ends_with(".servers") || table.ends_with(".forwardAuth") =>
            {
                key
            }
            _ => continue,
        };
        found.push(Upstream::new(setting, value.trim()));
    }
    found
}
