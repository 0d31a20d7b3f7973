//! The individual repairs. Each has edits and the cause that it confirms if it succeeds.

use std::ops::Range;

use super::SyntaxErrorCause;
use super::lines::RecoveryLine;
use super::patch::RepairEdit;
use super::slips::{Slip, SlipKind};
use crate::yaml::cursor::is_blank;

/// A possible repair, with its edits sorted by position and the cause that it confirms.
#[derive(Clone, Debug)]
pub(super) struct RepairCandidate {
    pub(super) edits: Vec<RepairEdit>,
    pub(super) cause: SyntaxErrorCause,
}

impl RepairCandidate {
    pub(super) fn plain(edits: Vec<RepairEdit>) -> Self {
        Self { edits, cause: SyntaxErrorCause::Unknown }
    }

    pub(super) fn blank_line(line: &RecoveryLine, cause: SyntaxErrorCause) -> Self {
        Self { edits: vec![RepairEdit::blank(line.content(), line.end)], cause }
    }

    fn quoted(start: usize, end: usize) -> Self {
        let edits = vec![RepairEdit::insert(start, "'"), RepairEdit::insert(end, "'")];
        Self { edits, cause: SyntaxErrorCause::NeedsQuotes { start, end } }
    }

    pub(super) fn changes(&self, text: &str) -> bool {
        self.edits.iter().any(|it| text.get(it.start..it.end) != Some(&it.with))
    }
}

pub(super) fn blank_control_characters(text: &str, from: usize) -> Vec<RepairEdit> {
    text.get(from..)
        .unwrap_or_default()
        .char_indices()
        .filter(|(_, character)| {
            !matches!(character, '\t' | '\n' | '\r' | '\u{85}')
                && (character.is_control() || matches!(character, '\u{FFFE}' | '\u{FFFF}'))
        })
        .map(|(at, it)| RepairEdit::blank(from + at, from + at + it.len_utf8()))
        .collect()
}

/// Replaces the tabs in the indentation of every line, starting with the line that contains `from`.
pub(super) fn replace_tabs(text: &str, from: usize, width: usize) -> RepairCandidate {
    let edits = std::iter::successors(Some(RecoveryLine::at(text, from)), RecoveryLine::next)
        .filter_map(|line| {
            let indentation = text.get(line.start..line.content())?;
            let spaces = indentation.replace('\t', &" ".repeat(width));
            indentation
                .contains('\t')
                .then(|| RepairEdit::replace(line.start, line.content(), &spaces))
        })
        .collect();
    RepairCandidate { edits, cause: SyntaxErrorCause::Tab }
}

/// The quote and the brackets that a line opens and does not close. Earlier lines are ignored.
struct Unclosed {
    /// The quote, and its offset in the input.
    quote: Option<(char, usize)>,
    /// The closing brackets that are needed, innermost first.
    brackets: String,
    /// The offset of the innermost open bracket.
    last_bracket: Option<usize>,
    /// The offset after the last character of the line that is not in a comment.
    end: usize,
}

impl Unclosed {
    /// Finds the quote and the brackets that `line` leaves open, as in `command: ["a", "b`, so that a repair can close
    /// them. Earlier lines are ignored.
    fn on(line: &RecoveryLine) -> Self {
        let mut open = Vec::new();
        let mut quote = None;
        let mut before = b' ';
        let mut text = line.text();
        for (at, byte) in line.text().bytes().enumerate() {
            match (quote, byte) {
                // A backslash escapes the closing quote only in double quotes.
                (Some((sign, _)), _) if sign == byte && !(sign == b'"' && before == b'\\') => {
                    quote = None;
                }
                // The apostrophe in `it's` opens no quote.
                (None, b'"' | b'\'') if !before.is_ascii_alphanumeric() => quote = Some((byte, at)),
                (None, b'[') => open.push((']', at)),
                (None, b'{') => open.push(('}', at)),
                (None, b']' | b'}') => {
                    open.pop();
                }
                // The rest of the line is a comment.
                (None, b'#') if is_blank(before) => {
                    text = &text[..at];
                    break;
                }
                _ => {}
            }
            before = byte;
        }

        Self {
            quote: quote.map(|(sign, at)| (char::from(sign), line.start + at)),
            brackets: open.iter().rev().map(|(closer, _)| closer).collect(),
            last_bracket: open.last().map(|(_, at)| line.start + at),
            end: line.start + text.trim_end().len(),
        }
    }

