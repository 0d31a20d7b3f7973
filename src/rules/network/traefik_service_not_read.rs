//! Traefik does not read the labels of the service.
//!
//! ## Why
//!
//! With `exposedByDefault=false`, Traefik reads only services with the label `traefik.enable=true`. With
//! `constraints`, it reads only services whose labels satisfy them. It skips other services without a
//! warning, and their addresses answer 404.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command:
//!       - --providers.swarm.endpoint=tcp://docker.example.org:2375
//!       - --providers.swarm.exposedByDefault=false
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.web.rule: Host(`web.example.org`)
//!         traefik.http.services.web.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! Add the label that Traefik looks for, or `traefik.enable=false` if the service must stay hidden:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command:
//!       - --providers.swarm.endpoint=tcp://docker.example.org:2375
//!       - --providers.swarm.exposedByDefault=false
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.enable: "true"
//!         traefik.http.routers.web.rule: Host(`web.example.org`)
//!         traefik.http.services.web.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Source
//!
//! [Traefik and Docker Swarm](https://doc.traefik.io/traefik/reference/install-configuration/providers/swarm/).

use swarm_plan_core::stack::Stack;

use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::reach::Peer;
use crate::rules::services::named;
use crate::rules::traefik::{Skipped, first_router, skipped, swarm_proxies};
use crate::rules::words::advice;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-service-not-read",
    summary: "Traefik does not read the labels of the service",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Stack(check),
    is_of_absence: true,
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::BREAKS;

fn check(stack: &Stack, found: &mut Findings) {
    let proxies = swarm_proxies(stack);
    for service in stack.services.iter().filter(|_| !proxies.is_empty()) {
        let Some(router) = first_router(service) else { continue };
        let reasons: Option<Vec<_>> =
            proxies.iter().map(|it| skipped(it.service(), service)).collect();
        let Some(reason) = reasons.and_then(|it| it.into_iter().next()) else { continue };
        // Constraints can divide services among several proxies, and we may not know all of them.
        let may_have_other = matches!(
            (&reason, proxies.first()),
            (Skipped::Constraints(_), Some(Peer::Neighbor(_)))
        );
        let finding = found.draft().assuming_if(may_have_other, Assumption::Possible).report(
            router.name.place,
            format!("Traefik does not read the labels of {}", named(service)),
        );
        finding.service = Some(service.name.value.clone());
        match reason {
            Skipped::NotEnabled => {
                finding
                    .note("Traefik has `exposedByDefault=false`.")
                    .help("add the label `traefik.enable=true`");
            }
            Skipped::Constraints(expression) => {
                finding.help(format!(
                    "add the labels that Traefik's constraints require: {}",
                    advice(expression)
                ));
            }
        }
    }
}
