//! Reports text after a variable without braces that Docker reads as a default or an error message.

use crate::edit::Patch;
use crate::rule::Findings;
use crate::rules::texts;
use crate::rules::words::code;
use crate::source::Place;
use crate::stack::Stack;
use crate::value::interpolation::VariableUse;

pub(super) fn check(stack: &Stack, found: &mut Findings) {
    texts::each_variable(stack, found, check_variable);
}

fn check_variable(it: &VariableUse, _: &str, place: Place, found: &mut Findings) {
    // If the text has spaces, it is probably an intended default or message.
    let is_command = it.argument.contains(char::is_whitespace);
    if is_command
        || it.braced
        || it.operator.is_none()
        || it.written.is_empty()
        || it.name != it.written
    {
        return;
    }
    let name = it.name_range.clone();
    let patch = Patch::part(place, &name, &format!("{{{}}}", it.written));
    let span = place.part(it.range.start, it.range.end);
    found
        .report(
            span,
            format!(
                "Docker reads the text after {} as its default or message",
                code(&format!("${}", it.written))
            ),
        )
        .help(format!("put the name in braces: {}", code(&format!("${{{}}}", it.written))))
        .fix(Patch::risky(patch, "put the name in braces"));
}
