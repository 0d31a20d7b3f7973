//! Finds the block mappings and lists of a document, and its usual indentation.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::yaml::format::line::{DocumentLine, last_line};
use crate::yaml::piece::{YamlPiece, YamlPieceKind};

/// A mapping or a list without brackets.
#[derive(Clone, Debug)]
pub(super) struct BlockCollection {
    pub(super) is_list: bool,
    /// The current column. `new` is the column after formatting.
    pub(super) old: usize,
    pub(super) new: usize,
    pub(super) first_line: usize,
    pub(super) last_line: usize,
    /// Whether the block starts its line, as opposed to following a dash.
    begins_line: bool,
    parent: Option<usize>,
}

/// Returns the lists and mappings that are written without brackets and open a level of indentation, in the
/// order in which they start. Their `new` column equals the `old` one until the formatter moves them.
pub(super) fn blocks(pieces: &[YamlPiece], lines: &[DocumentLine]) -> Vec<BlockCollection> {
    let mut found: Vec<BlockCollection> = Vec::new();
    // The indexes in `found` of the blocks around the current piece.
    let mut open: Vec<usize> = Vec::new();
    let mut last_written_line = 0;

    for piece in pieces {
        let line = piece.start.line as usize;
        let column = piece.start.column as usize;
        if piece.opens_block {
            // The mapping in `- a: b` starts in the middle of its line.
            let begins_line = lines.get(line).is_some_and(|it| it.indent == column);
            found.push(BlockCollection {
                is_list: piece.kind == YamlPieceKind::Dash,
                old: column,
                new: column,
                first_line: line,
                last_line: line,
                begins_line,
                parent: open.last().copied(),
            });
            open.push(found.len() - 1);
        }

        // A `Dedent` has no text, so a block ends on the last line of the written piece before it.
        if piece.is_written() {
            last_written_line = last_line(piece, lines);
        } else if piece.kind == YamlPieceKind::Dedent
            && let Some(block) = open.pop().and_then(|at| found.get_mut(at))
        {
            block.last_line = last_written_line;
        }
    }
    found
}

/// The indentation of a nested mapping and of a nested list, relative to the parent mapping.
#[derive(Clone, Copy, Debug)]
pub(super) struct IndentWidths {
    pub(super) map: usize,
    pub(super) list: usize,
}

/// Returns by how many spaces a document usually indents a mapping and a list below their key, so that the formatter
/// keeps its style. Only widths of 2 to 8 count as a style. The default is 2, and lists default to the width of
/// mappings.
pub(super) fn steps(blocks: &[BlockCollection]) -> IndentWidths {
    let usual = |is_list: bool| {
        let mut counts: BTreeMap<usize, usize> = BTreeMap::new();
        // The column of a block that is a list item, or starts in the middle of a line, follows from what precedes it.
        // `old` is the column before formatting.
        for block in blocks.iter().filter(|it| it.is_list == is_list && it.begins_line) {
            let parent = block.parent.and_then(|at| blocks.get(at)).filter(|it| !it.is_list);
            if let Some(parent) = parent {
                *counts.entry(block.old.saturating_sub(parent.old)).or_default() += 1;
            }
        }

        let plausible = counts.into_iter().filter(|(width, _)| (2..=8).contains(width));
        // On a tie, prefer the smaller width.
        plausible.max_by_key(|&(width, count)| (count, Reverse(width))).map(|(width, _)| width)
    };

    let map = usual(false).unwrap_or(2);
    IndentWidths { map, list: usual(true).unwrap_or(map) }
}
