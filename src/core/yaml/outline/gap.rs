//! Skips the whitespace and comments between pieces.
//!
//! Docker refuses a tab wherever a block could start. The exception is a tab before a comment that
//! closely follows a piece on its line, or another comment.

use super::Outliner;
use crate::yaml::cursor::is_blank;
use crate::yaml::graph::MAX_NODES;
use crate::yaml::lexeme::comment;
use crate::yaml::piece::{CommentRange, ScalarStyle, YamlPiece, YamlPieceKind};

/// The number of bytes within which Docker looks for such a comment.
const COMMENT_REACH: usize = 512;

impl Outliner<'_> {
    /// Moves to the start of the next piece.
    #[inline]
    pub(super) fn skip_gap(&mut self) {
        let in_block = self.brackets.is_empty();
        loop {
            match self.cursor.byte() {
                b' ' => self.cursor.skip_spaces(),
                b'\t' if !(in_block && self.is_fresh) => self.cursor.skip_blanks(),
                b'#' => self.comments(),
                _ if self.cursor.skip_break().is_empty() => return,
                _ => self.is_fresh |= in_block,
            }
        }
    }

    /// Reads the comment at the cursor, and those that closely follow it.
    fn comments(&mut self) {
        while let Some(found) = comment(&mut self.cursor) {
            self.keep_comment(found);
            let Some(width) = self.distance_to_comment(|it| b" \t\r\n".contains(&it)) else {
                return;
            };
            let next = self.cursor.at + width;
            while self.cursor.at < next {
                self.cursor.skip_break();
                self.cursor.skip_blanks();
            }
        }
    }

    /// Reads the comment that follows the token `piece` on its line, with the spaces and tabs before it.
    ///
    /// `skip_gap` would skip the comment anyway, but would refuse a tab before it wherever a block could start. Docker
    /// accepts such a tab after most tokens, and reading the comment here imitates that.
    #[inline]
    pub(super) fn trailing_comment(&mut self, piece: &YamlPiece) {
        let takes_comment = match piece.kind {
            // Reading a plain scalar skips the whitespace after it. `is_fresh` means that this has reached a new line.
            YamlPieceKind::Scalar(ScalarStyle::Plain) => !self.is_fresh,
            // Block scalars and directives have read their own comment. After `-`, `---` and `...`, Docker treats a tab
            // before a comment like any other.
            YamlPieceKind::Scalar(ScalarStyle::Literal | ScalarStyle::Folded)
            | YamlPieceKind::Dash
            | YamlPieceKind::Directive
            | YamlPieceKind::Dashes
            | YamlPieceKind::Dots => false,
            _ => true,
        };

        if takes_comment && let Some(width) = self.distance_to_comment(is_blank) {
            self.cursor.advance(width);
            if let Some(found) = comment(&mut self.cursor) {
                self.keep_comment(found);
            }
        }
    }

    /// Returns the number of bytes before a comment within reach, if `may_skip` accepts them all.
    #[inline]
    fn distance_to_comment(&self, may_skip: impl Fn(u8) -> bool) -> Option<usize> {
        let width = self.cursor.rest().iter().take(COMMENT_REACH).position(|&it| !may_skip(it))?;
        (self.cursor.peek(width) == b'#').then_some(width)
    }

    /// Records a comment. One more than the limit is enough to report it.
    pub(super) fn keep_comment(&mut self, comment: CommentRange) {
        if self.outline.comments.len() <= MAX_NODES {
            self.outline.comments.push(comment);
        }
    }
}
