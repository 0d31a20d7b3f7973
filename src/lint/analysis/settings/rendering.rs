//! What the settings say happens to stack files before Docker reads them.

use std::collections::BTreeSet;
use std::ops::Range;

/// Stands for the shortest text within a line.
const ANY_TEXT: &str = "...";

/// The keys `placeholders` and `rewritten-by`, for one stack.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RenderingSettings {
    pub placeholders: BTreeSet<PlaceholderPattern>,
    /// The program that changes the files. It is only named, and never run.
    pub rewritten_by: Option<String>,
}

impl RenderingSettings {
    /// Returns the strings of a stack file that the placeholders match.
    pub fn marks_in<'t>(&self, text: &'t str) -> BTreeSet<&'t str> {
        let mut marks = BTreeSet::new();
        for placeholder in &self.placeholders {
            for mut line in text.lines() {
                while let Some(range) = placeholder.find(line) {
                    let range = alias_around(line, &range).unwrap_or(range);
                    marks.insert(&line[range.clone()]);
                    line = &line[range.end..];
                }
            }
        }
        marks
    }
}

/// A pattern for text that is replaced before the deploy, such as `{{ vault:... }}`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PlaceholderPattern {
    /// The literal text around each `...`. No part is empty.
    parts: Vec<String>,
}

impl PlaceholderPattern {
    /// Parses an item of `placeholders`.
    ///
    /// # Errors
    ///
    /// Returns a message if the pattern would match everywhere, or nowhere.
    pub(super) fn parse(pattern: &str) -> Result<Self, &'static str> {
        if pattern.trim().is_empty() {
            return Err("the placeholder is empty");
        }
        if pattern.contains(['\n', '\r']) {
            return Err("a placeholder cannot contain a line break");
        }
        if pattern.split(ANY_TEXT).all(|it| it.trim().is_empty()) {
            return Err("the placeholder has no text other than `...`");
        }

        let parts = pattern.split(ANY_TEXT).filter(|it| !it.is_empty());
        Ok(Self { parts: parts.map(str::to_owned).collect() })
    }

    /// Returns the byte range of the first match in a line.
    fn find(&self, line: &str) -> Option<Range<usize>> {
        let start = line.find(self.parts.first()?)?;
        let mut end = start;
        for part in &self.parts {
            end += line[end..].find(part)? + part.len();
        }
        Some(start..end)
    }
}

/// Returns the range of the YAML alias whose name contains `range`. Its anchor is unknown, so all of it is.
fn alias_around(line: &str, range: &Range<usize>) -> Option<Range<usize>> {
    let is_in_name = |it: char| it.is_alphanumeric() || matches!(it, '-' | '_');
    let before = line[..range.start].trim_end_matches(is_in_name).strip_suffix('*')?;
    let after = line[range.end..].trim_start_matches(is_in_name);

    before.ends_with([' ', '[', ',']).then_some(before.len()..line.len() - after.len())
}
