//! Traefik does not read the labels of services.
//!
//! ## Why
//!
//! With only `--providers.docker`, Traefik reads the labels of the containers on its own node. It
//! ignores `deploy.labels`, and all requests get 404.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: [--providers.docker=true]
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! Let Traefik read the services of the swarm. Traefik 2 needs `--providers.docker.swarmMode=true`
//! instead:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375"]
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Source
//!
//! Traefik's manual, "Docker" and "Docker Swarm" providers.

use swarm_plan_core::stack::Stack;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::traefik::{could_have_option, labels, of_service, readers, version};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-without-swarm-mode",
    summary: "Traefik does not read the labels of services",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_all_files: true, ..Traits::BREAKS };

fn check(stack: &Stack, found: &mut Findings) {
    let unseen = stack.services.iter().filter(|it| labels(&it.labels).next().is_none());
    let Some(label) = unseen.flat_map(|it| of_service(it)).next() else { return };
    // Another Traefik instance may read the service labels.
    let could_read_services = |proxy| {
        ["providers.swarm", "providers.docker.swarmmode"]
            .iter()
            .any(|it| could_have_option(proxy, it))
    };
    if readers(stack)
        .any(|it| it.1.services || it.1.containers.is_none() || could_read_services(it.0))
    {
        return;
    }
    for (service, reads) in readers(stack) {
        let Some(option) = reads.containers else { continue };
        let help = match version(service) {
            Some(2) => "add `--providers.docker.swarmMode=true`",
            Some(3..) => "replace `--providers.docker` with `--providers.swarm`",
            _ => "add `--providers.docker.swarmMode=true` (Traefik 3: `--providers.swarm`)",
        };
        found
            .report(
                option,
                "Traefik reads only the labels of containers, and ignores `deploy.labels`",
            )
            .related(label.name.span(), "Traefik ignores this label")
            .help(help);
    }
}
