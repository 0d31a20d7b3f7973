//! Turns go-yaml's syntax errors into precise locations, plain messages and advice.

use std::ops::Range;

use crate::plural::format_count;
use crate::source::{SourceId, Span};
use crate::yaml::problem::{GoYamlError, GoYamlProblem, GoYamlStage};
use crate::yaml::recover::{RecoveredError, Slip, SlipKind, StrayText, SyntaxErrorCause};
use crate::yaml::slip_advice;
use crate::yaml::{Correction, Error, TypingSlip};

/// The longest line, in bytes, from which a help message quotes the key.
const MAX_QUOTED_LINE: usize = 40;

/// A description of a syntax error that improves on go-yaml's. Offsets are in bytes.
struct Advice {
    start: usize,
    end: usize,
    message: String,
    help: Option<String>,
    /// The offset of the bracket that is not closed.
    open_bracket: Option<usize>,
}

impl Advice {
    fn new(range: Range<usize>, message: impl Into<String>) -> Self {
        let Range { start, end } = range;
        Self { start, end, message: message.into(), help: None, open_bracket: None }
    }

    fn help(self, help: impl Into<String>) -> Self {
        Self { help: Some(help.into()), ..self }
    }

    fn opened_at(self, bracket: usize) -> Self {
        Self { open_bracket: Some(bracket), ..self }
    }
}

/// Turns a YAML syntax error into the error that users see, with help and a fix if there is one.
///
/// Error recovery tries edits on a copy of `text`, and one that works may suggest a cause, such as an unclosed quote. A
/// message about that cause is preferred, then our wording of go-yaml's problem, and then go-yaml's own.
pub(super) fn explain(source: SourceId, text: &str, fault: &RecoveredError) -> Error {
    let failure = &fault.failure;
    let advice = by_cause(text, failure, fault.cause)
        .or_else(|| by_problem(text, failure))
        .unwrap_or_else(|| plain(text, failure.at.at as usize, &failure.problem.to_string()));

    let span = |start: usize, end: usize| {
        let start = start.min(text.len());
        Span::new(source, start, end.clamp(start, text.len()))
    };
    let repair = correction(source, text, fault, &advice, span);
    Error {
        span: span(advice.start, advice.end),
        message: advice.message,
        repeats_value: false,
        docker: failure.docker(),
        help: advice.help,
        related: advice.open_bracket.map(|at| (span(at, at + 1), "opened here".into())),
        repair,
        // The line might belong to the `|` or `>` block above it.
        may_be_text: matches!(fault.cause, SyntaxErrorCause::StrayText(_)),
    }
}

/// Returns the automatic fix to offer for a syntax error, if there is one. `advice` has the range that is underlined,
/// and `span` turns byte offsets into a span.
///
/// Recovery has edited a copy of the text to get past the error. If that repair had a known cause, such as a tab, its
/// edits are offered. A repair of unknown cause may simply have dropped text, so it is not. A missing colon is handled
/// first and separately, because it can be added even if recovery dropped the line.
fn correction(
    source: SourceId,
    text: &str,
    fault: &RecoveredError,
    advice: &Advice,
    span: impl Fn(usize, usize) -> Span,
) -> Option<Correction> {
    let is_word =
        |text: &str| text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-".contains(&byte));
    let lacks_colon = match fault.cause {
        // There are no edits if recovery blanked the word. If it added the colon, that edit is offered below.
        SyntaxErrorCause::Slip(Slip { kind: SlipKind::NoColonAtEnd, .. }) => fault.edits.is_empty(),
        // No repair has confirmed a cause, but go-yaml itself misses a colon.
        SyntaxErrorCause::Unknown => fault.failure.problem == GoYamlProblem::NoColon,
        _ => false,
    };
    // Only a single word, such as `ports`, is clearly a key that lacks its colon.
    if lacks_colon && text.get(advice.start..advice.end).is_some_and(is_word) {
        let edits = vec![(span(advice.end, advice.end), ":".to_owned())];
        return Some(Correction { title: "add a colon".to_owned(), edits });
    }

    let title = match fault.cause {
        SyntaxErrorCause::Unknown
        | SyntaxErrorCause::StrayText(StrayText { is_certain: false, .. }) => return None,
        SyntaxErrorCause::Slip(slip) => {
            return TypingSlip::new(source, text, slip, &fault.edits).repair;
        }
        SyntaxErrorCause::Tab => "replace the tabs with spaces".to_owned(),
        SyntaxErrorCause::OpenQuote(_) => "close the quote".to_owned(),
        SyntaxErrorCause::OpenBracket { .. } => "close the bracket".to_owned(),
        SyntaxErrorCause::NeedsQuotes { .. } => "put the value in quotes".to_owned(),
        SyntaxErrorCause::StrayText(StrayText { width, lines, .. })
        | SyntaxErrorCause::Indentation { width, lines, .. } => move_lines(width, lines),
    };

    // Without recorded edits, there is nothing to offer, even if the cause is known.
    let edits = fault.edits.iter().map(|(at, with)| (span(at.start, at.end), with.clone()));
    let edits: Vec<_> = edits.collect();
    (!edits.is_empty()).then_some(Correction { title, edits })
}

