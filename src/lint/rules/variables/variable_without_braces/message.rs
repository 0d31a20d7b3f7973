//! Messages of required variables that contain `-`.

use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::value::interpolation::{Operator, VariableUse};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::texts;

/// A longer word might be the end of a password, which masking would not recognize without its start.
const LONGEST_QUOTED_WORD: usize = 8;

pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    texts::each_variable(stack, context, check_variable);
}

/// Reports a `-` in the message of a required variable, as in `${KEY:?set the api-key}`.
///
/// Docker splits the expression at the `-`. It looks up a variable called `KEY:?set the api`, and so always uses
/// the default `key`.
fn check_variable(
    variable: &VariableUse,
    text: &str,
    place: ValueLocation,
    context: &mut RuleContext,
) {
    // `name` is what Docker looks up, and `written` is the name that the author meant.
    let has_longer_name = variable.name.len() > variable.written.len();
    let rest = variable.name.get(variable.written.len()..).unwrap_or_default();
    let has_default =
        matches!(variable.operator, Some(Operator::DefaultIfEmpty | Operator::DefaultIfUnset));
    if !has_longer_name || !has_default || !(rest.starts_with('?') || rest.starts_with(":?")) {
        return;
    }

    // If that makes an image invalid, `image-reference-invalid` reports the same mistake.
    let garbles_image = context.stack().is_some_and(|stack| {
        stack.problems.iter().any(|it| it.span == place.span && stack.is_garbled_image(it))
    });
    if garbles_image {
        return;
    }

    let range = variable.name_range.end..variable.range.end;
    let without_dashes = text.get(range.clone()).unwrap_or_default().replace('-', " ");
    let patch = Patch::part(place, &range, &without_dashes);
    let span = context.part(text, &variable.range, place);
    let name = backticked(&variable.written);
    // A long word might be the end of a password, which masking wouldn't recognize, so it isn't quoted.
    let value = if variable.argument.is_empty() {
        "an empty value".to_owned()
    } else if variable.argument.split_whitespace().any(|word| word.len() > LONGEST_QUOTED_WORD) {
        "the text after the `-`".to_owned()
    } else {
        backticked(&variable.argument)
    };
    let help = Help::from("write the message without `-`").with_caveat(
        "If this is already deployed, the fix changes the value. Check first whether stored data depends on the old one.",
    );
    context
        .report(
            span,
            format!("Docker will use {value} instead of {name}, even if the variable is set"),
        )
        .note("Docker reads the text after a `-` in the error message as a default.")
        .help(help)
        .fix(Patch::risky(patch, "write the message without `-`"))
        .at_least(Severity::Error);
}
