//! Recovers from syntax errors by repairing the input near the error and parsing it again. This
//! finds further errors and keeps the rest of the tree.
//!
//! Start with `best_repair`. `candidates` proposes edits from `repairs` and `indentation`, and each is tried
//! on a `window` of lines. If the input has a schema, `choice` first tries the `slips` against it. Before all
//! of them, `block_text` asks whether the line belongs to a `|` or `>` block. `patch` applies edits, and maps offsets back to the user's file.

mod block_text;
mod candidates;
mod choice;
mod indentation;
mod lines;
mod patch;
mod repairs;
mod slips;
mod window;

use std::ops::Range;

use crate::yaml::Schema;
use crate::yaml::compose::{ParseEnd, first_failure};
use crate::yaml::cursor::InputPosition;
use crate::yaml::problem::{GoYamlError, GoYamlProblem, GoYamlStage};
pub(super) use block_text::StrayText;
use block_text::{LostLines, Rival};
use candidates::candidates;
use choice::SlipSearch;
use lines::RecoveryLine;
use patch::{PatchedText, RepairEdit};
use repairs::RepairCandidate;
pub(super) use slips::{Slip, SlipKind};
use window::LineWindow;

/// The maximum number of repairs.
const MAX_REPAIRS: usize = 10;

/// The maximum number of repairs for a large input, which is slow to parse again.
const MAX_REPAIRS_IF_LARGE: usize = 3;

/// The size in bytes above which an input is large.
const LARGE: usize = 1 << 20;

/// The number of bytes that may be parsed to try repairs, in addition to the size of the input.
const PARSE_BUDGET: usize = 8 << 20;

/// The size in bytes above which a value of the wrong type is not searched for a slip.
const MAX_SEARCHED_VALUE: usize = 16 << 10;

/// The progress value for an input that parses completely.
const END: usize = usize::MAX;

/// Ranges of the original input, with their replacements.
type InputEdits = Vec<(Range<usize>, String)>;

/// An input that is being repaired one error at a time.
pub(super) struct SyntaxRecovery<'s> {
    pub(super) patch: PatchedText,
    /// The errors in the order in which they were found, with offsets in the original input.
    pub(super) faults: Vec<RecoveredError>,
    /// The number of bytes that may still be parsed to try repairs.
    effort: usize,
    /// The search for slips, if the input has a schema.
    slip_search: Option<SlipSearch<'s>>,
    /// The offset of the furthest fault so far.
    passed: Option<usize>,
    /// The number of repairs that may still be applied.
    rounds: usize,
    /// The ranges of the original input that were changed or dropped.
    changed: Vec<Range<usize>>,
}

/// A syntax error with the cause that its successful repair suggests.
#[derive(Clone, Debug)]
pub(super) struct RecoveredError {
    pub(super) failure: GoYamlError,
    pub(super) cause: SyntaxErrorCause,
    /// The edits of the repair, with offsets in the original input. Empty if the repair drops
    /// content.
    pub(super) edits: InputEdits,
}

/// The most likely cause of a syntax error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SyntaxErrorCause {
    Unknown,
    Tab,
    /// The quote at this offset is not closed on its line.
    OpenQuote(usize),
    /// The bracket at `start` should be closed at `end`.
    OpenBracket {
        start: usize,
        end: usize,
    },
    NeedsQuotes {
        start: usize,
        end: usize,
    },
    /// The line that begins at `start` should be indented by `width` spaces.
    Indentation {
        start: usize,
        width: usize,
        /// The number of lines that have to move, including that one.
        lines: usize,
    },
    Slip(Slip),
    StrayText(StrayText),
}

impl<'s> SyntaxRecovery<'s> {
    pub(super) fn new(text: &str, schema: Option<Schema<'s>>) -> Self {
        Self {
            patch: PatchedText::new(text),
            faults: Vec::new(),
            effort: PARSE_BUDGET + text.len(),
            slip_search: schema.map(SlipSearch::new),
            passed: None,
            rounds: if text.len() > LARGE { MAX_REPAIRS_IF_LARGE } else { MAX_REPAIRS },
            changed: Vec::new(),
        }
    }

    /// Whether no further repair will be attempted.
    pub(super) fn is_over(&self) -> bool {
        self.rounds == 0
    }

    /// Records the failure in `end` without looking for its cause.
    pub(super) fn give_up(&mut self, end: &ParseEnd) {
        let fault = |it| original_fault(it, SyntaxErrorCause::Unknown, &self.patch);
        self.faults.extend(end.failure.as_deref().map(fault));
    }

