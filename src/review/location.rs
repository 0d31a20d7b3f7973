//! Positions in files, as reports print them.

use swarm_plan_core::source::{Columns, Sources, Span};

/// A position in a file. Lines and columns start at 1.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct FindingLocation {
    pub path: String,
    pub line: usize,
    pub column: usize,
}

impl FindingLocation {
    /// Returns the location at which a span starts.
    pub(crate) fn of(sources: &Sources, span: Span) -> Self {
        let (line, column) = place(sources, span, span.start());
        Self { path: sources.get(span.source).name.clone(), line, column }
    }
}

impl std::fmt::Display for FindingLocation {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}:{}:{}", self.path, self.line, self.column)
    }
}

/// Returns the line and column of byte `at`, counted from one. Columns count characters.
pub(crate) fn place(sources: &Sources, span: Span, at: usize) -> (usize, usize) {
    let position = sources.get(span.source).position(at, Columns::Chars);
    (position.line + 1, position.column + 1)
}
