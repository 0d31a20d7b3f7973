//! Detects a ulimit whose soft limit is higher than its hard limit.
//!
//! ## Why
//!
//! Docker accepts these values when you deploy, but Linux rejects them with `invalid argument`, so none of the
//! service's tasks will start. A value of `-1` means unlimited, so it counts as higher than any other number.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     ulimits:
//!       nofile: {soft: 65536, hard: 1024}
//! ```
//!
//! ## Fix
//!
//! Make sure that the soft limit doesn't exceed the hard limit. In this example, swap the two values:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     ulimits:
//!       nofile: {soft: 1024, hard: 65536}
//! ```
//!
//! ## Source
//!
//! Linux, `setrlimit(2)`: `EINVAL` where `rlim_cur` is greater than `rlim_max`. Reported in
//! moby/moby#39125.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "ulimit-soft-above-hard",
    summary: "soft limit is higher than the hard limit",
    group: Group::Resources,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for limit in service.ulimits.iter().filter(|it| !it.place.is_unset()) {
        // The kernel compares the limits as unsigned numbers, so -1 is the largest.
        if limit.soft.cast_unsigned() > limit.hard.cast_unsigned() {
            let words =
                |it: i64| if it == -1 { "unlimited (-1)".to_owned() } else { it.to_string() };
            let soft = words(limit.soft);
            let hard = words(limit.hard);
            let message = format!(
                "the soft limit of {} is {soft}, but its hard limit is only {hard}",
                backticked(&limit.name.value)
            );
            context
                .report(limit.name.place, message)
                .note("Linux rejects these values, so no task will start.")
                .help("use a soft limit that is not higher than the hard limit");
        }
    }
}