    /// Returns the edit that closes the quote and the brackets that a line leaves open, as in `command: ["a", "b`.
    /// Returns `None` if nothing is open.
    fn closing_edit(&self, text: &str) -> Option<RepairEdit> {
        let Some((quote, start)) = self.quote else {
            return (!self.brackets.is_empty())
                .then(|| RepairEdit::insert(self.end, &self.brackets));
        };
        // The open quote has taken in any comment of the line, so close it before that.
        let rest = text.get(start..self.end)?;
        let comment =
            rest.match_indices('#').map(|(at, _)| at).find(|at| rest[..*at].ends_with([' ', '\t']));
        let value = rest[..comment.unwrap_or(rest.len())].trim_end();

        // In `["a", "b]`, only the quote is missing.
        let (end, closers) = match value.strip_suffix(&self.brackets) {
            Some(inside) => (start + inside.trim_end().len(), quote.to_string()),
            None => (start + value.len(), format!("{quote}{}", self.brackets)),
        };
        // The `#` of `"Issue #5` can start a comment or be part of the value. Drop it with the rest of the line. That
        // lets parsing continue, but isn't offered as a fix, because it loses text.
        if comment.is_some_and(|at| rest[at + 1..].starts_with(char::is_alphanumeric)) {
            return Some(RepairEdit::replace(end, self.end, &format!("{quote}{}", self.brackets)));
        }
        Some(RepairEdit::insert(end, &closers))
    }
}

/// Returns the offset of the last bracket that a line opens and does not close.
pub(super) fn unclosed_bracket(line: &RecoveryLine) -> Option<usize> {
    Unclosed::on(line).last_bracket
}

/// Closes a quote on the line that it begins on, before any comment.
pub(super) fn close_quote(text: &str, start: usize) -> Option<RepairCandidate> {
    let edit = Unclosed::on(&RecoveryLine::at(text, start)).closing_edit(text)?;
    Some(RepairCandidate { edits: vec![edit], cause: SyntaxErrorCause::OpenQuote(start) })
}

/// Proposes repairs for the unclosed bracket at the byte `start`. One closes it at the end of its own line,
/// as for `command: [a, b`. The other is for a collection of several lines, and closes it on the line above
/// `failing_line`.
pub(super) fn close_bracket(
    text: &str,
    start: usize,
    failing_line: &RecoveryLine,
) -> Vec<RepairCandidate> {
    let line = RecoveryLine::at(text, start);
    let repair = |edit: RepairEdit| RepairCandidate {
        cause: SyntaxErrorCause::OpenBracket { start, end: edit.start },
        edits: vec![edit],
    };
    let mut repairs = Vec::from_iter(Unclosed::on(&line).closing_edit(text).map(repair));

    let closer = match text.as_bytes().get(start) {
        Some(b'[') => "]",
        Some(b'{') => "}",
        _ => return repairs,
    };
    if let Some(above) = failing_line.above().next().filter(|it| it.start > line.start) {
        repairs.push(repair(RepairEdit::insert(Unclosed::on(&above).end, closer)));
    }
    repairs
}

/// Proposes quotes for the item in brackets that has an unparsable character at `at`. An example is
/// `[node.hostname == ${NODE}]`, where YAML takes the `{` for the start of a mapping.
///
/// The later items of the line get quotes too if they have such a variable, because they would fail in the same way.
pub(super) fn quote_items(text: &str, at: usize) -> Option<RepairCandidate> {
    let line = RecoveryLine::at(text, at);
    let before = text.get(line.content()..at)?;
    // The item starts after the nearest comma, opening bracket or key before the character.
    let after_sign = before.rfind([',', '[', '{']).map(|it| it + 1);
    let after_key = before.rfind(": ").map(|it| it + 2);
    let start = line.content() + after_sign.max(after_key).unwrap_or(0);

    let mut items = items_from(text, start..line.end);
    let first = items.next().filter(|it| it.contains(&at))?;
    let mut edits = Vec::from(quotes_around(text, &first)?);
    let with_variables = items.filter(|it| text[it.clone()].contains("${"));
    edits.extend(with_variables.filter_map(|it| quotes_around(text, &it)).flatten());

    let cause = SyntaxErrorCause::NeedsQuotes { start: first.start, end: first.end };
    Some(RepairCandidate { edits, cause })
}

/// Returns the items in some bytes of a line, up to a closing bracket or a comment.
fn items_from(text: &str, bytes: Range<usize>) -> impl Iterator<Item = Range<usize>> {
    let mut next = Some(bytes.start);
    std::iter::from_fn(move || {
        let rest = text.get(next?..bytes.end)?.trim_start();
        let start = bytes.end - rest.len();
        let (item, after) = rest.split_at(item_length(rest));
        next = after.starts_with(',').then_some(start + item.len() + 1);
        Some(start..start + item.trim_end().len())
    })
}

