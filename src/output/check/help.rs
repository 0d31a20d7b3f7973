//! The help of a [`Diagnostic`] that a caller of the library passes in. That type has it only as text.

use crate::rules::framework::diagnostic::Diagnostic;
use crate::rules::framework::finding::{Help, step_as_note};

/// Reads the text of a help, which has an alternative or a numbered step on each line, as JSON does.
pub(super) fn parse(diagnostic: &Diagnostic) -> Help {
    let mut lines = diagnostic.help.iter().flat_map(|it| lines(it)).peekable();
    let mut options: Vec<Help> = Vec::new();
    while let Some(line) = lines.next() {
        let mut steps = Vec::new();
        while let Some(step) =
            lines.peek().and_then(|it| it.strip_prefix(&format!("{}. ", steps.len() + 1)))
        {
            steps.push(step);
            lines.next();
        }

        let alternative = line.strip_prefix("or ").or_else(|| line.strip_prefix("or, "));
        if alternative.is_some() || !steps.is_empty() || options.is_empty() {
            options.push(option(alternative.unwrap_or(line), steps, options.is_empty()));
        } else if !diagnostic.notes.contains(&step_as_note(line)) {
            // Any other line continues the alternative above it.
            let continued = options.pop().map(|it| it.and_maybe(Some(line)));
            options.extend(continued);
        }
    }
    options.into_iter().fold(Help::default(), Help::or)
}

/// Returns the option with this `line`, which has lost its "or".
fn option(line: &str, steps: Vec<&str>, is_first: bool) -> Help {
    // `Help` moves an option without a condition to the front. To keep the order, the first option gets no condition,
    // and "if …" stays a part of its action.
    let conditional = match line.strip_prefix("if ") {
        Some(rest) if !is_first => rest.split_once(", "),
        _ => None,
    };
    let action = conditional.map_or(line, |(_, action)| action);
    let goal = if steps.is_empty() { action } else { action.trim_end_matches(':') };
    let help = Help::in_steps(goal, steps);
    conditional.into_iter().fold(help, |it, (condition, _)| it.provided(condition))
}

/// Splits a help into its lines. A line break inside a code span is part of a value from the user's files.
fn lines(help: &str) -> impl Iterator<Item = &str> {
    let mut is_in_code = false;
    help.split(move |character| {
        is_in_code ^= character == '`';
        character == '\n' && !is_in_code
    })
}
