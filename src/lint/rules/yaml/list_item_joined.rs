//! Detects a list item that becomes a part of the value above it.
//!
//! ## Why
//!
//! A value without quotes continues on each line that is indented further, even if that line starts with a dash. Docker
//! accepts the result. In this example, `MODE` is set to `live - REGION=north`, and `REGION` isn't set.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       - MODE=live
//!        - REGION=north
//! ```
//!
//! ## Fix
//!
//! Align the dashes:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     environment:
//!       - MODE=live
//!       - REGION=north
//! ```
//!
//! ## Details
//!
//! If the dash belongs to the text, put the value in quotes, or write it as a block with `|` or `>`. Such values aren't
//! reported.
//!
//! ## Source
//!
//! YAML 1.2, section 7.3.3. `docker stack config` prints the joined value.

use std::collections::BTreeSet;

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::check::ViolationKind;
use swarm_plan_core::stack::{Stack, StackProblem, StackProblemDetails};
use swarm_plan_core::yaml::Value;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::joined_item::{JoinedItem, is_about_content};

pub(crate) const RULE: Rule = Rule {
    id: "list-item-joined",
    summary: "list item becomes a part of the value above it",
    group: Group::Yaml,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

/// Reports a list item that is indented too far, so that YAML joins it to the value above it.
fn check(stack: &Stack, context: &mut RuleContext) {
    // If Docker rejects the type or the content of the joined value, that error already explains the mistake.
    let rejected = stack.problems.iter().filter(|it| explains_value(it));
    let rejected: BTreeSet<Span> = rejected.map(|it| it.span).collect();
    // Aliases repeat a value.
    let mut reported = BTreeSet::new();

    // After a syntax error, the tree is a guess.
    let files = stack.files.iter().filter(|it| it.document.errors.is_empty());
    let mut pending: Vec<_> = files.map(|it| &it.document.root).collect();
    while let Some(node) = pending.pop() {
        match &node.value {
            Value::List(items) => pending.extend(items),
            Value::Map(map) => {
                // Docker ignores extension fields. What a service takes from one is in that service's tree too.
                let entries = map.entries.iter().filter(|it| !it.key.text.starts_with("x-"));
                pending.extend(entries.map(|it| &it.node));
            }
            _ => {
                let Some(joined) = JoinedItem::of(node, context) else { continue };
                let span = node.span();
                // The value has such an error if the first one from its start onwards lies inside it.
                let start = Span::new(span.source, span.start(), span.start());
                let has_error = rejected.range(start..).next().is_some_and(|it| span.contains(*it));
                if !has_error && reported.insert(span) {
                    context
                        .report_known_part(joined.span, joined.message)
                        .help(joined.help)
                        .fix(joined.fix);
                }
            }
        }
    }
}

/// Whether the error about a problem names the slip in its value, so that a warning would only repeat it.
fn explains_value(problem: &StackProblem) -> bool {
    let has_wrong_type = matches!(&problem.fact, StackProblemDetails::Shape(violation)
        if matches!(violation.kind, ViolationKind::WrongType { .. }));
    has_wrong_type || is_about_content(problem)
}
