//! Converts between LSP positions and byte offsets, and between URIs and paths.
//!
//! This is the only module that counts UTF-16 code units.

use std::ops::Range;
use std::path::{Path, PathBuf};

use gen_lsp_types::{Position, Range as LspRange, Uri};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

pub(super) use swarm_plan_project::repository::disk::normalize_path;

/// The unit in which a client counts columns.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum ColumnEncoding {
    Utf8,
    /// The encoding that every client must support.
    #[default]
    Utf16,
    Utf32,
}

impl ColumnEncoding {
    /// Picks an encoding from those that the client offers. Prefers UTF-8, which needs no
    /// conversion.
    pub(super) fn of<'a>(mut offered: impl Iterator<Item = &'a str> + Clone) -> Self {
        if offered.clone().any(|it| it == "utf-8") {
            Self::Utf8
        } else if offered.clone().any(|it| it == "utf-16") || !offered.any(|it| it == "utf-32") {
            Self::Utf16
        } else {
            Self::Utf32
        }
    }

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Utf8 => "utf-8",
            Self::Utf16 => "utf-16",
            Self::Utf32 => "utf-32",
        }
    }

    /// Returns the length of `text` in code units of this encoding.
    pub(super) fn length(self, text: &str) -> usize {
        if text.is_ascii() { text.len() } else { text.chars().map(|it| self.width(it)).sum() }
    }

    fn width(self, c: char) -> usize {
        match self {
            Self::Utf8 => c.len_utf8(),
            Self::Utf16 => c.len_utf16(),
            Self::Utf32 => 1,
        }
    }
}

/// An index of line starts. As in the protocol, a line ends with `\n`, `\r\n` or `\r`.
#[derive(Clone, Debug)]
pub(super) struct LineStarts {
    starts: Vec<usize>,
    encoding: ColumnEncoding,
}

impl LineStarts {
    pub(super) fn of(text: &str, encoding: ColumnEncoding) -> Self {
        let bytes = text.as_bytes();
        let ends = |at: &usize| match bytes[*at] {
            b'\n' => true,
            b'\r' => bytes.get(at + 1) != Some(&b'\n'),
            _ => false,
        };
        let starts = (0..bytes.len()).filter(ends).map(|at| at + 1);
        Self { starts: std::iter::once(0).chain(starts).collect(), encoding }
    }

    /// Returns the byte range of a line, without its line break.
    pub(super) fn line(&self, text: &str, line: usize) -> Range<usize> {
        let Some(&start) = self.starts.get(line) else { return text.len()..text.len() };
        let end = self.starts.get(line + 1).copied().unwrap_or(text.len());
        let content = text.get(start..end).unwrap_or_default();
        start..start + content.trim_end_matches(['\n', '\r']).len()
    }

    /// Returns the zero-based line that contains `offset`.
    pub(super) fn line_of(&self, offset: usize) -> usize {
        self.starts.partition_point(|&start| start <= offset).saturating_sub(1)
    }

    /// Converts a position to a byte offset. A position past the end of its line maps to the end of
    /// the line, and a position inside a character maps to the start of that character.
    pub(super) fn offset(&self, text: &str, position: Position) -> usize {
        let line = position.line as usize;
        if line >= self.starts.len() {
            return text.len();
        }

        let range = self.line(text, line);
        let wanted = position.character as usize;
        let mut column = 0;
        for (at, c) in text[range.clone()].char_indices() {
            column += self.encoding.width(c);
            if column > wanted {
                return range.start + at;
            }
        }
        range.end
    }

    pub(super) fn position(&self, text: &str, offset: usize) -> Position {
        let offset = text.floor_char_boundary(offset);
        let line = self.line_of(offset);
        let start = self.starts.get(line).copied().unwrap_or_default();
        let before = text.get(start..offset).unwrap_or_default();
        Position::new(line as u32, self.encoding.length(before) as u32)
    }

    pub(super) fn range(&self, text: &str, range: Range<usize>) -> LspRange {
        LspRange::new(self.position(text, range.start), self.position(text, range.end))
    }

    /// Converts an LSP range to a byte range, swapping the ends if they are reversed.
    pub(super) fn bytes(&self, text: &str, range: LspRange) -> Range<usize> {
        let one = self.offset(text, range.start);
        let other = self.offset(text, range.end);
        one.min(other)..one.max(other)
    }
}

