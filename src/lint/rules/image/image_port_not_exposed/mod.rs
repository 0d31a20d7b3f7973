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
//! A port that is merely missing from `EXPOSE`, in your Dockerfile or with `--images`, is info-level, because an
//! application can listen on other ports too. The finding is a warning if swarm-plan knows all of its ports.
//!
//! A change also gets a warning if a published port, a Traefik or Caddy label, a health check or a caller matched the
//! application's port, and no longer does. That port comes from a variable such as `PORT`, an option, `listen` in a
//! mounted nginx config, or the image's default. If there is none, the health check stands in for it. For a
//! well-known image, only the variables that it reads count, and there is no warning if it may have further ports.
//!
//! ## Source
//!
//! Traefik's manual, "Docker Swarm" provider, "Port Detection"; the sources in the table of programs.

mod exposed;
mod mounted_files;
mod moved;
mod served;
mod wording;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact, RuleTag};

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
    ]),
    can_rise_to: Some(Severity::Warning),
    tags: &[RuleTag::CutsServiceOff, RuleTag::NeedsRegistry, RuleTag::ReadsFiles],
    ..Rule::DEFAULT
};
