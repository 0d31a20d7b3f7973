//! Turns go-yaml's syntax errors into precise locations, plain messages and advice.

use crate::plural::count;
use crate::source::{SourceId, Span};
use crate::yaml::problem::{Failure, Problem, Stage};
use crate::yaml::recover::{Cause, Fault};
use crate::yaml::{Correction, Error};

/// The longest line, in bytes, from which a help message quotes the key.
const MAX_QUOTED_LINE: usize = 40;

/// A description of a syntax error that improves on go-yaml's. Offsets are in bytes.
struct Advice {
    start: usize,
    end: usize,
    message: String,
    help: Option<String>,
    related: Option<(usize, usize, &'static str)>,
}

/// Builds the error for a fault. Prefers the cause that recovery found to go-yaml's message.
pub(super) fn explain(source: SourceId, text: &str, fault: &Fault) -> Error {
    let failure = &fault.failure;
    let advice = by_cause(text, failure, fault.cause)
        .or_else(|| by_problem(text, failure))
        .unwrap_or_else(|| plain(text, failure.at.at as usize, &failure.problem.to_string()));
    let span = |start: usize, end: usize| {
        let start = start.min(text.len());
        Span::new(source, start, end.clamp(start, text.len()))
    };
    let repair = correction(text, fault, &advice, span);
    Error {
        span: span(advice.start, advice.end),
        message: advice.message,
        repeats_value: false,
        docker: failure.docker(),
        help: advice.help,
        related: advice.related.map(|(start, end, what)| (span(start, end), what.into())),
        repair,
    }
}

/// Returns the fix to offer: the repair that recovery applied if it addresses a known cause, or the
/// missing colon for a line that recovery dropped.
fn correction(
    text: &str,
    fault: &Fault,
    advice: &Advice,
    span: impl Fn(usize, usize) -> Span,
) -> Option<Correction> {
    let is_word = |it: &str| it.bytes().all(|it| it.is_ascii_alphanumeric() || b"_-".contains(&it));
    let lacks_colon = match fault.cause {
        Cause::MissingColon { .. } => true,
        Cause::Unknown => fault.failure.problem == Problem::NoColon,
        _ => false,
    };
    if lacks_colon && text.get(advice.start..advice.end).is_some_and(is_word) {
        let edits = vec![(span(advice.end, advice.end), ":".to_owned())];
        return Some(Correction { title: "add a colon".to_owned(), edits });
    }
    let title = match fault.cause {
        Cause::Unknown | Cause::MissingColon { .. } => return None,
        Cause::Tab => "replace the tabs with spaces".to_owned(),
        Cause::OpenQuote(_) => "close the quote".to_owned(),
        Cause::OpenBracket { .. } => "close the bracket".to_owned(),
        Cause::NeedsQuotes { .. } => "put the value in quotes".to_owned(),
        Cause::Indentation { width, lines, .. } => move_lines(width, lines),
        Cause::MissingSpace { .. } => "add a space after the colon".to_owned(),
    };
    let edits = fault.edits.iter().map(|(at, with)| (span(at.start, at.end), with.clone()));
    let edits: Vec<_> = edits.collect();
    (!edits.is_empty()).then_some(Correction { title, edits })
}

/// The fallback: go-yaml's own message, located at the word that starts at `at`.
fn plain(text: &str, at: usize, problem: &str) -> Advice {
    let (start, end) = word(text, at);
    Advice { start, end, message: problem.to_owned(), help: None, related: None }
}

fn by_cause(text: &str, failure: &Failure, cause: Cause) -> Option<Advice> {
    Some(match cause {
        Cause::Unknown => return None,
        Cause::Tab => {
            let line = line(text, failure.at.at as usize);
            let content = line.0 + indentation(text, line);
            let message = "a tab is used for indentation".to_owned();
            let help = Some("use spaces; YAML does not allow tabs there".to_owned());
            Advice { start: line.0, end: content, message, help, related: None }
        }
        Cause::OpenQuote(start) => {
            let quote = char_at(text, start);
            let message = format!("a quote `{quote}` is not closed");
            let help = Some(format!("add `{quote}` at the end of the value"));
            Advice { start, end: content_end(text, start), message, help, related: None }
        }
        Cause::OpenBracket { start, end } => {
            let (open, close) = if char_at(text, start) == '{' { ('{', '}') } else { ('[', ']') };
            Advice {
                start: last_character(text, end),
                end,
                message: format!("`{close}` or a comma is missing"),
                help: Some(format!("close `{open}` with `{close}`")),
                related: Some((start, start + 1, "opened here")),
            }
        }
        Cause::NeedsQuotes { start, end } => {
            let value = text.get(start..end)?;
            let first = char_at(text, start);
            let message = match first {
                '@' | '`' | '%' => format!("a value without quotes cannot begin with `{first}`"),
                '*' | '&' => format!("a value that starts with `{first}` needs quotes"),
                _ if value.contains(": ") || value.ends_with(':') => {
                    "a value without quotes cannot contain a colon and a space".to_owned()
                }
                _ if matches!(failure.problem, Problem::OpenList | Problem::OpenMapping) => {
                    "a value in brackets needs quotes".to_owned()
                }
                _ => return None,
            };
            // The value may be a secret, so it is not repeated.
            let help = Some("put the value in quotes".to_owned());
            Advice { start, end, message, help, related: None }
        }
        Cause::Indentation { start, width, lines } => {
            let indent = indentation(text, line(text, start));
            let (start, end) = word(text, start + indent);
            let side = if indent < width { "left" } else { "right" };
            let distance = count(indent.abs_diff(width), "space");
            let message = format!("wrong indentation: the line is {distance} too far {side}");
            Advice { start, end, message, help: Some(move_lines(width, lines)), related: None }
        }
        Cause::MissingSpace { start, end } => {
            let (key, _) = text.get(start..end)?.split_once(':')?;
            let message = "a space is missing after the colon".to_owned();
            let help = Some(format!("write `{key}: VALUE`"));
            Advice { start, end, message, help, related: None }
        }
        Cause::MissingColon { start, end } => {
            let key = text.get(start..end)?;
            let message = format!("`{key}` has no colon");
            let help = Some(format!("write `{key}:`, or remove the line"));
            Advice { start, end, message, help, related: None }
        }
    })
}

/// Says how to correct the indentation of a number of `lines`, the first of which needs `width` spaces.
fn move_lines(width: usize, lines: usize) -> String {
    let first = match width {
        0 => "remove the spaces at the start of the line".to_owned(),
        _ => format!("indent the line with {}", count(width, "space")),
    };
    match lines {
        1 => first,
        2 => format!("{first}, and move the next line with it"),
        _ => format!("{first}, and move the next {} lines with it", lines - 1),
    }
}

fn by_problem(text: &str, failure: &Failure) -> Option<Advice> {
    let at = failure.at.at as usize;
    let context = failure.context.map_or(at, |it| it.at as usize);
    let (start, end, message, help) = match failure.problem {
        Problem::ControlCharacter => {
            let character = char_at(text, at);
            let message =
                format!("the file contains the control character U+{:04X}", u32::from(character));
            let help = "remove the character, or write it as an escape in double quotes";
            (at, at + character.len_utf8(), message, help.to_owned())
        }
        Problem::EndInQuotes | Problem::DocumentInQuotes => {
            return by_cause(text, failure, Cause::OpenQuote(context));
        }
        Problem::TabForIndentation | Problem::TabInText => {
            let message = "a tab is used where YAML allows only spaces".to_owned();
            (context, at, message, "indent the line with spaces".to_owned())
        }
        Problem::UnknownEscape => {
            let escape = text.get(at..)?.chars().take(2).collect::<String>();
            let help = if escape == "\\/" {
                "write `/` alone"
            } else {
                "write `\\\\` for a backslash, or use single quotes"
            };
            (at, at + escape.len(), format!("unknown escape `{escape}`"), help.to_owned())
        }
        Problem::NoAnchorName => {
            let sign = char_at(text, context);
            let (_, end) = word(text, context);
            let message = format!("the name after `{sign}` must have letters, digits, `_` and `-`");
            let help = "put the value in quotes if it is not an anchor or alias";
            (context, end, message, help.to_owned())
        }
        Problem::NoColon => {
            let end = content_end(text, context);
            let message = "a key has no colon".to_owned();
            let line = text.get(context..end)?;
            let help = match line.split_once(':') {
                Some((key, value)) if line.len() <= MAX_QUOTED_LINE && !value.is_empty() => {
                    format!("write `{key}: VALUE`, with a space after the colon")
                }
                _ => "add a colon and a value, or remove the line".to_owned(),
            };
            (context, end, message, help)
        }
        Problem::CannotStart if char_at(text, at) == '\t' => {
            return by_cause(text, failure, Cause::Tab);
        }
        Problem::CannotStart => {
            let character = char_at(text, at);
            let (start, end) = word(text, at);
            let message = format!("a value without quotes cannot start with `{character}`");
            (start, end, message, "put the value in quotes".to_owned())
        }
        Problem::NoListHere => {
            let message = "a list cannot start on this line".to_owned();
            (at, at + 1, message, "put `-` on a separate line below the key".to_owned())
        }
        Problem::NoValueHere => return Some(misplaced_colon(text, at)),
        Problem::OpenList | Problem::OpenMapping => {
            let (start, end) = word(text, at);
            let open = char_at(text, context);
            let close = if open == '{' { '}' } else { ']' };
            return Some(Advice {
                start,
                end,
                message: format!("a comma or `{close}` is missing"),
                help: Some(format!("close `{open}` with `{close}`, or put the value in quotes")),
                related: Some((context, context + 1, "opened here")),
            });
        }
        Problem::OtherVersion | Problem::UnknownDirective => {
            let start = at.min(context);
            let end = content_end(text, at.min(context));
            let message = "Docker does not support this directive".to_owned();
            (start, end, message, "remove the line; Docker reads only `%YAML 1.1`".to_owned())
        }
        Problem::NoKey | Problem::NoItem => {
            let (start, end) = word(text, at);
            let message = if char_at(text, at) == '-' {
                "a list item is in the place of a key".to_owned()
            } else {
                "the indentation does not match any line above".to_owned()
            };
            (start, end, message, "correct the indentation, or close the quote above".to_owned())
        }
        problem if failure.stage == Stage::Scanner && context < at => {
            (context, at, problem.to_string(), String::new())
        }
        _ => return None,
    };
    let help = Some(help).filter(|it| !it.is_empty());
    Some(Advice { start, end, message, help, related: None })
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
    let message = message.to_owned();
    let help = Some(help.to_owned());
    Advice { start: at, end: at + 1, message, help, related: None }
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

fn indentation(text: &str, line: (usize, usize)) -> usize {
    let line = text.get(line.0..line.1).unwrap_or_default();
    line.len() - line.trim_start_matches([' ', '\t']).len()
}

/// Returns the end of the line that contains `at`, without trailing whitespace.
fn content_end(text: &str, at: usize) -> usize {
    let (_, end) = line(text, at);
    let rest = text.get(at..end).unwrap_or_default();
    at + rest.trim_end().len()
}

/// Returns the byte range from `at` to the next whitespace.
fn word(text: &str, at: usize) -> (usize, usize) {
    let (_, end) = line(text, at);
    let rest = text.get(at..end).unwrap_or_default();
    (at, at + rest.find([' ', '\t']).unwrap_or(rest.len()))
}

fn last_character(text: &str, end: usize) -> usize {
    let before = text.get(..end).unwrap_or_default();
    end - before.chars().next_back().map_or(0, char::len_utf8)
}
