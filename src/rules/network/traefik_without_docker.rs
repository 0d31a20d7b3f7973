//! Traefik cannot connect to Docker.
//!
//! ## Why
//!
//! Traefik uses the Docker socket, unless an option sets an endpoint. Without either, it finds no
//! services, and all requests get 404.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     command: [--providers.swarm=true]
//! ```
//!
//! ## Fix
//!
//! Mount the socket and run Traefik on a manager, or use a socket proxy:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.3
//!     command: [--providers.swarm=true]
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//!     deploy: {placement: {constraints: [node.role == manager]}}
//! ```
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
//! Traefik's manual, "Docker Swarm" provider: `endpoint` is `unix:///var/run/docker.sock` by
//! default. Reported in traefik/traefik#1545.

use swarm_plan_core::stack::model::Mount;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::mounts::{could_mount, holds};
use crate::rules::traefik::{could_have_option, options, readers};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-without-docker",
    summary: "Traefik cannot connect to Docker",
    group: Group::Network,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Stack(check),
    covered_by: &[super::traefik_provider_mismatch::RULE.id],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_all_files: true, ..Traits::STOPS_TASKS };

const SOCKETS: &[&str] = &["/run/docker.sock", "/var/run/docker.sock"];
const ENDPOINTS: &[&str] = &["providers.docker.endpoint", "providers.swarm.endpoint"];

fn check(stack: &Stack, found: &mut Findings) {
    for (service, _) in readers(stack).filter(|it| it.1.services || it.1.containers.is_some()) {
        let is_provider =
            |it: &str| it.starts_with("providers.swarm") || it.starts_with("providers.docker");
        let provider = options(service).find(|it| is_provider(&it.0));
        let Some((_, option)) = provider.filter(|_| !reaches_docker(service)) else { continue };
        found
            .report(option, "Traefik finds no services, because it cannot connect to Docker")
            .help("mount `/var/run/docker.sock`, or set the option `endpoint`");
    }
}

fn reaches_docker(service: &Service) -> bool {
    let is_socket = |it: &Mount| {
        let target = it.target.as_ref().map_or("", |it| &it.value);
        SOCKETS.iter().any(|it| holds(target, it))
    };
    options(service).any(|it| it.0.contains(".endpoint"))
        || service.volumes.iter().any(is_socket)
        || SOCKETS.iter().any(|it| could_mount(service, it))
        || ENDPOINTS.iter().any(|it| could_have_option(service, it))
}
