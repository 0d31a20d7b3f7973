//! Detects a service whose first health check only runs after several minutes.
//!
//! ## Why
//!
//! A new task gets no traffic until it passes a health check, and Docker waits a full `interval` before it runs the
//! first one. A service with one replica is therefore down for that long after every update or crash.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck:
//!       test: [CMD, /probe]
//!       interval: 20m
//! ```
//!
//! ## Fix
//!
//! Shorten the `interval`, or add a `start_period`. During the start period, Docker 25 and newer run the check
//! every 5 seconds, or as often as you specify in `start_interval`:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck:
//!       test: [CMD, /probe]
//!       interval: 20m
//!       start_period: 2m
//! ```
//!
//! ## Details
//!
//! The interval can also come from the image's `HEALTHCHECK` instruction.
//!
//! ## Source
//!
//! Docker Engine, `monitor` in `daemon/health.go`. Reported in moby/moby#33410 and moby/moby#35126.

use swarm_plan_core::amount::time_written;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::services::{backticked_name, may_be_job, service_report_location};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "first-health-check-late",
    summary: "first health check runs after several minutes",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// The longest wait that is not reported, in nanoseconds.
const MAX_WAIT: i64 = 120 * 1_000_000_000;

/// Reports a health check whose first run is so late, as with `interval: 20m`, that a new task waits long for
/// traffic.
///
/// A wait of up to 2 minutes (`MAX_WAIT`) is accepted. Jobs are skipped, since they aren't meant to serve traffic.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(check) = stack.images.health_check(service) else { return };
    if may_be_job(service) {
        return;
    }

    let in_file = service.healthcheck.as_ref();
    let mut times =
        in_file.iter().flat_map(|it| [&it.interval, &it.start_period, &it.start_interval]);
    if times.any(|time| FieldValue::of(time).is_unknown()) {
        return;
    }

    // During a `start_period`, Docker checks at `start_interval` instead of `interval`.
    let (wait, written, help) = if check.start_period > 0 {
        let written = in_file.and_then(|it| it.start_interval.as_ref());
        (check.start_interval, written, "use a shorter `start_interval`, such as `5s`".into())
    } else {
        let written = in_file.and_then(|it| it.interval.as_ref());
        let help =
            Help::from("add `start_period: 2m` to `healthcheck`").or("set a shorter `interval`");
        (check.interval, written, help)
    };
    if wait <= MAX_WAIT {
        return;
    }

    let wait = time_written(wait);
    let message = format!(
        "a new task of {} will get no traffic until its first health check, after {wait}",
        backticked_name(service)
    );
    let finding = context
        .report(written.map_or_else(|| service_report_location(service), |it| it.place), message);
    finding.help(help);
    if written.is_none() {
        finding.note("The `HEALTHCHECK` of the image sets this interval.");
    }
}
