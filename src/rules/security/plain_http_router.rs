//! Traefik router does not use TLS.
//!
//! ## Why
//!
//! Everyone on the way between client and server can read and change the traffic, passwords and
//! cookies included.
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
//!         traefik.http.routers.shop.entrypoints: web
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! Use the entry point with TLS:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.routers.shop.entrypoints: websecure
//!         traefik.http.routers.shop.tls.certresolver: main
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Source
//!
//! Traefik's manual, routers and TLS.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::traefik::{of_service, router};
use crate::rules::words::code;

pub(crate) const RULE: Rule = Rule {
    id: "plain-http-router",
    summary: "Traefik router does not use TLS",
    group: Group::Security,
    severity: Severity::Info,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_all_files: true, ..Traits::EXPOSES };

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let labels = of_service(service);
    let names: Vec<_> = labels.iter().map(|it| it.name.value.to_ascii_lowercase()).collect();
    for (label, name) in labels.iter().zip(&names) {
        let Some((own, "entrypoints")) = router(name) else { continue };
        let open = matches!(label.value.value.as_str(), "web" | "http");
        let handled = names.iter().any(|it| {
            router(it).is_some_and(|(other, option)| {
                other == own && (option.starts_with("tls") || option.starts_with("middlewares"))
            })
        });
        if name.starts_with("traefik.http.") && open && !handled {
            found
                .report(
                    label.value.place,
                    format!("Traefik does not encrypt requests to the router {}", code(own)),
                )
                .help("use the entry point with TLS, such as `websecure`, or redirect to it");
        }
    }
}
