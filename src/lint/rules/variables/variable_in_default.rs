//! Detects a variable that is nested in the default value of another variable.
//!
//! ## Why
//!
//! Docker doesn't substitute variables inside a default. If `A` is unset, `${A:-${B}}` becomes the
//! literal text `${B}`. If `A` is set, its value is followed by a stray `}`, because Docker ends
//! the expression at the first closing brace.
//!
//! ## Example
//!
//! If `URL` isn't set, the container gets the literal text `http://${NAME}`.
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       URL: ${URL:-http://${NAME}}
//! ```
//!
//! ## Fix
//!
//! Write out the default without a variable, as shown here, unless it contains a secret. If the
//! default has to depend on `NAME`, compute `URL` in your deploy script instead.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       URL: ${URL:-http://localhost}
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/template/template.go`.

use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::value::interpolation::{Operator, VariableUse};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Grouping, Rule, RuleContext, RuleImpact};
use crate::rules::shared::texts;

pub(crate) const RULE: Rule = Rule {
    id: "variable-in-default",
    summary: "default of a variable contains another variable",
    group: Group::Variables,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Stack(check),
    grouping: Grouping::OneRemedy,
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    texts::each_variable(stack, context, check_variable);
}

/// Reports a variable in a default, as in `${A:-${B}}`, which Docker doesn't expand. `text` is the whole value.
fn check_variable(
    variable: &VariableUse,
    text: &str,
    place: ValueLocation,
    context: &mut RuleContext,
) {
    let is_default =
        matches!(variable.operator, Some(Operator::DefaultIfEmpty | Operator::DefaultIfUnset));
    let after_dollar = variable.argument.find('$').and_then(|at| variable.argument.get(at + 1..));
    let is_variable = after_dollar.is_some_and(|rest| {
        rest.starts_with(|c: char| c == '{' || c == '_' || c.is_ascii_alphabetic())
    });
    if !is_default || !is_variable || !variable.braced {
        return;
    }

    let span = context.part(text, &variable.range, place);
    let name = backticked(&variable.written);
    let finding = context
        .report(span, format!("Docker does not replace the variable in the default of {name}"));
    // Docker ends the expression at the first `}`, so the outer one is left over as text.
    if variable.argument.contains("${") {
        finding.note(format!(
            "If {name} is set, Docker adds a stray `}}` to its value, so fixing this changes \
             what is deployed."
        ));
    }
    finding.help(format!(
        "move the expression to the deploy script, and export its result as {name}; write only {} here",
        backticked(&format!("${{{}}}", variable.written))
    ));
}
