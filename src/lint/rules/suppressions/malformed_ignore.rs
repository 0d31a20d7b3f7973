//! Detects a `# swarm-plan:` comment that isn't a valid ignore comment.
//!
//! ## Why
//!
//! You can turn off a finding with a comment such as `# swarm-plan: ignore[RULE] REASON`. A comment with a syntax error
//! has no effect, so swarm-plan still reports the finding that you meant to ignore.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27  # swarm-plan: ingore[image-latest-tag]
//! ```
//!
//! ## Fix
//!
//! In this example, change `ingore` to `ignore`, and add a reason. The comment is only needed on an image that uses the
//! `latest` tag, so the corrected line shows such an image.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:latest  # swarm-plan: ignore[image-latest-tag] the test site follows it
//! ```
//!
//! Put `ignore[RULE]` on the line of the finding or above its block. To ignore a rule in the whole file, put
//! `ignore-file[RULE]` above the first key.
//!
//! ## Source
//!
//! "Ignoring findings" in the swarm-plan manual.

use crate::behavior::message_format::closest_spelling;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::framework::suppression::{Directive, Malformed};

pub(crate) const RULE: Rule = Rule {
    id: "malformed-ignore",
    summary: "ignore comment cannot be read",
    group: Group::Suppressions,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Suppression(check),
    ..Rule::DEFAULT
};

/// Reports a `# swarm-plan:` comment that has no effect because of its form or its position, such as the misspelled
/// `ingore[RULE]`.
fn check(directive: &Directive, context: &mut RuleContext) {
    let Some(malformed) = directive.malformed else { return };
    let (message, help): (_, Help) = match malformed {
        Malformed::Verb => (
            "swarm-plan comments can only be `ignore[…]` or `ignore-file[…]`",
            "write `# swarm-plan: ignore[RULE] REASON`".into(),
        ),
        Malformed::NoRules => (
            "the ignore comment does not name a rule",
            "write `# swarm-plan: ignore[RULE] REASON`".into(),
        ),
        Malformed::NotAtTop => (
            "`ignore-file` has no effect below the first key",
            Help::from("move the comment to the top of the file")
                .or("use `ignore[…]` for the next block"),
        ),
    };
    let patch =
        if malformed == Malformed::Verb { spelling_patch(directive, context) } else { None };

    context
        .report(directive.span, message)
        .help(help)
        .fix(Patch::risky(patch, "correct the word before the bracket"));
}

/// Returns a patch that corrects a misspelled `ignore` or `ignore-file`.
fn spelling_patch(directive: &Directive, context: &RuleContext) -> Option<Patch> {
    let text = context.text(directive.span);
    let (_, rest) = text.split_once("swarm-plan:")?;
    let (word, _) = rest.split_once('[')?;
    let meant = closest_spelling(word.trim(), ["ignore", "ignore-file"])?;
    let start = text.len() - rest.len() + (word.len() - word.trim_start().len());
    Some(Patch::raw(directive.span.part(start, start + word.trim().len()), meant))
}