    /// Records the failure in `end`, and applies the best repair if there is one.
    pub(super) fn fix_failure(&mut self, end: &ParseEnd) {
        let Some(failure) = &end.failure else { return };
        let slip_search = self.slip_search.as_mut();
        let repair = best_repair(&self.patch.text, failure, end, &mut self.effort, slip_search);
        self.record_failure(failure, repair.as_ref());

        match repair {
            Some(repair) => {
                self.apply_edits(&repair.edits);
                self.rounds -= 1;
            }
            None => self.rounds = 0,
        }
    }

    /// Records the syntax error `failure`, with the cause and the fix that its `repair` suggests, if it lies beyond the
    /// earlier ones. In any case, adds its lines to `changed`, because the tree has only a guess for them.
    ///
    /// The error was found in the patched text, so its offsets are mapped back to the user's file.
    fn record_failure(&mut self, failure: &GoYamlError, repair: Option<&RepairCandidate>) {
        let patch = &self.patch;
        let cause = repair.map_or(SyntaxErrorCause::Unknown, |it| it.cause);

        // With an unclosed quote, parsing can fail far below the line that has the mistake.
        let place = match cause {
            SyntaxErrorCause::OpenQuote(start) => RecoveryLine::at(&patch.text, start).start,
            _ => failure.place(),
        };
        let place = patch.original(place);
        // A failure at or before an earlier repair was caused by that repair, so it is not
        // reported.
        if self.passed.is_none_or(|it| place > it) {
            self.passed = Some(place);
            let edits = repair.map_or_default(|it| corrections(it, patch));
            self.faults.push(RecoveredError { edits, ..original_fault(failure, cause, patch) });
        }

        self.changed.push(place..place);
        // These causes name a line of their own, which can differ from the one where parsing failed.
        if let SyntaxErrorCause::Indentation { start, .. }
        | SyntaxErrorCause::StrayText(StrayText { start, .. })
        | SyntaxErrorCause::Slip(Slip { start, .. }) = cause
        {
            self.changed.push(patch.original(start)..patch.original(start));
        }
    }

    /// Edits the text, and notes the ranges of the original input whose content changes.
    fn apply_edits(&mut self, edits: &[RepairEdit]) {
        let patch = &mut self.patch;
        for edit in edits {
            let is_only_spacing = replaces_blanks(edit, patch) && edit.with.trim().is_empty();
            if !is_only_spacing {
                self.changed.push(patch.original(edit.start)..patch.original(edit.end));
            }
        }
        patch.apply_all(edits);
    }
}

impl SyntaxRecovery<'_> {
    /// Returns the byte ranges of the lines of `text` for which the tree has only a guess: those with an error, those
    /// in which a repair changed more than whitespace, and everything after an error that remains in `end`. The ranges
    /// are sorted, and merged where they overlap.
    pub(super) fn guessed(&self, text: &str, end: &ParseEnd) -> Vec<Range<usize>> {
        let unread = end.failure.iter().map(|it| self.patch.original(it.place())..text.len());
        let lines = |it: Range<usize>| {
            RecoveryLine::at(text, it.start).start..RecoveryLine::at(text, it.end).end
        };
        let mut all: Vec<_> = self.changed.iter().cloned().chain(unread).map(lines).collect();
        all.sort_by_key(|it| it.start);

        let mut joined: Vec<Range<usize>> = Vec::new();
        for range in all {
            match joined.last_mut().filter(|last| range.start <= last.end) {
                Some(last) => last.end = last.end.max(range.end),
                None => joined.push(range),
            }
        }
        joined
    }
}

/// Whether an edit only inserts text or replaces whitespace.
fn replaces_blanks(edit: &RepairEdit, patch: &PatchedText) -> bool {
    patch.text.get(edit.start..edit.end).unwrap_or_default().trim().is_empty()
}

/// Maps the edits of a repair to offsets in the original input. Returns nothing if any of them removes content.
fn corrections(repair: &RepairCandidate, patch: &PatchedText) -> InputEdits {
    let edits = &repair.edits;
    let replaces_equals =
        matches!(repair.cause, SyntaxErrorCause::Slip(Slip { kind: SlipKind::EqualsForColon, .. }));
    if !replaces_equals && !edits.iter().all(|it| replaces_blanks(it, patch)) {
        return Vec::new();
    }
    let range = |it: &RepairEdit| patch.original(it.start)..patch.original(it.end);
    edits.iter().map(|it| (range(it), it.with.clone())).collect()
}

