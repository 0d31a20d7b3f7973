//! Moves entries of a mapping out of the entry that contains them.

use swarm_plan_core::yaml::{Entry, Node};

use crate::rules::framework::edit::{Patch, YamlCursor, layout};

impl YamlCursor<'_> {
    /// Moves the `entries` of `container`, a mapping at or below this entry, so that they follow this entry at its level.
    /// Returns `None` unless all are in block style.
    ///
    /// This repairs keys that are indented too far. If `ports` has slipped under `environment`, calling this on
    /// `environment` makes `ports` its next sibling.
    pub fn release(&self, entries: &[Entry], container: &Node) -> Option<Patch> {
        let own_key = self.key()?.span.start();
        let first_key = entries.first()?.key.span.start();
        let own_column = self.block_column(own_key)?;
        let moved_column = self.block_column(first_key)?;
        if self.is_in_flow() || self.is_flow(self.node()) || self.is_flow(container) {
            return None;
        }

        // The mapping changes its type if it loses all its entries.
        let mut patch = Patch::default().changing(container.span());
        for entry in entries {
            patch = patch.changing(entry.key.span).adding(self.container_span(), &entry.key.text);
        }

        // `start..end` has the lines that move, and `own_end` is the end of this whole entry.
        let start = layout::line_start(self.text, first_key);
        let moved_lines =
            self.lines_of_entries(start, entries.last()?.key.span.start(), moved_column);
        let end = layout::next_line(self.text, *moved_lines.last()?);
        let own_start = layout::line_start(self.text, own_key);
        let own_lines = self.lines_of_entries(own_start, own_key, own_column);
        let own_end = layout::next_line(self.text, *own_lines.last()?);

        let moved = unindented(self.text.get(start..end)?, moved_column.checked_sub(own_column)?);
        // The lines after the moved ones still belong to this entry, so they go first. At the end of the file, they
        // may lack a line break.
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

    /// Returns the offsets of the non-blank lines of consecutive YAML entries, whose keys are in this `column`. They
    /// reach from the offset `start` to the end of the entry whose key is at the offset `last_key`. After that key,
    /// comments that are no deeper than `column` are left out.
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
                // Only real content ends the last entry, since a comment inside it can have any indentation.
                break;
            }
            start = layout::next_line(self.text, start);
        }
        lines
    }
}

/// Removes up to `width` spaces from the start of each line.
fn unindented(lines: &str, width: usize) -> String {
    let indent = |line: &str| line.len() - line.trim_start_matches(' ').len();
    lines.split_inclusive('\n').map(|line| &line[indent(line).min(width)..]).collect()
}
