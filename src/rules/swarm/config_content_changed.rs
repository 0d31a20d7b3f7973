//! Content of an existing config changed.
//!
//! ## Why
//!
//! Swarm does not change the content of an existing config. The deploy stops here: networks are
//! already created, but no service is updated.
//!
//! ## Example
//!
//! ```text old/site.conf
//! one
//! ```
//!
//! ```text site.conf
//! two
//! ```
//!
//! ```yaml old.yml
//! services:
//!   web:
//!     image: nginx:1.27
//!     configs: [{source: site, target: /etc/site}]
//! configs:
//!   site: {file: ./site.conf}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     configs: [{source: site, target: /etc/site}]
//! configs:
//!   site: {file: ./site.conf}
//! ```
//!
//! ## Fix
//!
//! Use a new name for each new content:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     configs: [{source: site, target: /etc/site}]
//! configs:
//!   site:
//!     name: site-2
//!     file: ./site.conf
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/controlapi/config.go`. Reported in moby/moby#35048.

use swarm_plan_core::plan::diff::{Diff, Object};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};
use crate::rules::swarm::content;

pub(crate) const RULE: Rule = Rule {
    id: "config-content-changed",
    summary: "content of an existing config changed",
    group: Group::Swarm,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Change(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { is_in_diff: true, ..Traits::STOPS_DEPLOY };

fn check(diff: &Diff, deployment: &Deployment, found: &mut Findings) {
    content::report(Object::Config, diff, deployment, found);
}
