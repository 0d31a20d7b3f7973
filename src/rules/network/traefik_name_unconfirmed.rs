//! Traefik might not have a name that the change starts to use.
//!
//! ## Why
//!
//! Traefik disables a router whose entry point or middleware does not exist. If its options and files cannot be
//! read, the names that labels have used so far count as known. This name replaces or resembles one of those, and
//! occurs nowhere else.
//!
//! ## Example
//!
//! ```yaml old.yml
//! services:
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.routers.shop.entrypoints: websecure
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ```yaml bad
//! services:
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.routers.shop.entrypoints: wbsecure
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! Correct the name. If it is right, let Traefik define it first. The finding ends with this change.
//!
//! ```yaml good
//! services:
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.routers.shop.entrypoints: websecure
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Source
//!
//! The recorded answers of Traefik 2.11.2 and 3.7.1.

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};
use crate::rules::shared::traefik::unconfirmed::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-name-unconfirmed",
    summary: "Traefik might not have a name that the change starts to use",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Change(|diff, deployment, found| report(diff, deployment.stack, found)),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { suggests_spelling: true, ..Traits::BREAKS };
