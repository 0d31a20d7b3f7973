//! Decides how far to read, and which of two errors Docker reports.
//!
//! Docker checks the grammar a little behind its reading position. So an error in spelling or
//! layout hides an error in the grammar shortly before it, and even counts if it is at the very
//! start of the second document. The distance is measured in steps: each piece is one, and so is
//! each mark for a block or key on it. The grammar stays [`LAG`] steps behind, and also waits at a
//! piece that may still turn out to be a key.

use super::layout::is_within_reach;
use super::{Outliner, YamlOutline};
use crate::yaml::cursor::{InputPosition, break_width};
use crate::yaml::graph::MAX_NODES;
use crate::yaml::piece::{ScalarStyle, YamlPiece, YamlPieceKind};
use crate::yaml::problem::{GoYamlError, GoYamlProblem, GoYamlStage};

/// The number of steps that Docker has read beyond the one that its grammar is checking.
const LAG: usize = 2;

/// More pieces than fit on the rest of a line that may be a key.
const SLACK: usize = 2048;

/// More pieces than a document within the limit on nodes has. A node has at most six, as in
/// `? &a !b [],`.
const MAX_PIECES: usize = 6 * MAX_NODES + SLACK;

/// The most possible keys in a row that are searched for an earlier colon.
const MAX_PHRASES: usize = 16;

/// The number of bytes that Docker has decoded beyond its reading position.
const READ_AHEAD: usize = 4;

/// The part of an input to outline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::yaml) enum OutlineExtent {
    Everything,
    /// What Docker reads to load the first document, within the limit on nodes.
    FirstDocument,
    /// What Docker has read when its grammar checks the step with this 0-based number.
    Step(usize),
}

/// The state of the pass between two pieces.
#[derive(Clone, Copy)]
struct Progress {
    pieces: usize,
    marks: usize,
    at: InputPosition,
}

