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
    let start = cursor.mark();
    let is_folded = cursor.byte() == b'>';

    let mut chomping = None;
    let mut indentation = None;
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
    let column = match header.indentation {
        Some(given) => margin.saturating_sub(1) + given,
        None => leading_indentation(cursor.clone()).max(margin).max(1),
    };

    let mut value = String::new();
    let mut first = None;
    let mut end = header.end;
    // The lengths of the value without and with the break of its last line of text.
    let mut stripped = 0;
    let mut clipped = 0;
    let mut follows_prose = false;

    loop {
        let sets_column = first.is_none() && header.indentation.is_none();
        match Line::enter(cursor, column, sets_column) {
            Line::Outside => break,
            Line::Tab => {
                return Err(Failure::within(Problem::TabForIndentation, header.start, cursor));
            }
            Line::Empty => value.push_str(cursor.skip_break()),
            Line::Text => {
                // Folding turns a break between two unindented lines into a space, or drops it
                // if empty lines follow it.
                let is_prose = header.is_folded && !cursor.is_blank(0);
                if follows_prose && is_prose && value[stripped..].starts_with('\n') {
                    let joint = if value.len() == clipped { " " } else { "" };
                    value.replace_range(stripped..clipped, joint);
                }
                follows_prose = is_prose;

                let start = cursor.at;
                first.get_or_insert(start);
                cursor.skip_line_rest();
                value.push_str(cursor.since(start));
                end = cursor.at;

                stripped = value.len();
                value.push_str(cursor.skip_break());
                clipped = value.len();
            }
        }
    }

    match header.chomping {
        Some(b'+') => {}
        Some(_) => value.truncate(stripped),
        None => value.truncate(clipped),
    }

    let first = first.unwrap_or(cursor.at);
    let is_verbatim = cursor.slice(first, first + value.len()) == value;
    Ok((end, Detail::Text(Cow::Owned(value), is_verbatim.then_some(first as u32))))
}

/// Returns the longest run of spaces before the first character that is neither a space nor a line break.
fn leading_indentation(mut ahead: Cursor) -> usize {
    let spaces = |it: &mut Cursor| it.take_while(|it| it == b' ').len();
    let first = spaces(&mut ahead);
    std::iter::from_fn(|| (!ahead.skip_break().is_empty()).then(|| spaces(&mut ahead)))
        .fold(first, usize::max)
}

/// What a line is to a block scalar.
enum Line {
    /// It has nothing beyond the indentation.
    Empty,
    Text,
    /// It has a tab where the indentation may still go on.
    Tab,
    /// It starts further left, or the input has ended.
    Outside,
}

impl Line {
    /// Skips the indentation of a line up to `column`, and classifies the rest. `sets_column` is whether text
    /// on this line would be what decides the column.
    fn enter(cursor: &mut Cursor, column: usize, sets_column: bool) -> Self {
        cursor.advance(cursor.rest().iter().take(column).take_while(|&&it| it == b' ').count());
        let is_short = cursor.column() < column;
        match cursor.byte() {
            b'\t' if is_short || sets_column => Self::Tab,
            _ if cursor.is_break() => Self::Empty,
            _ if is_short || cursor.is_at_end() => Self::Outside,
            _ => Self::Text,
        }
    }
}
