//! Detects a Docker socket proxy that lets its clients make changes to the swarm.
//!
//! ## Why
//!
//! A socket proxy only allows read requests unless you enable `POST`. With `POST`, any service that can reach the
//! proxy can create new services, and use them to gain root access to your nodes.
//!
//! ## Example
//!
//! ```yaml bad also docker-socket-mount
//! services:
//!   socket:
//!     image: tecnativa/docker-socket-proxy:0.3.0
//!     environment: {SERVICES: 1, TASKS: 1, POST: 1}
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//!     deploy: {placement: {constraints: [node.role == manager]}}
//! ```
//!
//! ## Fix
//!
//! Remove `POST` if the proxy's clients only need to read from the API:
//!
//! ```yaml good
//! services:
//!   socket:
//!     image: tecnativa/docker-socket-proxy:0.3.0
//!     environment: {SERVICES: 1, TASKS: 1}
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//!     deploy: {placement: {constraints: [node.role == manager]}}
//! ```
//!
//! ## Source
//!
//! The README of Tecnativa/docker-socket-proxy: `POST`.

use swarm_plan_core::image::is_socket_proxy;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::resolved_image_text;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "socket-proxy-writes",
    summary: "socket proxy lets other services change the swarm",
    group: Group::Security,
    severity: Severity::Warning,
    impact: RuleImpact::Exposes,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let is_proxy = resolved_image_text(service).is_some_and(|it| is_socket_proxy(&it.value));
    if !is_proxy {
        return;
    }

    let is_on = |it: &str| matches!(it, "1" | "true" | "yes" | "on");
    let post = service.environment.iter().find(|it| it.name.value == "POST");
    if let Some(value) = post.and_then(|it| it.value.as_ref()).filter(|it| is_on(&it.value)) {
        context
            .report(value, "with `POST` every service that reaches this proxy can change the swarm")
            .help(
                Help::from("remove `POST` if its clients only read")
                    .or("keep all other services off its networks, and add `# swarm-plan: \
                 ignore[socket-proxy-writes] REASON`"),
            );
    }
}
