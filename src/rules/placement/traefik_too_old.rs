//! Traefik is too old for Docker 29.
//!
//! ## Why
//!
//! Traefik before 2.11.31 and 3.6.1 always requests version 1.24 of Docker's API, which Docker 29 refuses.
//! Traefik then finds no services, and every address answers 404.
//!
//! ## Example
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, engine: 29.0.2}
//!   m2: {role: manager, engine: 29.0.2}
//!   m3: {role: manager, engine: 29.0.2}
//! ```
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.5
//!     command: [--providers.swarm.endpoint=tcp://docker.example.org:2375]
//! ```
//!
//! ## Fix
//!
//! Update Traefik. Until then, set `"min-api-version": "1.24"` in `/etc/docker/daemon.json`.
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: [--providers.swarm.endpoint=tcp://docker.example.org:2375]
//! ```
//!
//! ## Source
//!
//! Reported in traefik/traefik#12253.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::value::release::Version;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Deployment;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::inventory_facts::managers;
use crate::rules::placement::placing::eligible;
use crate::rules::services::head;
use crate::rules::traefik::{is_traefik, options, tag_version};
use crate::rules::words::code;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-too-old",
    summary: "Traefik is too old for Docker 29",
    group: Group::Placement,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Placement(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;

/// The first Docker that refuses version 1.24 of its API.
const REFUSING_DOCKER: Version = Version(29, 0, 0);

fn check(service: &Named<Service>, deployment: &Deployment, found: &mut Findings) {
    if !is_traefik(service) {
        return;
    }
    let version = tag_version(service);
    let fixed = if version.first() == Some(&3) { [3, 6, 1] } else { [2, 11, 31] };
    // A tag such as `v3.6` follows the newest release that starts with its numbers.
    let is_old = version
        .iter()
        .zip(fixed)
        .find(|(own, fixed)| **own != *fixed)
        .is_some_and(|(own, fixed)| *own < fixed);
    let has_socket =
        service.volumes.iter().any(|it| text(it.source.as_ref()).ends_with("/docker.sock"));
    let has_endpoint = || {
        options(service)
            .any(|(it, _)| it.contains("docker.endpoint=") || it.contains("swarm.endpoint="))
    };
    if !is_old || !has_socket && !has_endpoint() {
        return;
    }
    let nodes = if has_socket {
        eligible(service, deployment.cluster)
    } else {
        managers(deployment.cluster)
    };
    let refusing = nodes.into_iter().find_map(|node| {
        let engine = &node.engine.as_ref()?.value;
        (Version::read(engine)? >= REFUSING_DOCKER).then_some((node, engine))
    });
    let Some((node, engine)) = refusing else { return };
    let [major, minor, patch] = fixed;
    found
        .report(
            head(service),
            format!(
                "this Traefik cannot use the API of Docker {} on node {}",
                code(engine),
                code(&node.name.value)
            ),
        )
        .note("Traefik finds no services, and logs \"client version 1.24 is too old\".")
        .help(format!("update Traefik to {major}.{minor}.{patch} or newer"));
}
