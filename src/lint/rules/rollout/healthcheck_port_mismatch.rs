//! Detects a health check that connects to a different port than the ones that the service publishes.
//!
//! ## Why
//!
//! The check might have been copied from another service. If the application doesn't listen on that port, every
//! check fails and Swarm keeps replacing the task.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     ports: ["80:8080"]
//!     healthcheck:
//!       test: [CMD, curl, -fsS, "http://localhost:8000/health"]
//! ```
//!
//! ## Fix
//!
//! Use the port that the application listens on inside the container, which is 8080 in this example:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     ports: ["80:8080"]
//!     healthcheck:
//!       test: [CMD, curl, -fsS, "http://localhost:8080/health"]
//! ```
//!
//! ## Source
//!
//! This is a guess: a program can have a separate port for health checks. Reported in
//! ned-kelly/ha-monitor-api#4.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::CallSource;
use crate::behavior::listening::published_targets;
use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact, RuleTag};

pub(crate) const RULE: Rule = Rule {
    id: "healthcheck-port-mismatch",
    summary: "health check uses a port that is not published",
    group: Group::Rollout,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::All,
    check: Check::Service(check),
    tags: &[RuleTag::NeedsRegistry],
    ..Rule::DEFAULT
};

/// Reports a health check that connects to `localhost` on a port that is not the target of a published one. The
/// published ports suggest where the application listens, so a service without any is skipped.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let targets: Vec<u32> = published_targets(service).map(|it| it.value).collect();
    if targets.is_empty() {
        return;
    }

    let calls = context.calls_of(service).iter();
    for call in calls.filter(|it| it.source == CallSource::HealthCheck && it.is_loopback()) {
        let Some(port) = call.port.map(u32::from) else { continue };
        // The application may also listen on a port that only its image exposes.
        let is_exposed = stack
            .images
            .config(service)
            .is_some_and(|config| config.tcp_ports().any(|it| it == port));
        if !targets.contains(&port) && !is_exposed {
            let message = format!(
                "the health check uses port {port}, which {} does not publish",
                backticked(&service.name.value)
            );
            context.report(call, message).help("use the port that the application listens on");
        }
    }
}