/// Returns the length of the item at the start of `text`, which is the rest of a collection in brackets. It ends at a
/// comma, a closing bracket or a comment, unless that is in its quotes or in a variable such as `${A:-x,y}`.
fn item_length(text: &str) -> usize {
    let quote = text.chars().next().filter(|it| matches!(it, '"' | '\''));
    // The length of a quoted start includes both quotes.
    let quoted_length = quote.and_then(|it| text[1..].find(it)).map_or(0, |it| it + 2);

    let mut depth = 0_usize;
    for (at, byte) in text.bytes().enumerate().skip(quoted_length) {
        match byte {
            b'{' => depth += 1,
            b'}' if depth > 0 => depth -= 1,
            b',' | b']' | b'}' if depth == 0 => return at,
            b'#' if depth == 0 && text[..at].ends_with(' ') => return at,
            _ => {}
        }
    }
    text.len()
}

/// Returns the edits that quote an item in brackets, unless it has quotes or a key, or would need escapes.
fn quotes_around(text: &str, range: &Range<usize>) -> Option<[RepairEdit; 2]> {
    let item = text.get(range.clone())?;
    // Without a variable, a quote or a colon at the end shows that a comma or the closing bracket is missing.
    let is_other_slip = !item.contains("${") && (item.contains(['"', '\'']) || item.ends_with(':'));
    if is_other_slip || item.starts_with(['"', '\'', '{', '[']) || item.contains(": ") {
        return None;
    }

    let quote = if item.contains('\'') { "\"" } else { "'" };
    let needs_escapes = item.contains('\'') && item.contains(['"', '\\']);
    (!needs_escapes).then(|| [range.start, range.end].map(|it| RepairEdit::insert(it, quote)))
}

/// Quotes the value on a line.
pub(super) fn quote_value(line: &RecoveryLine) -> Option<RepairCandidate> {
    let text = line.text();
    let key = text.find(": ").map(|it| it + 2);
    let dash = text.trim_start().starts_with("- ").then(|| line.indent() + 2);
    let start = key.or(dash)?;
    let value = text.get(start..)?;
    let start = line.start + start + (value.len() - value.trim_start().len());
    let value = value.split(" #").next()?.trim();
    let quotable =
        !value.is_empty() && !value.contains('\'') && !value.starts_with(['"', '[', '{']);
    quotable.then(|| RepairCandidate::quoted(start, start + value.len()))
}

/// Proposes a repair for a line with a single word, such as `ports`, that is probably a key without its colon. If lines
/// are nested under it, the repair adds the colon. If none are, but the word stands where a key belongs, the repair
/// blanks it so that parsing can continue.
pub(super) fn add_colon(line: &RecoveryLine) -> Option<RepairCandidate> {
    let word = line.text().trim();
    let start = line.content();
    let end = line.content_end();
    let edit = match line.below().next() {
        // The word ends the file. Without indentation, it can't be the value of a key above it.
        None if line.indent() == 0 => RepairEdit::blank(start, end),
        Some(below) if below.indent() > line.indent() => RepairEdit::insert(end, ":"),
        // Assume that an aligned line with a colon is a key, so that the word stands among keys.
        Some(below) if below.indent() == line.indent() && below.text().contains(':') => {
            RepairEdit::blank(start, end)
        }
        _ => return None,
    };

    let kind = SlipKind::NoColonAtEnd;
    let cause = SyntaxErrorCause::Slip(Slip { kind, alternative: None, start, end, lines: 1 });
    (!word.is_empty() && is_word(word)).then(|| RepairCandidate { edits: vec![edit], cause })
}

fn is_word(text: &str) -> bool {
    text.bytes().all(|it| it.is_ascii_alphanumeric() || b"_-.".contains(&it))
}

/// Replaces the word that starts at `at` with spaces.
pub(super) fn blank_word(text: &str, at: usize) -> RepairCandidate {
    let at = at.min(text.len());
    let rest = text.get(at..).unwrap_or_default();
    let width = rest.find([' ', '\t', '\n', '\r', ',', ']', '}']).unwrap_or(rest.len());
    RepairCandidate::plain(vec![RepairEdit::blank(at, at + width)])
}

pub(super) fn blank_lines<'t>(lines: impl Iterator<Item = RecoveryLine<'t>>) -> RepairCandidate {
    RepairCandidate::plain(lines.map(|it| RepairEdit::blank(it.content(), it.end)).collect())
}
