//! Selects the part of the input on which repairs are tried, to avoid parsing a large file for each
//! one.

use super::lines::RecoveryLine;
use super::patch::RepairEdit;
use super::repairs::RepairCandidate;
use crate::yaml::compose::first_failure;
use crate::yaml::problem::GoYamlError;

/// The minimum number of lines after the failure that a repair is tested on.
const LINES_BELOW: usize = 30;

/// The maximum size of a window, in bytes.
const MAX_PART: usize = 64 << 10;

/// The maximum indentation of a window's first line, which is the usual one of a service's name.
const MAX_FIRST_INDENT: usize = 2;

/// A byte range of whole lines.
#[derive(Debug)]
pub(super) struct LineWindow {
    pub(super) start: usize,
    end: usize,
}

impl LineWindow {
    /// Returns the blocks that contain the failure and all edits. Falls back to the whole input if
    /// those blocks alone do not reproduce the failure.
    pub(super) fn around(
        text: &str,
        failure: &GoYamlError,
        candidates: &[RepairCandidate],
    ) -> Self {
        let whole = Self { start: 0, end: text.len() };
        let Some(window) = Self::blocks(text, failure, candidates) else { return whole };
        let same = |other: &GoYamlError| {
            other.problem == failure.problem
                && other.at.at as usize + window.start == failure.at.at as usize
        };
        if first_failure(window.text(text)).is_some_and(|it| same(&it)) { window } else { whole }
    }

    /// Returns the blocks around the failure and all edits, or `None` if they are too large or there is no edit.
    ///
    /// Repairs are tried on this window instead of on the whole file, so it must parse on its own. It usually
    /// starts at the name of a service.
    fn blocks(text: &str, failure: &GoYamlError, candidates: &[RepairCandidate]) -> Option<Self> {
        let edits = || candidates.iter().flat_map(|it| &it.edits);
        let at = (failure.at.at as usize).min(text.len());
        let top = edits().map(|it| it.start).min()?.min(at);
        let bottom = edits().map(|it| it.end).max()?.max(at);
        let top = RecoveryLine::at(text, top);
        let bottom = RecoveryLine::at(text, bottom);

        // Start at a line above the edits that is indented no more than any of them, and no more than the usual name of
        // a service (`MAX_FIRST_INDENT`). Without such a line, start at the top of the file.
        let least = Self::least_indent(top, bottom)?.min(MAX_FIRST_INDENT);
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
        (end - start <= MAX_PART).then_some(Self { start, end })
    }

    /// Returns the least indentation of the lines with content from `top` to the one below `bottom`.
    fn least_indent<'t>(top: RecoveryLine<'t>, bottom: RecoveryLine<'t>) -> Option<usize> {
        let inside = std::iter::successors(Some(top), RecoveryLine::next)
            .take_while(|it| it.start <= bottom.start)
            .filter(RecoveryLine::has_content);
        inside.chain(bottom.below().next()).map(|it| it.indent()).min()
    }

    pub(super) fn text<'t>(&self, text: &'t str) -> &'t str {
        text.get(self.start..self.end).unwrap_or(text)
    }

    /// Makes edits relative to the window. Returns `None` if any is outside it.
    pub(super) fn shift(&self, edits: &[RepairEdit]) -> Option<Vec<RepairEdit>> {
        edits
            .iter()
            .map(|edit| {
                let fits = edit.start >= self.start && edit.end <= self.end;
                fits.then(|| RepairEdit {
                    start: edit.start - self.start,
                    end: edit.end - self.start,
                    with: edit.with.clone(),
                })
            })
            .collect()
    }
}
