//! Detects a service that is restricted to managers but doesn't appear to need one.
//!
//! ## Why
//!
//! If a service uses up a manager's memory or disk space, it can disrupt the whole swarm. Only services that use
//! the Docker API need to run on a manager.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       placement: {constraints: [node.role == manager]}
//! ```
//!
//! ## Fix
//!
//! Run the service on workers instead, or remove the constraint:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       placement: {constraints: [node.role == worker]}
//! ```
//!
//! ## Source
//!
//! Docker manual, "Administer and maintain a swarm of Docker Engines".

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::constraint::{Key, Operator};

use crate::behavior::constraints::parsed_constraints;
use crate::behavior::message_format::backticked;
use crate::rules::advice::{SuggestedAction, Workload};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "workload-on-manager",
    summary: "service runs on managers without a reason",
    group: Group::Placement,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports the constraint `node.role == manager` on a service that doesn't appear to use the Docker API.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let mut sources = service.volumes.iter().filter_map(|it| it.source.as_ref());
    // A mount such as `/var/run/docker.sock` suggests that the service needs the API of a manager.
    if sources.any(|it| it.value.contains("docker")) {
        return;
    }
    for parsed in parsed_constraints(service) {
        let requires_role =
            parsed.constraint.key == Key::Role && parsed.constraint.operator == Operator::Equal;
        if requires_role && parsed.constraint.value.text.eq_ignore_ascii_case("manager") {
            let message = format!(
                "{} runs only on managers, although it does not use the Docker socket",
                backticked(&service.name.value)
            );
            context
                .report(parsed.text, message)
                .note("If it uses all memory of a manager, the whole swarm is affected.")
                .help(
                    SuggestedAction::Move(Workload::of(service, stack))
                        .help_with_caveats("use the constraint `node.role == worker`"),
                );
        }
    }
}
