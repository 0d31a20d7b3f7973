//! Locates parts of a YAML value in the source when escapes or line folding have shifted their
//! offsets.

use std::ops::Range;

use crate::source::{SourceMapping, Span, ValueLocation};

/// Finds successive parts of a decoded value in its source text. Parts must be requested in order.
#[derive(Default)]
pub struct Search {
    /// The offset in the value at which the last part ended. `written` is the same offset in the
    /// source.
    value: usize,
    written: usize,
    failed: bool,
}

impl Search {
    /// Returns the span of the byte range `part` of `value`, or of the whole value if the part
    /// cannot be found. `source` is the text of the file.
    pub fn place(
        &mut self,
        value: &str,
        part: &Range<usize>,
        at: ValueLocation,
        source: &str,
    ) -> Span {
        if at.written != SourceMapping::Encoded {
            return at.part(part.start, part.end);
        }
        let written = source.get(at.span.range()).unwrap_or_default();
        let found = self.next(value, part, written);
        found.map_or(at.span, |it| at.span.part(it.start, it.end))
    }

    /// Finds the byte range `part` of a decoded YAML `value` in its source text `written`, where escapes can have
    /// shifted it. If the part is the second `$TAG` in the value, this returns the second `$TAG` in the source.
    ///
    /// Parts must be requested in order, because each search continues where the last one ended. Once a part is not
    /// found, the search gives up on the later ones too.
    pub(super) fn next(
        &mut self,
        value: &str,
        part: &Range<usize>,
        written: &str,
    ) -> Option<Range<usize>> {
        if self.failed {
            return None;
        }
        let found = self.find(value, part, written);
        match &found {
            Some(range) => {
                self.value = part.end;
                self.written = range.end;
            }
            None => self.failed = true,
        }
        found
    }

    fn find(&self, value: &str, part: &Range<usize>, written: &str) -> Option<Range<usize>> {
        let mut lines = value.get(part.clone())?.lines();
        let first = lines.next().filter(|it| !it.is_empty())?;
        let earlier = value.get(self.value..part.start)?.matches(first).count();
        let rest = written.get(self.written..)?;
        let (offset, _) = rest.match_indices(first).nth(earlier)?;
        let start = self.written + offset;

        let end = start + first.len();
        let Some(last) = lines.next_back() else { return Some(start..end) };
        Some(start..end + written[end..].find(last)? + last.len())
    }
}