/// Records a syntax error that was found in the repaired text. Earlier repairs have shifted that text, so all
/// offsets are mapped back to the user's file.
fn original_fault(
    failure: &GoYamlError,
    cause: SyntaxErrorCause,
    patch: &PatchedText,
) -> RecoveredError {
    let original = |at: usize| patch.original(at);
    let cause = match cause {
        SyntaxErrorCause::OpenQuote(start) => SyntaxErrorCause::OpenQuote(original(start)),
        SyntaxErrorCause::OpenBracket { start, end } => {
            SyntaxErrorCause::OpenBracket { start: original(start), end: original(end) }
        }
        SyntaxErrorCause::NeedsQuotes { start, end } => {
            SyntaxErrorCause::NeedsQuotes { start: original(start), end: original(end) }
        }
        SyntaxErrorCause::Slip(slip) => SyntaxErrorCause::Slip(Slip {
            start: original(slip.start),
            end: original(slip.end),
            ..slip
        }),
        SyntaxErrorCause::Indentation { start, width, lines } => {
            SyntaxErrorCause::Indentation { start: original(start), width, lines }
        }
        SyntaxErrorCause::StrayText(stray) => {
            SyntaxErrorCause::StrayText(StrayText { start: original(stray.start), ..stray })
        }
        SyntaxErrorCause::Unknown | SyntaxErrorCause::Tab => cause,
    };

    let moved =
        |mark: InputPosition| InputPosition { at: original(mark.at as usize) as u32, ..mark };
    let failure = GoYamlError {
        at: moved(failure.at),
        context: failure.context.map(moved),
        ..failure.clone()
    };
    RecoveredError { failure, cause, edits: Vec::new() }
}

/// Looks for a *slip*, such as a missing colon or dash, that is valid YAML but gives a value that doesn't fit `schema`.
/// For example, `replicas 2` alone below `deploy:` is a string instead of a mapping.
///
/// `value` is the byte range of that value in `text`. Returns the slip with the edits that correct it.
pub(super) fn slip_in_value(
    text: &str,
    value: Range<usize>,
    schema: Schema,
) -> Option<(Slip, InputEdits)> {
    let before = text.get(..value.start)?.trim_end_matches(' ');
    let starts_line = before.is_empty() || before.ends_with(['\n', '\r']);
    // Assume that a value on the line of its key was not meant as a nested entry. The size is limited because each
    // possible repair parses the value again.
    if !starts_line || value.len() > MAX_SEARCHED_VALUE {
        return None;
    }

    // The search sees only the value with its indentation, so its offsets are shifted back afterwards.
    let offset = before.len();
    let repair = SlipSearch::new(schema).repair_of_value(text.get(offset..value.end)?)?;
    let slip =
        Slip { start: offset + repair.slip.start, end: offset + repair.slip.end, ..repair.slip };
    let edits = repair.edits.into_iter().map(|it| (offset + it.start..offset + it.end, it.with));
    Some((slip, edits.collect()))
}

/// A repair that has been tried.
#[derive(Clone)]
struct Attempt {
    repair: RepairCandidate,
    /// The offset that parsing reaches with the repair, or [`END`].
    progress: usize,
}