/// The fallback: go-yaml's own message, located at the word that starts at `at`.
fn plain(text: &str, at: usize, problem: &str) -> Advice {
    Advice::new(word(text, at), problem)
}

/// Describes a syntax error by the `cause` that a successful repair has confirmed, such as a missing space in
/// `image:nginx`. This is more precise than go-yaml's `failure`, which can point at a later line. Returns
/// `None` if the cause is unknown.
fn by_cause(text: &str, failure: &GoYamlError, cause: SyntaxErrorCause) -> Option<Advice> {
    Some(match cause {
        SyntaxErrorCause::Unknown => return None,
        SyntaxErrorCause::Tab => tab_in_indentation(text, failure.at.at as usize),
        SyntaxErrorCause::OpenQuote(start) => open_quote(text, start),
        SyntaxErrorCause::OpenBracket { start, end } => {
            let (open, close) = if char_at(text, start) == '{' { ('{', '}') } else { ('[', ']') };
            Advice::new(last_character(text, end)..end, format!("`{close}` or a comma is missing"))
                .help(format!("close `{open}` with `{close}`"))
                .opened_at(start)
        }
        SyntaxErrorCause::NeedsQuotes { start, end } => {
            needs_quotes(text, start..end, failure.problem)?
        }
        SyntaxErrorCause::Indentation { start, width, lines } => {
            let indent = indentation(text, start).len();
            let side = if indent < width { "left" } else { "right" };
            let distance = format_count(indent.abs_diff(width), "space");
            let message = format!("wrong indentation: the line is {distance} too far {side}");
            Advice::new(word(text, start + indent), message).help(move_lines(width, lines))
        }
        SyntaxErrorCause::Slip(slip) => {
            let worded = TypingSlip::new(SourceId::default(), text, slip, &[]);
            Advice::new(worded.span.range(), worded.message).help(worded.help)
        }
        SyntaxErrorCause::StrayText(stray) => stray_text(text, stray),
    })
}

/// Describes a line that might belong to the `|` or `>` block above it.
fn stray_text(text: &str, stray: StrayText) -> Advice {
    let indent = move_lines(stray.width, stray.lines);
    let help = match stray.alternative {
        _ if stray.is_certain => indent,
        Some(slip) => format!("if it does, {indent}; otherwise {}", slip_advice::remedy(slip)),
        None => format!("if it does, {indent}; otherwise align it with its keys or items"),
    };
    let message = "the line might belong to the block of text above, but is indented too little";
    Advice::new(word(text, stray.start), message).help(help)
}

fn tab_in_indentation(text: &str, at: usize) -> Advice {
    Advice::new(indentation(text, at), "a tab is used for indentation")
        .help("use spaces; YAML does not allow tabs there")
}

fn open_quote(text: &str, start: usize) -> Advice {
    let quote = char_at(text, start);
    Advice::new(start..content_end(text, start), format!("a quote `{quote}` is not closed"))
        .help(format!("add `{quote}` at the end of the value"))
}

