//! Messages of required variables that contain `-`.

use swarm_plan_core::source::Place;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::value::interpolation::VariableUse;

use crate::models::words::code;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::Findings;
use crate::rules::shared::texts;

pub(super) fn check(stack: &Stack, found: &mut Findings) {
    texts::each_variable(stack, found, check_variable);
}

fn check_variable(variable: &VariableUse, text: &str, place: Place, found: &mut Findings) {
    let is_cut = variable.name.len() > variable.written.len();
    let rest = variable.name.get(variable.written.len()..).unwrap_or_default();
    if !is_cut || !(rest.starts_with('?') || rest.starts_with(":?")) {
        return;
    }

    let range = variable.name_range.end..variable.range.end;
    let without = text.get(range.clone()).unwrap_or_default().replace('-', " ");
    let patch = Patch::part(place, &range, &without);
    let span = found.part(text, &variable.range, place);
    found
        .report(
            span,
            format!(
                "{} is not required, because Docker reads `-` in its message as a default",
                code(&variable.written)
            ),
        )
        .help("write the message without `-`")
        .fix(Patch::safe(patch, "write the message without `-`"))
        .at_least(Severity::Error);
}
