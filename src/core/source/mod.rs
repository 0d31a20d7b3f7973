//! Source files, spans, and values with their source location.
//!
//! Start in this file: [`Sources`] owns the texts, a [`Span`] points into one of them, and a [`ValueLocation`] adds
//! how a value came from there. `lines` turns offsets into line numbers, and `files` has [`Files`], through
//! which the core reads all files. `conflict` finds the markers of unfinished merges, and `json` reads JSON
//! inputs.

pub mod conflict;
mod encoding;
mod files;
mod json;
mod lines;

use std::num::NonZeroU32;
use std::ops::{Deref, Range};
use std::sync::Arc;

pub use encoding::{
    FileKind, NotText, decode_lossy, has_byte_order_mark, has_replaced_bytes, utf8_mark,
};
pub use files::{
    Files, LARGEST_CONFIG, NoFiles, Unreadable, go_error, is_ours, normalize_path, read_within,
    without_number,
};
pub use json::read_json;

/// Identifies a file in [`Sources`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
// One-based, so that an `Option<Span>` is no larger than a `Span`. A YAML tree holds many of them.
pub struct SourceId(NonZeroU32);

impl SourceId {
    fn new(index: usize) -> Self {
        Self(NonZeroU32::MIN.saturating_add(offset(index)))
    }

    fn index(self) -> usize {
        self.0.get() as usize - 1
    }
}

impl Default for SourceId {
    /// Returns the ID of the first source.
    fn default() -> Self {
        Self(NonZeroU32::MIN)
    }
}

/// A half-open byte range in one source. Offsets are 32-bit, so sources must be smaller than 4 GiB.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Span {
    pub source: SourceId,
    start: u32,
    end: u32,
}

/// Converts a byte offset to its stored type, saturating on overflow.
fn offset(at: usize) -> u32 {
    u32::try_from(at).unwrap_or(u32::MAX)
}

impl Span {
    pub fn new(source: SourceId, start: usize, end: usize) -> Self {
        Self { source, start: offset(start), end: offset(end) }
    }

    pub fn start(self) -> usize {
        self.start as usize
    }

    pub fn end(self) -> usize {
        self.end as usize
    }

    pub fn range(self) -> Range<usize> {
        self.start()..self.end()
    }

    /// Whether `inner` lies within this span.
    #[doc(hidden)]
    pub fn contains(self, inner: Self) -> bool {
        self.source == inner.source && self.start() <= inner.start() && inner.end() <= self.end()
    }

    /// Returns the bytes `from..to` relative to the start of this span, clamped to the span.
    pub fn part(self, from: usize, to: usize) -> Self {
        let start = (self.start() + from).min(self.end());
        let end = (self.start() + to).max(start).min(self.end());
        Self::new(self.source, start, end)
    }
}

/// How a value relates to the bytes of its span.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum SourceMapping {
    /// The value appears unchanged in the source, starting at this byte offset.
    Verbatim(u32),
    /// The value differs from the source because of escapes, folding or block indentation.
    #[default]
    Encoded,
    /// Variables were interpolated. `unset` is true if one of them had neither a value nor a
    /// default.
    Interpolated { unset: bool },
}

impl SourceMapping {
    /// Returns `Verbatim` for a value that starts at byte offset `at`.
    pub fn verbatim(at: usize) -> Self {
        Self::Verbatim(offset(at))
    }
}

/// Where a value is written, and how the loaded value relates to that text.
///
/// A [`Span`] alone is not enough, because aliases and variables separate a value from its text:
///
/// - For `image: *image`, `span` is the value at the anchor `&image`, and `via` is the span of `*image`. An
///   edit at `span` changes every service that uses the anchor.
/// - For `replicas: ${COUNT}`, `written` is [`SourceMapping::Interpolated`]. If only the deploy sets `COUNT`, the
///   model holds the stand-in `1`, and [`Self::is_unset`] tells it from a real `1`. Rules should read such
///   values through `FieldValue`, which makes that check.
///
/// To point at a part of a value, such as an image's tag, use [`Self::part`]. It falls back to the whole span
/// if escapes or variables make the offsets differ from the source.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ValueLocation {
    /// The span of the value, including its quotes.
    pub span: Span,
    /// The span of the alias or merge key through which the value was included.
    pub via: Option<Span>,
    pub written: SourceMapping,
}

impl ValueLocation {
    pub fn at(span: Span) -> Self {
        Self { span, via: None, written: SourceMapping::Encoded }
    }

    /// Returns the span of the bytes `from..to` of the value, or of the whole value if it does not
    /// appear verbatim in the source.
    pub fn part(self, from: usize, to: usize) -> Span {
        match self.written {
            SourceMapping::Verbatim(at) => {
                let at = at as usize;
                let end = self.span.end().max(at);
                let start = (at + from).min(end);
                Span::new(self.span.source, start, (at + to).clamp(start, end))
            }
            _ => self.span,
        }
    }

    /// Like [`Self::part`], but returns a `ValueLocation` that can be narrowed further.
    pub fn inner(self, range: &Range<usize>) -> Self {
        let span = self.part(range.start, range.end);
        let written = match self.written {
            SourceMapping::Verbatim(at) => SourceMapping::verbatim(at as usize + range.start),
            other => other,
        };
        Self { span, written, ..self }
    }

