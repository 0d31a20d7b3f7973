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

fn check_variable(it: &VariableUse, text: &str, place: Place, found: &mut Findings) {
    let is_cut = it.name.len() > it.written.len();
    let rest = it.name.get(it.written.len()..).unwrap_or_default();
    if !is_cut || !(rest.starts_with('?') || rest.starts_with(":?")) {
        return;
    }
    let message = it.name_range.end..it.range.end;
    let without = text.get(message.clone()).unwrap_or_default().replace('-', " ");
    let patch = Patch::part(place, &message, &without);
    let span = found.part(text, &it.range, place);
    found
        .report(
            span,
            format!(
                "{} is not required, because Docker reads `-` in its message as a default",
                code(&it.written)
            ),
        )
        .help("write the message without `-`")
        .fix(Patch::safe(patch, "write the message without `-`"))
        .at_least(Severity::Error);
}
