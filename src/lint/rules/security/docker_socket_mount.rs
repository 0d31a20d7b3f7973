//! Detects a service that mounts the Docker socket.
//!
//! ## Why
//!
//! Any process that can use the socket has root access to the node. On a manager, it controls the whole swarm.
//! Mounting the socket with `:ro` doesn't help, because that only protects the socket file and doesn't restrict API
//! requests.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   ui:
//!     image: portainer/portainer-ce:2.33.6
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
//!     deploy: {placement: {constraints: [node.role == manager]}}
//! ```
//!
//! ## Fix
//!
//! Remove the mount, and run a socket proxy instead. This is a separate service that has the socket, and forwards only
//! the API requests that you allow.
//!
//! In the following outline, the images stand for your application and the proxy of your choice. `DOCKER_HOST` points
//! the application to the proxy, and an internal network keeps other services away from it. The proxy still needs the
//! socket mount and the constraint, which aren't shown.
//!
//! ```yaml good
//! services:
//!   ui:
//!     image: example/ui:1.0
//!     environment: {DOCKER_HOST: "tcp://socket:2375"}
//!     networks: [socket]
//!   socket:
//!     image: example/socket-proxy:1.0
//!     networks: [socket]
//! networks:
//!   socket:
//!     internal: true
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Docker daemon attack surface".

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::bind_source;
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

/// The sockets of container engines, and the directories that they are in.
const SOCKETS: &[&str] = &[
    "/run",
    "/run/containerd",
    "/run/containerd/containerd.sock",
    "/run/docker.sock",
    "/run/podman/podman.sock",
    "/var/run",
    "/var/run/docker.sock",
    "/var/run/podman/podman.sock",
];

pub(crate) const RULE: Rule = Rule {
    id: "docker-socket-mount",
    summary: "service mounts the Docker socket",
    group: Group::Security,
    severity: Severity::Warning,
    impact: RuleImpact::Exposes,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for source in service.volumes.iter().filter_map(bind_source) {
        let path = source.value.trim_end_matches('/');
        if SOCKETS.contains(&path) {
            let service = backticked_name(service);
            let engine = match path {
                _ if path.contains("containerd") => "containerd",
                _ if path.contains("podman") => "Podman",
                _ => "Docker",
            };
            let message =
                format!("{service} can control {engine} through {}", backticked(&source.value));
            context
                .report(source, message)
                .note(
                    "A process that can use the socket has root access to the node. `:ro` does \
                     not prevent this.",
                )
                .help(Help::naming(&service, |it| {
                    format!("use a socket proxy that allows only the API calls that {it} needs")
                }));
        }
    }
}
