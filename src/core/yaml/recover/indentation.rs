//! Finds the line whose indentation causes a syntax error.
//!
//! Parsing often fails below that line, and moving either of the two lines can make the input valid. The best move is
//! the one that leaves the indentation most regular.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::ops::Range;

use super::SyntaxErrorCause;
use super::lines::RecoveryLine;
use super::patch::RepairEdit;
use super::repairs::RepairCandidate;
use super::slips::has_key;
use crate::yaml::line_shape::{LineShape, LineValue, USUAL_STEP};

/// The number of lines that are considered above a failure.
const LINES_ABOVE: usize = 200;

/// The number of lines that are considered below a failure.
const LINES_BELOW: usize = 30;

/// The maximum number of moves that are proposed.
const MAX_MOVES: usize = 4;

type Row<'t> = LineShape<'t, RecoveryLine<'t>>;

fn row_of(line: RecoveryLine<'_>) -> Row<'_> {
    LineShape::of(line, line.indent(), line.text().trim())
}

/// Whether a line has a key or the dash of a list item.
pub(super) fn is_entry(line: RecoveryLine) -> bool {
    line.has_content() && (row_of(line).is_entry() || has_key(line))
}

/// If a line starts a `|` or `>` block, returns the column of the key or the dash that the text belongs to.
pub(super) fn parent_of_text(line: RecoveryLine) -> Option<usize> {
    row_of(line).parent_of_text()
}

/// A shift of some rows, such that the first of them is indented by `width` spaces.
struct Move {
    rows: Range<usize>,
    width: usize,
}

impl Move {
    fn applied<'t>(&self, rows: &[Row<'t>]) -> Vec<Row<'t>> {
        let mut moved = rows.to_vec();
        let old = rows[self.rows.start].indent;
        for row in &mut moved[self.rows.clone()] {
            row.indent = row.indent - old + self.width;
        }
        moved
    }

    fn candidate(&self, rows: &[Row]) -> RepairCandidate {
        let moved = &self.applied(rows)[self.rows.clone()];
        let edit = |it: &Row| {
            RepairEdit::replace(it.line.start, it.line.content(), &" ".repeat(it.indent))
        };
        let start = moved[0].line.start;
        let cause = SyntaxErrorCause::Indentation { start, width: self.width, lines: moved.len() };
        RepairCandidate { edits: moved.iter().map(edit).collect(), cause }
    }
}

/// Orders moves so that the most likely is the least. Earlier fields weigh more.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    irregularity: usize,
    moved_rows: usize,
    rows_above_failure: usize,
    /// The number of rows with the same key at the new indentation.
    twins: Reverse<usize>,
    /// The number of spaces by which the rows move.
    distance: usize,
    width: Reverse<usize>,
}

/// Returns repairs that change the indentation of the line at which parsing failed, or of one above it. The most
/// likely is first.
pub(super) fn moves(failed: &RecoveryLine) -> Vec<RepairCandidate> {
    let mut rows: Vec<Row> = failed.above().take(LINES_ABOVE).map(row_of).collect();
    rows.reverse();
    let at = rows.len();
    rows.extend(std::iter::once(*failed).chain(failed.below().take(LINES_BELOW)).map(row_of));

    let mut ranked = helpful_moves(&rows, at);
    ranked.sort_by_key(|(rank, _)| *rank);
    ranked.iter().take(MAX_MOVES).map(|(_, shift)| shift.candidate(&rows)).collect()
}

/// Returns the ways to reindent some of the `rows` that might repair a syntax error at the row `at`, each with a rank
/// that says how likely it is.
///
/// A move must make the indentation more regular. If it moves only the row that failed, it is enough that it doesn't
/// make it worse.
fn helpful_moves(rows: &[Row], at: usize) -> Vec<(Rank, Move)> {
    let step = step(rows);
    let before = irregularity(rows, step);

    let mut ranked = Vec::new();
    for suspect in suspects(rows, at) {
        for shift in possible_moves(rows, suspect, step) {
            let after = irregularity(&shift.applied(rows), step);
            let moves_only_failed = suspect == at && shift.rows.len() == 1;
            let is_helpful = if moves_only_failed { after <= before } else { after < before };
            if is_helpful {
                ranked.push((rank_move(&shift, rows, at, after), shift));
            }
        }
    }
    ranked
}

/// Returns the moves of the row `suspect` to each plausible width, alone and with the rest of its block.
fn possible_moves(rows: &[Row], suspect: usize, step: usize) -> Vec<Move> {
    let indent = rows[suspect].indent;
    let rest_of_block = rows[suspect..].iter().take_while(|it| it.indent >= indent).count();
    let counts = BTreeSet::from([1, rest_of_block]);

    let mut moves = Vec::new();
    for width in widths(rows, suspect, step) {
        moves.extend(counts.iter().map(|count| Move { rows: suspect..suspect + count, width }));
    }
    moves
}