impl<'t> Outliner<'t> {
    /// Splits the input into *pieces*, which are tokens such as a scalar or a colon, until `extent` is covered or an
    /// error is found. The resulting outline is later checked against the grammar.
    ///
    /// It reads no further than Docker does, because that decides which error Docker prints. For example, a mistake at
    /// the very start of a second document fails the deploy, but a later one doesn't.
    ///
    /// Docker's grammar check runs a little behind its tokenizer. Its progress is counted in *steps*: one for each
    /// piece, and one for each start of a block or key, which `marks` counts. `stop` ends the outline, and records how
    /// many steps Docker would have checked by the given point.
    pub(super) fn run(mut self, mut extent: OutlineExtent) -> YamlOutline<'t> {
        let mut is_in_document = false;
        loop {
            let before = self.progress();
            if self.covers(extent, before) {
                return self.stop(before, None);
            }

            let outcome = self.piece();
            // Docker decodes the input before it reads a piece, so a control character is reported first.
            if let Some(failure) = self.control_character() {
                return self.stop(before, Some(failure));
            }
            let kind = match outcome {
                Ok(kind) => kind,
                Err(failure) => return self.stop(before, Some(failure)),
            };

            // `owes_colon` is a piece that must be a key, such as a lone `ports` among other keys. Fail once the
            // tokenizer is so far past it that Docker would report the missing colon.
            if let Some(index) = self.owes_colon
                && self.is_overdue(index, kind)
            {
                return self.stop_at_missing_colon(index);
            }
            if kind == YamlPieceKind::End {
                // The whole input was read, so the grammar may check every step.
                return YamlOutline { steps: usize::MAX, ..self.outline };
            }

            // A `---`, `...` or directive ends the first document, unless it is part of that document's own header.
            // Docker's tokenizer goes on until the grammar has caught up, so that piece becomes the new limit.
            let ends_document = is_in_document
                && matches!(
                    kind,
                    YamlPieceKind::Directive | YamlPieceKind::Dashes | YamlPieceKind::Dots
                );
            if ends_document && extent == OutlineExtent::FirstDocument {
                // Steps count from 0, so this is the step of the piece just read.
                let last_step = self.outline.pieces.len() + self.marks - 1;
                extent = OutlineExtent::Step(last_step);
            }
            // Directives such as `%YAML 1.1` come before a document. Any other piece starts it, including its own
            // `---`.
            is_in_document |= kind != YamlPieceKind::Directive;
        }
    }

    /// Ends the outline with the error that the piece with the index `key` has no colon.
    fn stop_at_missing_colon(self, key: usize) -> YamlOutline<'t> {
        let failure = self.failure(GoYamlProblem::NoColon, self.outline.pieces[key].start);
        let steps = steps(&self.outline.pieces[..self.waiting_place(key)]);
        YamlOutline { steps, failure: Some(failure), ..self.outline }
    }

    #[inline]
    fn progress(&self) -> Progress {
        Progress { pieces: self.outline.pieces.len(), marks: self.marks, at: self.cursor.mark() }
    }

    #[inline]
    fn covers(&self, extent: OutlineExtent, now: Progress) -> bool {
        match extent {
            OutlineExtent::Everything => false,
            OutlineExtent::FirstDocument => {
                self.values > MAX_NODES + SLACK || now.pieces > MAX_PIECES
            }
            OutlineExtent::Step(step) => {
                now.pieces + now.marks > step + LAG && self.checked(now) > step
            }
        }
    }

    fn stop(self, progress: Progress, failure: Option<Box<GoYamlError>>) -> YamlOutline<'t> {
        YamlOutline { steps: self.checked(progress), failure, ..self.outline }
    }

    /// Returns the number of steps that Docker's grammar has checked when it has to read on.
    fn checked(&self, progress: Progress) -> usize {
        let Progress { pieces, marks, at } = progress;
        let read = &self.outline.pieces[..pieces];
        let key = self.outermost_awaited_key(read, at);
        let behind = key.map_or(0, |it| steps(&read[self.waiting_place(it)..]));
        (pieces + marks).saturating_sub(behind.max(LAG))
    }

    /// Returns the index of the outermost token in `read` that a later colon could still turn into the start of a key.
    /// Docker's parser waits at that token, which decides which of two nearby errors it reports.
    ///
    /// The key can be the tokens just before the `cursor`, or can include a bracket that is still open, like `&a` in
    /// `&a [b`.
    fn outermost_awaited_key(&self, read: &[YamlPiece], cursor: InputPosition) -> Option<usize> {
        // Finds the start of a key that ends before the token `end`. Docker doesn't wait at one such as `{}`.
        let awaited_before =
            |end| self.key_before(end, cursor).filter(|&key| is_awaited(&read[key..]));
        let mut outermost = awaited_before(read.len());

        // Go from the innermost bracket outward. `read` may end before the latest one.
        let open_brackets = self.brackets.iter().rev().map(|&it| it as usize);
        for index in open_brackets.filter(|&it| it < read.len()) {
            let bracket = &read[index];
            // A key must be short and on the line of its colon, and the remaining brackets are even further away.
            if !is_within_reach(bracket.start, cursor) {
                break;
            }
            // The key starts at the bracket itself, or at an anchor or tag before it.
            let key = if bracket.may_be_key { Some(index) } else { awaited_before(index) };
            outermost = key.or(outermost);
        }
        outermost
    }

    /// Returns the index of the token, or *piece*, at which Docker's grammar check is paused while the piece `index`
    /// may still become a key. The grammar reports nothing beyond that place, so this decides which of two nearby
    /// errors Docker prints.
    ///
    /// The grammar normally pauses at `index` itself, until a colon shows whether that is a key. The exception imitates
    /// Docker's parser: after a *late* colon, such as one on the line below its intended key, the grammar stays paused
    /// at that earlier key for as long as one possible key follows another.
    fn waiting_place(&self, index: usize) -> usize {
        let pieces = &self.outline.pieces;
        let mut key_start = index;
        // The nearest scalar before `index` that might have been a key, but got no colon in time. If the walk ends at a
        // late colon, the pause has moved on to this scalar.
        let mut expired_key = None;

        // Walk back from one possible key to the one before it, looking for a late colon. Each `break` means that there
        // is none, so the normal rule applies. `MAX_PHRASES` bounds the work, and a `Dedent` has no text.
        for _ in 0..MAX_PHRASES {
            let Some(previous) =
                pieces[..key_start].iter().rposition(|it| it.kind != YamlPieceKind::Dedent)
            else {
                break;
            };
            if pieces[previous].kind == YamlPieceKind::Colon {
                let Some(missed_key) = key_of_late_colon(pieces, previous) else { break };
                return expired_key.unwrap_or(missed_key);
            }

            if let Some(start) = self.possible_key_ending_at(previous) {
                key_start = start;
            } else if let Some(scalar) = expired_key_at(pieces, previous) {
                key_start = scalar;
                expired_key.get_or_insert(scalar);
            } else {
                break;
            }
        }

        index
    }

    /// Returns the start of the phrase that ends with the piece `last`, if it could still be a key once that was read.
    fn possible_key_ending_at(&self, last: usize) -> Option<usize> {
        let piece = &self.outline.pieces[last];
        let start = self.key_before(last + 1, piece.start)?;
        self.stays_on_line(piece).then_some(start)
    }

    /// Whether reading the last piece of a line left the cursor on that line.
    fn stays_on_line(&self, piece: &YamlPiece) -> bool {
        let text = self.cursor.slice(piece.start.at as usize, piece.end as usize).as_bytes();
        !matches!(
            piece.kind,
            YamlPieceKind::Scalar(ScalarStyle::Plain | ScalarStyle::Literal | ScalarStyle::Folded)
        ) && (0..text.len()).all(|at| break_width(text, at) == 0)
    }

    /// Whether Docker's grammar waits for the colon of the piece `index`, although none can follow
    /// any more. `last` is the kind of the latest piece.
    #[inline]
    fn is_overdue(&self, index: usize, last: YamlPieceKind) -> bool {
        let pieces = &self.outline.pieces;
        !is_within_reach(pieces[index].start, self.cursor.mark())
            && (last == YamlPieceKind::End || pieces.len() - self.waiting_place(index) > LAG)
            && is_awaited(&pieces[index..])
    }

    /// Whether Docker's grammar has already passed the piece `index`, at which a key starts.
    #[inline]
    pub(super) fn is_missed(&self, index: usize) -> bool {
        let phrase = &self.outline.pieces[index..];
        let now = self.progress();
        !is_awaited(phrase) && self.checked(now) + steps(phrase) > now.pieces + now.marks
    }

    /// Returns the error for a control character once the cursor is near the block that contains it.
    #[inline]
    fn control_character(&self) -> Option<Box<GoYamlError>> {
        let at = self.unreadable?;
        if self.cursor.rest().len() >= READ_AHEAD {
            return None;
        }

        let at = InputPosition { at: at as u32, ..self.cursor.mark() };
        let problem = GoYamlProblem::ControlCharacter;
        Some(Box::new(GoYamlError { stage: GoYamlStage::Reader, problem, context: None, at }))
    }
}

