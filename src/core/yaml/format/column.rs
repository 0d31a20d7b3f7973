//! Computes the new column of each line and the spacing within it.

use std::ops::Range;

use crate::yaml::cursor::InputPosition;
use crate::yaml::format::Change;
use crate::yaml::format::block::{BlockCollection, IndentWidths, blocks, steps};
use crate::yaml::format::line::{DocumentLine, LineRole, last_line};
use crate::yaml::piece::{ScalarStyle, YamlPiece, YamlPieceKind};

/// The state of the pass over all pieces.
struct Columns<'a> {
    text: &'a str,
    lines: &'a mut [DocumentLine],
    /// The lines that may change.
    wanted: Range<usize>,
    blocks: Vec<BlockCollection>,
    steps: IndentWidths,
    /// The indexes of the blocks that enclose the current piece.
    open: Vec<usize>,
    /// The number of open brackets. `bracket_shift` is the shift of the line with the outermost
    /// one.
    brackets: usize,
    bracket_shift: isize,
    /// The number of columns by which the rest of the current line moves.
    shift: isize,
    changes: Vec<Change>,
}

/// Plans the indentation of a YAML document from its tokens, the `pieces`. Sets the `shift` of each line with a token
/// to the number of columns by which it moves, and returns the edits of the spaces within lines, as after `:`.
///
/// `wanted` has the indexes of the lines that are selected for formatting.
pub(super) fn place(
    text: &str,
    lines: &mut [DocumentLine],
    wanted: Range<usize>,
    pieces: &[YamlPiece],
) -> Vec<Change> {
    let blocks = blocks(pieces, lines);
    let steps = steps(&blocks);
    let mut columns = Columns {
        text,
        lines,
        wanted,
        blocks,
        steps,
        open: Vec::new(),
        brackets: 0,
        bracket_shift: 0,
        shift: 0,
        changes: Vec::new(),
    };
    columns.visit_pieces(pieces);
    columns.changes
}

