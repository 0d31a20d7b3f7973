//! Reads scalars in single or double quotes.

use super::{PieceDetail, fold};
use crate::yaml::cursor::InputCursor;
use crate::yaml::problem::{GoYamlError, GoYamlProblem, ParseResult};

/// The characters that may follow a backslash, and what they stand for. Docker has no `\/`.
const ESCAPES: [(u8, char); 18] = [
    (b'"', '"'),
    (b'\\', '\\'),
    (b'n', '\n'),
    (b't', '\t'),
    (b'r', '\r'),
    (b'\'', '\''),
    (b' ', ' '),
    (b'\t', '\t'),
    (b'0', '\0'),
    (b'a', '\u{7}'),
    (b'b', '\u{8}'),
    (b'e', '\u{1b}'),
    (b'f', '\u{c}'),
    (b'v', '\u{b}'),
    (b'L', '\u{2028}'),
    (b'N', '\u{85}'),
    (b'P', '\u{2029}'),
    (b'_', '\u{a0}'),
];

/// Reads a quoted scalar. Returns its value, unless that is exactly the text between the quotes.
/// With `is_json`, two `\u` escapes may form a surrogate pair.
///
/// In the usual case, without escapes or line breaks, the result is `None` and nothing is allocated: the caller
/// takes the value from the source.
pub(in crate::yaml) fn read<'t>(
    cursor: &mut InputCursor<'t>,
    is_json: bool,
) -> ParseResult<Option<PieceDetail<'t>>> {
    let start = cursor.mark();
    let quote = cursor.byte();
    let fail = |problem, cursor: &InputCursor| Err(GoYamlError::within(problem, start, cursor));

    cursor.advance(1);
    let inside = cursor.at;
    let mut value = String::new();
    loop {
        // Each round reads a run of ordinary characters, and the quote, escape or line break after it.
        let from = cursor.at;
        cursor.advance(ordinary_width(cursor, quote));
        let run = cursor.since(from);
        if cursor.is_at_end() {
            return fail(GoYamlProblem::EndInQuotes, cursor);
        }

        // In single quotes, `''` stands for a quote.
        let is_closed = cursor.byte() == quote && (quote == b'"' || cursor.peek(1) != quote);
        if is_closed {
            cursor.advance(1);
            // A single run means that there was no escape or line break.
            let has_several_runs = from > inside;
            return Ok(has_several_runs.then(|| PieceDetail::Text((value + run).into(), None)));
        }

        // YAML drops the whitespace at the end of a line, even in quotes.
        value.push_str(if cursor.is_break() { run.trim_end_matches([' ', '\t']) } else { run });
        match cursor.byte() {
            b'\'' => {
                value.push('\'');
                cursor.advance(2);
            }
            // An escaped line break joins two lines without a space.
            b'\\' if cursor.break_width(1) > 0 => {
                cursor.advance(1);
                cursor.skip_break();
                fold::empty_lines(cursor, &mut value);
            }
            b'\\' => match escape(cursor, is_json) {
                Ok(character) => value.push(character),
                Err(problem) => return fail(problem, cursor),
            },
            _ => fold::whitespace(cursor, &mut value),
        }

        if cursor.is_document_indicator() {
            return fail(GoYamlProblem::DocumentInQuotes, cursor);
        }
    }
}

/// Returns the number of bytes before the next quote, escape or line break.
fn ordinary_width(cursor: &InputCursor, quote: u8) -> usize {
    let rest = cursor.rest();
    let is_special = |(at, &byte): (usize, &u8)| match byte {
        b'\\' => quote == b'"',
        b'\n' | b'\r' | 0xC2 | 0xE2 => cursor.break_width(at) > 0,
        _ => byte == quote,
    };
    rest.iter().enumerate().position(is_special).unwrap_or(rest.len())
}

/// Reads the escape at the cursor in a double-quoted string, such as `\n` or `\u00e9`, and returns its character.
///
/// With `is_json`, two `\u` escapes may form a surrogate pair, which YAML doesn't allow. An invalid number leaves
/// the cursor at its first digit, because the caller reports the error there.
fn escape(cursor: &mut InputCursor, is_json: bool) -> Result<char, GoYamlProblem> {
    let letter = cursor.peek(1);
    let digits = match letter {
        b'x' => 2,
        b'u' => 4,
        b'U' => 8,
        _ => {
            let known = ESCAPES.iter().find(|(known, _)| *known == letter);
            let &(_, character) = known.ok_or(GoYamlProblem::UnknownEscape)?;
            cursor.advance(2);
            return Ok(character);
        }
    };

    cursor.advance(2);
    let code = cursor.hexadecimal(0, digits).ok_or(GoYamlProblem::NoHexadecimalNumber)?;
    let decoded = match char::from_u32(code) {
        Some(character) => Some((character, digits)),
        None if is_json && letter == b'u' => surrogate_pair(cursor, code),
        None => None,
    };

    let (character, width) = decoded.ok_or(GoYamlProblem::InvalidCharacterCode)?;
    cursor.advance(width);
    Ok(character)
}

/// Combines `high`, whose digits are at the cursor, with the next `\u` escape. Returns the
/// character and the number of bytes to skip.
fn surrogate_pair(cursor: &InputCursor, high: u32) -> Option<(char, usize)> {
    let low = cursor.hexadecimal(6, 4)?;
    if !cursor.rest()[4..].starts_with(b"\\u") {
        return None;
    }
    Some((char::decode_utf16([high as u16, low as u16]).next()?.ok()?, 10))
}
