//! A table cell that can be shortened to fit the terminal.

use crate::output::plan::page::TableCell;

/// The full and the short form of a cell.
pub(in crate::output::plan) struct FlexibleCell {
    pub full: TableCell,
    pub short: TableCell,
    /// A sentence with what the short form omits.
    pub footnote: Option<String>,
}

impl FlexibleCell {
    /// Creates a cell whose two forms are the same.
    pub(super) fn new(full: impl Into<TableCell>) -> Self {
        let full: TableCell = full.into();
        Self { short: full.clone(), full, footnote: None }
    }

    pub(super) fn or_short(self, short: impl Into<TableCell>) -> Self {
        Self { short: short.into(), ..self }
    }

    pub(super) fn with_footnote(self, sentence: impl Into<String>) -> Self {
        Self { footnote: Some(sentence.into()), ..self }
    }
}
