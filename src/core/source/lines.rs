//! An index of the lines of a text. Its size depends on the bytes and not on the lines, so a file of
//! nothing but line breaks costs no more than any other.

use memchr::memchr_iter;

/// The number of bytes for which the index has one entry.
const BLOCK: usize = 128;

/// The number of line breaks up to the end of each block. All methods need the indexed text.
#[derive(Clone, Debug, Default)]
pub(super) struct LineBreakCounts(Vec<u32>);

impl LineBreakCounts {
    pub(super) fn of(text: &str) -> Self {
        let totals = text.as_bytes().chunks(BLOCK).scan(0, |total, block| {
            *total += breaks(block) as u32;
            Some(*total)
        });
        Self(totals.collect())
    }

    /// The number of lines, including an empty one after a final line break.
    pub(super) fn count(&self) -> usize {
        self.breaks_before(self.0.len()) + 1
    }

    /// Returns the zero-based line of a byte offset, which must be at most the length of the text.
    pub(super) fn line_of(&self, text: &str, offset: usize) -> usize {
        let block = offset / BLOCK;
        self.breaks_before(block) + breaks(&text.as_bytes()[block * BLOCK..offset])
    }

    /// Returns the byte offset of a zero-based line, or `None` if the text has fewer lines.
    pub(super) fn start(&self, text: &str, line: usize) -> Option<usize> {
        let Some(previous) = line.checked_sub(1) else { return Some(0) };
        let block = self.0.partition_point(|&total| (total as usize) < line);
        if block == self.0.len() {
            return None;
        }

        let rest = text.as_bytes().get(block * BLOCK..)?;
        let at = memchr_iter(b'\n', rest).nth(previous - self.breaks_before(block))?;
        Some(block * BLOCK + at + 1)
    }

    fn breaks_before(&self, block: usize) -> usize {
        block.checked_sub(1).map_or(0, |it| self.0[it] as usize)
    }
}

fn breaks(bytes: &[u8]) -> usize {
    memchr_iter(b'\n', bytes).count()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::LineBreakCounts;

    #[test]
    fn is_much_smaller_than_a_text_of_line_breaks() {
        let text = "\n".repeat(1 << 20);
        assert!(size_of_val(&LineBreakCounts::of(&text).0[..]) <= text.len() / 16);
    }

    proptest! {
        #[test]
        fn agrees_with_a_list_of_all_lines(lengths in prop::collection::vec(prop_oneof![0..3_usize, 125..131_usize, 0..400_usize], 0..12)) {
            let text = lengths.iter().map(|it| "x".repeat(*it)).collect::<Vec<_>>().join("\n");
            let starts: Vec<usize> = std::iter::once(0).chain(text.match_indices('\n').map(|it| it.0 + 1)).collect();
            let lines = LineBreakCounts::of(&text);
            prop_assert_eq!(lines.count(), starts.len());
            for line in 0..starts.len() + 2 {
                prop_assert_eq!(lines.start(&text, line), starts.get(line).copied());
            }
            for offset in 0..=text.len() {
                prop_assert_eq!(lines.line_of(&text, offset), starts.partition_point(|it| *it <= offset) - 1);
            }
        }
    }
}
