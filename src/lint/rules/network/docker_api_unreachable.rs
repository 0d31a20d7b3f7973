//! Detects a service that tries to reach the Docker API at an address that doesn't serve it.
//!
//! ## Why
//!
//! A service that can't connect to the Docker API can't read or manage the swarm. For example, Traefik finds no
//! services to route requests to. Two mistakes are common:
//!
//! - Port 2377 on a manager is for communication between nodes, and doesn't serve the Docker API.
//! - Inside a container, `127.0.0.1` is the container itself rather than its node, unless the service uses the
//!   `host` network.
//!
//! ## Example
//!
//! This service connects to port 2377.
//!
//! ```yaml bad
//! services:
//!   scheduler:
//!     image: example/scheduler:1.2
//!     environment: {DOCKER_HOST: "tcp://manager.example.org:2377"}
//! ```
//!
//! This Traefik service connects to its own container.
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: ["--providers.swarm.endpoint=tcp://127.0.0.1:2375"]
//! ```
//!
//! ## Fix
//!
//! In both examples, either mount `/var/run/docker.sock` or connect to a socket proxy, which is a service that runs on
//! a manager and forwards requests to the socket. Here, `scheduler` uses a socket proxy named `socket`.
//!
//! ```yaml good
//! services:
//!   scheduler:
//!     image: example/scheduler:1.2
//!     environment: {DOCKER_HOST: "tcp://socket:2375"}
//!   socket:
//!     image: example/socket-proxy:1.0
//! ```
//!
//! ## Source
//!
//! Docker manual, "Getting started with Swarm mode": port 2377 is for communication with and between
//! manager nodes.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::{AddressRole, HostResolution, ServiceCall};
use crate::behavior::message_format::backticked;
use crate::behavior::services::{backticked_name, command_line, image_basename};
use crate::behavior::traefik::{TraefikProxy, proxy_of};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "docker-api-unreachable",
    summary: "address does not lead to the Docker API",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    can_rise_to: Some(Severity::Error),
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// The port on which managers listen for the other nodes.
const CLUSTER_PORT: u16 = 2377;

/// The ends of the names of settings for the Docker API, without their separators.
const SETTINGS: &[&str] = &["dockerendpoint", "dockerhost", "dockerurl", "swarmendpoint"];

/// Reports an address for the Docker API, as in `DOCKER_HOST`, that leads to the service's own container or to the
/// managers' port 2377.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for call in context.calls_of(service).iter().filter(|it| is_for_docker(it)) {
        // Except on the network `host`, `127.0.0.1` is not the node. It only works if the container runs a daemon or a
        // tunnel itself.
        let is_own = call.is_loopback() && call.resolution == HostResolution::Itself;
        let message = if is_own && !may_serve_api(service) {
            format!(
                "{} is the container of {}, which has no Docker API",
                backticked(&call.host),
                backticked_name(service)
            )
        } else if call.port == Some(CLUSTER_PORT) && call.resolution == HostResolution::Outside {
            // This only holds for a host outside the stacks. A service can offer the API on any port.
            format!("port {CLUSTER_PORT} is for the nodes of the swarm, and has no Docker API")
        } else {
            continue;
        };

        let finding = context.report_call(call, message);
        finding.help(Help::from("use a socket proxy").or("mount `/var/run/docker.sock`"));
        if proxy_of(service, stack).is_some_and(|it| is_endpoint(call, it)) {
            finding.note("Traefik will find no services, and their routes will return 404.");
            finding.at_least(Severity::Error);
        }
    }
}

/// Whether a known Traefik takes its routes from this address.
fn is_endpoint(call: &ServiceCall, proxy: &TraefikProxy) -> bool {
    let provider = proxy.provider().or_else(|| proxy.container_provider());
    let endpoint = provider.and_then(|it| it.text_at("endpoint")).unwrap_or_default();
    proxy.is_known()
        && call.setting.to_ascii_lowercase().ends_with("endpoint")
        && endpoint.contains(&call.host)
        && call.port.is_none_or(|it| endpoint.contains(&format!(":{it}")))
}

/// Whether a service expects the Docker API at an address.
fn is_for_docker(call: &ServiceCall) -> bool {
    if call.role != AddressRole::Connect || (call.port.is_none() && call.scheme != "tcp") {
        return false;
    }
    let letters = call.setting.replace(['-', '.', '_'], "").to_ascii_lowercase();
    let is_docker_setting = SETTINGS.iter().any(|it| letters.ends_with(it));
    let is_host_option = call.scheme == "tcp" && matches!(&*call.setting, "-H" | "--host");
    let has_docker_port = matches!(call.port, Some(2375..=CLUSTER_PORT));
    is_docker_setting || (is_host_option && has_docker_port)
}

/// Whether the container may run a Docker daemon, or a tunnel to one.
fn may_serve_api(service: &Service) -> bool {
    let serves = |word: &str| {
        ["dind", "dockerd", "podman", "socat", "ssh"].iter().any(|it| word.contains(it))
    };
    // An unknown tag may be `dind`.
    service.has_unknown_image_part()
        || image_basename(service).is_none_or(|it| it == "docker" || it.contains("socket-proxy"))
        || serves(text(service.image.as_ref()))
        || command_line(service).any(|it| serves(it))
}
