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

/// Sets the `shift` of each line, and returns the spacing changes within lines.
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
    fn visit_pieces(&mut self, pieces: &[YamlPiece]) {
        let mut begun = 0;
        let mut last: Option<&YamlPiece> = None;
        for piece in pieces {
            if piece.kind == YamlPieceKind::Dedent {
                self.open.pop();
            }
            if !piece.is_written() {
                continue;
            }

            if piece.opens_block {
                self.start(begun, piece, last);
                begun += 1;
            } else {
                self.piece(piece, last);
            }

            self.within(piece);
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

    /// Chooses the new column of the block `number`, which starts at `piece`.
    fn start(&mut self, number: usize, piece: &YamlPiece, last: Option<&YamlPiece>) {
        let Some(block) = self.blocks.get(number).cloned() else { return };
        let is_free = self.is_free(&block);
        let new = if self.begins_line(piece.start) {
            let new = if is_free { self.regular_column(&block, last) } else { block.old };
            self.begin(piece.start, new);
            new
        } else {
            // The block starts within a line, as after `- `, and moves with that line.
            if is_free {
                self.gap(piece, last);
            }
            block.old.saturating_add_signed(self.shift)
        };

        if let Some(block) = self.blocks.get_mut(number) {
            block.new = new;
        }
        self.open.push(number);
    }

    /// Positions a piece that does not start a block.
    fn piece(&mut self, piece: &YamlPiece, last: Option<&YamlPiece>) {
        if !self.begins_line(piece.start) {
            return self.gap(piece, last);
        }

        let old = piece.start.column as usize;
        let is_wanted = self.wanted.contains(&(piece.start.line as usize))
            && self.wanted.contains(&last_line(piece, self.lines));
        let new = match self.innermost() {
            _ if self.brackets > 0 => old.saturating_add_signed(self.bracket_shift),
            Some(block) if block.old == old => block.new,
            Some(block) if is_wanted && old > block.old => {
                // The value is on its own line.
                block.new + if follows_dash(last) { 2 } else { self.steps.map }
            }
            _ => old,
        };
        self.begin(piece.start, new);
    }

    fn begins_line(&self, at: InputPosition) -> bool {
        let line = self.lines.get(at.line as usize);
        line.is_some_and(|it| it.role != LineRole::Inner && it.start + it.indent == at.at as usize)
    }

    /// Moves the line that contains `at` to column `new`.
    fn begin(&mut self, at: InputPosition, new: usize) {
        let Some(line) = self.lines.get_mut(at.line as usize) else { return };
        self.shift = new as isize - line.indent as isize;
        line.shift = self.shift;
    }

    /// Leaves exactly one space after a `-`, `:` or `,` on the same line.
    fn gap(&mut self, piece: &YamlPiece, last: Option<&YamlPiece>) {
        let Some(last) = last.filter(|last| last.start.line == piece.start.line) else { return };
        let wants = match last.kind {
            YamlPieceKind::Dash | YamlPieceKind::Colon => true,
            YamlPieceKind::Comma => {
                !matches!(piece.kind, YamlPieceKind::CloseList | YamlPieceKind::CloseMap)
            }
            _ => false,
        };
        if wants && self.wanted.contains(&(piece.start.line as usize)) {
            let range = last.end as usize..piece.start.at as usize;
            self.shift += 1 - range.len() as isize;
            self.changes.push(Change { range, new: " ".to_owned() });
        }
    }

    /// Tracks open brackets, and moves the continuation lines of a scalar with the enclosing block.
    fn within(&mut self, piece: &YamlPiece) {
        match piece.kind {
            YamlPieceKind::OpenList | YamlPieceKind::OpenMap => {
                if self.brackets == 0 {
                    let line = self.lines.get(piece.start.line as usize);
                    self.bracket_shift = line.map_or(0, |it| it.shift);
                }
                self.brackets += 1;
            }
            YamlPieceKind::CloseList | YamlPieceKind::CloseMap => {
                self.brackets = self.brackets.saturating_sub(1);
            }
            YamlPieceKind::Scalar(style) => self.scalar(piece, style),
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

    /// Moves the continuation lines of a scalar, and marks the lines whose trailing whitespace belongs to it.
    fn scalar(&mut self, piece: &YamlPiece, style: ScalarStyle) {
        let first = piece.start.line as usize;
        let mut last = last_line(piece, self.lines);
        let is_block = matches!(style, ScalarStyle::Literal | ScalarStyle::Folded);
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
            // A block scalar has the ends of the lines after its header. Others end within their last line.
            line.is_open |= if is_block { number > first } else { number < last };
        }
    }
}

fn follows_dash(last: Option<&YamlPiece>) -> bool {
    last.is_some_and(|it| matches!(it.kind, YamlPieceKind::Dash))
}
