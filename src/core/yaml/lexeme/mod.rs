//! Reads the pieces that are longer than a punctuation mark. Each function starts at the first
//! character of its piece, and knows nothing about the pieces around it.
//!
//! `plain`, `quoted` and `block` read the styles of scalars, and `fold` joins the lines of the first two.
//! `name` reads anchors and tags, and `directive` reads lines such as `%YAML 1.1`.

pub(super) mod block;
pub(super) mod directive;
mod fold;
pub(super) mod name;
pub(super) mod plain;
pub(super) mod quoted;

use std::borrow::Cow;

use crate::yaml::cursor::{InputCursor, InputPosition};
use crate::yaml::piece::CommentRange;
use crate::yaml::problem::{GoYamlError, GoYamlProblem, ParseResult};

/// The meaning of a piece, if it is not simply a part of the input.
#[derive(Debug)]
pub(super) enum PieceDetail<'t> {
    /// The value of a scalar, and the byte offset at which the input has it unchanged, if it does.
    Text(Cow<'t, str>, Option<u32>),
    /// A tag. The handle is empty if the suffix is the whole tag.
    Tag { handle: &'t str, suffix: String },
    /// `%YAML 1.1`
    Version { is_supported: bool },
    /// `%TAG handle prefix`
    Handle { handle: &'t str, prefix: String },
}

/// Reads the comment at the cursor, if there is one.
pub(super) fn comment(cursor: &mut InputCursor) -> Option<CommentRange> {
    (cursor.byte() == b'#').then(|| {
        let start = cursor.at as u32;
        cursor.skip_line_rest();
        CommentRange { start, end: cursor.at as u32 }
    })
}

/// Moves to the next line, and returns the comment on the way. Fails if anything else follows the
/// piece that began at `start`.
pub(super) fn finish_line(
    cursor: &mut InputCursor,
    start: InputPosition,
) -> ParseResult<Option<CommentRange>> {
    cursor.skip_blanks();
    let comment = comment(cursor);
    if cursor.skip_break().is_empty() && !cursor.is_at_end() {
        return Err(GoYamlError::within(GoYamlProblem::NoCommentOrBreak, start, cursor));
    }
    Ok(comment)
}
