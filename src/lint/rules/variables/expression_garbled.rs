//! Detects an unsupported `$` expression that Docker will turn into the wrong text.
//!
//! ## Why
//!
//! In a shell, `${NAME:+text}` means "use `text` if `NAME` is set". Docker doesn't support this
//! form, or any other besides defaults and required variables, and normally rejects the file.
//! However, if the same value also contains a valid variable, Docker accepts it and leaves part of
//! the expression in the value.
//!
//! ## Example
//!
//! Instead of a URL, the container gets the text `{SITE:+https://example.org}`.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       URL: ${SITE:+https://${SITE:-example.org}}
//! ```
//!
//! ## Fix
//!
//! Use only the forms that Docker supports. In this example, a plain default is enough. For
//! anything more complex, compute the value in your deploy script. If a shell in the container
//! should evaluate the expression, write `$$` instead of `$`.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       URL: https://${SITE:-example.org}
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/template/template.go`.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::value::interpolation::{ErrorKind, substitute};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::texts::{self, KeyOrText};

pub(crate) const RULE: Rule = Rule {
    id: "expression-garbled",
    summary: "Docker garbles an expression that it does not know",
    group: Group::Variables,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

/// Reports an invalid expression that Docker accepts, because a later variable in the same value makes it discard
/// the error. `${SITE:+https://${SITE:-example.org}}` then becomes `{SITE:+https://example.org}`.
fn check(stack: &Stack, context: &mut RuleContext) {
    // For speed, skip stacks whose files can't contain a `$`.
    if !texts::hold(stack, b'$', context) {
        return;
    }

    texts::each(stack, &mut |_, item| {
        let KeyOrText::Text(text, node) = item else { return };
        // Give every variable a value, so that only errors of syntax remain.
        let substitution = substitute(text, &|_| Some("VALUE".to_owned()));
        // Docker rejects this value, which `invalid-interpolation` reports.
        if substitution.result.is_err() {
            return;
        }

        // `lost` has the errors that Docker discards.
        let garbled = substitution.lost.iter().find(|error| {
            matches!(error.kind, ErrorKind::Format { .. })
                && text[error.range.start..].starts_with("${")
        });
        let Some(discarded_error) = garbled else { return };

        let name_start = discarded_error.range.start + "${".len();
        let name = text[name_start..]
            .split(|it: char| !it.is_ascii_alphanumeric() && it != '_')
            .next()
            .unwrap_or_default();
        let span =
            context.part(text, &(discarded_error.range.start..name_start + name.len()), node.place);
        let message = format!(
            "Docker does not know this expression, so the value has the text {}",
            backticked(&format!("{{{name}…}}"))
        );
        context.report(span, message).help(
            Help::from("set the whole value before the deploy")
                .or("write `$$` for a shell in the container"),
        );
    });
}
