//! Joins the lines of a plain or quoted scalar.

use crate::yaml::cursor::InputCursor;

/// Skips the whitespace at the cursor, and appends what it stands for to `value`.
///
/// Whitespace within a line stands for itself. Otherwise only the line breaks count: a single one
/// becomes a space, and the first of several is dropped. Unicode's separators are always kept.
pub(super) fn whitespace(cursor: &mut InputCursor, value: &mut String) {
    let start = cursor.at;
    cursor.skip_blanks();
    if !cursor.is_break() {
        return value.push_str(cursor.since(start));
    }

    let first = cursor.skip_break();
    if first != "\n" {
        value.push_str(first);
    }
    let length = value.len();
    empty_lines(cursor, value);
    if first == "\n" && value.len() == length {
        value.push(' ');
    }
}

/// Skips to the next visible character, and appends the line breaks on the way to `value`.
pub(super) fn empty_lines(cursor: &mut InputCursor, value: &mut String) {
    cursor.skip_blanks();
    while cursor.is_break() {
        value.push_str(cursor.skip_break());
        cursor.skip_blanks();
    }
}

/// Returns the value of the plain scalar that lies between `cursor` and the byte offset `end`.
pub(super) fn plain(mut cursor: InputCursor, end: usize) -> String {
    let mut value = String::with_capacity(end - cursor.at);
    loop {
        let start = cursor.at;
        cursor.skip_line_rest();
        if cursor.at >= end {
            return value + cursor.slice(start, end);
        }
        value.push_str(cursor.since(start).trim_end_matches([' ', '\t']));
        whitespace(&mut cursor, &mut value);
    }
}
