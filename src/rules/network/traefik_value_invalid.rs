//! Traefik cannot use a value.
//!
//! ## Why
//!
//! A value of the wrong type makes Traefik drop all labels of the service, or a whole file of routes. In its own
//! options, such a value keeps it from starting. With a range of addresses or a regular expression that it cannot
//! read, it disables the routers that use the middleware.
//!
//! - Any value but `true` turns a section such as `tls` off.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   files:
//!     image: example/files:2.1
//!     deploy:
//!       labels:
//!         traefik.http.routers.files.rule: Host(`files.example.com`)
//!         traefik.http.routers.files.middlewares: upload
//!         traefik.http.middlewares.upload.buffering.maxRequestBodyBytes: 20MB
//!         traefik.http.services.files.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! Write numbers without a unit, booleans as `true` or `false`, durations in `s`, `m` or `h`, and the address of an
//! entry point as `:443`:
//!
//! ```yaml good
//! services:
//!   files:
//!     image: example/files:2.1
//!     deploy:
//!       labels:
//!         traefik.http.routers.files.rule: Host(`files.example.com`)
//!         traefik.http.routers.files.middlewares: upload
//!         traefik.http.middlewares.upload.buffering.maxRequestBodyBytes: "20000000"
//!         traefik.http.services.files.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Source
//!
//! The recorded answers of Traefik 2.11.2 and 3.7.1.

use crate::models::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-value-invalid",
    summary: "Traefik cannot use a value",
    group: Group::Network,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Stack(|stack, found| report(FaultTopic::Value, stack, found)),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_TASKS;
