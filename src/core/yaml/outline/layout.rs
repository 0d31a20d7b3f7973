//! Finds blocks and keys. A key is only recognized at its colon, which looks back along the line
//! and marks the piece at which the key starts.

use super::Outliner;
use crate::yaml::cursor::InputPosition;
use crate::yaml::piece::{NO_LINK, ScalarStyle, YamlPiece, YamlPieceKind};
use crate::yaml::problem::{GoYamlProblem, ParseResult};

/// The most blocks that Docker lets enclose each other, and the most brackets.
const MAX_DEPTH: usize = 10_000;

/// The most characters from the start of a key without `?` to its colon.
const MAX_KEY_WIDTH: u32 = 1024;

impl Outliner<'_> {
    /// Returns the first column that is indented more than the innermost block.
    #[inline]
    pub(super) fn margin(&self) -> usize {
        self.columns.last().map_or(0, |&it| it as usize + 1)
    }

    /// Ends blocks until the margin is at most `margin`. Brackets ignore indentation.
    #[inline]
    pub(super) fn close_blocks(&mut self, margin: usize, start: InputPosition) {
        while self.margin() > margin && self.brackets.is_empty() {
            self.columns.pop();
            self.outline.pieces.push(YamlPiece::new(YamlPieceKind::Dedent, start));
        }
    }

    /// Checks that the token `piece` may stand at the cursor, and records its effect on the layout. For example, a
    /// colon makes the tokens before it a key, and a dash may open a block.
    ///
    /// A *phrase* is a run of tokens that could together be a key, such as `&a name`. Outside brackets, a token that
    /// ends one is an error if a key still lacks its colon, which `end_phrase` checks.
    #[inline]
    pub(super) fn place(&mut self, piece: &mut YamlPiece) -> ParseResult<()> {
        // Each arm yields `is_fresh`: whether a key or a list item may start right after this token, as in `- a: b`.
        self.is_fresh = match piece.kind {
            YamlPieceKind::Colon => {
                // No entry can start right after `key:`, which is why `a: b: c` is an error. A colon without
                // a key, as on the line after `? key`, starts an entry itself.
                let has_key = self.mark_key(piece)?;
                !has_key && self.start_entry(piece, GoYamlProblem::NoValueHere)?
            }
            // `start_entry` fails with the given problem if no entry may start here, and returns `false` in brackets.
            YamlPieceKind::Question => self.start_entry(piece, GoYamlProblem::NoKeyHere)?,
            YamlPieceKind::Dash => {
                self.start_entry(piece, GoYamlProblem::NoListHere)?;
                true
            }
            YamlPieceKind::Comma => {
                self.end_phrase()?;
                true
            }
            // A `|` or `>` scalar can't be a key, and takes up whole lines. `values` counts toward the limit on nodes.
            YamlPieceKind::Scalar(ScalarStyle::Literal | ScalarStyle::Folded) => {
                self.end_phrase()?;
                self.values += 1;
                true
            }
            YamlPieceKind::CloseList | YamlPieceKind::CloseMap => {
                self.end_phrase()?;
                // Link to the opening bracket, so that a later colon can make the whole `[a, b]` a key.
                piece.link = self.brackets.pop().unwrap_or(NO_LINK);
                false
            }
            YamlPieceKind::Directive
            | YamlPieceKind::Dashes
            | YamlPieceKind::Dots
            | YamlPieceKind::Dedent
            | YamlPieceKind::End => {
                self.end_phrase()?;
                false
            }
            // A scalar, alias, anchor, tag or opening bracket can be a part of a key.
            _ => self.place_in_phrase(piece)?,
        };
        Ok(())
    }

    /// Records the effect on the layout of a token that can be part of a key: a scalar, alias, anchor, tag or opening
    /// bracket. A *phrase* is a run of such tokens, as in `&a name`.
    ///
    /// Returns whether it opens a bracket, after which a new key may start.
    #[inline]
    fn place_in_phrase(&mut self, piece: &mut YamlPiece) -> ParseResult<bool> {
        let index = self.outline.pieces.len();
        // `is_fresh` means that an entry may start here, as at the start of a line, so this token begins a new phrase.
        if self.is_fresh {
            self.end_phrase()?;
            piece.may_be_key = true;
            // A token in the column of its block's entries must be a key. The margin is one column further right.
            let is_aligned_with_block =
                self.brackets.is_empty() && piece.start.column as usize + 1 == self.margin();
            if is_aligned_with_block {
                self.owes_colon = Some(index);
            }
        }
        // Count toward the limit on nodes. An anchor or a tag is no node of its own.
        self.values +=
            usize::from(!matches!(piece.kind, YamlPieceKind::Anchor | YamlPieceKind::Tag));

        let opens = matches!(piece.kind, YamlPieceKind::OpenList | YamlPieceKind::OpenMap);
        if opens {
            if self.brackets.len() == MAX_DEPTH {
                return Err(self.failure(GoYamlProblem::TooDeep, piece.start));
            }
            self.brackets.push(index as u32);
        }
        Ok(opens)
    }

    /// Places a `-`, a `?` or a `:` without a key. Returns whether it is outside brackets.
    fn start_entry(
        &mut self,
        piece: &mut YamlPiece,
        misplaced: GoYamlProblem,
    ) -> ParseResult<bool> {
        if !self.brackets.is_empty() {
            return Ok(false);
        }
        if !self.is_fresh {
            return Err(self.failure(misplaced, piece.start));
        }
        piece.opens_block = self.open_block(piece.start)?;
        self.end_phrase()?;
        Ok(true)
    }

    /// Starts a block at `start` if that is indented more than the innermost one.
    #[inline]
    fn open_block(&mut self, start: InputPosition) -> ParseResult<bool> {
        if (start.column as usize) < self.margin() || !self.brackets.is_empty() {
            return Ok(false);
        }
        if self.columns.len() == MAX_DEPTH {
            return Err(self.failure(GoYamlProblem::TooDeep, self.last_possible_key()));
        }
        self.columns.push(start.column);
        self.marks += 1;
        Ok(true)
    }

    /// Returns the last place outside brackets at which a key may start, or the start of the input.
    fn last_possible_key(&self) -> InputPosition {
        let mut pieces = &self.outline.pieces[..];
        while let [before @ .., last] = pieces {
            pieces = match last.kind {
                _ if last.may_be_key => return last.start,
                YamlPieceKind::CloseList | YamlPieceKind::CloseMap if last.link != NO_LINK => {
                    &pieces[..=last.link as usize]
                }
                _ => before,
            };
        }
        InputPosition::default()
    }

    /// Finds the token at which the key before `colon` starts, and usually marks it as a key, and as the start of a
    /// mapping if it is indented further. YAML shows that something is a key only at its colon.
    ///
    /// Returns `false` if the colon has no key, and fails if an earlier token then still lacks its colon.
    #[inline]
    fn mark_key(&mut self, colon: &mut YamlPiece) -> ParseResult<bool> {
        let Some(index) = self.key_before(self.outline.pieces.len(), colon.start) else {
            return self.end_phrase().map(|()| false);
        };

        let start = self.outline.pieces[index].start;
        if self.is_missed(index) {
            // Docker's parser doesn't wait for a colon after brackets such as `{}`, and has already taken them for a
            // value. It then finds an empty key before the colon, which a `?` without text imitates.
            self.outline.pieces.push(YamlPiece::new(YamlPieceKind::Question, start));
            colon.opens_block = self.open_block(start)?;
        } else {
            let opens_block = self.open_block(start)?;
            let key = &mut self.outline.pieces[index];
            key.is_key = true;
            key.opens_block = opens_block;
            // Docker's parser has an extra token for the start of a key, and `marks` counts such tokens.
            self.marks += 1;
        }

        // `owes_colon` is a token that must be a key, and causes an error unless its colon clears it.
        self.owes_colon.take_if(|it| *it == index);
        Ok(true)
    }

    /// Returns the index at which the key starts if a colon at `colon` follows the first `count`
    /// pieces.
    ///
    /// A key can have several pieces, as in `&a !!str name:`, so this walks back to the one that may start a
    /// key.
    ///
    /// A piece is a token. YAML shows that something is a key only at its colon, so the key is found afterwards.
    /// Returns `None` if the pieces before the colon can't be one.
    #[inline]
    pub(super) fn key_before(&self, count: usize, colon: InputPosition) -> Option<usize> {
        let mut index = count;
        loop {
            index = index.checked_sub(1)?;
            let mut piece = self.outline.pieces.get(index)?;
            match piece.kind {
                // A whole `[a, b]` can be a key. `link` leads to its opening bracket.
                YamlPieceKind::CloseList | YamlPieceKind::CloseMap => {
                    index = piece.link as usize;
                    piece = self.outline.pieces.get(index)?;
                }
                YamlPieceKind::Scalar(_)
                | YamlPieceKind::Alias
                | YamlPieceKind::Anchor
                | YamlPieceKind::Tag => {}
                _ => return None,
            }

            // A key must start on the line of its colon, at most `MAX_KEY_WIDTH` characters before it.
            if !is_within_reach(piece.start, colon) {
                return None;
            }
            if piece.may_be_key {
                return Some(index);
            }
        }
    }

    /// Notes that no later colon can belong to the pieces so far. Fails if one is still owed.
    #[inline]
    fn end_phrase(&self) -> ParseResult<()> {
        match self.owes_colon {
            Some(index) if self.brackets.is_empty() => {
                Err(self.failure(GoYamlProblem::NoColon, self.outline.pieces[index].start))
            }
            _ => Ok(()),
        }
    }
}

/// Whether a colon at `colon` is close enough to belong to a key that starts at `key`.
#[inline]
pub(super) fn is_within_reach(key: InputPosition, colon: InputPosition) -> bool {
    key.line == colon.line && colon.column - key.column <= MAX_KEY_WIDTH
}
