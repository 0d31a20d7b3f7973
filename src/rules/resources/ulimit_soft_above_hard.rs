//! Soft limit is higher than the hard limit.
//!
//! ## Why
//!
//! Docker and Swarm accept these values, but Linux refuses them with `invalid argument`, so no task
//! of the service starts. -1 means no limit, which is higher than every number.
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

use crate::models::words::code;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "ulimit-soft-above-hard",
    summary: "soft limit is higher than the hard limit",
    group: Group::Resources,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_TASKS;

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    for limit in service.ulimits.iter().filter(|it| !it.place.is_unset()) {
        // The kernel compares the limits as unsigned numbers, so -1 is the largest.
        if limit.soft.cast_unsigned() > limit.hard.cast_unsigned() {
            let words =
                |it: i64| if it == -1 { "unlimited (-1)".to_owned() } else { it.to_string() };
            let soft = words(limit.soft);
            let hard = words(limit.hard);
            let message = format!(
                "the soft limit of {} is {soft}, but its hard limit is only {hard}",
                code(&limit.name.value)
            );
            found
                .report(limit.name.place, message)
                .note("Linux rejects these values, so no task will start.")
                .help("use a soft limit that is not higher than the hard limit");
        }
    }
}
