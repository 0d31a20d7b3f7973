//! Sorts the entries of a mapping by key.

use std::ops::Range;

use swarm_plan_core::yaml::Entry;

use crate::rules::framework::diagnostic::Edit;
use crate::rules::framework::edit::site::own_entries;
use crate::rules::framework::edit::{Patch, YamlCursor, layout};

/// An entry with its comments.
struct Block<'a> {
    key: &'a str,
    /// The byte range of its whole lines.
    lines: Range<usize>,
}

impl YamlCursor<'_> {
    /// Sorts the entries of this mapping by key. Comments move with their entries. Returns `None` if the mapping may
    /// contain anchors or aliases, since an alias must come after its anchor, or if its entries can't be moved as whole
    /// lines.
    pub(crate) fn sort_entries(&self) -> Option<Patch> {
        let node = self.node();
        let entries = own_entries(node);
        // The counts differ if some entries come from a merge with `<<`.
        let is_plain = node.place.via.is_none() && entries.len() == node.as_map()?.entries.len();
        if !is_plain || self.is_flow(node) || self.bytes(node.span()).contains(['&', '*']) {
            return None;
        }

        let mut blocks = self.blocks(entries)?;
        let whole = blocks.first()?.lines.start..blocks.last()?.lines.end;
        // Blank lines between entries keep their positions.
        let gaps: Vec<&str> = blocks
            .windows(2)
            .map(|pair| &self.text[pair[0].lines.end..pair[1].lines.start])
            .collect();
        // A comment in a gap belongs to no entry, and a last line without a line break would run into the entry that is
        // sorted after it.
        let has_text_in_gap = gaps.iter().any(|it| !it.trim().is_empty());
        if has_text_in_gap || !self.text[whole.clone()].ends_with('\n') {
            return None;
        }

        blocks.sort_by_key(|it| it.key);
        let mut sorted = String::with_capacity(whole.len());
        for (index, block) in blocks.iter().enumerate() {
            sorted.push_str(&self.text[block.lines.clone()]);
            sorted.push_str(gaps.get(index).copied().unwrap_or_default());
        }
        let edit = Edit { span: self.span(whole.start, whole.end), replacement: sorted };
        Some(Patch { edits: vec![edit], changes: Vec::new() })
    }

    /// Returns the whole lines of each entry of a mapping, with its comments, so that sorting can move them as a block.
    /// Returns `None` unless all entries start in one column and have lines of their own.
    fn blocks<'e>(&self, entries: &'e [Entry]) -> Option<Vec<Block<'e>>> {
        let column = layout::before(self.text, entries.first()?.key.span.start()).len();
        let mut blocks: Vec<Block> = Vec::with_capacity(entries.len());
        for entry in entries {
            let start = entry.key.span.start();
            let end = entry.node.span().end().max(entry.key.span.end());
            let lines = layout::whole_lines(self.text, start, end, column);

            let before = layout::before(self.text, start);
            let overlaps = blocks.last().is_some_and(|it| lines.start < it.lines.end);
            if before.len() != column || !before.trim().is_empty() || overlaps {
                return None;
            }
            blocks.push(Block { key: &entry.key.text, lines });
        }
        Some(blocks)
    }
}
