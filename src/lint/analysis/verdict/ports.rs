//! Decides the result of `ports`.

use swarm_plan_core::ports::{Matrix, Purpose};

use crate::analysis::outcome::DeployStatus;
use crate::rules::framework::diagnostic::Severity;

/// Whether the ports that a swarm needs are open.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PortsOutcome {
    /// A firewall blocks a required port.
    Blocked,
    /// The ports are not those that the stacks would get, for example because Docker rejects one.
    Unreliable,
    /// A port is open to too many, or closed on some nodes.
    AtRisk,
    NoPort,
    /// No port was found, but some inputs were not read.
    NoKnownPort,
    /// The firewalls in the inventory allow all required ports.
    Allowed,
    /// The inventory describes no firewall.
    Unconfirmed,
}

/// The facts, other than the list of ports, that decide the verdict of `ports`.
#[derive(Clone, Copy, Debug, Default)]
pub struct PortFacts {
    /// Whether a stack cannot be deployed as it is.
    pub has_problem: bool,
    pub has_risks: bool,
    /// Whether a service might listen on a port that the files don't show.
    pub has_gaps: bool,
}

impl PortsOutcome {
    /// Decides the result of `swarm-plan ports`, from the `matrix` of the ports that the swarm needs. The most serious
    /// outcome that applies wins.
    pub fn of(matrix: &Matrix, facts: PortFacts) -> Self {
        // An inner port is only for traffic between nodes, so a single node needs none. `unforeseen` has the services
        // whose published port can't be predicted, as one in host mode without a number.
        let needs_no_port = matrix.cluster.nodes.len() == 1
            && matrix.unforeseen.is_empty()
            && matrix.rows.iter().all(|it| it.purpose.is_inner());

        if !matrix.is_open() {
            Self::Blocked
        } else if facts.has_problem {
            Self::Unreliable
        } else if facts.has_risks {
            Self::AtRisk
        } else if needs_no_port {
            // A service might still listen on a port that the files don't show.
            if facts.has_gaps { Self::NoKnownPort } else { Self::NoPort }
        } else if matrix.cluster.nodes.iter().any(|it| it.firewall.is_some()) {
            Self::Allowed
        } else {
            // The inventory describes no firewall, so nothing shows that the ports are open.
            Self::Unconfirmed
        }
    }

    pub fn status(self) -> DeployStatus {
        match self {
            Self::Blocked | Self::Unreliable => DeployStatus::Fails,
            Self::AtRisk | Self::NoKnownPort => DeployStatus::Risk,
            Self::NoPort | Self::Allowed | Self::Unconfirmed => DeployStatus::Works,
        }
    }
}

/// Returns the severity of a blocked port, which is an error if the swarm itself needs the port.
pub fn severity_of_blocked_port(purpose: &Purpose) -> Severity {
    if purpose.is_inner() { Severity::Error } else { Severity::Warning }
}
