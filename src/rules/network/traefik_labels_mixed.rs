//! Service has labels for both providers of Traefik.
//!
//! ## Why
//!
//! Traefik ignores a service with labels of both `traefik.docker` and `traefik.swarm`, and its addresses
//! answer 404. Its log shows "both Docker and Swarm labels are defined".
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   chat:
//!     image: example/chat:3.3
//!     networks: [edge]
//!     deploy:
//!       labels:
//!         traefik.docker.network: edge
//!         traefik.swarm.lbswarm: "true"
//!         traefik.http.routers.chat.rule: Host(`chat.example.com`)
//!         traefik.http.services.chat.loadbalancer.server.port: "8065"
//! networks:
//!   edge: {external: true}
//! ```
//!
//! ## Fix
//!
//! ```yaml good
//! services:
//!   chat:
//!     image: example/chat:3.3
//!     networks: [edge]
//!     deploy:
//!       labels:
//!         traefik.swarm.network: edge
//!         traefik.swarm.lbswarm: "true"
//!         traefik.http.routers.chat.rule: Host(`chat.example.com`)
//!         traefik.http.services.chat.loadbalancer.server.port: "8065"
//! networks:
//!   edge: {external: true}
//! ```
//!
//! ## Source
//!
//! Traefik 3.7.9, `pkg/provider/docker/shared_labels.go`. Traefik 2 does not know `traefik.swarm`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::traefik::{of_service, only_reader_around, version};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-labels-mixed",
    summary: "service has labels for both providers of Traefik",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let labels = of_service(service);
    let first = |start: &str| {
        labels.iter().find(|it| it.name.value.to_ascii_lowercase().starts_with(start))
    };
    let (Some(docker), Some(swarm)) = (first("traefik.docker."), first("traefik.swarm.")) else {
        return;
    };
    // Traefik 2 reads only the `traefik.docker` labels.
    if only_reader_around(stack, |it| it.services).and_then(version).is_some_and(|it| it < 3) {
        return;
    }
    let patch = Patch::part(docker.name.place, &(0.."traefik.docker".len()), "traefik.swarm");
    found
        .report(
            docker.name.place,
            "Traefik ignores this service because it has `traefik.docker` and `traefik.swarm` labels",
        )
        .related(swarm.name.span(), "the other provider")
        .help("replace `traefik.docker` with `traefik.swarm`")
        .fix(Patch::risky(patch, "use `traefik.swarm`"));
}