/// Ranks a move that leaves `rows` with this `irregularity`. Parsing stopped at the row `failed`.
fn rank_move(shift: &Move, rows: &[Row], failed: usize, irregularity: usize) -> Rank {
    let row = &rows[shift.rows.start];
    let twins = rows.iter().filter(|it| it.key == row.key && it.indent == shift.width).count();
    Rank {
        irregularity,
        moved_rows: shift.rows.len(),
        rows_above_failure: failed - shift.rows.start,
        twins: Reverse(twins),
        distance: shift.width.abs_diff(row.indent),
        width: Reverse(shift.width),
    }
}

/// Returns the rows that can make parsing fail at the row `at`: itself, the one above, its parent, and the first one
/// below that parent.
fn suspects(rows: &[Row], at: usize) -> BTreeSet<usize> {
    let parent = rows[..at].iter().rposition(|it| it.indent < rows[at].indent);
    let first = parent.map_or(0, |it| it + 1);
    let above = at.checked_sub(1).into_iter().chain(parent).chain([first]);
    let mut all: BTreeSet<usize> = above.filter(|it| rows[*it].is_entry()).collect();
    all.insert(at);
    all.retain(|it| !rows[*it].line.text()[..rows[*it].indent].contains('\t'));
    all
}

/// Returns the other indentations that a row could have: next to or inside the blocks that are open above it, and next
/// to the row below.
fn widths(rows: &[Row], at: usize, step: usize) -> BTreeSet<usize> {
    let mut widths: BTreeSet<usize> = rows.get(at + 1).map(|it| it.indent).into_iter().collect();
    let mut least = usize::MAX;
    for above in rows[..at].iter().rev() {
        if above.indent < least {
            least = above.indent;
            widths.extend([above.indent, above.column()]);
            widths.extend((above.value != LineValue::Present).then_some(above.column() + step));
        }
    }
    widths.remove(&rows[at].indent);
    widths
}

/// Returns the most frequent number of spaces by which a mapping is indented below its key.
fn step(rows: &[Row]) -> usize {
    let opened = rows.windows(2).filter(|it| it[0].value == LineValue::Absent && !it[1].is_item());
    let gaps = opened.map(|it| it[1].indent.saturating_sub(it[0].column()));
    let mut gaps: Vec<usize> = gaps.filter(|it| *it > 0).collect();
    gaps.sort_unstable();
    let rank = |same: &&[usize]| (same.len(), same[0] == USUAL_STEP, Reverse(same[0]));
    gaps.chunk_by(PartialEq::eq).max_by_key(rank).map_or(USUAL_STEP, |it| it[0])
}

/// Returns a penalty for how much the lines, or `rows`, differ from YAML that is indented by `step` spaces for each
/// level. The repair of an indentation error with the lowest penalty is the most likely.
fn irregularity(rows: &[Row], step: usize) -> usize {
    // The rows whose blocks are open, each with its first child.
    let mut open: Vec<(&Row, Option<&Row>)> = Vec::new();
    let mut sum = 0;
    for row in rows {
        while let Some((closed, child)) = open.pop_if(|(parent, _)| !parent.contains(row)) {
            // A line such as `ports:` or `command: |` with nothing below it costs one point.
            sum += usize::from(closed.value != LineValue::Present && child.is_none());
        }
        if let Some((parent, first)) = open.last_mut() {
            sum += misfit(row, parent, first.get_or_insert(row), step);
        }
        open.push((row, None));
    }

    sum
}

/// Returns a penalty for how badly a line fits below its `parent`, whose `first` child sets the indentation of the
/// others. `step` is the usual width of a level. Invalid YAML costs more than an unusual style.
fn misfit(row: &Row, parent: &Row, first: &Row, step: usize) -> usize {
    const STYLE: usize = 2;
    const ERROR: usize = 3;
    // A further key of the mapping in `- name: web` is aligned with `name`.
    let continues_item = parent.is_item() && parent.key.is_some() && row.indent == parent.column();
    match parent.value {
        _ if continues_item => 0,
        // No key or item can be nested under `image: nginx`.
        LineValue::Present => ERROR,
        // The first line of a `|` block sets its indentation. A key in the text is valid, but slightly suspicious.
        LineValue::Text if row.indent < first.indent => ERROR,
        LineValue::Text => usize::from(row.key.is_some()),
        // Siblings must be aligned, and be all items or all keys.
        LineValue::Absent if row.indent != first.indent || row.is_item() != first.is_item() => {
            ERROR
        }
        LineValue::Absent if row.indent == parent.column() + step => 0,
        // A list may have the indentation of its key.
        LineValue::Absent if row.is_item() && row.indent == parent.column() => 0,
        LineValue::Absent => STYLE,
    }
}
