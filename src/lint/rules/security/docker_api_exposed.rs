//! Detects a service that publishes the Docker API without TLS.
//!
//! ## Why
//!
//! On port 2375, the Docker API has no encryption or authentication, and full access to it amounts to root access
//! to the node. A socket proxy restricts which requests are allowed, but even those can reveal secrets in
//! environment variables.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   socket:
//!     image: tecnativa/docker-socket-proxy:v0.4
//!     ports: ["2375:2375"]
//! ```
//!
//! ## Fix
//!
//! Remove `ports`, and put the socket proxy on an internal network. Add only the services that need the API to that
//! network:
//!
//! ```yaml good
//! services:
//!   socket:
//!     image: tecnativa/docker-socket-proxy:v0.4
//!     networks: [socket]
//! networks:
//!   socket:
//!     internal: true
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Protect the Docker daemon socket".

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

/// The port of the Docker API without TLS.
const API: u32 = 2375;

pub(crate) const RULE: Rule = Rule {
    id: "docker-api-exposed",
    summary: "Docker API is published without TLS",
    group: Group::Security,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for port in &service.ports {
        let mut numbers = [&port.published, &port.target].into_iter().flatten();
        let Some(place) = numbers.find(|it| it.value == API).map(|it| it.place) else { continue };

        let help = SuggestedAction::ClosePort(port, context).help_with_caveats("remove the port");
        context
            .report(place, "port 2375 opens the Docker API to anyone who can reach a node")
            .note(
                "The API does not ask for a password. Full access to it is root access to the \
                 node.",
            )
            .help(help);
    }
}
