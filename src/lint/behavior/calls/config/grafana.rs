//! The data sources that Grafana reads from its provisioning directory.

use swarm_plan_core::source::SourceId;
use swarm_plan_core::stack::Service;
use swarm_plan_core::yaml::{self, Node};

use crate::behavior::calls::config::ConfigReading;
use crate::behavior::services::known_env_value;

/// Returns the directory in the container whose YAML files define data sources.
pub(super) fn data_source_directory(service: &Service) -> String {
    let moved =
        known_env_value(service, "GF_PATHS_PROVISIONING").map(|it| it.trim_end_matches('/'));
    format!("{}/datasources", moved.unwrap_or("/etc/grafana/provisioning"))
}

/// Returns the URLs of the data sources to which Grafana itself connects, from one of its provisioning files.
pub(super) fn read(content: &str) -> ConfigReading<'_> {
    let yaml::Document { root, errors, .. } = yaml::parse(SourceId::default(), content);
    let mut reading = ConfigReading::default();
    // After a syntax error, the rest of the file may have addresses that we miss.
    if let Some(error) = errors.first() {
        reading.given_up.push(content.get(error.span.start()..).unwrap_or(content));
    }

    for source in root.get("datasources").and_then(Node::as_list).unwrap_or_default() {
        // With `access: direct`, the browser connects to the URL instead of Grafana.
        if source.get("access").and_then(Node::as_text) == Some("direct") {
            continue;
        }

        let url = source.get("url").filter(|it| it.as_text().is_some());
        if let Some(address) = url.and_then(|it| content.get(it.span().range())) {
            reading.add("url", address);
        }
    }
    reading
}
