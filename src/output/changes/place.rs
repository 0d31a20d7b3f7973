//! The lines of files that a report points to.

use std::collections::BTreeSet;

use indexmap::IndexMap;

use crate::output::changes::document;

/// A line of a file.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Place {
    pub file: String,
    /// Starts at 1.
    pub line: usize,
}

impl From<&document::Place<'_>> for Place {
    fn from(place: &document::Place) -> Self {
        Self { file: place.file.to_owned(), line: place.line }
    }
}

/// Distinct lines, by their files.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Places<'a>(IndexMap<&'a str, BTreeSet<usize>>);

/// The most lines that are named for one edit.
const MAX_NAMED: usize = 4;

impl<'a> Places<'a> {
    pub(super) fn add(&mut self, file: &'a str, line: usize) {
        self.0.entry(file).or_default().insert(line);
    }

    /// Returns a text such as `stack.yml:3,17` for each file. A file with many lines gets several.
    pub(super) fn all(&self) -> Vec<String> {
        let mut texts = Vec::new();
        for (file, lines) in &self.0 {
            let lines: Vec<_> = lines.iter().map(usize::to_string).collect();
            texts.extend(lines.chunks(2 * MAX_NAMED).map(|it| format!("{file}:{}", it.join(","))));
        }
        texts
    }

    /// Like [`Self::after`], for a text that is read by itself.
    pub(super) fn text(&self) -> Option<String> {
        self.after(&Self::default())
    }

    /// Returns the first line of the first file.
    pub(super) fn first(&self) -> Option<Place> {
        let (file, lines) = self.0.first()?;
        Some(Place { file: (*file).to_owned(), line: *lines.first()? })
    }

    /// Names the first lines of the first file, and counts the others. What the `previous` places have said is left
    /// out, so the result can be `:17` or nothing.
    pub(super) fn after(&self, previous: &Self) -> Option<String> {
        if self == previous {
            return None;
        }

        let (file, lines) = self.0.first()?;
        let file = if previous.0.keys().next() == Some(file) { "" } else { file };
        let named: Vec<_> = lines.iter().take(MAX_NAMED).map(usize::to_string).collect();
        let others = self.0.values().map(BTreeSet::len).sum::<usize>() - named.len();
        let others = if others > 0 { format!(" (+{others})") } else { String::new() };
        Some(format!("{file}:{}{others}", named.join(",")))
    }
}

impl<'a> FromIterator<&'a Place> for Places<'a> {
    fn from_iter<I: IntoIterator<Item = &'a Place>>(places: I) -> Self {
        let mut all = Self::default();
        for place in places {
            all.add(&place.file, place.line);
        }
        all
    }
}
