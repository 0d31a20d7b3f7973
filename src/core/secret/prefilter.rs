//! A multi-keyword search that is cheap to build, because most runs search only a few short texts.

/// A set of keywords, indexed by their first bytes.
#[derive(Debug)]
pub(super) struct Prefilter {
    /// Indexed by [`mix`]: whether the first three bytes of any keyword have that hash.
    windows: Vec<bool>,
    /// Sorted by the first byte.
    keywords: Vec<Keyword>,
    /// For each byte value, the index of the first keyword that starts with it.
    starts: Vec<u32>,
    /// Bits that are set in the input to ignore ASCII case. Zero for a case-sensitive search.
    fold: u32,
}

#[derive(Debug)]
struct Keyword {
    text: &'static str,
    /// The first four bytes. `mask` selects those that exist in a shorter keyword.
    head: u32,
    mask: u32,
    /// The caller's ID for the keyword, which is passed back with each match.
    owner: usize,
}

/// The bit that makes an ASCII letter lowercase.
const LOWERCASE_BIT: u8 = 0x20;

/// The width of the hash that [`mix`] returns.
const WINDOW_BITS: u32 = 14;

/// Hashes the first three bytes of `head` to [`WINDOW_BITS`] bits.
#[inline]
fn mix(head: u32) -> usize {
    // Fibonacci hashing. The shift discards the fourth byte.
    ((head << 8).wrapping_mul(0x9E37_79B1) >> (u32::BITS - WINDOW_BITS)) as usize
}

