//! Splits names into words: `dbPassword_2` becomes `db`, `password` and `2`.

use std::ops::Range;

/// Only this many characters of a name are split.
const LONGEST_NAME: usize = 256;

/// The words of a name in lower case.
#[derive(Debug, Default)]
pub(super) struct Segments {
    text: String,
    words: Vec<Range<usize>>,
}

impl Segments {
    pub(super) fn iter(&self) -> impl DoubleEndedIterator<Item = &str> {
        self.words.iter().map(|it| &self.text[it.clone()])
    }

    /// Ends the current word, which began at `start`.
    fn end_word(&mut self, start: usize) {
        if self.text.len() > start {
            self.words.push(start..self.text.len());
        }
    }
}

/// Splits a name into lowercase words at punctuation, case changes and digits, so that keywords match in any
/// naming style: `dbPassword_2` becomes `db`, `password` and `2`.
pub(super) fn segments(name: &str) -> Segments {
    let mut found = Segments::default();
    // The start and the length of the current word in the lowercase text.
    let mut start = 0;
    let mut length = 0;
    let mut before = None;
    let mut letters = name.chars().take(LONGEST_NAME).peekable();

    while let Some(letter) = letters.next() {
        let is_in_word = letter.is_alphanumeric();
        let after = letters.peek().copied();
        if !is_in_word || before.is_some_and(|before| is_border(before, letter, after, length)) {
            found.end_word(start);
            start = found.text.len();
            length = 0;
        }
        if is_in_word {
            found.text.extend(letter.to_lowercase());
            length = found.text.len() - start;
        }
        before = Some(letter);
    }

    found.end_word(start);
    found
}

/// Whether a new word begins with `letter`.
fn is_border(before: char, letter: char, after: Option<char>, length: usize) -> bool {
    if !before.is_alphanumeric() {
        return false;
    }
    let camel = before.is_lowercase() && letter.is_uppercase();
    let acronym =
        before.is_uppercase() && letter.is_uppercase() && after.is_some_and(char::is_lowercase);
    // Digits start a new word, except after a single letter, as in `s3` and `v2`.
    let digits = before.is_ascii_digit() != letter.is_ascii_digit()
        && !(letter.is_ascii_digit() && length == 1);
    camel || acronym || digits
}

#[cfg(test)]
mod tests {
    use super::segments;

    #[test]
    fn splits_names_into_words() {
        for (name, words) in [
            ("ConnectionStrings__Default", "connection strings default"),
            ("dbPassword2", "db password 2"),
            ("spring.mail.password", "spring mail password"),
            ("HTTPToken", "http token"),
            ("S3_SECRET", "s3 secret"),
            ("--auth-token", "auth token"),
        ] {
            assert_eq!(segments(name).iter().collect::<Vec<_>>().join(" "), words, "{name}");
        }
    }
}
