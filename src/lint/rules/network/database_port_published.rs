//! Detects a database whose port is published outside the swarm.
//!
//! ## Why
//!
//! Anyone who can reach one of your nodes can connect to the database. A host firewall might not protect it,
//! because ports that Docker publishes bypass `ufw` and `firewalld` rules.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     ports: ["5432:5432"]
//! ```
//!
//! ## Fix
//!
//! Remove `ports`, and put the database on the same network as its clients, such as `web` here. Services that share a
//! network don't need published ports to reach each other.
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     networks: [inner]
//!   web:
//!     image: example/shop:4.2
//!     networks: [inner]
//! networks:
//!   inner: {}
//! ```
//!
//! ## Details
//!
//! If your repository has no command that deploys the stack, `check` reports the finding as info-level. `diff` and the
//! Git hook still warn about a change that publishes the port.
//!
//! ## Source
//!
//! docker/for-linux#690: an attacker deleted the data of a published Elasticsearch, although `ufw`
//! was closed.

use swarm_plan_core::image::{self, Kind};
use swarm_plan_core::source::{Named, Span};
use swarm_plan_core::stack::fact::StackProblemDetails;
use swarm_plan_core::stack::model::Port;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::execution::serves_data_on;
use crate::behavior::services::{
    command_line, host_port, published_port_location, recognized_image,
};
use crate::rules::advice::{SuggestedAction, keep_port_for_daemon};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "database-port-published",
    summary: "database port is published",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    covered_by: &[
        crate::rules::compose::port_host_ip_ignored::RULE.id,
        crate::rules::security::database_without_password::RULE.id,
    ],
    can_be_info: true,
    tags: &[RuleTag::NeedsVisitors],
    ..Rule::DEFAULT
};

/// Reports each published port on which a data store serves its data, such as `5432:5432` for `postgres`.
///
/// It is only info if the server has TLS options. If no command of the repository deploys the stack (`is_undeployed`),
/// it is info except in the change that publishes the port.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for port in &service.ports {
        let Some(target) = &port.target else { continue };
        let product = match recognized_image(service) {
            Some(known) if serves_data_on(service, known.program(), target.value) => {
                Some(known.product)
            }
            // A known program, but not the port of its data.
            Some(_) => None,
            // For an unknown image, the port suggests the product.
            None => image::serving(target.value),
        };
        // A proxy is meant to be published.
        let Some(product) = product.filter(|it| it.kind != Kind::Proxy) else { continue };

        let mut place = published_port_location(port);
        // Swarm ignores the address in `127.0.0.1:5432:5432`, which another rule reports with the same remedy. That
        // rule's finding covers one at the same location, so move there to avoid showing both.
        if let Some(span) = ignored_address(port, stack) {
            place.span = span;
        }

        let node = if host_port(port).is_some() { "its node" } else { "a node" };
        // A server with its own certificate is meant for clients outside the swarm.
        let has_tls = command_line(service).any(|it| it.contains("--tls") || it.contains("ssl=on"));
        let help = keep_port_for_daemon(port, context).unwrap_or_else(|| {
            SuggestedAction::ClosePort(port, context).help_with_caveats("remove the port")
        });
        let message = format!("anyone who can reach {node} can connect to {}", product.speaks);
        context
            .draft()
            .downgrade_if(has_tls, Severity::Info)
            .mild_unless_added_if(stack.unknown.is_undeployed)
            .report(place, message)
            .note("Published ports bypass `ufw` and `firewalld` rules.")
            .help(help);
    }
}

/// Returns the location of the problem that Swarm ignores the address of a port.
fn ignored_address(port: &Port, stack: &Stack) -> Option<Span> {
    let ignored = stack
        .problems
        .iter()
        .filter(|it| matches!(it.fact, StackProblemDetails::PortAddressIgnored { .. }));
    ignored.map(|it| it.span).find(|it| port.place.span.contains(*it))
}
