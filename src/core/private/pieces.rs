//! Splits free text into the pieces that are each either public or private.

use std::ops::Range;

/// Whether a character ends a piece. `-`, `_` and `.` don't, so that a host name or a token stays whole.
pub fn is_separator(character: char) -> bool {
    character.is_whitespace() || "\"'`()[]{}<>=,/:@?&".contains(character)
}

/// Returns the byte ranges of the pieces of a text.
pub fn ranges(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut end = 0;
    std::iter::from_fn(move || {
        let start = end + text[end..].find(|it| !is_separator(it))?;
        end = text[start..].find(is_separator).map_or(text.len(), |length| start + length);
        Some(start..end)
    })
}

/// Returns the pieces of a text, such as `--url`, `https` and `example.org` for `--url=https://example.org`.
pub fn of(text: &str) -> impl DoubleEndedIterator<Item = &str> {
    text.split(is_separator).filter(|it| !it.is_empty())
}

/// Returns a piece of a message as it is, and without the punctuation that a sentence or Go's escape of a quote can add.
pub(super) fn quoted_forms(piece: &str) -> [&str; 2] {
    [piece, piece.trim_end_matches(['.', ';', '!', '\\'])]
}

/// Returns the byte ranges at which a `text` has a `piece`, whatever the case of its ASCII letters is.
pub(crate) fn find_in_any_case(text: &str, piece: &str) -> impl Iterator<Item = Range<usize>> {
    let places = text.as_bytes().windows(piece.len().max(1)).enumerate();
    places
        .filter(|(_, it)| it.eq_ignore_ascii_case(piece.as_bytes()))
        .map(|(at, it)| at..at + it.len())
}

/// Sorts some ranges, and merges those that overlap.
pub fn merged(ranges: Vec<Range<usize>>) -> Vec<Range<usize>> {
    merged_if(ranges, |last, next| next.start < last.end)
}

/// Like [`merged`], but adjacent private pieces of a text form one part too.
pub fn joined(text: &str, ranges: Vec<Range<usize>>) -> Vec<Range<usize>> {
    merged_if(ranges, |last, next| text.get(last.end..next.start).is_none_or(is_joint))
}

/// Sorts some ranges, and merges each with the one before it if they `belong_together`.
pub fn merged_if(
    mut ranges: Vec<Range<usize>>,
    belong_together: impl Fn(&Range<usize>, &Range<usize>) -> bool,
) -> Vec<Range<usize>> {
    ranges.sort_unstable_by_key(|it| it.start);
    ranges.dedup_by(|next, last| {
        let is_merged = belong_together(last, next);
        if is_merged {
            last.end = last.end.max(next.end);
        }
        is_merged
    });
    ranges
}

/// Whether the text between two private pieces belongs to their part. Quotes and brackets come in pairs, so they stay.
fn is_joint(gap: &str) -> bool {
    gap.chars().all(|it| " =,/:@?&".contains(it))
}

/// Returns a text with the result of `replacement` for each of the sorted `ranges`, which must not overlap.
pub fn replaced(
    text: &str,
    ranges: &[Range<usize>],
    mut replacement: impl FnMut(&str) -> String,
) -> String {
    let mut result = String::with_capacity(text.len());
    let mut copied = 0;
    for range in ranges {
        result.push_str(&text[copied..range.start]);
        result.push_str(&replacement(&text[range.clone()]));
        copied = range.end;
    }
    result + &text[copied..]
}