/// Converts a `file:` URI to a path. Any other URI, such as `untitled:Untitled-1`, is used as the
/// path unchanged.
pub(super) fn path_of(uri: &Uri) -> PathBuf {
    let Some(rest) = uri.0.strip_prefix("file:") else { return PathBuf::from(&uri.0) };
    let rest = match rest.strip_prefix("//") {
        // On Windows, `file://server/share/…` is a network path.
        Some(host)
            if cfg!(windows) && !host.starts_with('/') && !host.starts_with("localhost/") =>
        {
            rest
        }
        // Ignore the host, as in `file://localhost/…`.
        Some(rest) => rest.find('/').map_or("/", |at| &rest[at..]),
        None => rest,
    };

    // Drop the query and the fragment.
    let rest = rest.split(['?', '#']).next().unwrap_or_default();
    let path = percent_decode_str(rest).decode_utf8_lossy();
    // On Windows, `file:///C:/shop` has a slash before the drive, which is not part of the path.
    let has_drive = cfg!(windows) && path.as_bytes().get(2) == Some(&b':');
    normalize_path(Path::new(if has_drive { &path[1..] } else { &*path }))
}

/// The bytes to escape in the path of a URI: all except `/` and RFC 3986's unreserved characters.
const ESCAPED_IN_PATH: &AsciiSet =
    &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~').remove(b'/');

/// Converts an absolute path to a `file:` URI. Any other path is already a URI; see [`path_of`].
pub(super) fn uri_of(path: &Path) -> Uri {
    let path = path.to_string_lossy();
    if !Path::new(&*path).is_absolute() {
        return Uri(path.into_owned());
    }
    let path = if cfg!(windows) { format!("/{}", path.replace('\\', "/")) } else { path.into() };
    let path = if cfg!(windows) { path.trim_prefix("///") } else { &path };
    Uri(format!("file://{}", utf8_percent_encode(path, ESCAPED_IN_PATH)))
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use gen_lsp_types::{Position, Uri};

    use super::{ColumnEncoding, LineStarts, path_of, uri_of};

    const TEXT: &str = "a: ä😀b\r\nc\rd\n";

    #[test]
    fn counts_columns_in_the_negotiated_encoding() {
        for (encoding, column) in
            [(ColumnEncoding::Utf8, 9), (ColumnEncoding::Utf16, 6), (ColumnEncoding::Utf32, 5)]
        {
            let lines = LineStarts::of(TEXT, encoding);
            let at = TEXT.find('b').unwrap_or_default();
            assert_eq!(lines.position(TEXT, at), Position::new(0, column), "{encoding:?}");
            assert_eq!(lines.offset(TEXT, Position::new(0, column)), at, "{encoding:?}");
            for (offset, _) in TEXT.char_indices().filter(|it| !"\r\n".contains(it.1)) {
                assert_eq!(lines.offset(TEXT, lines.position(TEXT, offset)), offset);
            }
        }
    }

    #[test]
    fn clamps_positions_that_are_out_of_range() {
        let lines = LineStarts::of(TEXT, ColumnEncoding::Utf16);
        assert_eq!(lines.line(TEXT, 3), 16..16);
        assert_eq!(lines.offset(TEXT, Position::new(0, 99)), 10);
        assert_eq!(lines.offset(TEXT, Position::new(9, 0)), TEXT.len());
        // This position is between the halves of a surrogate pair.
        assert_eq!(lines.offset(TEXT, Position::new(0, 5)), 5);
    }

    #[test]
    fn prefers_utf_8() {
        let of = |offered: &[&str]| ColumnEncoding::of(offered.iter().copied()).name();
        assert_eq!(of(&[]), "utf-16");
        assert_eq!(of(&["utf-16", "utf-8"]), "utf-8");
        assert_eq!(of(&["utf-32", "utf-16"]), "utf-16");
        assert_eq!(of(&["utf-32"]), "utf-32");
    }

    #[test]
    fn converts_between_uris_and_paths() {
        let path = |uri: &str| path_of(&Uri(uri.to_owned()));
        assert_eq!(path("file:///a%20b/%C3%A4.yml"), Path::new("/a b/ä.yml"));
        assert_eq!(path("file://localhost/a/./b/../c"), Path::new("/a/c"));
        assert_eq!(path("untitled:Untitled-1"), Path::new("untitled:Untitled-1"));
        assert_eq!(path("file:///a%zz%"), Path::new("/a%zz%"));
        assert_eq!(path("file:///a%+1+b"), Path::new("/a%+1+b"));
        assert_eq!(uri_of(Path::new("/a-b_c~/d:e+#%.yml")).0, "file:///a-b_c~/d%3Ae%2B%23%25.yml");
        assert_eq!(uri_of(Path::new("/a b/ä.yml")).0, "file:///a%20b/%C3%A4.yml");
    }
}
