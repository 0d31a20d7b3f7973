//! Moves entries of a mapping into the entry above them, or out of the entry that contains them.

use swarm_plan_core::yaml::{Entry, Node};

use crate::rules::framework::edit::site::own_entries;
use crate::rules::framework::edit::{Patch, Site, layout};

/// The spaces of one level of indentation, if the file does not show its own.
const USUAL_STEP: usize = 2;

impl Site<'_> {
    /// Indents the `entries` that directly follow this one, so that they become its children. Returns `None` unless all
    /// are in block style.
    pub(crate) fn adopt(&self, entries: &[Entry]) -> Option<Patch> {
        let parent = self.node();
        let is_block_map =
            || parent.as_map().is_some() && parent.place.via.is_none() && !self.is_flow(parent);
        let can_take_children = self.as_written().is_empty() || is_block_map();
        if self.is_in_flow() || !can_take_children {
            return None;
        }

        // An existing child shows how far the file indents.
        let first = entries.first()?;
        let column = layout::before(self.text, first.key.span.start()).len();
        let child = own_entries(parent).iter().chain(own_entries(&first.node)).next();
        let step = child.and_then(|it| self.indent_beyond(column, it)).unwrap_or(USUAL_STEP);

        let mut patch = Patch::default().changing(parent.span());
        for entry in entries {
            patch = patch.changing(entry.key.span).adding(parent.span(), &entry.key.text);
        }

        let last_key = entries.last()?.key.span.start();
        let first_line = layout::line_start(self.text, first.key.span.start());
        for start in self.lines_of_entries(first_line, last_key, column) {
            patch.edits.extend(Patch::edit(self.span(start, start), " ".repeat(step)).edits);
        }
        Some(patch)
    }

    /// Moves the `entries` of `container`, a mapping at or below this entry, so that they follow this entry at its level.
    /// Returns `None` unless all are in block style.
    pub(crate) fn release(&self, entries: &[Entry], container: &Node) -> Option<Patch> {
        let own_key = self.key()?.span.start();
        let first_key = entries.first()?.key.span.start();
        let own_column = self.block_column(own_key)?;
        let column = self.block_column(first_key)?;
        if self.is_in_flow() || self.is_flow(self.node()) || self.is_flow(container) {
            return None;
        }

        // The mapping changes its type if it loses all its entries.
        let mut patch = Patch::default().changing(container.span());
        for entry in entries {
            patch = patch.changing(entry.key.span).adding(self.container_span(), &entry.key.text);
        }

        let start = layout::line_start(self.text, first_key);
        let lines = self.lines_of_entries(start, entries.last()?.key.span.start(), column);
        let end = layout::next_line(self.text, *lines.last()?);
        let own_start = layout::line_start(self.text, own_key);
        let own_lines = self.lines_of_entries(own_start, own_key, own_column);
        let own_end = layout::next_line(self.text, *own_lines.last()?);

        let moved = unindented(self.text.get(start..end)?, column.checked_sub(own_column)?);
        let staying = self.text.get(end..own_end.max(end))?;
        let text = if staying.is_empty() || staying.ends_with('\n') {
            format!("{staying}{moved}")
        } else {
            format!("{staying}{}{}", layout::line_break(self.text), moved.trim_end())
        };
        patch.edits = Patch::edit(self.span(start, own_end.max(end)), text).edits;
        Some(patch)
    }

    /// Returns the column of the key at offset `at`, if it starts its line.
    fn block_column(&self, at: usize) -> Option<usize> {
        let before = layout::before(self.text, at);
        before.bytes().all(|it| it == b' ').then_some(before.len())
    }

    /// Returns the offsets of the lines with content, from `start` to the end of the entry whose key is at `last_key`.
    /// The keys are in this `column`.
    fn lines_of_entries(&self, mut start: usize, last_key: usize, column: usize) -> Vec<usize> {
        let mut lines = Vec::new();
        while start < self.text.len() {
            let (indent, content) = layout::line(self.text, start);
            // A list can have the same indentation as its key.
            let is_item = indent == column && (content == "-" || content.starts_with("- "));
            let is_inside = start <= last_key || indent > column || is_item;
            if is_inside && !content.is_empty() {
                lines.push(start);
            } else if !content.is_empty() && !content.starts_with('#') {
                break;
            }
            start = layout::next_line(self.text, start);
        }
        lines
    }

    /// Returns by how many spaces the line of an entry is indented beyond `column`, if by any.
    fn indent_beyond(&self, column: usize, entry: &Entry) -> Option<usize> {
        let start = layout::line_start(self.text, entry.key.span.start());
        let (indent, _) = layout::line(self.text, start);
        (indent > column).then(|| indent - column)
    }
}

/// Removes up to `width` spaces from the start of each line.
fn unindented(lines: &str, width: usize) -> String {
    let indent = |line: &str| line.len() - line.trim_start_matches(' ').len();
    lines.split_inclusive('\n').map(|line| &line[indent(line).min(width)..]).collect()
}
