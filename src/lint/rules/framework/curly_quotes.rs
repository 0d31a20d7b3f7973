//! Detects the quotes of a word processor around a value. They look right, but YAML treats them as content.

use std::ops::Range;

use swarm_plan_core::source::{Sources, Span};

use crate::rules::framework::finding::Finding;

const CURLY: [char; 6] = ['“', '”', '„', '‘', '’', '‚'];

/// Adds an explanation to an error that curly quotes cause, as in `image: “nginx”`. It replaces the error's own help
/// and drops its fix, because the value is probably right once the quotes are straight.
///
/// The error's span must include one of the quotes. A syntax error (`is_of_syntax`) can also start between them.
pub(crate) fn explain(error: &mut Finding, is_of_syntax: bool, sources: &Sources) {
    let source = sources.get(error.span.source);
    let line = source.line_range(source.line_of(error.span.start()));
    let covers = |at: usize| (error.span.start()..error.span.end()).contains(&at);

    let text = &source.text[line.clone()];
    let mut values = quoted_values(text).map(|it| line.start + it.start..line.start + it.end);
    let is_cause = |value: &Range<usize>| {
        covers(value.start)
            || covers(value.end - 1)
            || (is_of_syntax && value.contains(&error.span.start()))
    };
    let Some(value) = values.find(is_cause) else { return };

    let span = Span::new(error.span.source, value.start, value.end);
    if span == error.span {
        error.note("It has curly quotes, which YAML takes for a part of the text.");
    } else {
        error.related(span, "YAML takes curly quotes for a part of the text");
    }
    error.help("replace the curly quotes with straight ones: `\"`");
    error.fix = None;
}

/// Returns the ranges of the keys and values in a line that start with a curly quote, up to the next quote.
fn quoted_values(line: &str) -> impl Iterator<Item = Range<usize>> {
    let opens_value = |at: usize| {
        let before = line[..at].trim_end();
        before.is_empty() || before.ends_with([':', '-', '[', '{', ','])
    };
    line.match_indices(CURLY).filter(move |(at, _)| opens_value(*at)).filter_map(|(at, quote)| {
        let inside = at + quote.len();
        let is_quote = |it: char| CURLY.contains(&it) || "\"'".contains(it);
        let (length, closing) = line[inside..].match_indices(is_quote).next()?;
        Some(at..inside + length + closing.len())
    })
}