impl Prefilter {
    /// Builds a case-sensitive filter from keywords and their IDs.
    pub(super) fn new(keywords: impl Iterator<Item = (&'static str, usize)>) -> Self {
        Self::build(keywords, 0)
    }

    /// Builds a case-insensitive filter from lowercase keywords.
    pub(super) fn of_any_case(words: impl Iterator<Item = &'static str>) -> Self {
        Self::build(words.map(|it| (it, 0)), u32::from_le_bytes([LOWERCASE_BIT; 4]))
    }

    /// Builds the two tables with which a search skips most of a text. `windows` rules out an offset by the hash of its
    /// next three bytes, and `starts` locates the keywords with a given first byte.
    ///
    /// Each keyword comes with the caller's ID for it. `fold` has the bits that are set in four bytes of input to
    /// ignore ASCII case, or is zero for a case-sensitive search.
    fn build(keywords: impl Iterator<Item = (&'static str, usize)>, fold: u32) -> Self {
        let mut keywords: Vec<_> = keywords.map(|(text, owner)| keyword(text, owner)).collect();
        keywords.retain(|it| !it.text.is_empty());
        keywords.sort_by_key(|it| it.head.to_le_bytes()[0]);

        let mut windows = vec![false; 1 << WINDOW_BITS];
        // There is an entry for each byte value, and one more for the end of the last group.
        let mut starts = vec![0; 257];
        for it in &mut keywords {
            // Fold `head`, the keyword's first four bytes, like the input. `mask` spares the padding of a shorter one.
            it.head |= fold & it.mask;
            starts[usize::from(it.text.as_bytes()[0]) + 1] += 1;
            // For a keyword shorter than three bytes, mark every possible continuation.
            let known_bits = 8 * it.text.len().min(3) as u32;
            for continuation in 0..1_u32 << (3 * 8 - known_bits) {
                windows[mix(it.head | fold | continuation << known_bits)] = true;
            }
        }

        // So far, `starts` counts the keywords of each first byte. Running totals turn the counts into indexes.
        for at in 1..starts.len() {
            starts[at] += starts[at - 1];
        }
        Self { windows, keywords, starts, fold }
    }

    /// Calls `hit` with the offset and the keyword ID of each match.
    pub(super) fn each(&self, text: &str, mut hit: impl FnMut(usize, usize)) {
        self.search(text, |at, owner| {
            hit(at, owner);
            false
        });
    }

    /// Whether `text` contains any keyword.
    pub(super) fn is_any_in(&self, text: &str) -> bool {
        self.search(text, |_, _| true)
    }

    /// Calls `hit` for each match until it returns `true`, and returns whether it did.
    fn search(&self, text: &str, mut hit: impl FnMut(usize, usize) -> bool) -> bool {
        let bytes = text.as_bytes();
        let folded = |(at, head): (usize, u32)| (at, head | self.fold);
        let may_begin = |&(_, head): &(usize, u32)| self.windows[mix(head)];
        let mut match_at = |(at, head)| self.match_at(bytes, at, head, &mut hit);
        let whole = bytes.windows(4).map(head).enumerate();
        let short = (bytes.len().saturating_sub(3)..bytes.len()).map(|at| (at, head(&bytes[at..])));
        whole.map(folded).filter(may_begin).any(&mut match_at)
            || short.map(folded).filter(may_begin).any(match_at)
    }

    /// Calls `hit` with the offset and the ID of each keyword that starts at offset `at` of `bytes`, until it returns
    /// `true`. Returns whether it did.
    ///
    /// `head` has up to four bytes from that offset as a little-endian number, with the bits of `fold` set.
    fn match_at(
        &self,
        bytes: &[u8],
        at: usize,
        head: u32,
        hit: &mut impl FnMut(usize, usize) -> bool,
    ) -> bool {
        let first = usize::from(head.to_le_bytes()[0]);
        let with_same_first_byte = self.starts[first] as usize..self.starts[first + 1] as usize;
        self.keywords[with_same_first_byte].iter().any(|keyword| {
            // One comparison checks the first four bytes. `mask` leaves out those beyond the end of a short keyword.
            head & keyword.mask == keyword.head
                && self.matches_tail(keyword, &bytes[at..])
                && hit(at, keyword.owner)
        })
    }

    /// Whether `rest` starts with the keyword, given that the first four bytes match.
    fn matches_tail(&self, it: &Keyword, rest: &[u8]) -> bool {
        let length = it.text.len();
        let Some(found) = rest.get(..length) else { return false };
        let tail = length.min(4);
        if self.fold == 0 {
            found[tail..] == it.text.as_bytes()[tail..]
        } else {
            found[tail..].eq_ignore_ascii_case(&it.text.as_bytes()[tail..])
        }
    }
}

fn keyword(text: &'static str, owner: usize) -> Keyword {
    let counts = |at: usize| if at < text.len() { u8::MAX } else { 0 };
    let mask = u32::from_le_bytes([counts(0), counts(1), counts(2), counts(3)]);
    Keyword { text, head: head(text.as_bytes()), mask, owner }
}

/// Returns the first four bytes as a little-endian number, padded with zeros.
#[inline]
fn head(bytes: &[u8]) -> u32 {
    match bytes.first_chunk::<4>() {
        Some(it) => u32::from_le_bytes(*it),
        None => bytes.iter().rev().fold(0, |head, it| head << 8 | u32::from(*it)),
    }
}

#[cfg(test)]
mod tests {
    use super::Prefilter;

    #[test]
    fn finds_every_occurrence_of_every_keyword() {
        let it = Prefilter::new([("ab", 0), ("abc", 1), ("-", 2), ("b", 3)].into_iter());
        for (text, hits) in [
            ("xabc-", vec![(1, 0), (1, 1), (2, 3), (4, 2)]),
            ("", vec![]),
            ("a", vec![]),
            ("\u{e9}ab", vec![(2, 0), (3, 3)]),
        ] {
            let mut found = Vec::new();
            it.each(text, |at, owner| found.push((at, owner)));
            assert_eq!(found, hits, "{text}");
        }
    }

    #[test]
    fn words_are_found_in_any_case() {
        let it = Prefilter::of_any_case(["key", "token", "pw"].into_iter());
        for text in ["APIKEY", "aPw", "x_Token_", "toKen", "KEY", "pw"] {
            assert!(it.is_any_in(text), "{text}");
        }
        for text in ["", "k", "ke", "KE", "toke", "TOKE", "p", "p_w", "p\u{57}\0"] {
            assert_eq!(it.is_any_in(text), text.contains('W'), "{text}");
        }
    }
}
