//! Detects a service that publishes a port, but that Swarm won't restart if it stops.
//!
//! ## Why
//!
//! With `condition: none`, Swarm never replaces a task that has stopped. If the task crashes, or its node fails or
//! is drained, the service stays down.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     ports: ["80:8080"]
//!     deploy:
//!       restart_policy: {condition: none}
//! ```
//!
//! ## Fix
//!
//! Remove the restart policy, so that Swarm uses the default condition, `any`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     ports: ["80:8080"]
//! ```
//!
//! ## Source
//!
//! SwarmKit's restart supervisor, `manager/orchestrator/restart/restart.go`. Corrected in
//! DoLong3304/LMView 0.25.59.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::may_be_job;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "restart-none-long-running",
    summary: "Swarm does not replace a published service that stops",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let FieldValue::Known(condition) = service.restart_condition() else { return };
    // A published port suggests a server, which should keep running. A job is meant to end.
    if condition.value == "none" && !service.ports.is_empty() && !may_be_job(service) {
        let patch =
            context.editable_entry_at(condition.place.span).and_then(|it| it.replace("any"));
        let message = format!(
            "Swarm will not replace a task of {} that exits",
            backticked(&service.name.value)
        );
        context
            .report(condition, message)
            .note("If a task crashes, or its node fails or is drained, the task will stay down.")
            .help("use `condition: any`, which is the default")
            .fix(Patch::risky(patch, "use `any`"));
    }
}