/// Whether Docker's parser waits to see if a colon turns the tokens of `phrase` into a key. It does, unless they start
/// with closed brackets that have no possible key directly inside, such as `{}`. This quirk decides which error Docker
/// reports.
fn is_awaited(phrase: &[YamlPiece]) -> bool {
    let mut depth = 0_usize;
    // A key has fewer tokens than `SLACK`, so that bounds the search.
    for piece in phrase.iter().take(SLACK) {
        if depth == 1 && piece.may_be_key {
            return true;
        }
        match piece.kind {
            YamlPieceKind::OpenList | YamlPieceKind::OpenMap => depth += 1,
            // The phrase doesn't start with a bracket.
            _ if depth == 0 => return true,
            YamlPieceKind::CloseList | YamlPieceKind::CloseMap if depth == 1 => return false,
            YamlPieceKind::CloseList | YamlPieceKind::CloseMap => depth -= 1,
            _ => {}
        }
    }
    true
}

/// Returns the index of the piece right before `colon`, if the colon came too late to make it a key.
fn key_of_late_colon(pieces: &[YamlPiece], colon: usize) -> Option<usize> {
    if pieces[colon].opens_block {
        return None;
    }

    let index = colon.checked_sub(1)?;
    let piece = &pieces[index];
    let is_missed = piece.may_be_key && !piece.is_key;
    let is_bracket = matches!(piece.kind, YamlPieceKind::OpenList | YamlPieceKind::OpenMap);
    (is_missed && !is_bracket).then_some(index)
}

/// Returns `index` if a scalar that might have been a key is there. For a `-` or `?` that opens no block, this
/// looks at the piece before it instead.
fn expired_key_at(pieces: &[YamlPiece], index: usize) -> Option<usize> {
    let piece = &pieces[index];
    let is_entry =
        matches!(piece.kind, YamlPieceKind::Dash | YamlPieceKind::Question) && !piece.opens_block;
    let index = if is_entry { index.saturating_sub(1) } else { index };
    matches!(pieces[index], YamlPiece { may_be_key: true, kind: YamlPieceKind::Scalar(_), .. })
        .then_some(index)
}

/// Returns the number of steps in `pieces`.
fn steps(pieces: &[YamlPiece]) -> usize {
    pieces.iter().map(|it| 1 + usize::from(it.is_key) + usize::from(it.opens_block)).sum()
}
