//! Detects a published port that another service in the swarm already uses.
//!
//! ## Why
//!
//! Two services can't publish the same port, unless both use host mode. Swarm rejects the second service, so the
//! deployment fails after other parts of the stack have already been created.
//!
//! ## Example
//!
//! The inventory says that another stack's service, `proxy_traefik`, already publishes port 80.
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
//! Publish a different port, such as 8080:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     ports: ["8080:80"]
//! ```
//!
//! If `web` needs port 80, first remove that port from the other service, and deploy that change. The same applies if
//! you rename a service: remove the old one first, because it keeps its port until you do.
//!
//! ## Source
//!
//! SwarmKit, `manager/controlapi/service.go`.

mod listed;
mod neighbors;
mod running;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};
use crate::rules::shared::running_twin;

pub(crate) const RULE: Rule = Rule {
    id: "port-held-by-another-service",
    summary: "published port is already used by another service",
    group: Group::Swarm,
    severity: Severity::Error,
    impact: RuleImpact::StopsDeploy,
    check: Check::Several(&[
        Check::Cluster(listed::check),
        Check::Cluster(neighbors::on_nodes),
        Check::Stack(neighbors::by_one_script),
        Check::Change(running::check),
        Check::Stack(running_twin::check_ports),
    ]),
    formerly: &["port-conflict-cross-stack"],
    can_be_info: true,
    in_table: Some("its port is taken"),
    ..Rule::DEFAULT
};
