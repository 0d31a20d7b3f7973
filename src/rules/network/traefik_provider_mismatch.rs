//! Option belongs to a different version of Traefik.
//!
//! ## Why
//!
//! Traefik does not start with an option that it does not know. Version 2 finds the services of a
//! swarm with `--providers.docker.swarmMode`, and version 3 with `--providers.swarm`.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     command: [--providers.docker.swarmMode=true]
//! ```
//!
//! ## Fix
//!
//! Use the option of your version:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375"]
//! ```
//!
//! ## Source
//!
//! Traefik's "v2 to v3 migration" guide.

use crate::diagnostic::Severity;
use crate::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::texts;
use crate::rules::traefik::{options, version};
use crate::source::Named;
use crate::stack::{Service, Stack};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-provider-mismatch",
    summary: "option belongs to a different version of Traefik",
    group: Group::Network,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_TASKS;

/// Sections that only version 1 has.
const FIRST: &[&str] = &["acme", "defaultentrypoints", "docker", "loglevel", "web"];

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let Some(version) = version(service) else { return };
    let is_first = |it: &str| FIRST.contains(&it.split(['=', '.']).next().unwrap_or_default());
    if let Some((_, written)) = options(service).find(|it| version > 1 && is_first(&it.0)) {
        found
            .report(
                texts::word(written, found),
                format!("Traefik {version} does not start with options of version 1"),
            )
            .help(format!("use the options of Traefik {version}, or run `traefik:1.7`"));
        return;
    }
    for (option, written) in options(service) {
        let is_old = option.starts_with("providers.docker.swarmmode");
        let is_new = option.starts_with("providers.swarm");
        let (name, help) = match version {
            3.. if is_old => ("--providers.docker.swarmMode", "use `--providers.swarm`"),
            2 if is_new => {
                ("--providers.swarm", "use `--providers.docker.swarmMode`, or run Traefik 3")
            }
            _ => continue,
        };
        found
            .report(
                texts::word(written, found),
                format!("Traefik {version} does not start with `{name}`"),
            )
            .help(help);
    }
}
