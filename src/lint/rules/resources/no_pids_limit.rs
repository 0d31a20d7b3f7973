//! Detects a service that can start an unlimited number of processes.
//!
//! ## Why
//!
//! An application that starts too many processes can use up all the process IDs on its node. Nothing else on that
//! node can then start a process.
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
//! Set `limits.pids` above the number of processes and threads that the application needs:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       resources:
//!         limits: {pids: 200}
//! ```
//!
//! ## Source
//!
//! Docker's manual, `deploy.resources.limits.pids`, since version 3.9 of the format.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::service_report_location;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "no-pids-limit",
    summary: "service has no limit for processes",
    group: Group::Resources,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let limits = service.deploy.as_ref().and_then(|it| it.resources.limits.as_ref());
    if limits.is_none_or(|it| it.pids.is_none()) {
        let message = format!(
            "{} can start an unlimited number of processes",
            backticked(&service.name.value)
        );
        context
            .report(service_report_location(service), message)
            .note("If it does, no other application on the node can start a process.")
            .help("add `deploy.resources.limits.pids: 200`");
    }
}
