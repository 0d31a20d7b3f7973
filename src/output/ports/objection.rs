//! The rows of the ports that `check` objects to.

use swarm_plan_core::ports::{Matrix, Purpose, Row};
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_project::deploy::exposed_ports::ExposedPort;

/// The findings of `check` about the published ports of a swarm.
#[derive(Clone, Debug, Default)]
pub(crate) struct PortFindings(pub Vec<ExposedPort>);

impl PortFindings {
    /// Returns the worst finding about a row.
    pub(super) fn to(&self, row: &Row) -> Option<&ExposedPort> {
        let (Purpose::Ingress(services) | Purpose::Host(services)) = &row.purpose else {
            return None;
        };
        let own =
            self.0.iter().filter(|it| services.contains(&*it.service) && it.is_in(&row.ports));
        own.max_by_key(|it| it.severity)
    }

    /// Whether a row is an error.
    pub(super) fn forbids(&self, row: &Row) -> bool {
        self.to(row).is_some_and(|it| it.severity == Severity::Error)
    }

    /// Joins the rows of consecutive ports, unless their findings differ.
    pub(crate) fn join_ranges(&self, matrix: &mut Matrix) {
        matrix.join_ranges(|row| self.to(row).map(|it| (it.rule, it.severity)));
    }
}

/// Returns the level and the rule of a finding, such as `error: docker-api-exposed`.
pub(super) fn label(port: &ExposedPort) -> String {
    format!("{}: {}", port.severity.word(), port.rule)
}
