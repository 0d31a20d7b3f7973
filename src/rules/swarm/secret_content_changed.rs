//! Content of an existing secret changed.
//!
//! ## Why
//!
//! Swarm does not change the content of an existing secret. The deploy stops here: networks are
//! already created, but no service is updated.
//!
//! ## Example
//!
//! ```text old/key.txt
//! one
//! ```
//!
//! ```text key.txt
//! two
//! ```
//!
//! ```yaml old.yml
//! services:
//!   web:
//!     image: nginx:1.27
//!     secrets: [{source: key, target: key}]
//! secrets:
//!   key: {file: ./key.txt}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     secrets: [{source: key, target: key}]
//! secrets:
//!   key: {file: ./key.txt}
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
//!     secrets: [{source: key, target: key}]
//! secrets:
//!   key:
//!     name: key-2
//!     file: ./key.txt
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/controlapi/secret.go`. Reported in moby/moby#35048.

use swarm_plan_core::plan::diff::{Diff, Object};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};
use crate::rules::swarm::content;

pub(crate) const RULE: Rule = Rule {
    id: "secret-content-changed",
    summary: "content of an existing secret changed",
    group: Group::Swarm,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Change(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_DEPLOY;

fn check(diff: &Diff, deployment: &Deployment, found: &mut Findings) {
    content::report(Object::Secret, diff, deployment, found);
}