/// Chooses the edit with which recovery gets past the syntax error `failure`. Returns `None` if none helps.
///
/// Each candidate is tried by parsing again, and its `progress` is the offset that parsing then reaches. The order of
/// preference is: returning a line to its block of text, closing a quote or bracket (`likely`), a slip that the schema
/// confirms, a small edit with a known cause, any small edit (`gentle`), and dropping whole blocks (`drastic`). A known
/// cause is preferred because it gives the user a precise message.
///
/// `effort` is the number of bytes that attempts may still parse. `slip_search` has a budget of its own.
fn best_repair(
    text: &str,
    failure: &GoYamlError,
    end: &ParseEnd,
    effort: &mut usize,
    mut slip_search: Option<&mut SlipSearch>,
) -> Option<RepairCandidate> {
    // Nesting beyond go-yaml's limit is no typo, so no repair is tried. `None` ends the recovery.
    if failure.problem == GoYamlProblem::TooDeep {
        return None;
    }

    if let Some(repair) = return_to_block(text, failure, effort, slip_search.as_deref_mut()) {
        return Some(repair);
    }

    let candidates = candidates(text, failure, end);
    let mut try_all = |list| try_candidates(text, failure, list, effort);

    // Closing a quote or bracket is accepted as soon as parsing gets past it.
    let likely = try_all(candidates.likely);
    if let Some(attempt) = likely.into_iter().find(|it| it.progress > candidates.beyond) {
        return Some(attempt.repair);
    }

    let slip = slip_search
        .and_then(|it| it.repair_at_failure(text, failure, candidates.slips, &candidates.gentle));
    if let Some(slip) = slip {
        return Some(slip.into_candidate());
    }

    let gentle = try_all(candidates.gentle);
    // A known cause only counts if parsing then gets past the line below the failure. If some repair leaves no error at
    // all, causes are ignored, so that this repair wins.
    let reaches_end = gentle.iter().any(|it| it.progress == END);
    let is_explained = |attempt: &Attempt| {
        !reaches_end
            && attempt.repair.cause != SyntaxErrorCause::Unknown
            && attempt.progress > candidates.next_line
    };
    let explained: Vec<_> = gentle.iter().filter(|it| is_explained(it)).cloned().collect();

    // In each group, take the first repair that gets furthest, provided that it gets past the failure.
    let here = failure.place();
    furthest(explained, here)
        .or_else(|| furthest(gentle, here))
        .or_else(|| furthest(try_all(candidates.drastic), here))
}

/// Returns the repair for a syntax error that comes from lines of a `|` or `>` block that are indented too little.
/// Returns `None` if there are no such lines, if the first is plainly a key, or if indenting them isn't shown to get
/// the parser past them and the `failure`.
///
/// `effort` is the number of bytes that may still be parsed to try repairs.
fn return_to_block(
    text: &str,
    failure: &GoYamlError,
    effort: &mut usize,
    slip_search: Option<&mut SlipSearch>,
) -> Option<RepairCandidate> {
    let lost = LostLines::near(RecoveryLine::at(text, failure.place()).or_above())?;
    // Ask the schema what else the first line could be. If it is plainly a mistyped key, such as `image:nginx`, it is
    // no part of the text.
    let rival = slip_search.and_then(|it| it.rival_of_text(text, failure, lost.first()));
    if rival == Some(Rival::Key) {
        return None;
    }

    let repair = lost.repair(rival.unwrap_or(Rival::Unknown));
    furthest(try_candidates(text, failure, vec![repair], effort), lost.end().max(failure.place()))
}

/// Returns the first repair with the most progress, provided that it gets past `beyond`.
fn furthest(attempts: Vec<Attempt>, beyond: usize) -> Option<RepairCandidate> {
    let best = attempts.into_iter().rev().max_by_key(|it| it.progress)?;
    (best.progress > beyond).then_some(best.repair)
}

/// Returns each repair with the offset that parsing then reaches. Stops at the first that reaches
/// the end.
///
/// Each attempt parses a window of lines around the failure, and subtracts its size from `effort`. That
/// budget bounds the time spent on a file with many errors.
fn try_candidates(
    text: &str,
    failure: &GoYamlError,
    candidates: Vec<RepairCandidate>,
    effort: &mut usize,
) -> Vec<Attempt> {
    if candidates.is_empty() {
        return Vec::new();
    }
    let window = LineWindow::around(text, failure, candidates.iter().flat_map(|it| &it.edits));
    let window_text = window.text();

    let mut results = Vec::new();
    for candidate in candidates {
        let Some(edits) = window.shift(&candidate.edits) else { continue };
        let Some(effort_left) = effort.checked_sub(window_text.len()) else { break };
        *effort = effort_left;

        let mut patch = PatchedText::new(window_text);
        patch.apply_all(&edits);
        let Some(failure) = first_failure(&patch.text) else {
            results.push(Attempt { repair: candidate, progress: END });
            break;
        };
        // Undo the shifts of the repair and of the window, so that the attempts can be compared.
        let progress = window.original(patch.original(failure.place()));
        results.push(Attempt { repair: candidate, progress });
    }
    results
}

impl GoYamlError {
    /// Returns the offset at which to repair: the start of the token that could not be read.
    fn place(&self) -> usize {
        match (self.stage, self.context) {
            (GoYamlStage::Scanner, Some(context)) => context.at as usize,
            _ => self.at.at as usize,
        }
    }
}
