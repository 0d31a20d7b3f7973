//! Route or call uses a port that the program does not serve.
//!
//! ## Why
//!
//! If the program does not listen on the port, Traefik answers with "Bad Gateway", and calls are refused. A
//! common cause is the published port instead of the port inside the container.
//!
//! - This is a warning for the programs whose ports are known, and for a change that moves the port in the
//!   command, a variable or the health check, but not in the route.
//! - It is info if only `EXPOSE` lacks the port, since the program can listen on others. That needs `--images`,
//!   or a Dockerfile with `EXPOSE`.
//!
//! ## Example
//!
//! The registry reports:
//!
//! ```json registry.json
//! {"images": {"example/shop:4.2": {"config": {"ExposedPorts": {"8080/tcp": {}}}}}}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "80"
//! ```
//!
//! ## Fix
//!
//! Use the port on which the program listens inside its container:
//!
//! ```yaml good
//! services:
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
//! Traefik's manual, "Docker Swarm" provider, "Port Detection"; the sources in the table of programs.

mod exposed;
mod moved;
mod served;

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::model::Text;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};
use crate::rules::traefik;

pub(crate) const RULE: Rule = Rule {
    id: "image-port-not-exposed",
    summary: "route or call uses a port that the program does not serve",
    group: Group::Image,
    severity: Severity::Info,
    preset: Preset::Default,
    check: Check::Several(&[
        Check::Service(exposed::check),
        Check::Service(served::check_own),
        Check::Service(served::check_calls),
        Check::Service(served::check_dashboard),
        Check::Change(moved::check),
    ]),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_registry: true, ..Traits::BREAKS };

/// Returns the labels with the TCP ports to which Traefik sends requests, and those ports.
fn routed_ports(service: &Named<Service>) -> Vec<(&Text, u32)> {
    let labels = traefik::of_service(service);
    // A service whose routers lead elsewhere, such as Traefik itself, has a port only because one is required.
    let is_foreign = |it: &&Named<Text>| {
        it.name.ends_with(".service")
            && (it.value.ends_with("@internal") || it.value.ends_with("@file"))
    };
    if traefik::is_traefik(service) || labels.iter().any(is_foreign) {
        return Vec::new();
    }
    let ports = labels.into_iter().filter(|it| {
        let name = it.name.value.to_ascii_lowercase();
        name.ends_with(".server.port") && !name.starts_with("traefik.udp.")
    });
    let ports = known_items(ports.map(|it| &it.value));
    ports.filter_map(|it| Some((it, it.value.parse::<u16>().ok()?.into()))).collect()
}
