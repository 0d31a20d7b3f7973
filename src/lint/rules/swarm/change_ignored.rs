//! Detects a change to an existing config or secret that Docker will ignore.
//!
//! ## Why
//!
//! Docker can only update the labels of an existing config or secret. If you change its driver or template driver,
//! the deployment succeeds, but the object keeps its old settings.
//!
//! ## Example
//!
//! This change adds `template_driver` to a config that is already deployed.
//!
//! ```text site.conf
//! listen 8000
//! ```
//!
//! ```yaml old.yml
//! services:
//!   web:
//!     image: example/shop:4.2
//!     configs: [site]
//! configs:
//!   site:
//!     file: site.conf
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     configs: [site]
//! configs:
//!   site:
//!     file: site.conf
//!     template_driver: golang
//! ```
//!
//! ## Fix
//!
//! Give the config a new `name`, so that Docker creates a new one with the template driver:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     configs: [site]
//! configs:
//!   site:
//!     file: site.conf
//!     template_driver: golang
//!     name: site_v2
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/controlapi/config.go` and `secret.go`.

use swarm_plan_core::plan::diff::{Diff, Object, Outcome};

use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};

pub(crate) const RULE: Rule = Rule {
    id: "change-ignored",
    summary: "Docker ignores the change of an existing object",
    group: Group::Swarm,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Change(check),
    ..Rule::DEFAULT
};

/// Reports an edit that the deploy accepts but doesn't apply, such as a new `template_driver` for an existing config.
fn check(diff: &Diff, _: &StackOnCluster, context: &mut RuleContext) {
    // `network-change-ignored` reports networks.
    for change in diff.changes().filter(|it| it.object != Object::Network) {
        let fields: Vec<_> =
            change.fields.iter().filter(|it| it.outcome == Outcome::Ignored).collect();
        let Some(span) = fields.first().and_then(|it| it.span.or(change.span)) else { continue };

        let kind = change.object.word();
        let keys = backticked_short_list(fields.iter().map(|it| it.name.as_str()));
        let message = format!(
            "Docker will ignore the change to {keys} in the {kind} {}",
            backticked(&change.name)
        );
        let finding = context.report(span, message);
        if change.object == Object::Service {
            finding.help("undo the edit, because it has no effect").service.clone_from(&change.key);
        } else {
            // A config or secret with a new name is created anew, and so gets the new settings.
            finding.help(format!("give the {kind} a new name"));
        }
    }
}
