//! Recognizes a line of a `|` or `>` block that is indented too little.
//!
//! Such a line ends the block, and then looks like an item without its dash, or a key without its colon. Adding either
//! can give a valid file whose script lacks that line, so the block is considered before any other repair.

use std::iter::successors;

use super::SyntaxErrorCause;
use super::indentation::{is_entry, parent_of_text};
use super::lines::RecoveryLine;
use super::patch::RepairEdit;
use super::repairs::RepairCandidate;
use super::slips::SlipKind;
use crate::yaml::line_shape::USUAL_STEP;

/// The most lines that are searched for the start or the end of a block.
const MAX_LINES: usize = 2_000;

/// The most lines that the parser reads as one value before it fails.
const MAX_DISTANCE: usize = 200;

/// The starts of lines that belong to a template or a merge conflict.
const MARKERS: [&str; 5] = ["{{", "{%", "<<<<<<<", "=======", ">>>>>>>"];

/// Lines that might belong to the block of text above them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::yaml) struct StrayText {
    /// The offset of the text of the first line.
    pub(in crate::yaml) start: usize,
    /// The indentation that the first line needs to be a part of the block.
    pub(in crate::yaml) width: usize,
    pub(in crate::yaml) lines: usize,
    /// A slip that would explain the error too.
    pub(in crate::yaml) alternative: Option<SlipKind>,
    /// Whether indenting the lines is the only repair that makes sense.
    pub(in crate::yaml) is_certain: bool,
}

/// The lines that follow a block of text, and that it might have lost.
pub(super) struct LostLines<'t> {
    /// At least one.
    lines: Vec<RecoveryLine<'t>>,
    /// The indentation of the block's text.
    width: usize,
}

impl<'t> LostLines<'t> {
    /// Returns the lines at or above the one at which parsing `failed` that might belong to a block.
    pub(super) fn near(failed: RecoveryLine<'t>) -> Option<Self> {
        // Above the failure, the parser has accepted each key and item where it is.
        let above = failed.above().take(MAX_DISTANCE).take_while(|it| !is_entry(*it));
        let comments = successors(failed.previous(), RecoveryLine::previous)
            .take_while(|it| !it.has_content())
            .filter(|it| !is_empty(it) && it.indent() <= failed.indent() && !is_entry(failed));
        // A comment that has slipped too ends the block, so the lost lines start there.
        comments.last().into_iter().chain([failed]).chain(above).find_map(Self::starting_at)
    }

    fn starting_at(first: RecoveryLine<'t>) -> Option<Self> {
        let has_tab = first.text()[..first.indent()].contains('\t');
        if has_tab || is_marker(&first) {
            return None;
        }

        let block = TextBlock::above(first)?;
        let width = block.width();
        let is_possible = first.indent() < width && (!is_entry(first) || block.may_have(first));
        is_possible.then(|| Self { lines: block.lost_from(first), width })
    }

    pub(super) fn first(&self) -> RecoveryLine<'t> {
        self.lines[0]
    }

    /// Returns the offset after the last line.
    pub(super) fn end(&self) -> usize {
        self.lines[self.lines.len() - 1].end
    }

    /// Returns the repair that indents these lines back into the `|` or `>` block above them, whose text is at the
    /// column `self.width`. `rival` says what else the first line might be, such as a list item without its dash.
    pub(super) fn repair(&self, rival: Rival) -> RepairCandidate {
        let first = self.first();
        let spaces = " ".repeat(self.width - first.indent());
        let edits = self.lines.iter().map(|it| RepairEdit::insert(it.start, &spaces)).collect();

        // The repair is certain only if the first line has no other explanation and doesn't look like a key or an item,
        // and every line is indented too little. One that is deep enough might be right as it is.
        let are_all_lost = self.lines.iter().all(|it| it.indent() < self.width);
        let stray = StrayText {
            start: first.content(),
            width: self.width,
            lines: self.lines.len(),
            alternative: if let Rival::Slip(kind) = rival { Some(kind) } else { None },
            is_certain: rival == Rival::None && are_all_lost && !is_entry(first),
        };
        RepairCandidate { edits, cause: SyntaxErrorCause::StrayText(stray) }
    }
}

/// What a line after a block of text might be, other than a part of that text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Rival {
    /// The schema allows nothing else.
    None,
    /// There is no schema to ask.
    Unknown,
    /// The schema allows the line after the repair of this slip, as it allows almost any list item.
    Slip(SlipKind),
    /// It is plainly a key, such as `ports` above a list, or `image:nginx`.
    Key,
}

/// A `|` or `>` block.
struct TextBlock<'t> {
    /// The column of the key or the dash that the text belongs to.
    parent: usize,
    /// The lines of the text, from the last to the first.
    body: Vec<RecoveryLine<'t>>,
}

impl<'t> TextBlock<'t> {
    /// Returns the `|` or `>` block that ends directly above `line`. Its text can itself be YAML with such blocks, so
    /// the outermost one counts.
    fn above(line: RecoveryLine<'t>) -> Option<Self> {
        // The outermost header so far, as the column of its key or dash and the number of lines below it.
        let mut start = None;
        let mut passed = Vec::new();
        let mut least_indent = usize::MAX;
        for above in line.above().take(MAX_LINES) {
            // A header such as `command: |` only counts if all lines passed so far are indented more than its key.
            if let Some(parent) = parent_of_text(above).filter(|it| *it < least_indent) {
                start = Some((parent, passed.len()));
            }
            least_indent = least_indent.min(above.indent());
            // This is a sibling or parent of `line`, so any block further up has ended before it.
            if least_indent <= line.indent() {
                break;
            }
            passed.push(above);
        }

        let (parent, length) = start?;
        // Keep only the lines below the header.
        passed.truncate(length);
        Some(Self { parent, body: passed })
    }

    /// Returns the indentation of the text, which its first line sets.
    fn width(&self) -> usize {
        self.body.last().map_or(self.parent + USUAL_STEP, RecoveryLine::indent)
    }

    /// Whether a line that looks like a key or an item might be a part of the text. It might if the text has such lines
    /// too, or goes on below it.
    fn may_have(&self, entry: RecoveryLine) -> bool {
        let is_alike = |it: &RecoveryLine| is_entry(*it) && it.is_item() == entry.is_item();
        let is_text = |it: RecoveryLine| it.indent() >= self.width() && !is_entry(it);
        let goes_on = parent_of_text(entry).is_none() && entry.below().next().is_some_and(is_text);
        self.body.iter().any(is_alike) || goes_on
    }

    /// Returns `first` and the lines below it, up to the last one of the text that is indented too little.
    fn lost_from(&self, first: RecoveryLine<'t>) -> Vec<RecoveryLine<'t>> {
        let is_text = |it: &RecoveryLine| {
            let follows_block = it.indent() <= self.parent && (is_entry(*it) || is_marker(it));
            it.indent() >= first.indent() && !follows_block
        };
        let below = successors(first.next(), RecoveryLine::next).filter(|it| !is_empty(it));
        let mut lines: Vec<_> = below.take(MAX_LINES).take_while(is_text).collect();

        let last = lines.iter().rposition(|it| it.has_content() && it.indent() < self.width());
        lines.truncate(last.map_or(0, |it| it + 1));
        lines.insert(0, first);
        lines
    }
}

fn is_empty(line: &RecoveryLine) -> bool {
    line.text().trim().is_empty()
}

fn is_marker(line: &RecoveryLine) -> bool {
    let text = line.text().trim();
    matches!(text, "---" | "...") || MARKERS.iter().any(|it| text.starts_with(it))
}
