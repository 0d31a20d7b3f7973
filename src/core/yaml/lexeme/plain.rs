//! Reads scalars without quotes.

use super::{PieceDetail, fold};
use crate::yaml::cursor::{InputCursor, InputPosition, is_blank};
use crate::yaml::problem::{GoYamlError, GoYamlProblem, ParseResult};

/// A plain scalar that has been read.
pub(in crate::yaml) struct Plain<'t> {
    /// The byte offset after its last character.
    pub(in crate::yaml) end: usize,
    /// Its value, if it has several lines.
    pub(in crate::yaml) detail: Option<PieceDetail<'t>>,
    /// Whether the cursor has moved on to a later line than that of its last character.
    pub(in crate::yaml) ends_line: bool,
}

/// For each byte, whether it can end the text on a line.
const MAY_END: [bool; 256] = {
    let bytes = b":#,?[]{}\n\r\xC2\xE2";
    let mut table = [false; 256];
    let mut at = 0;
    while at < bytes.len() {
        table[bytes[at] as usize] = true;
        at += 1;
    }
    table
};

/// Reads a plain scalar and the whitespace after it. Outside brackets, the scalar continues on
/// lines that start at the column `margin` or later.
///
/// A plain scalar is one without quotes, such as `nginx:1.27`. The result has the offset after its last character,
/// and `ends_line` says whether the cursor has moved on to a later line.
#[inline]
pub(in crate::yaml) fn read<'t>(
    cursor: &mut InputCursor<'t>,
    margin: usize,
    in_brackets: bool,
) -> ParseResult<Plain<'t>> {
    let first = cursor.clone();
    let mut end = cursor.at;
    let mut last_line = cursor.line;

    loop {
        let rest = cursor.rest();
        // Each round reads the scalar's part of one line. If that is blank, the scalar has ended.
        let width = width_on_line(cursor, in_brackets);
        let Some(last) = rest[..width].iter().rposition(|&it| !is_blank(it)) else { break };
        end = cursor.at + last + 1;
        last_line = cursor.line;
        cursor.advance(width);
        if !cursor.is_break() {
            break;
        }

        skip_to_text(cursor, margin, first.mark())?;
        let is_outdented = !in_brackets && cursor.column() < margin;
        if is_outdented || cursor.is_document_indicator() {
            break;
        }
    }

    let ends_line = cursor.line > last_line;
    // Only a scalar of several lines has a value that differs from its text.
    let detail =
        (last_line > first.line).then(|| PieceDetail::Text(fold::plain(first, end).into(), None));
    Ok(Plain { end, detail, ends_line })
}

/// Returns the number of bytes from the cursor that belong to a scalar without quotes on this line, with trailing
/// whitespace.
#[inline]
fn width_on_line(cursor: &InputCursor, in_brackets: bool) -> usize {
    let rest = cursor.rest();
    let ends = |at: usize| match rest[at] {
        // `nginx:1.27` and `a#b` are single values: `:` needs whitespace after it to end one, and `#` before it.
        b':' => cursor.is_blank_or_end(at + 1),
        b'#' => at == 0 || is_blank(rest[at - 1]),
        b',' | b'?' | b'[' | b']' | b'{' | b'}' => in_brackets,
        _ => cursor.break_width(at) > 0,
    };
    // For speed, skip to the next byte that can end the scalar at all, and test only that one.
    let mut from = 0;
    while let Some(skipped) = rest[from..].iter().position(|&it| MAY_END[usize::from(it)]) {
        if ends(from + skipped) {
            return from + skipped;
        }
        from += skipped + 1;
    }
    rest.len()
}

/// Moves from the end of a line to the next visible character. Fails at a tab before `margin`.
#[inline]
fn skip_to_text(cursor: &mut InputCursor, margin: usize, scalar: InputPosition) -> ParseResult<()> {
    while !cursor.skip_break().is_empty() {
        cursor.skip_spaces();
        if cursor.byte() == b'\t' {
            if cursor.column() < margin {
                return Err(GoYamlError::within(GoYamlProblem::TabInText, scalar, cursor));
            }
            cursor.skip_blanks();
        }
    }
    Ok(())
}
