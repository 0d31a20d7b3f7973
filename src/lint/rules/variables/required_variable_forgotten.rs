//! Detects a required variable that Docker won't enforce, because another variable follows it.
//!
//! ## Why
//!
//! `${NAME:?}` marks a variable as required, so the deployment should fail if it is missing.
//! However, when a value contains several variables, Docker only enforces this for the last one. It
//! silently replaces any other missing variable with an empty string.
//!
//! ## Example
//!
//! `NAME` is set this time. If it were missing, Docker would deploy `ADDRESS` as `:80` instead of
//! failing.
//!
//! ```console
//! $ export NAME=shop
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       ADDRESS: ${NAME:?}:${PORT:-80}
//! ```
//!
//! ## Fix
//!
//! Move the check to a value that contains no other variable. A top-level key that starts with `x-`
//! works well, because Docker substitutes its variables but otherwise ignores it.
//!
//! ```yaml good
//! x-required: ["${NAME:?}"]
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       ADDRESS: ${NAME}:${PORT:-80}
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/template/template.go`. The error of each variable replaces the
//! error of the one before.

use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::value::interpolation::{ErrorKind, substitute};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::fixes::raise_version_hint;
use crate::rules::shared::texts::{self, KeyOrText};

/// The minor version of the file format 3 that added `x-` keys at the top level.
const EXTENSIONS_SINCE: u8 = 4;

pub(crate) const RULE: Rule = Rule {
    id: "required-variable-forgotten",
    summary: "Docker does not check a required variable",
    group: Group::Variables,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    // Compose checks every variable.
    if stack.tool.is_merged || !texts::hold(stack, b'?', context) {
        return;
    }

    texts::each(stack, &mut |_, item| {
        if let KeyOrText::Text(text, node) = item
            && text.contains('?')
            && text.contains('$')
        {
            check_value(text, node.place, context);
        }
    });
}

/// Reports a required variable that Docker doesn't enforce, such as `HOST` in `${HOST:?}:${PORT:-80}`. A later variable
/// in the same value makes Docker discard the error, and `lost` has those errors.
fn check_value(text: &str, place: ValueLocation, context: &mut RuleContext) {
    // If a later required variable fails, the deploy stops anyway.
    let substitution = substitute(text, &|_| None);
    if substitution.result.is_err() {
        return;
    }

    for error in &substitution.lost {
        let ErrorKind::Required { name, .. } = &error.kind else { continue };
        let span = context.part(text, &error.range, place);
        let help = format!(
            "write `${{{name}}}` here, and `x-required: [\"${{{name}:?}}\"]` at the top level{}",
            raise_version_hint(EXTENSIONS_SINCE, context)
        );
        let message = format!(
            "Docker does not check that {} is set, because another variable follows it",
            backticked(name)
        );
        context
            .report(span, message)
            .note("If the variable is missing, Docker uses an empty string and prints no error.")
            .help(help);
    }
}
