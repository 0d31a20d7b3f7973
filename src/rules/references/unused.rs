//! Objects at the top level of a stack file that no service uses.

use crate::diagnostic::Severity;
use crate::edit::Patch;
use crate::rule::Findings;
use crate::rules::words::code;
use crate::source::Spanned;
use crate::stack::Stack;
use crate::stack::field::has_unknown;
use crate::stack::model::Text;
use crate::stack::problem::Object;
use crate::value::name::is_in;

/// The name of a declared object, and whether it is external.
pub(super) type Declared<'a> = (&'a Text, bool);

/// Reports the declared objects that no service uses. Reports nothing if a reference has an unset
/// variable, and skips names that appear in a value that Docker refuses, because those may be uses.
pub(super) fn report<'a>(
    object: Object,
    declared: impl Iterator<Item = Declared<'a>>,
    used: &[&Spanned<String>],
    stack: &Stack,
    found: &mut Findings,
) {
    let word = object.word();
    if stack.services.is_empty() || has_unknown(used.iter().copied()) {
        return;
    }
    let refused = stack.problems.iter().chain(&stack.incomplete).filter(|it| it.refusal.is_some());
    let refused: Vec<&str> = refused.map(|it| found.text(it.span)).collect();
    for (name, is_external) in declared {
        let is_used = used.iter().any(|it| it.value == name.value);
        if is_used || refused.iter().any(|it| is_in(it, &name.value)) {
            continue;
        }
        let note = match object {
            _ if is_external => "Docker does not check whether it exists.",
            Object::Network | Object::Volume => "Docker does not create it.",
            Object::Secret | Object::Config => "Docker creates it anyway.",
        };
        let patch = found.site(name.span()).and_then(|it| it.remove());
        let shown = code(&name.value);
        let finding = found.report(name.place, format!("no service uses the {word} {shown}"));
        finding.note(note);
        finding.help(format!("remove {shown}, or add it to the service that needs it"));
        finding.fix(Patch::risky(patch, format!("remove the {word}")));
        if is_external {
            finding.at_most(Severity::Info);
        }
    }
}
