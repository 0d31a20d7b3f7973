//! An edited copy of the input that can map its offsets back to the original.

/// Replaces the bytes `start..end` with `with`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::yaml) struct RepairEdit {
    pub(super) start: usize,
    pub(super) end: usize,
    pub(super) with: String,
}

impl RepairEdit {
    pub(super) fn insert(at: usize, with: &str) -> Self {
        Self { start: at, end: at, with: with.to_owned() }
    }

    pub(super) fn replace(start: usize, end: usize, with: &str) -> Self {
        Self { start, end, with: with.to_owned() }
    }

    /// Overwrites a range with spaces.
    pub(super) fn blank(start: usize, end: usize) -> Self {
        Self { start, end, with: " ".repeat(end.saturating_sub(start)) }
    }
}

/// An edited range whose length differs from that of the original range.
#[derive(Clone, Copy, Debug)]
struct ResizedRange {
    /// The offset in the edited text.
    start: usize,
    length: usize,
    original: usize,
    original_length: usize,
}

/// An edited text.
#[derive(Debug)]
pub(in crate::yaml) struct PatchedText {
    pub(in crate::yaml) text: String,
    /// The changes, sorted by position. Edits that keep the length need no entry.
    changes: Vec<ResizedRange>,
}

impl PatchedText {
    pub(super) fn new(text: &str) -> Self {
        Self { text: text.to_owned(), changes: Vec::new() }
    }

    /// Whether any offset differs from the original.
    pub(in crate::yaml) fn moves(&self) -> bool {
        !self.changes.is_empty()
    }

    /// Maps an offset in the edited text to the original.
    pub(in crate::yaml) fn original(&self, at: usize) -> usize {
        let count = self.changes.partition_point(|it| it.start <= at);
        let Some(change) = count.checked_sub(1).and_then(|it| self.changes.get(it)) else {
            return at;
        };
        let beyond = at - change.start;
        if beyond < change.length {
            change.original + beyond.min(change.original_length)
        } else {
            change.original + change.original_length + beyond - change.length
        }
    }

    /// Applies sorted, non-overlapping edits, whose offsets refer to the current text.
    ///
    /// It also rebuilds `changes`, the ranges whose length differs from the user's file. `original` needs
    /// them to map offsets back after any number of repairs.
    pub(super) fn apply_all(&mut self, edits: &[RepairEdit]) {
        let mut text = String::with_capacity(self.text.len() + 16);
        let mut changes = Vec::with_capacity(self.changes.len() + edits.len());
        let mut earlier_changes = self.changes.iter().peekable();
        // The offset in the old text up to which it has been copied or replaced.
        let mut from = 0;

        for RepairEdit { start, end, with } in edits {
            let Some(between) = self.text.get(from..*start) else { continue };
            // Earlier changes before the edit only move. Those that it overlaps are replaced.
            while let Some(change) = earlier_changes.next_if(|it| it.start + it.length <= *start) {
                changes.push(ResizedRange { start: text.len() + change.start - from, ..*change });
            }
            while earlier_changes.next_if(|it| it.start < *end).is_some() {}

            text.push_str(between);

            // Offsets shift only where the new text has another length than the original.
            let original = self.original(*start);
            let original_length = self.original(*end) - original;
            if with.len() != original_length {
                let start = text.len();
                let length = with.len();
                changes.push(ResizedRange { start, length, original, original_length });
            }
            text.push_str(with);
            from = *end;
        }

        changes.extend(
            earlier_changes.map(|it| ResizedRange { start: text.len() + it.start - from, ..*it }),
        );
        text.push_str(self.text.get(from..).unwrap_or_default());
        self.text = text;
        self.changes = changes;
    }
}
