//! Detects a route or connection to a port that the application doesn't appear to listen on.
//!
//! ## Why
//!
//! If nothing listens on the port, Traefik responds with "Bad Gateway", and connections from other services are
//! refused. A common mistake is to use the published port instead of the port inside the container.
//!
//! ## Example
//!
//! The image listens on port 8080, but the label tells Traefik to connect to port 80.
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
//! Use the port that the application listens on inside its container, which is 8080 in this example:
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
//! ## Details
//!
//! If the port is merely missing from the image's `EXPOSE` list, as it is here, the finding is info-level, because an
//! application can listen on other ports too. swarm-plan reads that list from your Dockerfile, or from the registry if
//! you pass `--images`.
//!
//! The finding is a warning if swarm-plan knows which ports the application uses. You also get a warning if you change
//! the port in the service's command, variables or health check, but forget to update its route, or if you change only
//! the route.
//!
//! ## Source
//!
//! Traefik's manual, "Docker Swarm" provider, "Port Detection"; the sources in the table of programs.

mod exposed;
mod moved;
mod rerouted;
mod served;

use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::{Service, Stack};

use crate::models::traefik::{TraefikLabels, TraefikProtocol, is_traefik, labels_of};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "image-port-not-exposed",
    summary: "route or call uses a port the application does not serve",
    group: Group::Image,
    severity: Severity::Info,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[
        Check::Service(exposed::check),
        Check::Service(served::check_own),
        Check::Service(served::check_calls),
        Check::Service(served::check_dashboard),
        Check::Change(moved::check),
        Check::Change(rerouted::check),
    ]),
    can_rise_to: Some(Severity::Warning),
    needs_registry: true,
    ..Rule::DEFAULT
};

/// Returns the places of the TCP ports to which Traefik sends requests, and those ports.
fn routed_ports(service: &Named<Service>, stack: &Stack) -> Vec<(ValueLocation, u32)> {
    if is_traefik(service) {
        return Vec::new();
    }

    labels_of(service, stack).map(ports_in_labels).unwrap_or_default()
}

/// Like [`routed_ports`], for any set of labels.
fn ports_in_labels(labels: &TraefikLabels) -> Vec<(ValueLocation, u32)> {
    let balancers = labels.balancers().filter(|it| it.protocol != TraefikProtocol::Udp);
    let ports = balancers.filter_map(|it| it.node.get("loadbalancer.server.port"));
    ports
        .filter_map(|it| Some((it.value_at.place, it.text()?.parse::<u16>().ok()?.into())))
        .collect()
}
