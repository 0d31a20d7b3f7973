//! Docker replaces a variable that the container needs.
//!
//! ## Why
//!
//! Docker replaces each `$NAME` with a variable of the shell that runs the deploy. If a variable is
//! for the container, or `$` is a part of a password hash such as `$apr1$…`, write `$$`.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: nginx:1.27
//!     environment: {DB_NAME: shop}
//!     command: sh -c "serve --db $DB_NAME"
//! ```
//!
//! ## Fix
//!
//! Double the dollar sign:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: nginx:1.27
//!     environment: {DB_NAME: shop}
//!     command: sh -c "serve --db $$DB_NAME"
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/template/template.go`: `$$` becomes one dollar sign. Reported in
//! moby/moby#30629.

use rustc_hash::FxHashSet;

use crate::diagnostic::Severity;
use crate::edit::Patch;
use crate::rule::{Check, Findings, Group, Preset, Rule};
use crate::rules::dollars::{Hash, is_meant_for_container};
use crate::rules::words::code;
use crate::source::Span;
use crate::stack::{Fact, Stack};

pub(crate) const RULE: Rule = Rule {
    id: "unescaped-dollar",
    summary: "Docker replaces a variable that the container needs",
    group: Group::Variables,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

fn check(stack: &Stack, found: &mut Findings) {
    let mut hashes = FxHashSet::default();
    for it in &stack.variables {
        if !is_meant_for_container(it, stack, found) {
            continue;
        }
        if let Some(hash) = Hash::around(it.span, found) {
            // `invalid-interpolation` reports hashes that Docker refuses.
            if !refused(stack, hash.span) && hashes.insert(hash.span) {
                let patch = hash.doubled(found);
                found
                    .report(hash.span, "Docker reads parts of a password hash as variables")
                    .help(hash.help())
                    .fix(Patch::risky(patch, "double the dollar signs"));
            }
            continue;
        }
        let dollar = it.span.part(0, 1);
        let patch = (found.text(dollar) == "$").then(|| Patch::raw(dollar, "$$"));
        found
            .report(
                it.span,
                format!(
                    "Docker replaces {} before the container can read it",
                    code(&format!("${}", it.name))
                ),
            )
            .note("The variable is not set for the deploy, so Docker uses an empty string.")
            .help(format!("double the dollar sign: {}", code(&format!("$${}", it.name))))
            .fix(Patch::risky(patch, "double the dollar sign"));
    }
}

/// Returns whether Docker refuses an expression that starts within the span.
fn refused(stack: &Stack, text: Span) -> bool {
    let inside = |it: Span| {
        it.source == text.source && text.start() <= it.start() && it.start() < text.end()
    };
    let mut all = stack.problems.iter();
    all.any(|it| matches!(it.fact, Fact::Interpolation { .. }) && inside(it.span))
}
