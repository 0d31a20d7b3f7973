//! Health check runs a program that is not in the image.
//!
//! ## Why
//!
//! Each check fails. Swarm then stops the task and starts a new one, again and again.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     healthcheck:
//!       test: [CMD, curl, -fsS, "http://localhost:8080/ping"]
//! ```
//!
//! ## Fix
//!
//! Use a program that is in the image:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     healthcheck:
//!       test: [CMD, traefik, healthcheck, --ping]
//! ```
//!
//! ## Source
//!
//! The images' Dockerfiles. Reported in graphite-project/docker-graphite-statsd#242.

use crate::diagnostic::Severity;
use crate::rule::{Check, Findings, Group, Preset, Rule};
use crate::rules::services::known;
use crate::rules::words::code;
use crate::source::Named;
use crate::stack::{Service, Stack};

pub(crate) const RULE: Rule = Rule {
    id: "healthcheck-tool-missing",
    summary: "health check runs a program that is not in the image",
    group: Group::Rollout,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let (Some(it), Some(known)) = (&service.healthcheck, known(service)) else { return };
    // An unknown tag may name a variant that has the program.
    if stack.images.is_built(service) || service.has_unknown_image_part() {
        return;
    }
    let words = match it.test.first().map(|it| it.value.as_str()) {
        Some("CMD") => it.test.get(1).map(|it| it.value.as_str()),
        Some("CMD-SHELL") => it.test.get(1).and_then(|it| it.value.split_whitespace().next()),
        _ => None,
    };
    let (Some(program), Some(at)) = (words, it.test.get(1)) else { return };
    if known.lacks(program) && !has_other_way(&at.value) {
        let image = service.image.as_ref().map_or("", |it| it.value.as_str());
        found
            .report(
                at,
                format!("the health check runs {}, which is not in {}", code(program), code(image)),
            )
            .help("use a program that is in the image, or a different image");
    }
}

/// Returns whether the command has a fallback after `||` that runs if the program is missing.
fn has_other_way(line: &str) -> bool {
    line.split("||")
        .skip(1)
        .any(|it| !matches!(it.split_whitespace().next(), None | Some("exit" | "false")))
}
