//! Detects an ignore comment that doesn't give a reason.
//!
//! ## Why
//!
//! Without a reason, later readers can't tell whether the exception was a considered decision or just a way to hide
//! a finding.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:latest  # swarm-plan: ignore[image-latest-tag]
//! ```
//!
//! ## Fix
//!
//! Add the reason after the closing bracket:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:latest  # swarm-plan: ignore[image-latest-tag] the test site follows it
//! ```
//!
//! ## Source
//!
//! "Ignoring findings" in the swarm-plan manual.

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};
use crate::rules::framework::suppression::Directive;

pub(crate) const RULE: Rule = Rule {
    id: "ignore-without-reason",
    summary: "ignore comment does not give a reason",
    group: Group::Suppressions,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Suppression(check),
    ..Rule::DEFAULT
};

fn check(directive: &Directive, context: &mut RuleContext) {
    if directive.malformed.is_none() && context.text(directive.reason).trim().is_empty() {
        context
            .report(directive.span, "the ignore comment does not give a reason")
            .help("write the reason after the bracket");
    }
}
