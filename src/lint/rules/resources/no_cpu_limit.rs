//! Detects a service that has no CPU limit.
//!
//! ## Why
//!
//! Under load, a service without a limit can slow down everything else on its node, including Docker itself.
//! However, a limit also has a cost, because it throttles the service even when other CPUs are idle.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//! ```
//!
//! ## Fix
//!
//! Set `limits.cpus` to the number of CPUs that the service is allowed to use:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       resources:
//!         limits: {cpus: "1.5"}
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Resource constraints". Swarm ignores limits when it chooses a node, and uses
//! only reservations.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::service_report_location;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "no-cpu-limit",
    summary: "service has no CPU limit",
    group: Group::Resources,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    if service.cpu_limit().is_absent() {
        let message = format!("{} can use all CPUs of its node", backticked(&service.name.value));
        context
            .report(service_report_location(service), message)
            .help("add `deploy.resources.limits.cpus: \"1\"`");
    }
}
