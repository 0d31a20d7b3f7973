//! Counts with the singular or plural of a noun, and short lists of names.

use std::fmt::Display;

/// Returns a number with its noun, such as `1 task` or `2 tasks`.
pub fn count<N: Copy + Display + PartialEq + From<u8>>(number: N, noun: &str) -> String {
    format!("{number} {}", plural(number, noun))
}

/// Returns the form of a regular noun that goes with `number`, such as `task` or `tasks`.
pub fn plural<N: Copy + PartialEq + From<u8>>(number: N, noun: &str) -> String {
    if number == N::from(1) { noun.to_owned() } else { format!("{noun}s") }
}

/// Lists all items. `word` is the conjunction before the last one.
pub fn joined(items: &[impl AsRef<str>], word: &str) -> String {
    match items {
        [] => String::new(),
        [one] => one.as_ref().to_owned(),
        [most @ .., last] => {
            let most: Vec<_> = most.iter().map(AsRef::as_ref).collect();
            format!("{} {word} {}", most.join(", "), last.as_ref())
        }
    }
}

/// The default number of names after which a list is shortened.
pub const NAMED: usize = 3;

/// Lists at most three names and counts the rest, such as `w1, w2, w3 and 4 more`.
pub fn few(names: &[impl AsRef<str>]) -> String {
    shortened(names, NAMED, "and")
}

/// Lists at most `most` names and counts the rest. `word` is the conjunction.
pub fn shortened(names: &[impl AsRef<str>], most: usize, word: &str) -> String {
    if names.len() <= most {
        return joined(names, word);
    }
    let shown: Vec<_> = names[..most].iter().map(AsRef::as_ref).collect();
    format!("{} {word} {} more", shown.join(", "), names.len() - most)
}
