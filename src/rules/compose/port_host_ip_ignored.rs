//! Swarm ignores the address of a published port.
//!
//! ## Why
//!
//! Swarm publishes a port on all addresses of all nodes. With `127.0.0.1:5432:5432`, everyone who
//! can reach a node can connect to the port.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: nginx:1.27
//!     ports: ["127.0.0.1:8080:80"]
//! ```
//!
//! ## Fix
//!
//! Remove the port. Services on the same network can connect without it. If you need the port,
//! limit access with rules in the firewall chain `DOCKER-USER` on the nodes.
//!
//! ```yaml good
//! services:
//!   db:
//!     image: nginx:1.27
//!     networks: [inner]
//! networks:
//!   inner: {}
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/loader/loader.go`. Reported in moby/moby#32299.

use swarm_plan_core::stack::fact::Fact;
use swarm_plan_core::stack::problem::Problem;

use crate::models::words::code;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Mark, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "port-host-ip-ignored",
    summary: "Swarm ignores the address of a published port",
    group: Group::Compose,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Problem(check),
    mark: Mark::Unnecessary,
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { can_be_info: true, ..Traits::OPENS };

fn check(problem: &Problem, found: &mut Findings) {
    let Fact::PortAddressIgnored { address, .. } = &problem.fact else { return };

    let firewall = "use the firewall chain `DOCKER-USER` to limit access";
    let service =
        found.stack().zip(problem.service.as_ref()).and_then(|(stack, name)| stack.service(name));
    let port = service
        .and_then(|service| service.ports.iter().find(|it| it.place.span.contains(problem.span)));
    let help = port.map_or_else(
        || firewall.to_owned(),
        |port| {
            SuggestedAction::ClosePort(port, found)
                .in_help(format!("remove the port, or {firewall}"))
        },
    );

    let message =
        format!("Swarm ignores {} and will publish the port on every node", code(address));
    found.report(problem, message).help(help);
}
