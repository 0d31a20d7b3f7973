//! Selects the part of the input on which repairs are tried, to avoid parsing a large file for each
//! one.

use std::borrow::Cow;
use std::ops::Range;

use super::lines::RecoveryLine;
use super::patch::RepairEdit;
use crate::yaml::compose::first_failure;
use crate::yaml::problem::GoYamlError;

/// The minimum number of lines after the failure that a repair is tested on.
const LINES_BELOW: usize = 30;

/// The maximum size of a window, in bytes.
const MAX_PART: usize = 64 << 10;

/// The usual indentation of a service's name. A window starts there, unless that makes it too large.
const SERVICE_INDENT: usize = 2;

/// Whole lines of the input, below a *heading*: the keys that enclose them, such as `services:`.
///
/// The heading gives the lines their place in a schema. Without it, a line at the margin would also end the
/// document, and so look like a repair.
#[derive(Debug)]
pub(super) struct LineWindow<'t> {
    /// The heading and the lines.
    text: Cow<'t, str>,
    heading_length: usize,
    /// The bytes of the lines in the input.
    lines: Range<usize>,
}

impl<'t> LineWindow<'t> {
    /// Returns the part of `text` on which repairs of the syntax error `failure` are tried, to avoid parsing a large
    /// file for each one. It has the indented blocks that contain the failure and all `edits`, below the keys that
    /// enclose them.
    ///
    /// Falls back to the whole input if that part is too large, or if it alone doesn't fail in the same way.
    pub(super) fn around<'e>(
        text: &'t str,
        failure: &GoYamlError,
        edits: impl Iterator<Item = &'e RepairEdit>,
    ) -> Self {
        let at = (failure.at.at as usize).min(text.len());
        let edited = edits.fold(at..at, |all, it| all.start.min(it.start)..all.end.max(it.end));

        let reproduces_failure = |window: &Self| {
            first_failure(window.text()).is_some_and(|other| {
                other.problem == failure.problem
                    && window.original(other.at.at as usize) == failure.at.at as usize
            })
        };
        // Start no deeper than the usual name of a service, unless that makes the part too large.
        blocks(text, &edited, SERVICE_INDENT)
            .or_else(|| blocks(text, &edited, usize::MAX))
            .map(|lines| Self::with_heading(text, lines))
            .filter(reproduces_failure)
            .unwrap_or(Self { text: Cow::Borrowed(text), heading_length: 0, lines: 0..text.len() })
    }

    fn with_heading(text: &str, lines: Range<usize>) -> Self {
        let first = RecoveryLine::at(text, lines.start);
        let parents = std::iter::successors(first.parent(), RecoveryLine::parent);
        let mut heading: Vec<_> = parents.flat_map(|it| ["\n", it.text()]).collect();
        heading.reverse();

        let heading = heading.concat();
        let heading_length = heading.len();
        let text = Cow::Owned(heading + text.get(lines.clone()).unwrap_or_default());
        Self { text, heading_length, lines }
    }

    pub(super) fn text(&self) -> &str {
        &self.text
    }

    /// Maps an offset in the window to the input. The heading counts as being just above the lines.
    pub(super) fn original(&self, at: usize) -> usize {
        (self.lines.start + at).saturating_sub(self.heading_length)
    }

    /// Makes edits relative to the window. Returns `None` if any is outside it.
    pub(super) fn shift(&self, edits: &[RepairEdit]) -> Option<Vec<RepairEdit>> {
        let inside = |at: usize| at - self.lines.start + self.heading_length;
        edits
            .iter()
            .map(|edit| {
                let fits = edit.start >= self.lines.start && edit.end <= self.lines.end;
                fits.then(|| RepairEdit::replace(inside(edit.start), inside(edit.end), &edit.with))
            })
            .collect()
    }
}

/// Returns the byte range of the lines around the `edited` bytes that must be parsed to test a repair, or `None` if it
/// exceeds `MAX_PART` or nothing from the edits on has content. The indentation decides its ends: it starts at a line
/// that is indented by at most `max_indent`, or at the top of the file.
fn blocks(text: &str, edited: &Range<usize>, max_indent: usize) -> Option<Range<usize>> {
    let top = RecoveryLine::at(text, edited.start);
    let bottom = RecoveryLine::at(text, edited.end);

    // Start at a line above the edits that is indented no more than any of them. Without such a line, start at the top
    // of the file.
    let least = least_indent(top, bottom)?.min(max_indent);
    let first = top.above().find(|it| it.indent() <= least);
    let (start, first_indent) = first.map_or((0, 0), |it| (it.start, it.indent()));

    // End where the enclosing block does, or at a sibling that is far enough below to show whether a
    // repair works.
    let mut end = text.len();
    for (count, line) in bottom.below().enumerate() {
        let indent = line.indent();
        let is_distant_sibling = indent == first_indent && count > LINES_BELOW;
        if indent < first_indent || is_distant_sibling {
            end = line.start;
            break;
        }
        if line.start - start > MAX_PART {
            return None;
        }
    }
    (end - start <= MAX_PART).then_some(start..end)
}

/// Returns the least indentation of the lines with content from `top` to the one below `bottom`.
fn least_indent<'t>(top: RecoveryLine<'t>, bottom: RecoveryLine<'t>) -> Option<usize> {
    let inside = std::iter::successors(Some(top), RecoveryLine::next)
        .take_while(|it| it.start <= bottom.start)
        .filter(RecoveryLine::has_content);
    inside.chain(bottom.below().next()).map(|it| it.indent()).min()
}
