//! Detects a Traefik label or option with an invalid value.
//!
//! ## Why
//!
//! Docker doesn't check Traefik's settings, so the deployment succeeds even if one has an invalid value. However, a
//! single label with a value of the wrong type makes Traefik ignore all of the service's labels, and requests for its
//! routes return 404.
//!
//! ## Example
//!
//! `maxRequestBodyBytes` must be a plain number, but this label sets it to `20MB`.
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
//! Write the size as a number of bytes, without a unit:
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
//! For other options, write booleans as `true` or `false`, durations with the unit `s`, `m` or `h`, and entry point
//! addresses in the form `:443`.
//!
//! ## Details
//!
//! Invalid values in other places have different effects:
//!
//! - In Traefik's own options (its static configuration), they prevent Traefik from starting.
//! - In a dynamic configuration file, they make Traefik ignore the whole file.
//! - In a middleware, an invalid IP range or regular expression disables every router that uses the middleware.
//! - In a label that turns on a feature, such as a router's `tls`, any value other than `true` turns it off.
//! - `loadbalancer.sticky=true` sets no cookie, so it has no effect. For a service with several tasks, that is a warning.
//!
//! ## Source
//!
//! Measured with Traefik 2.11.2 and 3.7.1.

mod sticky;

use crate::behavior::traefik::FaultTopic;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};
use crate::rules::shared::traefik::report;

pub(crate) const RULE: Rule = Rule {
    id: "traefik-value-invalid",
    summary: "Traefik cannot use a value",
    group: Group::Network,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[
        Check::Stack(|stack, context| report(FaultTopic::Value, stack, context)),
        Check::Service(sticky::check),
    ]),
    ..Rule::DEFAULT
};
