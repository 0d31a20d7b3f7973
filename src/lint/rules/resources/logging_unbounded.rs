//! Detects a service whose logs have no size limit.
//!
//! ## Why
//!
//! The default logging driver, `json-file`, keeps everything that a container prints. If the logs fill the node's
//! disk, every task on that node can fail.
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
//! Set `max-size` in the service's logging options, or under `log-opts` in each node's `daemon.json`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     logging:
//!       driver: json-file
//!       options: {max-size: 10m, max-file: "3"}
//! ```
//!
//! ## Source
//!
//! moby/moby#27957.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::service_report_location;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Absence, Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "logging-unbounded",
    summary: "log has no size limit",
    group: Group::Resources,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// Reports a service that logs with `json-file` and has no `max-size`. That driver is also the default.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let logging = service.logging.as_ref();
    let driver = text(logging.and_then(|it| it.driver.as_ref()));
    let options = logging.and_then(|it| it.options.as_ref());
    let rotates =
        options.is_some_and(|options| options.iter().any(|option| option.name.value == "max-size"));

    if matches!(driver, "" | "json-file") && !rotates {
        let at = logging.map_or_else(|| service_report_location(service), |it| it.place);
        let message = format!(
            "the log of {} might fill the disk of its node",
            backticked(&service.name.value)
        );
        context.report(at, message).help(
            Help::from("add `logging: {options: {max-size: 10m}}`")
                .or("set `log-opts` in `daemon.json` on each node"),
        );
    }
}
