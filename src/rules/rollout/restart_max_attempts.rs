//! Swarm stops restarting the service after some attempts.
//!
//! ## Why
//!
//! Swarm counts all restarts since the service was last changed, even over months. Each crash
//! counts, and so does each drained node. After the last attempt Swarm never starts the task again,
//! on any node.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       restart_policy: {condition: any, max_attempts: 3}
//! ```
//!
//! ## Fix
//!
//! Remove `max_attempts`, or add `window` to count only recent restarts:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       restart_policy: {condition: any, max_attempts: 3, window: 2m}
//! ```
//!
//! ## Source
//!
//! SwarmKit's restart supervisor (`manager/orchestrator/restart/restart.go`).

use crate::diagnostic::Severity;
use crate::edit::{New, Patch};
use crate::rule::{Check, Findings, Group, Preset, Rule};
use crate::rules::services::{known, may_be_job, mode};
use crate::rules::words::code;
use crate::source::Named;
use crate::stack::field::Field;
use crate::stack::{Service, Stack};

pub(crate) const RULE: Rule = Rule {
    id: "restart-max-attempts",
    summary: "Swarm stops restarting the service after some attempts",
    group: Group::Rollout,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let Some(policy) = service.deploy.as_ref().and_then(|it| it.restart_policy.as_ref()) else {
        return;
    };
    let Field::Known(most) = Field::of(&policy.max_attempts) else { return };
    if most.value == 0
        || policy.window.is_some()
        || service.restart_condition().may_be(|it| it == "none")
        || may_be_job(service)
    {
        return;
    }
    let restarts = if most.value == 1 { "restart" } else { "restarts" };
    let name = code(&service.name.value);
    let message =
        format!("after {} {restarts}, Swarm never starts this task of {name} again", most.value);
    let site = found.site(most.span()).and_then(|it| it.up());
    let patch = site.and_then(|it| it.insert(&["window"], New::text("2m")));
    let finding = found.report(most, message);
    finding.fix(Patch::risky(patch, "count only the restarts of the last 2m"));
    finding.help("remove `max_attempts`, or add `window: 2m` to count only recent restarts");
    finding.note(if mode(service) == "global" {
        "Swarm counts all restarts since the service was last changed."
    } else {
        "Swarm counts all restarts since the service was last changed. Draining a node also counts."
    });
    // A service without ports or a known image may not be meant to run permanently.
    if service.ports.is_empty() && known(service).is_none() {
        finding.at_most(Severity::Info);
    }
}
