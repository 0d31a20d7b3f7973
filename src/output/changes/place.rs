//! The lines of files that a report points to.

use std::collections::BTreeSet;

use indexmap::IndexMap;
use swarm_plan_core::plural::plural;

use crate::output::changes::document;

/// A line of a file.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct FileLine {
    pub file: String,
    /// Starts at 1.
    pub line: usize,
}

impl From<&document::LocationJson<'_>> for FileLine {
    fn from(place: &document::LocationJson) -> Self {
        Self { file: place.file.to_owned(), line: place.line }
    }
}

/// Distinct lines, by their files.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LinesByFile<'a>(IndexMap<&'a str, BTreeSet<usize>>);

/// The most lines that are named for one edit.
const MAX_NAMED: usize = 4;

impl<'a> LinesByFile<'a> {
    pub(super) fn add(&mut self, file: &'a str, line: usize) {
        self.0.entry(file).or_default().insert(line);
    }

    /// Returns a file without any lines, for a heading that has already named it.
    pub(super) fn of_file(file: &'a str) -> Self {
        Self(IndexMap::from([(file, BTreeSet::new())]))
    }

    /// Like [`Self::after`], for a text that is read by itself.
    pub(super) fn text(&self) -> Option<String> {
        self.after(&Self::default())
    }

    /// Returns the first line of the first file.
    pub(super) fn first(&self) -> Option<FileLine> {
        let (file, lines) = self.0.first()?;
        Some(FileLine { file: (*file).to_owned(), line: *lines.first()? })
    }

    /// Names the first lines of the first file, and counts the others. What the `previous` places have said is left
    /// out, so the result can be `line 17` or nothing.
    pub(super) fn after(&self, previous: &Self) -> Option<String> {
        if self == previous {
            return None;
        }

        let (file, lines) = self.0.first()?;
        let named: Vec<_> = lines.iter().take(MAX_NAMED).map(usize::to_string).collect();
        let others = self.0.values().map(BTreeSet::len).sum::<usize>() - named.len();
        let others = if others > 0 { format!(" and {others} more") } else { String::new() };
        if previous.0.keys().next() == Some(file) {
            return Some(format!("{} {}{others}", plural(named.len(), "line"), named.join(",")));
        }
        Some(format!("{file}:{}{others}", named.join(",")))
    }
}

impl<'a> FromIterator<&'a FileLine> for LinesByFile<'a> {
    fn from_iter<I: IntoIterator<Item = &'a FileLine>>(places: I) -> Self {
        let mut all = Self::default();
        for place in places {
            all.add(&place.file, place.line);
        }
        all
    }
}
