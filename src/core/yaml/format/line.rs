//! The lines of a document that is being formatted.

use crate::yaml::cursor::break_width;
use crate::yaml::piece::YamlPiece;

/// The kind of content on a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LineRole {
    Blank,
    Comment,
    /// A piece starts on the line.
    Content,
    /// The line continues a scalar.
    Inner,
}

/// A line, with byte offsets into the document.
#[derive(Clone, Debug)]
pub(super) struct DocumentLine {
    pub(super) start: usize,
    /// The start of the line break.
    pub(super) end: usize,
    /// The start of the next line.
    pub(super) next: usize,
    /// The length of the leading whitespace.
    pub(super) indent: usize,
    pub(super) role: LineRole,
    /// The number of columns by which the content moves.
    pub(super) shift: isize,
    /// Whether a scalar continues after this line, so that trailing whitespace may be significant.
    pub(super) is_open: bool,
}

/// Returns the index of the line on which `piece` ends.
pub(super) fn last_line(piece: &YamlPiece, lines: &[DocumentLine]) -> usize {
    let first = piece.start.line as usize;
    first + lines.iter().skip(first + 1).take_while(|it| it.start <= piece.end as usize).count()
}

/// Splits `text` into lines, with go-yaml's definition of a line break.
pub(super) fn lines(text: &str) -> Vec<DocumentLine> {
    let bytes = text.as_bytes();
    let mut found = Vec::new();
    // A byte order mark is no part of the first line.
    let mut start = text.len() - text.trim_start_matches('\u{feff}').len();
    while start < bytes.len() {
        let mut end = start;
        while end < bytes.len() && break_width(bytes, end) == 0 {
            end += 1;
        }
        let next = end + break_width(bytes, end);

        let line = text.get(start..end).unwrap_or_default();
        let content = line.trim_start_matches([' ', '\t']);
        let role = match content.bytes().next() {
            None => LineRole::Blank,
            Some(b'#') => LineRole::Comment,
            Some(_) => LineRole::Content,
        };
        let indent = line.len() - content.len();
        found.push(DocumentLine { start, end, next, indent, role, shift: 0, is_open: false });
        start = next;
    }
    found
}
