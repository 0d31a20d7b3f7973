//! Services whose tasks each speak for their own node, such as exporters of metrics.

use swarm_plan_core::image::Kind;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Text;

use crate::behavior::mounts::bind_source;
use crate::behavior::services::recognized_image;

/// The paths that show the state of a node.
const OF_NODE: &[&str] =
    &["", "/proc", "/run/docker.sock", "/sys", "/var/lib/docker", "/var/run/docker.sock"];

/// Ports that receive logs, metrics or traces, which any task can pass on: syslog, Graphite, OTLP, Beats,
/// `StatsD`, Datadog, Zipkin, GELF, Jaeger and Fluentd.
const INTAKE_PORTS: &[u32] =
    &[514, 2003, 4317, 4318, 5044, 5140, 8125, 8126, 9411, 12201, 14250, 14268, 24224];

/// The variables with which a socket proxy passes on requests about the whole swarm.
const OF_SWARM: &[&str] = &["NODES", "SERVICES", "SWARM", "TASKS"];

/// Returns the sources of the mounts through which a task sees the state of its node.
pub(crate) fn node_mounts(service: &Service) -> impl Iterator<Item = &Text> {
    let sources = service.volumes.iter().filter_map(bind_source);
    sources.filter(|it| OF_NODE.contains(&it.trim_end_matches('/')))
}

/// Returns the mount, such as `/proc`, which suggests that each task of a global service answers only about its own
/// node, as an exporter of metrics does. Returns `None` without one, or if any task can probably serve a request on
/// this `port`.
pub(crate) fn speaks_for_node(service: &Service, port: Option<u32>) -> Option<&Text> {
    if !service.is_global() {
        return None;
    }

    // The socket of each manager gives the same answers about the swarm.
    let may_be_on_managers = service
        .constraints()
        .iter()
        .any(|it| it.contains("manager") || FieldValue::of(it).is_unknown());
    let is_of_node = |it: &&Text| !may_be_on_managers || !it.ends_with("/docker.sock");
    let mount = node_mounts(service).find(is_of_node)?;

    // A reverse proxy uses the socket to find the services of the whole swarm.
    let is_proxy = recognized_image(service).is_some_and(|it| it.product.kind == Kind::Proxy)
        || service.ports.iter().flat_map(|it| &it.published).any(|it| matches!(it.value, 80 | 443));
    // A socket proxy with a variable such as `SERVICES=1` passes on requests about the whole swarm.
    let mut variables =
        service.environment.iter().filter(|it| OF_SWARM.contains(&it.name.as_str()));
    let serves_swarm = variables.any(|variable| {
        FieldValue::of(&variable.value).may_be(|value| value == "1" || value == "true")
    });
    // Any task can receive logs, metrics or traces.
    let only_receives = port.is_some_and(|it| INTAKE_PORTS.contains(&it));
    (!is_proxy && !serves_swarm && !only_receives).then_some(mount)
}
