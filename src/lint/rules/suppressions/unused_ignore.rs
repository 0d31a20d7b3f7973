//! Detects an ignore comment that doesn't match any finding.
//!
//! ## Why
//!
//! Either the problem has been fixed, or the comment is in the wrong place. If you leave the comment there, it
//! might hide a new problem later.
//!
//! ## Example
//!
//! The comment ignores a finding about the `latest` tag, but the image no longer uses that tag.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27  # swarm-plan: ignore[image-latest-tag] not needed
//! ```
//!
//! ## Fix
//!
//! Remove the comment. If it was meant for another line, move it there.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Details
//!
//! An ignore comment can't turn off an error that makes Docker reject the stack, because Docker doesn't read
//! comments.
//!
//! A comment isn't reported if another value of a variable might need it, as with `image: web:${TAG:-1.4}`. In a file that
//! several stacks share, it is only reported if you check all of them and none needs it.
//!
//! ## Source
//!
//! "Ignoring findings" in the swarm-plan manual.

use swarm_plan_core::source::Span;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::{Fix, Severity};
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Mark, Rule, RuleContext, RuleImpact};
use crate::rules::framework::suppression::{Directive, Name, SuppressionUsage};

pub(crate) const RULE: Rule = Rule {
    id: "unused-ignore",
    summary: "ignore comment has no effect",
    group: Group::Suppressions,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Suppression(check),
    mark: Mark::Unnecessary,
    ..Rule::DEFAULT
};

/// Returns whether a rule name in a comment has no effect.
fn has_no_effect(name: &Name) -> bool {
    matches!(name.standing, SuppressionUsage::Unused | SuppressionUsage::Powerless)
}

/// Reports each known rule in an ignore comment that certainly silences nothing: either there is no such finding, or it
/// is an error from Docker, which a comment cannot turn off.
fn check(directive: &Directive, context: &mut RuleContext) {
    for name in directive.names.iter().filter(|it| has_no_effect(it)) {
        let what = if directive.names.len() == 1 {
            "remove the comment".to_owned()
        } else {
            format!("remove {} from the comment", backticked(&name.id))
        };
        let patch = removal_patch(name, directive, context.whole_text(name.span));
        let fix = Patch::safe(patch, what.as_str());

        let message = match name.standing {
            SuppressionUsage::Powerless => {
                format!(
                    "a comment cannot turn off {}: Docker will reject the deploy",
                    backticked(&name.id)
                )
            }
            _ => format!("there is no finding of {} to ignore here", backticked(&name.id)),
        };
        context.report(name.span, message).help(what).fix(fix.map(Fix::without_effect));
    }
}

/// Returns a patch that removes a rule name from a comment, or the whole comment if none of its
/// names has an effect.
fn removal_patch(name: &Name, directive: &Directive, text: &str) -> Option<Patch> {
    if directive.names.iter().all(has_no_effect) {
        return Some(Patch::comment(text, directive.span));
    }

    let start = name.span.start();
    let end = name.span.end();
    let behind = text.get(end..)?;
    let before = text.get(..start)?.trim_end();
    // Remove the comma after the name with it, or the comma before it if it is the last name.
    let range = match behind.trim_start().strip_prefix(',') {
        Some(rest) => start..text.len() - rest.trim_start().len(),
        None => before.strip_suffix(',')?.len()..end,
    };
    Some(Patch::raw(Span::new(name.span.source, range.start, range.end), ""))
}
