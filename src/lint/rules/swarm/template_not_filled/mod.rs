//! Detects a template placeholder in a place where Swarm won't replace it.
//!
//! ## Why
//!
//! Swarm replaces placeholders such as `{{.Node.Hostname}}` in environment variables, the hostname and mounts. In a
//! command, a label or an image name, the text is used literally, braces included.
//!
//! In a config or secret, Swarm only replaces placeholders if you set `template_driver: golang`.
//!
//! ## Example
//!
//! This service gets the literal text `{{.Node.Hostname}}` as its name.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     command: [serve, --name, "{{.Node.Hostname}}"]
//! ```
//!
//! This config has no `template_driver`, so its placeholder isn't replaced either.
//!
//! ```text site.conf
//! name {{ env "NAME" }}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     configs: [{source: site, target: /etc/site}]
//! configs:
//!   site: {name: site-1, file: ./site.conf}
//! ```
//!
//! ## Fix
//!
//! For the command, move the placeholder to an environment variable, and let a shell expand that variable:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment: {NODE: "{{.Node.Hostname}}"}
//!     command: [sh, -c, 'exec serve --name "$$NODE"']
//! ```
//!
//! For the config, set `template_driver`. It also needs a new name, because Swarm can't change an existing config:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     configs: [{source: site, target: /etc/site}]
//! configs:
//!   site: {name: site-2, file: ./site.conf, template_driver: golang}
//! ```
//!
//! ## Details
//!
//! Traefik fills `{{ env "NAME" }}` in the files of its file provider by itself, so those aren't reported. Its file of
//! options is no template.
//!
//! ## Source
//!
//! SwarmKit, `template/expand.go`: `ExpandContainerSpec`, and `template/getter.go`. Reported in
//! moby/moby#33364.

mod config;
mod service;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "template-not-filled",
    summary: "Swarm does not replace a template placeholder",
    group: Group::Swarm,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Service(service::check), Check::Stack(config::check)]),
    formerly: &["config-template-driver"],
    ..Rule::DEFAULT
};
