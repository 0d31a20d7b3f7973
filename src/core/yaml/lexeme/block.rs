//! Reads literal (`|`) and folded (`>`) scalars.

use std::borrow::Cow;

use super::Detail;
use crate::yaml::cursor::{Cursor, Mark};
use crate::yaml::piece::CommentRange;
use crate::yaml::problem::{Failure, ParseResult, Problem};

/// The first line of a block scalar.
pub(in crate::yaml) struct Header {
    start: Mark,
    /// The byte offset after the indicators.
    end: usize,
    is_folded: bool,
    /// `-` drops the final line break, and `+` also keeps the empty lines after it.
    chomping: Option<u8>,
    /// The indentation of the text relative to the enclosing block, if it is given.
    indentation: Option<usize>,
    pub(in crate::yaml) comment: Option<CommentRange>,
}

/// Reads the first line of a block scalar, including its line break.
pub(in crate::yaml) fn header(cursor: &mut Cursor) -> ParseResult<Header> {
    let (start, is_folded) = (cursor.mark(), cursor.byte() == b'>');
    let (mut chomping, mut indentation) = (None, None);
    loop {
        cursor.advance(1);
        match cursor.byte() {
            sign @ (b'+' | b'-') if chomping.is_none() => chomping = Some(sign),
            b'0' if indentation.is_none() => {
                return Err(Failure::within(Problem::IndentationOfZero, start, cursor));
            }
            digit @ b'1'..=b'9' if indentation.is_none() => {
                indentation = Some(usize::from(digit - b'0'));
            }
            _ => break,
        }
    }
    let end = cursor.at;
    let comment = super::finish_line(cursor, start)?;
    Ok(Header { start, end, is_folded, chomping, indentation, comment })
}

/// Reads the lines after `header`, which start at the column `margin` or later. Returns the byte
/// offset at which the last line of text ends, and the value.
pub(in crate::yaml) fn body<'t>(
    cursor: &mut Cursor<'t>,
    header: &Header,
    margin: usize,
) -> ParseResult<(usize, Detail<'t>)> {
    let given = header.indentation.map(|it| margin.saturating_sub(1) + it);
    let mut value = String::new();
    let widest = empty_lines(cursor, given.unwrap_or(usize::MAX), header.start, &mut value)?;
    let column = given.unwrap_or(widest.max(margin).max(1));
    let first = cursor.at;
    let mut end = header.end;
    // The lengths of the value without and with the break of its last line of text.
    let (mut stripped, mut clipped) = (0, 0);
    let mut follows_prose = false;
    while cursor.column() == column && !cursor.is_at_end() {
        let is_prose = header.is_folded && !cursor.is_blank(0);
        if follows_prose && is_prose && value[stripped..].starts_with('\n') {
            let joint = if value.len() == clipped { " " } else { "" };
            value.replace_range(stripped..clipped, joint);
        }
        follows_prose = is_prose;
        let start = cursor.at;
        cursor.skip_line_rest();
        value.push_str(cursor.since(start));
        (end, stripped) = (cursor.at, value.len());
        value.push_str(cursor.skip_break());
        clipped = value.len();
        empty_lines(cursor, column, header.start, &mut value)?;
    }
    match header.chomping {
        Some(b'+') => {}
        Some(_) => value.truncate(stripped),
        None => value.truncate(clipped),
    }
    let is_verbatim = cursor.slice(first, first + value.len()) == value;
    Ok((end, Detail::Text(Cow::Owned(value), is_verbatim.then_some(first as u32))))
}

/// Skips empty lines and the indentation of the next line, up to `column`. Appends the line breaks
/// to `value`, and returns the widest indentation.
fn empty_lines(
    cursor: &mut Cursor,
    column: usize,
    scalar: Mark,
    value: &mut String,
) -> ParseResult<usize> {
    let mut widest = 0;
    loop {
        let spaces = cursor.rest().iter().take(column).take_while(|&&it| it == b' ').count();
        cursor.advance(spaces);
        widest = widest.max(cursor.column());
        if spaces < column && cursor.byte() == b'\t' {
            return Err(Failure::within(Problem::TabForIndentation, scalar, cursor));
        }
        match cursor.skip_break() {
            "" => return Ok(widest),
            line_break => value.push_str(line_break),
        }
    }
}
