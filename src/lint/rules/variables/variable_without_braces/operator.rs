//! Reports text after a variable without braces that Docker reads as a default or an error message.

use rustc_hash::FxHashSet;
use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::value::interpolation::VariableUse;

use crate::behavior::message_format::backticked;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::texts;

pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    // `unescaped-dollar` reports the dollar signs in a password.
    let stray =
        stack.exposures.iter().flat_map(|it| it.stray_variables(context.whole_text(it.span)));
    let stray: FxHashSet<_> = stray.map(|it| (it.source, it.start())).collect();
    texts::each_variable(stack, context, |variable, _, place, context| {
        let span = place.part(variable.range.start, variable.range.end);
        if !stray.contains(&(span.source, span.start())) {
            check_variable(variable, place, context);
        }
    });
}

/// Reports a variable such as `$NAME-suffix`, whose suffix Docker takes for a default or a message.
fn check_variable(variable: &VariableUse, place: ValueLocation, context: &mut RuleContext) {
    // If the text has spaces, it is probably an intended default or message.
    let is_intended = variable.argument.contains(char::is_whitespace);
    let has_bare_operator = !variable.braced && variable.operator.is_some();
    // `written` is the name up to the first operator, and `name` is what Docker looks up. They differ if there are two
    // operators, as in `$KEY:?a-b`, which is not reported here.
    let has_plain_name = !variable.written.is_empty() && variable.name == variable.written;
    if is_intended || !has_bare_operator || !has_plain_name {
        return;
    }

    let name = variable.name_range.clone();
    let patch = Patch::part(place, &name, &format!("{{{}}}", variable.written));
    let span = place.part(variable.range.start, variable.range.end);
    context
        .report(
            span,
            format!(
                "Docker reads the text after {} as its default or message",
                backticked(&format!("${}", variable.written))
            ),
        )
        .help(format!(
            "put the name in braces: {}",
            backticked(&format!("${{{}}}", variable.written))
        ))
        .fix(Patch::risky(patch, "put the name in braces"));
}
