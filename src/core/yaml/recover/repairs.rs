//! The individual repairs. Each has edits and the cause that it confirms if it succeeds.

use super::SyntaxErrorCause;
use super::lines::RecoveryLine;
use super::patch::RepairEdit;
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

/// Returns the quote and brackets needed to close those opened on `line`. Earlier lines are
/// ignored.
fn missing_at_end(line: &RecoveryLine) -> String {
    let mut open = Vec::new();
    let mut quote = None;
    let mut before = b' ';
    for byte in line.text().bytes() {
        match (quote, byte) {
            (Some(it), _) if it == byte && !(it == b'"' && before == b'\\') => quote = None,
            (None, b'"' | b'\'') if !before.is_ascii_alphanumeric() => quote = Some(byte),
            (None, b'[') => open.push(']'),
            (None, b'{') => open.push('}'),
            (None, b']' | b'}') => {
                open.pop();
            }
            (None, b'#') if is_blank(before) => break,
            _ => {}
        }
        before = byte;
    }

    let quote = quote.map(char::from).into_iter();
    quote.chain(open.into_iter().rev()).collect()
}

/// Closes a quote at the end of the line it begins on.
pub(super) fn close_quote(text: &str, start: usize) -> Vec<RepairCandidate> {
    let line = RecoveryLine::at(text, start);
    let missing = missing_at_end(&line);
    if missing.is_empty() {
        return Vec::new();
    }
    let edits = vec![RepairEdit::insert(line.content_end(), &missing)];
    vec![RepairCandidate { edits, cause: SyntaxErrorCause::OpenQuote(start) }]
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
    let missing_closers = missing_at_end(&line);
    let mut repairs = Vec::new();
    let mut close = |end: usize, with: &str| {
        let edits = vec![RepairEdit::insert(end, with)];
        repairs
            .push(RepairCandidate { edits, cause: SyntaxErrorCause::OpenBracket { start, end } });
    };

    if !missing_closers.is_empty() {
        close(line.content_end(), &missing_closers);
    }

    let closer = match text.as_bytes().get(start) {
        Some(b'[') => "]",
        Some(b'{') => "}",
        _ => return repairs,
    };
    if let Some(above) = failing_line.above().next().filter(|it| it.start > line.start) {
        close(above.content_end(), closer);
    }
    repairs
}

/// Quotes an unparsable item inside brackets, such as `${A:-b}`.
pub(super) fn quote_item(text: &str, at: usize) -> Option<RepairCandidate> {
    let line = RecoveryLine::at(text, at);
    let before = text.get(line.start..at)?;
    let begin = before.rfind([',', '[', ' ']).map_or(0, |it| it + 1).max(line.indent());
    let start = line.start + begin;
    let rest = text.get(at..line.end)?;
    let end = at + rest.find([',', ']', ' ']).unwrap_or(rest.len());
    let item = text.get(start..end)?;

    // A brace that closes the enclosing mapping is not part of the item.
    let more = item.matches('}').count().saturating_sub(item.matches('{').count());
    let end = end - if item.ends_with('}') { more.min(1) } else { 0 };
    let item = text.get(start..end)?;
    let simple = item.starts_with("${") || !item.is_empty() && !item.contains(['\'', '"', ':']);
    simple.then(|| RepairCandidate::quoted(start, end))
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

/// Adds the missing space after a key's colon.
pub(super) fn add_space(line: &RecoveryLine) -> Option<RepairCandidate> {
    let text = line.text().trim_start();
    let text = text.strip_prefix("- ").unwrap_or(text);
    let width = text.find(':')?;
    let key = text.get(..width)?;
    let value = text.get(width + 1..)?;
    let fits = !key.is_empty() && is_word(key) && !value.starts_with([' ', '/', ':']);
    let at = line.end - value.len();
    let cause = SyntaxErrorCause::MissingSpace { start: at - width - 1, end: line.content_end() };
    (fits && !value.is_empty())
        .then(|| RepairCandidate { edits: vec![RepairEdit::insert(at, " ")], cause })
}

/// Adds a colon to a lone word that has nested lines. If a sibling key follows instead, drops the
/// word.
pub(super) fn add_colon(line: &RecoveryLine) -> Option<RepairCandidate> {
    let word = line.text().trim();
    let start = line.content();
    let end = line.content_end();
    let edit = match line.below().next() {
        // The value of a key is never at the start of a line.
        None if line.indent() == 0 => RepairEdit::blank(start, end),
        Some(below) if below.indent() > line.indent() => RepairEdit::insert(end, ":"),
        Some(below) if below.indent() == line.indent() && below.text().contains(':') => {
            RepairEdit::blank(start, end)
        }
        _ => return None,
    };

    let cause = SyntaxErrorCause::MissingColon { start, end };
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
