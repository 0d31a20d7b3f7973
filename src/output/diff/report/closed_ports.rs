//! Names the published ports that a deploy closes or renumbers. That is no warning, because it is often the remedy.

use swarm_plan_core::plan::diff::{Change, Object, Outcome};
use swarm_plan_core::plural::plural;
use swarm_plan_core::swarm::spec::{PortConfig, ServiceSpec};
use swarm_plan_lint::rules::shared::removal::published_ports;

use crate::review::comparison::ReviewedComparison;
use crate::review::text::join_abbreviated;

impl ReviewedComparison<'_> {
    /// Returns a clause such as "port 8080 {will} close", if the clients of a service lose a published port. The report
    /// later replaces `{will}` with "will" or "would".
    pub(super) fn closed_ports(&self, change: &Change) -> Option<String> {
        // Ports only close if Docker applies the change to a service that is already running.
        let is_applied = change.object == Object::Service
            && !matches!(change.outcome, Outcome::None | Outcome::Ignored | Outcome::Fails);
        let old = &self.diff.running.service(&change.name).filter(|_| is_applied)?.spec;
        // A port that depends on a variable of the deploy, as in `${PORT}:80`, might be the old one.
        if change
            .fields
            .iter()
            .any(|it| it.outcome == Outcome::Unknown && it.path.starts_with("EndpointSpec"))
        {
            return None;
        }

        // The port stays open if another service of the stack takes it over.
        let stays =
            |port: &PortConfig| self.diff.specs.services.values().any(|it| publishes(it, port));
        let closed: Vec<_> = published_ports(old).filter(|it| !stays(it)).collect();
        let added = self
            .spec(change)
            .into_iter()
            .flat_map(published_ports)
            .filter(|it| !publishes(old, it));

        let numbers: Vec<_> = closed.iter().map(|it| number(it)).collect();
        // After an edit from `8080:80` to `9090:80`, clients can use the new port, because it has the same target.
        let successor = |port: &PortConfig| {
            added
                .into_iter()
                .find(|it| (it.target_port, it.transport()) == (port.target_port, port.transport()))
        };
        let ports = format!("{} {}", plural(closed.len(), "port"), join_abbreviated(&numbers));
        let renumbered = match closed[..] {
            [] => return None,
            [only] => successor(only),
            _ => None,
        };
        Some(match renumbered {
            Some(new) => format!("clients of {ports} {{will}} have to use {}", number(new)),
            None => format!("{ports} {{will}} close"),
        })
    }
}

fn publishes(spec: &ServiceSpec, port: &PortConfig) -> bool {
    published_ports(spec)
        .any(|it| (it.published_port, it.transport()) == (port.published_port, port.transport()))
}

fn number(port: &PortConfig) -> String {
    match port.transport() {
        "tcp" => port.published_port.to_string(),
        other => format!("{}/{other}", port.published_port),
    }
}