/// Says why the value in a byte range needs quotes, if the reason is known.
fn needs_quotes(text: &str, range: Range<usize>, problem: GoYamlProblem) -> Option<Advice> {
    let value = text.get(range.clone())?;
    let first = char_at(text, range.start);
    let message = match first {
        '@' | '`' | '%' => format!("a value without quotes cannot begin with `{first}`"),
        '*' | '&' => format!("a value that starts with `{first}` needs quotes"),
        _ if value.contains(": ") || value.ends_with(':') => {
            "a value without quotes cannot contain a colon and a space".to_owned()
        }
        _ if matches!(problem, GoYamlProblem::OpenList | GoYamlProblem::OpenMapping) => {
            "a value in brackets needs quotes".to_owned()
        }
        _ => return None,
    };

    // The value may be a secret, so it is not repeated.
    Some(Advice::new(range, message).help("put the value in quotes"))
}

/// Says how to correct the indentation of a number of `lines`, the first of which needs `width` spaces.
fn move_lines(width: usize, lines: usize) -> String {
    let first = match width {
        0 => "remove the spaces at the start of the line".to_owned(),
        _ => format!("indent the line with {}", format_count(width, "space")),
    };
    match lines {
        1 => first,
        2 => format!("{first}, and move the next line with it"),
        _ => format!("{first}, and move the next {} lines with it", lines - 1),
    }
}

/// Describes a syntax error for which no repair has confirmed a cause, from the kind and position of go-yaml's
/// error alone.
///
/// The messages of go-yaml, Docker's parser, say little about what to change, so this gives a clearer one, a range
/// to underline, and often a help. Returns `None` if it has nothing better to offer.
fn by_problem(text: &str, failure: &GoYamlError) -> Option<Advice> {
    // `at` is where go-yaml gave up. `context` is the start of what it was reading, such as an opening quote.
    let at = failure.at.at as usize;
    let context = failure.context.map_or(at, |it| it.at as usize);

    Some(match failure.problem {
        GoYamlProblem::ControlCharacter => control_character(text, at),
        GoYamlProblem::EndInQuotes | GoYamlProblem::DocumentInQuotes => open_quote(text, context),
        GoYamlProblem::TabForIndentation | GoYamlProblem::TabInText => {
            Advice::new(context..at, "a tab is used where YAML allows only spaces")
                .help("indent the line with spaces")
        }
        GoYamlProblem::UnknownEscape => unknown_escape(text, at)?,
        GoYamlProblem::NoAnchorName => invalid_anchor_name(text, context),
        GoYamlProblem::NoColon => missing_colon(text, context)?,
        GoYamlProblem::CannotStart => invalid_start(text, at),
        GoYamlProblem::NoListHere => Advice::new(at..at + 1, "a list cannot start on this line")
            .help("put `-` on a separate line below the key"),
        GoYamlProblem::NoValueHere => misplaced_colon(text, at),
        GoYamlProblem::OpenList | GoYamlProblem::OpenMapping => missing_comma(text, at, context),
        GoYamlProblem::OtherVersion | GoYamlProblem::UnknownDirective => {
            unsupported_directive(text, at.min(context))
        }
        GoYamlProblem::NoKey | GoYamlProblem::NoItem => misplaced_line(text, at),
        // Keep go-yaml's message, but underline the token as far as it was read.
        problem if failure.stage == GoYamlStage::Scanner && context < at => {
            Advice::new(context..at, problem.to_string())
        }
        _ => return None,
    })
}

fn control_character(text: &str, at: usize) -> Advice {
    let character = char_at(text, at);
    let message = format!("the file contains the control character U+{:04X}", u32::from(character));
    Advice::new(at..at + character.len_utf8(), message)
        .help("remove the character, or write it as an escape in double quotes")
}

fn unknown_escape(text: &str, at: usize) -> Option<Advice> {
    let escape = text.get(at..)?.chars().take(2).collect::<String>();
    let help = if escape == "\\/" {
        "write `/` alone"
    } else {
        "write `\\\\` for a backslash, or use single quotes"
    };
    Some(Advice::new(at..at + escape.len(), format!("unknown escape `{escape}`")).help(help))
}