impl Columns<'_> {
    /// Chooses the new position of each token, or *piece*, in order. `self.open` tracks the indented lists and
    /// mappings, the *blocks*, that enclose it.
    fn visit_pieces(&mut self, pieces: &[YamlPiece]) {
        let mut next_block = 0;
        let mut last: Option<&YamlPiece> = None;
        for piece in pieces {
            if piece.kind == YamlPieceKind::Dedent {
                self.open.pop();
            }
            // The end of a block or of the input has no text to move.
            if !piece.is_written() {
                continue;
            }

            if piece.opens_block {
                self.place_block(next_block, piece, last);
                next_block += 1;
            } else {
                self.place_piece(piece, last);
            }

            self.track_brackets_and_scalars(piece);
            last = Some(piece);
        }
    }

    /// Whether a block may move, which requires all its lines to be in the selected range.
    fn is_free(&self, block: &BlockCollection) -> bool {
        self.wanted.contains(&block.first_line) && self.wanted.contains(&block.last_line)
    }

    fn innermost(&self) -> Option<&BlockCollection> {
        self.open.last().and_then(|&at| self.blocks.get(at))
    }

    /// Chooses the new column of the indented list or mapping with the index `number`, which starts at the token
    /// `piece`, and makes it the innermost open block. `last` is the previous token.
    fn place_block(&mut self, number: usize, piece: &YamlPiece, last: Option<&YamlPiece>) {
        let Some(block) = self.blocks.get(number).cloned() else { return };
        // All lines of a block must stay aligned, so it is reindented only if they are all selected for formatting.
        let is_free = self.is_free(&block);
        let new = if self.begins_line(piece.start) {
            let new = if is_free { self.regular_column(&block, last) } else { block.old };
            self.move_line(piece.start, new);
            new
        } else {
            // The block starts within a line, as after `- `, and moves with that line.
            if is_free {
                self.normalize_gap(piece, last);
            }
            block.old.saturating_add_signed(self.shift)
        };

        if let Some(block) = self.blocks.get_mut(number) {
            block.new = new;
        }
        self.open.push(number);
    }

    /// Formats the space before a token that doesn't start an indented list or mapping: its indentation if it begins a
    /// line, and otherwise the gap after the previous token `last`.
    fn place_piece(&mut self, piece: &YamlPiece, last: Option<&YamlPiece>) {
        if !self.begins_line(piece.start) {
            return self.normalize_gap(piece, last);
        }

        let old = piece.start.column as usize;
        let is_selected = self.wanted.contains(&(piece.start.line as usize))
            && self.wanted.contains(&last_line(piece, self.lines));
        let new = match self.innermost() {
            // A line inside brackets moves as far as the line that opens the outermost ones.
            _ if self.brackets > 0 => old.saturating_add_signed(self.bracket_shift),
            // A further key or dash stays aligned with its block.
            Some(block) if block.old == old => block.new,
            // A value on a line of its own goes one level deeper than its key or dash.
            Some(block) if is_selected && old > block.old => {
                block.new + if follows_dash(last) { "- ".len() } else { self.steps.map }
            }
            _ => old,
        };
        self.move_line(piece.start, new);
    }

    fn begins_line(&self, at: InputPosition) -> bool {
        let line = self.lines.get(at.line as usize);
        line.is_some_and(|it| it.role != LineRole::Inner && it.start + it.indent == at.at as usize)
    }

    /// Moves the line that contains `at` to column `new`.
    fn move_line(&mut self, at: InputPosition, new: usize) {
        let Some(line) = self.lines.get_mut(at.line as usize) else { return };
        self.shift = new as isize - line.indent as isize;
        line.shift = self.shift;
    }

    /// Leaves exactly one space between the token `piece` and the previous token `last`, if that is a `-`, `:` or `,`
    /// on the same line, and the line is selected for formatting. A comma before a closing bracket, as in `[a,]`, is
    /// exempt.
    fn normalize_gap(&mut self, piece: &YamlPiece, last: Option<&YamlPiece>) {
        let Some(last) = last.filter(|last| last.start.line == piece.start.line) else { return };
        let needs_space = match last.kind {
            YamlPieceKind::Dash | YamlPieceKind::Colon => true,
            YamlPieceKind::Comma => {
                !matches!(piece.kind, YamlPieceKind::CloseList | YamlPieceKind::CloseMap)
            }
            _ => false,
        };
        if needs_space && self.wanted.contains(&(piece.start.line as usize)) {
            let range = last.end as usize..piece.start.at as usize;
            // The rest of the line moves by the difference, and so does a block that starts in it.
            self.shift += 1 - range.len() as isize;
            self.changes.push(Change { range, new: " ".to_owned() });
        }
    }

    /// Prepares the lines after the token `piece` for reindenting. It counts the open brackets, and moves the
    /// continuation lines of a scalar with the enclosing brackets or block.
    fn track_brackets_and_scalars(&mut self, piece: &YamlPiece) {
        match piece.kind {
            YamlPieceKind::OpenList | YamlPieceKind::OpenMap => {
                // All lines inside brackets move as far as the line with the outermost opening one.
                if self.brackets == 0 {
                    let line = self.lines.get(piece.start.line as usize);
                    self.bracket_shift = line.map_or(0, |it| it.shift);
                }
                self.brackets += 1;
            }
            YamlPieceKind::CloseList | YamlPieceKind::CloseMap => {
                self.brackets = self.brackets.saturating_sub(1);
            }
            YamlPieceKind::Scalar(style) => self.move_continuation_lines(piece, style),
            _ => {}
        }
    }

    /// Returns the column for a block that begins a line after the piece `last`: one step deeper than its parent.
    fn regular_column(&self, block: &BlockCollection, last: Option<&YamlPiece>) -> usize {
        match self.innermost() {
            None => 0,
            Some(parent) if parent.is_list || follows_dash(last) => parent.new + "- ".len(),
            Some(parent) if block.is_list => parent.new + self.steps.list,
            Some(parent) => parent.new + self.steps.map,
        }
    }

    /// Whether the header of a block scalar has a `+`, which makes trailing empty lines part of the value.
    fn keeps_empty_lines(&self, scalar: &YamlPiece) -> bool {
        let line_end = self.lines.get(scalar.start.line as usize).map_or(0, |it| it.end);
        let header = self.text.get(scalar.start.at as usize..line_end).unwrap_or_default();
        header.split(' ').next().is_some_and(|it| it.contains('+'))
    }

    /// Reindents the second and later lines of the scalar `piece`, and gives them the role `Inner`. Sets `is_open` on
    /// the lines whose trailing whitespace may be part of the value, so that it is not trimmed.
    fn move_continuation_lines(&mut self, piece: &YamlPiece, style: ScalarStyle) {
        let first = piece.start.line as usize;
        let mut last = last_line(piece, self.lines);
        let is_block = matches!(style, ScalarStyle::Literal | ScalarStyle::Folded);
        // With `|+` or `>+`, the empty lines after the text belong to the value.
        if is_block && self.keeps_empty_lines(piece) {
            while self.lines.get(last + 1).is_some_and(|it| it.role == LineRole::Blank) {
                last += 1;
            }
        }

        // Continuation lines move as far as the enclosing brackets or block.
        let shift = match self.innermost() {
            _ if self.brackets > 0 => self.bracket_shift,
            Some(block) => block.new as isize - block.old as isize,
            None => 0,
        };
        for (number, line) in self.lines.iter_mut().enumerate().take(last + 1).skip(first) {
            if number > first {
                line.role = LineRole::Inner;
                line.shift = shift;
                self.shift = shift;
            }
            // A `|` or `>` scalar includes the ends of all lines after its header. Any other scalar includes the end of
            // each line but its last.
            line.is_open |= if is_block { number > first } else { number < last };
        }
    }
}

fn follows_dash(last: Option<&YamlPiece>) -> bool {
    last.is_some_and(|it| matches!(it.kind, YamlPieceKind::Dash))
}
