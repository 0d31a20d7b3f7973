//! Images that serve the node on which they run. Checked on 2026-12-23 against their manuals.

use crate::image::repository;

/// Agents that collect measurements or logs of one node.
const AGENTS: &[&str] = &[
    "datadog/agent",
    "elastic/filebeat",
    "elastic/metricbeat",
    "gcr.io/cadvisor/cadvisor",
    "ghcr.io/google/cadvisor",
    "google/cadvisor",
    "grafana/promtail",
    "netdata/netdata",
    "portainer/agent",
    "prom/node-exporter",
    "quay.io/prometheus/node-exporter",
];

/// Collectors that are agents if they read the files of their node.
const COLLECTORS: &[&str] = &[
    "fluent/fluent-bit",
    "fluent/fluentd",
    "grafana/alloy",
    "otel/opentelemetry-collector",
    "otel/opentelemetry-collector-contrib",
    "telegraf",
    "timberio/vector",
];

/// Proxies that filter the requests to the Docker socket.
const SOCKET_PROXIES: &[&str] = &[
    "ghcr.io/linuxserver/socket-proxy",
    "ghcr.io/tecnativa/docker-socket-proxy",
    "linuxserver/socket-proxy",
    "lscr.io/linuxserver/socket-proxy",
    "tecnativa/docker-socket-proxy",
];

/// Whether an image needs one task on every node. `reads_node` is whether the service mounts files
/// of the node.
pub fn is_node_agent(image: &str, reads_node: bool) -> bool {
    let image = repository(image);
    AGENTS.contains(&image) || reads_node && COLLECTORS.contains(&image)
}

/// Whether an image filters the requests to the Docker socket.
pub fn is_socket_proxy(image: &str) -> bool {
    SOCKET_PROXIES.contains(&repository(image))
}