fn invalid_anchor_name(text: &str, start: usize) -> Advice {
    let sign = char_at(text, start);
    let message = format!("the name after `{sign}` must have letters, digits, `_` and `-`");
    Advice::new(word(text, start), message)
        .help("put the value in quotes if it is not an anchor or alias")
}

fn missing_colon(text: &str, start: usize) -> Option<Advice> {
    let end = content_end(text, start);
    let line = text.get(start..end)?;
    let help = match line.split_once(':') {
        Some((key, value)) if line.len() <= MAX_QUOTED_LINE && !value.is_empty() => {
            format!("write `{key}: VALUE`, with a space after the colon")
        }
        _ => "add a colon and a value, or remove the line".to_owned(),
    };
    Some(Advice::new(start..end, "a key has no colon").help(help))
}

fn invalid_start(text: &str, at: usize) -> Advice {
    let character = char_at(text, at);
    if character == '\t' {
        return tab_in_indentation(text, at);
    }

    let message = format!("a value without quotes cannot start with `{character}`");
    Advice::new(word(text, at), message).help("put the value in quotes")
}

/// Explains an error inside the brackets that open at the offset `bracket`.
fn missing_comma(text: &str, at: usize, bracket: usize) -> Advice {
    let open = char_at(text, bracket);
    let close = if open == '{' { '}' } else { ']' };
    Advice::new(word(text, at), format!("a comma or `{close}` is missing"))
        .help(format!("close `{open}` with `{close}`, or put the value in quotes"))
        .opened_at(bracket)
}

fn unsupported_directive(text: &str, start: usize) -> Advice {
    Advice::new(start..content_end(text, start), "Docker does not support this directive")
        .help("remove the line; Docker reads only `%YAML 1.1`")
}

fn misplaced_line(text: &str, at: usize) -> Advice {
    let message = if char_at(text, at) == '-' {
        "a list item is in the place of a key"
    } else {
        "the indentation does not match any line above"
    };
    Advice::new(word(text, at), message).help("correct the indentation, or close the quote above")
}

/// Explains a colon inside a value. If it is the first on its line, the value began on a line above.
fn misplaced_colon(text: &str, at: usize) -> Advice {
    let (start, _) = line(text, at);
    let (message, help) = if text.get(start..at).is_some_and(|it| it.contains(": ")) {
        (
            "a value without quotes cannot contain another colon and a space",
            "put the value in quotes",
        )
    } else {
        (
            "the indentation makes this line a part of the value above, which cannot contain a colon",
            "align the line with the key above, or put the whole value in quotes",
        )
    };
    Advice::new(at..at + 1, message).help(help)
}

fn char_at(text: &str, at: usize) -> char {
    text.get(at..).and_then(|it| it.chars().next()).unwrap_or(' ')
}

/// Returns the byte range of the line that contains `at`, without its line break.
fn line(text: &str, at: usize) -> (usize, usize) {
    let at = at.min(text.len());
    let before = text.get(..at).and_then(|it| it.rfind(['\n', '\r']));
    let after = text.get(at..).and_then(|it| it.find(['\n', '\r']));
    (before.map_or(0, |it| it + 1), after.map_or(text.len(), |it| at + it))
}

/// Returns the byte range of the indentation of the line that contains `at`.
fn indentation(text: &str, at: usize) -> Range<usize> {
    let (start, end) = line(text, at);
    let line = text.get(start..end).unwrap_or_default();
    start..start + line.len() - line.trim_start_matches([' ', '\t']).len()
}

/// Returns the end of the line that contains `at`, without trailing whitespace.
fn content_end(text: &str, at: usize) -> usize {
    let (_, end) = line(text, at);
    let rest = text.get(at..end).unwrap_or_default();
    at + rest.trim_end().len()
}

/// Returns the byte range from `at` to the next whitespace.
fn word(text: &str, at: usize) -> Range<usize> {
    let (_, end) = line(text, at);
    let rest = text.get(at..end).unwrap_or_default();
    at..at + rest.find([' ', '\t']).unwrap_or(rest.len())
}

fn last_character(text: &str, end: usize) -> usize {
    let before = text.get(..end).unwrap_or_default();
    end - before.chars().next_back().map_or(0, char::len_utf8)
}
