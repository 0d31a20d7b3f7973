//! Traefik uses a port that the image does not expose.
//!
//! ## Why
//!
//! If the program does not listen on the port in the label, Traefik answers with "Bad Gateway".
//! `EXPOSE` usually lists the ports of the program, although it can listen on others. This rule
//! needs `--images`, or a Dockerfile with `EXPOSE`.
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
//! Traefik's manual, "Docker Swarm" provider, "Port Detection".

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::Field;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::traefik;
use crate::rules::words::together;

pub(crate) const RULE: Rule = Rule {
    id: "image-port-not-exposed",
    summary: "Traefik uses a port that the image does not expose",
    group: Group::Image,
    severity: Severity::Info,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_NOTHING;

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let Some(config) = stack.images.config(service) else { return };
    let exposed: Vec<String> = config.tcp_ports().map(|it| it.to_string()).collect();
    // The labels of the Traefik service itself often have a dummy port that is never used.
    if exposed.is_empty() || traefik::is_traefik(service) {
        return;
    }
    for label in traefik::of_service(service) {
        let name = label.name.value.to_ascii_lowercase();
        let is_port = name.ends_with(".server.port") && !name.starts_with("traefik.udp.");
        let port = label.value.value.as_str();
        if !is_port
            || Field::of(&label.value).is_unknown()
            || port.parse::<u16>().is_err()
            || exposed.iter().any(|it| it == port)
            || mentions(service, port)
        {
            continue;
        }
        let exposed = together(exposed.iter().map(String::as_str));
        found
            .report(
                &label.value,
                format!("Traefik uses port {port}, but the image exposes {exposed}"),
            )
            .help("use the port on which the program listens inside its container");
    }
}

/// Returns whether the port appears in the service's settings. If so, the program might be
/// configured to listen on it.
fn mentions(service: &Service, port: &str) -> bool {
    let values = service.environment.iter().filter_map(|it| it.value.as_ref());
    let words = service.command.iter().chain(&service.entrypoint).flatten();
    let test = service.healthcheck.iter().flat_map(|it| &it.test);
    let mut texts = values.chain(words).chain(test).chain(&service.expose);
    let mut targets = service.ports.iter().filter_map(|it| it.target.as_ref());
    texts.any(|text| text.value.split(|c: char| !c.is_ascii_digit()).any(|it| it == port))
        || targets.any(|it| it.value.to_string() == port)
}
