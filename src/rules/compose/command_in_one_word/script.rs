//! Scripts of which a shell runs only the first word.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::Field;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::shell::is_shell;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Findings;
use crate::rules::texts;
use crate::rules::words::code;

pub(super) fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let words: Vec<_> = service.entrypoint.iter().chain(&service.command).flatten().collect();
    let script = words.windows(2).position(|it| is_shell(&it[0].value) && takes_script(it[1]));
    let Some([script, _, ..]) = script.and_then(|at| words.get(at + 2..)) else { return };
    // A script that has several words or uses `$` is probably complete, and the rest are its
    // arguments.
    let text = script.value.as_str();
    if text.contains(char::is_whitespace) || text.contains('$') || Field::of(*script).is_unknown() {
        return;
    }
    found
        .report(
            texts::word(script, found),
            format!("the shell runs only {}, without the rest of the command", code(text)),
        )
        .help("write the whole script as one list item")
        .at_least(Severity::Error);
}

/// Returns whether a word is the `-c` option, possibly combined with others as in `-ec`.
fn takes_script(word: &Text) -> bool {
    let letters = word.value.strip_prefix('-').and_then(|it| it.strip_suffix('c'));
    letters.is_some_and(|it| it.chars().all(|c| c.is_ascii_alphabetic()))
}
