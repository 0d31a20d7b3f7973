//! Locates the syntax errors of the scripts within a pipeline or a Makefile.

use std::sync::Arc;

/// The first shell syntax error in one script.
#[derive(Debug)]
pub(in crate::change::indirect_inputs) struct SyntaxError {
    /// The name of its job or target.
    pub job: Option<Arc<str>>,
    pub(super) position: SyntaxErrorPosition,
}

/// Where a syntax error is in its file.
#[derive(Clone, Copy, Debug)]
pub(super) enum SyntaxErrorPosition {
    /// Starts at 1.
    Line(usize),
    /// A zero-based `line` of the YAML string that starts at the byte offset `start`.
    InString { start: usize, line: usize },
}

impl SyntaxError {
    /// Returns the line, counted from 1, given the text of the file.
    pub(in crate::change::indirect_inputs) fn line(&self, text: &str) -> usize {
        match self.position {
            SyntaxErrorPosition::Line(line) => line,
            SyntaxErrorPosition::InString { start, line } => {
                let first = line_index(text, start) + 1;
                // Only a literal block keeps its line breaks. Its text starts on the line after the `|`.
                if text.as_bytes().get(start) == Some(&b'|') { first + 1 + line } else { first }
            }
        }
    }
}

/// Returns the zero-based line of a byte offset. The end of the text counts as its last line with content.
pub(in crate::change::indirect_inputs) fn line_index(text: &str, offset: usize) -> usize {
    let before = &text.as_bytes()[..offset.min(text.trim_end().len())];
    memchr::memchr_iter(b'\n', before).count()
}
