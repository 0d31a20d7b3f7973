//! Detects a published port that is bound to an IP address, which Swarm ignores.
//!
//! ## Why
//!
//! Swarm publishes a port on every address of every node. A port such as `127.0.0.1:8080:80` looks
//! private, but anyone who can reach a node can connect to it.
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
//! Remove the port, and put the service on a network with its clients, as shown here. Services that
//! share a network can reach each other without a published port.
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
//! ## Details
//!
//! If you do need to publish the port, restrict access with firewall rules in the `DOCKER-USER`
//! chain on each node. A port that receives the logs of a logging driver, or from which images are
//! pulled, has to stay published, because the Docker daemon cannot use overlay networks.
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/loader/loader.go`. Reported in moby/moby#32299.

use swarm_plan_core::stack::fact::StackProblemDetails;
use swarm_plan_core::stack::problem::StackProblem;

use crate::behavior::message_format::backticked;
use crate::rules::advice::{SuggestedAction, USE_FIREWALL, keep_port_for_daemon};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Mark, Rule, RuleContext, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "port-host-ip-ignored",
    summary: "Swarm ignores the address of a published port",
    group: Group::Compose,
    severity: Severity::Warning,
    impact: RuleImpact::Exposes,
    check: Check::Problem(check),
    mark: Mark::Unnecessary,
    can_be_info: true,
    tags: &[RuleTag::NeedsVisitors],
    ..Rule::DEFAULT
};

/// Reports the address in a port such as `127.0.0.1:8080:80`, which looks private although Swarm publishes it on every
/// node.
fn check(problem: &StackProblem, context: &mut RuleContext) {
    let StackProblemDetails::PortAddressIgnored { address, .. } = &problem.fact else { return };

    let service =
        context.stack().zip(problem.service.as_ref()).and_then(|(stack, name)| stack.service(name));
    let port = service
        .and_then(|service| service.ports.iter().find(|it| it.place.span.contains(problem.span)));
    let advise_closing = |port| {
        SuggestedAction::ClosePort(port, context)
            .help_with_caveats("remove the port")
            .or(Help::from(USE_FIREWALL).provided("you need to publish it"))
    };
    let help = match port {
        // A port must stay published if the Docker daemon sends logs to it or pulls images from it.
        Some(port) => keep_port_for_daemon(port, context).unwrap_or_else(|| advise_closing(port)),
        None => USE_FIREWALL.into(),
    };

    let message =
        format!("Swarm ignores {} and will publish the port on every node", backticked(address));
    context.report(problem, message).help(help);
}
