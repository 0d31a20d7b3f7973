//! Detects a service whose root file system is writable.
//!
//! ## Why
//!
//! An attacker who can run code in the container can replace the programs in it. Most services don't need to write
//! there, and can't keep data there anyway, because Swarm deletes it along with the container.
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
//! Set `read_only: true`, and mount a `tmpfs` wherever the application needs to write temporary files:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     read_only: true
//!     volumes: [{type: tmpfs, target: /tmp, tmpfs: {size: 67108864}}]
//! ```
//!
//! ## Source
//!
//! CIS Docker Benchmark 5.12.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::{backticked_name, service_report_location};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "not-read-only",
    summary: "service can change the files of its image",
    group: Group::Security,
    severity: Severity::Info,
    impact: RuleImpact::Exposes,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    if !service.read_only().may_be(|it| *it) {
        let message = format!("{} can change the files of its own image", backticked_name(service));
        context
            .report(service_report_location(service), message)
            .help("add `read_only: true`, and mount a `tmpfs` where the application must write");
    }
}