    /// Whether the value contains interpolated variables.
    pub fn is_interpolated(self) -> bool {
        matches!(self.written, SourceMapping::Interpolated { .. })
    }

    /// Whether the value is unknown, because it uses a variable that is unset or set only at deploy time.
    ///
    /// The key itself is present: this is true for `image: app:${TAG}` without a value for `TAG`.
    pub fn is_unset(self) -> bool {
        matches!(self.written, SourceMapping::Interpolated { unset: true })
    }
}

/// A value with its source location.
#[derive(Clone, Debug, Default)]
pub struct Spanned<T> {
    pub value: T,
    pub place: ValueLocation,
}

impl<T> Spanned<T> {
    pub fn new(value: T, place: ValueLocation) -> Self {
        Self { value, place }
    }

    pub fn span(&self) -> Span {
        self.place.span
    }

    pub fn map<U>(self, f: impl FnOnce(T) -> U) -> Spanned<U> {
        Spanned { value: f(self.value), place: self.place }
    }
}

impl<T> Deref for Spanned<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.value
    }
}

/// An entry of a mapping with user-defined keys, such as one service in `services`.
#[derive(Clone, Debug, Default)]
pub struct Named<T> {
    pub name: Spanned<String>,
    pub value: T,
}

impl<T> Deref for Named<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.value
    }
}

/// A zero-based line and column.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    pub line: usize,
    pub column: usize,
}

/// The unit in which columns are counted.
#[derive(Clone, Copy, Debug)]
pub enum Columns {
    /// Unicode characters.
    Chars,
    /// UTF-16 code units, the default in LSP.
    Utf16,
    /// Bytes of UTF-8.
    Utf8,
}

/// The name and content of one file.
#[derive(Clone, Debug, Default)]
pub struct Source {
    pub name: String,
    pub text: String,
    lines: lines::LineBreakCounts,
    is_ascii: bool,
}

impl Source {
    pub fn new(name: impl Into<String>, text: impl Into<String>) -> Self {
        let text = text.into();
        let lines = lines::LineBreakCounts::of(&text);
        let is_ascii = text.is_ascii();
        Self { name: name.into(), text, lines, is_ascii }
    }

    /// Returns the position of a byte offset. An offset past the end or inside a character is
    /// rounded down.
    pub fn position(&self, offset: usize, columns: Columns) -> Position {
        let offset = self.text.floor_char_boundary(offset);
        let line = self.line_of(offset);
        let before = &self.text[self.lines.start(&self.text, line).unwrap_or(offset)..offset];
        let column = match columns {
            _ if self.is_ascii => before.len(),
            Columns::Chars => before.chars().count(),
            Columns::Utf16 => before.encode_utf16().count(),
            Columns::Utf8 => before.len(),
        };
        Position { line, column }
    }

    /// Returns the byte range of a zero-based line, without its line break.
    pub fn line_range(&self, line: usize) -> Range<usize> {
        let start = |line: usize| self.lines.start(&self.text, line);
        let end = start(line + 1).map_or(self.text.len(), |next| next - 1);
        let start = start(line).unwrap_or(self.text.len());
        let end = if self.text[start..end].ends_with('\r') { end - 1 } else { end };
        start..end
    }

    /// Returns the zero-based line that contains a byte offset.
    pub fn line_of(&self, offset: usize) -> usize {
        let offset = offset.min(self.text.len());
        self.lines.line_of(&self.text, offset)
    }

    /// Whether the text has ASCII characters only.
    pub fn is_ascii(&self) -> bool {
        self.is_ascii
    }

    pub fn lines(&self) -> usize {
        self.lines.count()
    }
}

/// All source files of one analysis. Its clones share their texts.
#[derive(Clone, Debug, Default)]
pub struct Sources(Vec<Arc<Source>>);

impl Sources {
    pub fn add(&mut self, name: impl Into<String>, text: impl Into<String>) -> SourceId {
        self.add_shared(Arc::new(Source::new(name, text)))
    }

    /// Adds a source that other analyses have too, such as the description of a swarm.
    #[doc(hidden)]
    pub fn add_shared(&mut self, source: Arc<Source>) -> SourceId {
        self.0.push(source);
        SourceId::new(self.0.len() - 1)
    }

    /// Returns the sources for a caller that keeps them.
    #[doc(hidden)]
    pub fn shared(&self) -> &[Arc<Source>] {
        &self.0
    }

    /// Changes the name that reports show for a source.
    #[doc(hidden)]
    pub fn rename(&mut self, id: SourceId, name: String) {
        if let Some(source) = self.0.get_mut(id.index()).filter(|it| it.name != name) {
            Arc::make_mut(source).name = name;
        }
    }

    /// Replaces the content of a source and keeps its name.
    pub fn replace(&mut self, id: SourceId, text: impl Into<String>) {
        if let Some(source) = self.0.get_mut(id.index()) {
            *source = Arc::new(Source::new(&source.name, text));
        }
    }

    pub fn get(&self, id: SourceId) -> &Source {
        &self.0[id.index()]
    }

    pub fn all(&self) -> impl Iterator<Item = (SourceId, &Source)> {
        self.0.iter().enumerate().map(|(at, source)| (SourceId::new(at), &**source))
    }
}
