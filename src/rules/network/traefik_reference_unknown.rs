//! Router uses what Traefik does not have.
//!
//! ## Why
//!
//! Traefik does not create the router, and its addresses answer 404. A definition does not count if it is
//! on a service that Traefik ignores: with `traefik.enable=false`, or without `traefik.enable=true` where
//! Traefik has `exposedByDefault=false`.
//!
//! - This is an error if nothing can define the name, as with `NAME@file` when all files of routes were read.
//! - It is a warning if a stack in another repository could define it.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   photos:
//!     image: example/photos:2.6
//!     deploy:
//!       labels:
//!         traefik.http.routers.photos.rule: Host(`photos.example.com`)
//!         traefik.http.routers.photos.service: photos
//!         traefik.http.services.photos-web.loadbalancer.server.port: "2342"
//! ```
//!
//! ## Fix
//!
//! ```yaml good
//! services:
//!   photos:
//!     image: example/photos:2.6
//!     deploy:
//!       labels:
//!         traefik.http.routers.photos.rule: Host(`photos.example.com`)
//!         traefik.http.routers.photos.service: photos-web
//!         traefik.http.services.photos-web.loadbalancer.server.port: "2342"
//! ```
//!
//! ## Source
//!
//! Traefik's manual, HTTP routers, `service` and `middlewares`, and "Provider namespace". Its log shows
//! "the service … does not exist", "middleware … does not exist" or "cannot be linked automatically with
//! multiple Services".

use crate::models::traefik::Topic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-reference-unknown",
    summary: "router uses what Traefik does not have",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Stack(|stack, found| report(Topic::Reference, stack, found)),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits {
    suggests_spelling: true,
    needs_all_files: true,
    can_rise_to: Some(Severity::Error),
    ..Traits::BREAKS
};
