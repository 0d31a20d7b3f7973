//! Detects an ignore comment that names a rule that doesn't exist.
//!
//! ## Why
//!
//! The comment has no effect, so swarm-plan still reports the finding that you meant to ignore.
//!
//! ## Example
//!
//! ```yaml bad also image-latest-tag
//! services:
//!   web:
//!     image: nginx:latest  # swarm-plan: ignore[image-lates-tag] the test site follows it
//! ```
//!
//! ## Fix
//!
//! Correct the rule's ID, which is `image-latest-tag` in this example. To list all IDs, run `swarm-plan rules`:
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

use crate::behavior::message_format::{backticked, did_you_mean_help, spelling_fix_title};
use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};
use crate::rules::framework::suppression::{Directive, SuppressionUsage};

pub(crate) const RULE: Rule = Rule {
    id: "unknown-rule-in-ignore",
    summary: "ignore comment names an unknown rule",
    group: Group::Suppressions,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Suppression(check),
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};

fn check(directive: &Directive, context: &mut RuleContext) {
    for name in directive.names.iter().filter(|it| it.standing == SuppressionUsage::Unknown) {
        let (rule, _) = name.rule_and_losses();
        let meant = rules::nearest(rule);
        let patch = meant.map(|it| Patch::raw(name.span.part(0, rule.len()), it));
        let help = meant.map(did_you_mean_help);
        context
            .draft()
            .of_typo_if(patch.is_some())
            .report(name.span, format!("there is no rule {}", backticked(rule)))
            .help(help.unwrap_or_else(|| "run `swarm-plan rules` to list all rules".into()))
            .fix(Patch::risky(patch, spelling_fix_title(meant)));
    }
}
