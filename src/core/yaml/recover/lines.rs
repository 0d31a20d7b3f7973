//! Navigates lines from a byte offset, without indexing the whole input.

use crate::yaml::cursor::is_blank;

/// A line without its break.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct RecoveryLine<'t> {
    text: &'t str,
    pub(super) start: usize,
    pub(super) end: usize,
}

impl<'t> RecoveryLine<'t> {
    /// Returns the line that contains the byte offset `at`.
    pub(super) fn at(text: &'t str, at: usize) -> Self {
        let bytes = text.as_bytes();
        let at = at.min(bytes.len());
        let start = bytes[..at].iter().rposition(|&it| is_break(it)).map_or(0, |it| it + 1);
        let end = bytes[at..].iter().position(|&it| is_break(it)).map_or(bytes.len(), |it| at + it);
        Self { text, start, end }
    }

    pub(super) fn text(&self) -> &'t str {
        self.text.get(self.start..self.end).unwrap_or_default()
    }

    /// Returns the length of the leading whitespace.
    pub(super) fn indent(&self) -> usize {
        self.text().bytes().take_while(|&it| is_blank(it)).count()
    }

    /// Returns the offset of the first non-whitespace character.
    pub(super) fn content(&self) -> usize {
        self.start + self.indent()
    }

    /// Returns the offset after the last non-whitespace character.
    pub(super) fn content_end(&self) -> usize {
        self.start + self.text().trim_end_matches([' ', '\t']).len()
    }

    /// Whether the line is neither empty nor a comment.
    pub(super) fn has_content(&self) -> bool {
        !matches!(self.text().trim_start_matches([' ', '\t']).bytes().next(), None | Some(b'#'))
    }

    /// Whether the line starts with the dash of a list item.
    pub(super) fn is_item(&self) -> bool {
        let rest = self.text().trim_start_matches([' ', '\t']).strip_prefix('-');
        rest.is_some_and(|it| it.is_empty() || it.starts_with([' ', '\t']))
    }

    /// Returns the line under which this one is nested. A list can have the indentation of its key.
    pub(super) fn parent(&self) -> Option<Self> {
        let (indent, is_item) = (self.indent(), self.is_item());
        if indent == 0 && !is_item {
            return None;
        }
        self.above()
            .find(|it| it.indent() < indent || (it.indent() == indent && is_item && !it.is_item()))
    }

    pub(super) fn previous(&self) -> Option<Self> {
        (self.start > 0).then(|| Self::at(self.text, self.start - 1))
    }

    pub(super) fn next(&self) -> Option<Self> {
        (self.end < self.text.len()).then(|| Self::at(self.text, self.end + 1))
    }

    /// Returns the preceding lines that have content, nearest first.
    pub(super) fn above(&self) -> impl Iterator<Item = Self> + use<'t> {
        std::iter::successors(self.previous(), Self::previous).filter(Self::has_content)
    }

    /// Returns the following lines that have content.
    pub(super) fn below(&self) -> impl Iterator<Item = Self> + use<'t> {
        std::iter::successors(self.next(), Self::next).filter(Self::has_content)
    }

    /// Returns this line if it has content, and otherwise the nearest preceding line that does.
    pub(super) fn or_above(self) -> Self {
        if self.has_content() { self } else { self.above().next().unwrap_or(self) }
    }
}

fn is_break(byte: u8) -> bool {
    byte == b'\n' || byte == b'\r'
}
