//! Splits text into words in a way that does not depend on the output format.
//!
//! A format escapes punctuation (`\"`, `&amp;`, `%20`), breaks lines and adds colors, and Docker changes the
//! case of some values. All of that leaves the lowercase words of a value unchanged.

use std::hash::BuildHasher;
use std::ops::Range;

use rustc_hash::FxBuildHasher;

/// A string reduced to its words: runs of letters and digits, outside of escape sequences.
#[derive(Debug, Default)]
pub(super) struct Words {
    /// The lowercase words, each followed by one space.
    pub joined: String,
    /// For each word, its start in `joined` and its bytes in the original text.
    pub places: Vec<(usize, Range<usize>)>,
}

impl Words {
    pub(super) fn new(text: &str) -> Self {
        let mut words = Self::default();
        for range in ranges(text) {
            let start = words.joined.len();
            push_lowercase(&mut words.joined, &text[range.clone()]);
            words.joined.push(' ');
            words.places.push((start, range));
        }
        words
    }

    /// Returns the lowercase words in order.
    pub(super) fn iter(&self) -> impl Iterator<Item = &str> {
        self.joined.split_terminator(' ')
    }

    /// Returns the bytes of a word in the original text.
    pub(super) fn place(&self, index: usize) -> Range<usize> {
        let (_, place) = &self.places[index];
        place.clone()
    }

    /// Returns the indexes of the words that overlap a non-empty range of `joined`.
    pub(super) fn overlapping(&self, range: Range<usize>) -> Range<usize> {
        let count_up_to = |at: usize| self.places.partition_point(|(start, _)| *start <= at);
        count_up_to(range.start).saturating_sub(1)..count_up_to(range.end - 1)
    }
}

/// Calls `visit` with each word of `text` in lowercase.
pub(super) fn each_word(text: &str, mut visit: impl FnMut(&str)) {
    let mut word = String::new();
    for range in ranges(text) {
        word.clear();
        push_lowercase(&mut word, &text[range]);
        visit(&word);
    }
}

/// Returns the number that stands for a word, or for a part of one, in a set.
pub(super) fn hash(bytes: &[u8]) -> u64 {
    FxBuildHasher.hash_one(bytes)
}

/// Appends a word in lowercase. Going through uppercase gives `ß` and `SS` the same result.
fn push_lowercase(out: &mut String, word: &str) {
    if word.is_ascii() {
        let start = out.len();
        out.push_str(word);
        out[start..].make_ascii_lowercase();
    } else {
        out.extend(word.chars().flat_map(char::to_uppercase).flat_map(char::to_lowercase));
    }
}

/// Returns the byte ranges of the words in `text`.
pub(super) fn ranges(text: &str) -> impl Iterator<Item = Range<usize>> {
    let mut at = 0;
    std::iter::from_fn(move || {
        loop {
            let rest = &text[at..];
            let first = rest.chars().next()?;
            if first.is_alphanumeric() {
                let start = at;
                at += rest.find(|c: char| !c.is_alphanumeric()).unwrap_or(rest.len());
                return Some(start..at);
            }
            at += escape_length(rest.as_bytes()).unwrap_or(first.len_utf8());
        }
    })
}

/// Returns the length in bytes of the escape sequence at the start of `text`, if there is one.
fn escape_length(text: &[u8]) -> Option<usize> {
    let hex = |from: usize, count: usize| {
        text.get(from..from + count)?.iter().all(u8::is_ascii_hexdigit).then_some(from + count)
    };
    let digits_until = |from: usize, end: u8| {
        let length = text[from..].iter().take(9).position(|it| *it == end)?;
        Some(hex(from, length)? + 1)
    };

    match text {
        [0x1b, b'[', rest @ ..] => {
            let length = rest.iter().position(|it| !matches!(it, b'0'..=b'9' | b';'))?;
            rest[length].is_ascii_alphabetic().then_some(length + 3)
        }
        [b'\\', b'u', b'{', ..] => digits_until(3, b'}'),
        [b'\\', b'u', ..] => hex(2, 4),
        [b'\\', b'x', ..] => hex(2, 2),
        [b'\\', b'\\' | b'n' | b'r' | b't' | b'b' | b'f', ..] => Some(2),
        [b'%', ..] => hex(1, 2),
        [b'&', b'#', b'x', ..] => digits_until(3, b';'),
        [b'&', b'#', ..] => digits_until(2, b';'),
        [b'&', ..] => {
            let entities = ["&amp;", "&lt;", "&gt;", "&quot;", "&apos;"];
            entities.iter().find(|it| text.starts_with(it.as_bytes())).map(|it| it.len())
        }
        _ => None,
    }
}
