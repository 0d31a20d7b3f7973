//! Splits text into words in a way that does not depend on the output format.
//!
//! A format escapes punctuation (`\"`, `&amp;`, `%20`), breaks lines and adds colors, and Docker changes the
//! case of some values. All of that leaves the lowercase words of a value unchanged.

use std::hash::BuildHasher;
use std::ops::Range;

use rustc_hash::FxBuildHasher;

/// A string reduced to its words: runs of letters and digits, outside of escape sequences.
#[derive(Debug, Default)]
pub(super) struct WordSequence {
    /// The lowercase words, each followed by one space.
    pub joined: String,
    /// For each word, its start in `joined` and its bytes in the original text.
    pub places: Vec<(usize, Range<usize>)>,
}

impl WordSequence {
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

/// Returns the byte ranges of the words in `text`, which are runs of letters and digits.
///
/// An escape sequence such as `\n` or `%20` is no part of a word, so that a secret has the same words however an output
/// format escapes its punctuation.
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

/// Returns the end of the `count` hexadecimal digits at the offset `from`, if they are there.
fn hex_end(text: &[u8], from: usize, count: usize) -> Option<usize> {
    let end = from + count;
    text.get(from..end)?.iter().all(u8::is_ascii_hexdigit).then_some(end)
}

/// Returns the offset after the `closer` that follows the hexadecimal digits at the offset `from`.
fn closed_hex_end(text: &[u8], from: usize, closer: u8) -> Option<usize> {
    const MAX_DIGITS: usize = 8;

    let count = text[from..].iter().take(MAX_DIGITS + 1).position(|byte| *byte == closer)?;
    Some(hex_end(text, from, count)? + 1)
}

/// Returns the length in bytes of the escape sequence at the start of `text`, if there is one.
///
/// The calls below pass the offset of the first digit, and then the number of digits or the byte that ends them.
fn escape_length(text: &[u8]) -> Option<usize> {
    match text {
        // For a terminal: `ESC[`, parameters such as `1;31`, and a letter.
        [0x1b, b'[', rest @ ..] => {
            let parameters = rest.iter().position(|it| !matches!(it, b'0'..=b'9' | b';'))?;
            rest[parameters].is_ascii_alphabetic().then_some("\x1b[".len() + parameters + 1)
        }

        // In a string: `\u{e4}`, `\u00e4`, `\xe4` or `\n`.
        [b'\\', b'u', b'{', ..] => closed_hex_end(text, 3, b'}'),
        [b'\\', b'u', ..] => hex_end(text, 2, 4),
        [b'\\', b'x', ..] => hex_end(text, 2, 2),
        [b'\\', b'\\' | b'n' | b'r' | b't' | b'b' | b'f', ..] => Some(2),

        // In a URL: `%20`.
        [b'%', ..] => hex_end(text, 1, 2),

        // In HTML or XML: `&#xe4;`, `&#228;` or `&amp;`.
        [b'&', b'#', b'x', ..] => closed_hex_end(text, 3, b';'),
        [b'&', b'#', ..] => closed_hex_end(text, 2, b';'),
        [b'&', ..] => {
            let entities = ["&amp;", "&lt;", "&gt;", "&quot;", "&apos;"];
            entities.iter().find(|it| text.starts_with(it.as_bytes())).map(|it| it.len())
        }
        _ => None,
    }
}
