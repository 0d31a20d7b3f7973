//! Published port is already used by another service.
//!
//! ## Why
//!
//! Only one service can publish a port, unless all of them publish it in host mode. Swarm refuses
//! the second service, and the deploy stops after other parts of the stack are already created. A
//! service keeps its port until Docker updates or removes it.
//!
//! ## Example
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager}
//! services:
//!   proxy_traefik: {ports: [{published: 80}]}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     ports: ["80:80"]
//! ```
//!
//! ## Fix
//!
//! Publish a different port, or free the port in an earlier deploy. If the other service has an old
//! name of this stack, remove it first:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     ports: ["8080:80"]
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/controlapi/service.go`.

mod listed;
mod neighbors;
mod running;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "port-held-by-another-service",
    summary: "published port is already used by another service",
    group: Group::Swarm,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Several(&[
        Check::Cluster(listed::check),
        Check::Cluster(neighbors::on_nodes),
        Check::Stack(neighbors::by_one_script),
        Check::Change(running::check),
    ]),
    formerly: &["port-conflict-cross-stack"],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { can_be_info: true, ..Traits::STOPS_DEPLOY };
