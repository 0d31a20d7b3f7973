//! Logging driver is unknown.
//!
//! ## Why
//!
//! No task can start if its node does not have the driver. Plugins can have any name, but this name
//! is almost the same as one of Docker's own drivers.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     logging:
//!       driver: json-fle
//! ```
//!
//! ## Fix
//!
//! Correct the name:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     logging:
//!       driver: json-file
//! ```
//!
//! ## Source
//!
//! Docker Engine, the built-in logging drivers. Reported in moby/moby#35093.

use crate::diagnostic::Severity;
use crate::edit::Patch;
use crate::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::words::{change_to, code, guess, nearest};
use crate::source::Named;
use crate::stack::{Service, Stack};

pub(crate) const RULE: Rule = Rule {
    id: "logging-driver-unknown",
    summary: "logging driver is unknown",
    group: Group::Compose,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_TASKS;

const KNOWN: &[&str] = &[
    "awslogs",
    "etwlogs",
    "fluentd",
    "gcplogs",
    "gelf",
    "journald",
    "json-file",
    "local",
    "logentries",
    "none",
    "splunk",
    "syslog",
];

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let Some(driver) = service.logging.as_ref().and_then(|it| it.driver.as_ref()) else { return };
    if driver.place.is_unset() || KNOWN.contains(&driver.value.as_str()) {
        return;
    }
    let Some(near) = nearest(&driver.value, KNOWN.iter().copied()) else { return };
    let patch = found.site(driver.span()).and_then(|it| it.replace(near));
    found
        .report(driver, format!("unknown logging driver {}", code(&driver.value)))
        .help(guess(near))
        .fix(Patch::risky(patch, change_to(Some(near))));
}
