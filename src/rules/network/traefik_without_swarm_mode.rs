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

use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::traefik::{Labels, Proxy, is_label, labels_of, proxy_of, table};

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
    let lacks_own = |it: &Service| !it.labels.iter().any(|it| is_label(&it.name));
    for proxy in stack.services.iter().filter_map(|it| proxy_of(it, stack)) {
        // Another Traefik may read the labels of services.
        let is_alone =
            !table(stack).views.iter().filter_map(|it| it.proxy()).any(Proxy::may_read_services);
        let Some(provider) = proxy.container_provider().filter(|_| is_alone) else { continue };
        let label = stack
            .services
            .iter()
            .filter(|it| lacks_own(it))
            .find_map(|it| labels_of(it, stack)?.place());
        let is_routed = |it: &Service| lacks_own(it) && Labels::of(it).leads_to_tasks();
        if label.is_none()
            && !stack.neighborhood().all().services().any(|it| is_routed(&it.service))
        {
            continue;
        }
        let help = match proxy.version.major() {
            Some(2) => "add `--providers.docker.swarmMode=true`",
            Some(3..) => "replace `--providers.docker` with `--providers.swarm`",
            _ => "add `--providers.docker.swarmMode=true` (Traefik 3: `--providers.swarm`)",
        };
        let place = provider.name_at.narrowed(found);
        let finding = found.report(
            place,
            "Traefik reads only the labels of containers, and ignores `deploy.labels`",
        );
        provider.name_at.explain(finding).help(help);
        if let Some(label) = label {
            finding.related(label.span, "Traefik ignores this label");
        }
    }
}
