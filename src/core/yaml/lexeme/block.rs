//! Reads literal (`|`) and folded (`>`) scalars.

use std::borrow::Cow;

use super::PieceDetail;
use crate::yaml::cursor::{InputCursor, InputPosition};
use crate::yaml::piece::CommentRange;
use crate::yaml::problem::{GoYamlError, GoYamlProblem, ParseResult};

/// The first line of a block scalar.
pub(in crate::yaml) struct Header {
    start: InputPosition,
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
pub(in crate::yaml) fn header(cursor: &mut InputCursor) -> ParseResult<Header> {
    let start = cursor.mark();
    let is_folded = cursor.byte() == b'>';

    // A sign and a digit may follow in either order, as in `|+2` and `|2+`.
    let mut chomping = None;
    let mut indentation = None;
    loop {
        cursor.advance(1);
        match cursor.byte() {
            sign @ (b'+' | b'-') if chomping.is_none() => chomping = Some(sign),
            b'0' if indentation.is_none() => {
                return Err(GoYamlError::within(GoYamlProblem::IndentationOfZero, start, cursor));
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

/// Reads the lines of a `|` or `>` scalar after its `header`. They start at the column `margin` or later.
/// Returns the byte offset at which the last line of text ends, and the value.
pub(in crate::yaml) fn body<'t>(
    cursor: &mut InputCursor<'t>,
    header: &Header,
    margin: usize,
) -> ParseResult<(usize, PieceDetail<'t>)> {
    // A digit, as in `|2`, counts from the column of the enclosing block, which is one less than `margin`. Without a
    // digit, the first lines set the indentation, which is at least one space even outside any block.
    let column = match header.indentation {
        Some(given) => margin.saturating_sub(1) + given,
        None => leading_indentation(cursor.clone()).max(margin).max(1),
    };

    let mut content = Content::default();
    // The offsets in the input at which the text starts and ends.
    let mut text_start = None;
    let mut end = header.end;

    loop {
        // On the line that sets the indentation, a tab after the spaces counts as indentation, and is an error.
        let sets_column = text_start.is_none() && header.indentation.is_none();
        match Line::enter(cursor, column, sets_column) {
            Line::Outside => break,
            Line::Tab => {
                return Err(GoYamlError::within(
                    GoYamlProblem::TabForIndentation,
                    header.start,
                    cursor,
                ));
            }
            Line::Empty => content.value.push_str(cursor.skip_break()),
            Line::Text => {
                // Even `>` keeps the line breaks around a line that is indented further.
                let is_foldable = header.is_folded && !cursor.is_blank(0);
                let start = cursor.at;
                text_start.get_or_insert(start);
                cursor.skip_line_rest();
                end = cursor.at;

                let line = cursor.since(start);
                content.add_line(line, cursor.skip_break(), is_foldable);
            }
        }
    }

    let value = content.chomped(header.chomping);
    let text_start = text_start.unwrap_or(cursor.at);
    // If the value appears unchanged in the source, findings can point at parts of it.
    let is_verbatim = cursor.slice(text_start, text_start + value.len()) == value;
    Ok((end, PieceDetail::Text(Cow::Owned(value), is_verbatim.then_some(text_start as u32))))
}

/// The value of a block scalar while it is being read.
#[derive(Default)]
struct Content {
    value: String,
    /// The length of the value up to the end of its last line of text.
    stripped: usize,
    /// The same length with the break of that line.
    clipped: usize,
    /// Whether that line is prose: an unindented line of a folded scalar.
    ends_with_prose: bool,
}

impl Content {
    fn add_line(&mut self, line: &str, line_break: &str, is_prose: bool) {
        // Folding turns a break between two lines of prose into a space, or drops it if empty lines follow it.
        if self.ends_with_prose && is_prose && self.value[self.stripped..].starts_with('\n') {
            let joint = if self.value.len() == self.clipped { " " } else { "" };
            self.value.replace_range(self.stripped..self.clipped, joint);
        }
        self.ends_with_prose = is_prose;

        self.value.push_str(line);
        self.stripped = self.value.len();
        self.value.push_str(line_break);
        self.clipped = self.value.len();
    }

    /// Returns the value with all final line breaks for `+`, none for `-`, and otherwise one.
    fn chomped(mut self, sign: Option<u8>) -> String {
        match sign {
            Some(b'+') => {}
            Some(_) => self.value.truncate(self.stripped),
            None => self.value.truncate(self.clipped),
        }
        self.value
    }
}

/// Returns the longest run of spaces before the first character that is neither a space nor a line break.
fn leading_indentation(mut ahead: InputCursor) -> usize {
    let spaces = |cursor: &mut InputCursor| cursor.take_while(|byte| byte == b' ').len();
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
    fn enter(cursor: &mut InputCursor, column: usize, sets_column: bool) -> Self {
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
