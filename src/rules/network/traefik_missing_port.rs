//! Traefik does not know the port of the service.
//!
//! ## Why
//!
//! In a swarm, Traefik cannot detect the port of a service. Without the label, it logs "port is
//! missing" and ignores the service, even if the router uses `api@internal`. It also drops the
//! middlewares that the service defines, and with them every router that uses one.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//! ```
//!
//! ## Fix
//!
//! Add a label with the port. For `api@internal`, use any number:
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
//! Traefik's manual, "Docker Swarm" provider, "Port Detection"; traefik/traefik#5732.

use swarm_plan_core::image::facts::ImageConfig;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::traefik::{
    could_have_option, has_open_label, of_service, only_reader_around, router, wants_label,
};
use crate::rules::words::code;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-missing-port",
    summary: "Traefik does not know the port of the service",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_all_files: true, ..Traits::BREAKS };

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let labels = of_service(service);
    let routes = labels.iter().find(|it| {
        let name = it.name.value.to_ascii_lowercase();
        router(&name).is_some() || name.starts_with("traefik.frontend.")
    });
    let names_port = |it: &&Named<Text>| {
        let name = it.name.value.to_ascii_lowercase();
        matches!(name.rsplit('.').next(), Some("port")) || name.ends_with(".server.url")
    };
    let middleware = || {
        let first = labels.iter().find(|it| it.name.to_ascii_lowercase().contains(".middlewares."));
        first.filter(|_| is_read(&labels, stack))
    };
    let Some(first) = routes.or_else(middleware) else { return };
    if labels.iter().any(names_port) || has_open_label(service) {
        return;
    }
    let exposed: Vec<u32> =
        stack.images.config(service).into_iter().flat_map(ImageConfig::tcp_ports).collect();
    let port = if let [only] = exposed[..] { only.to_string() } else { "PORT".to_owned() };
    let (name, subject) = (code(&service.name.value), routes.map_or("the middlewares of ", |_| ""));
    found
        .report(
            first.name.place,
            format!("Traefik ignores {subject}{name}, because no label sets its port"),
        )
        .help(format!(
            "add the label `traefik.http.services.NAME.loadbalancer.server.port={port}`"
        ));
}

/// Whether Traefik certainly reads the labels of a service that they do not turn off.
fn is_read(labels: &[&Named<Text>], stack: &Stack) -> bool {
    let reads_all = |proxy| !could_have_option(proxy, "providers.") && !wants_label(stack);
    labels.iter().any(|it| it.name.eq_ignore_ascii_case("traefik.enable"))
        || only_reader_around(stack, |it| it.services).is_some_and(reads_all)
}
