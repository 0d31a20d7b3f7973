//! Counts with the singular or plural of a noun, and short lists of names.

use std::fmt::Display;

/// Returns a number with its noun, such as `1 task` or `2 tasks`.
pub fn format_count<N: Copy + Display + PartialEq + From<u8>>(number: N, noun: &str) -> String {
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

/// Lists three names and counts the rest, such as `web-1, web-2, web-3 and 4 more`.
pub fn join_abbreviated(names: &[impl AsRef<str>]) -> String {
    join_at_most(names, NAMED, "and")
}

/// Lists `most` names and counts the rest, unless naming it is as short. `word` is the conjunction.
pub fn join_at_most(names: &[impl AsRef<str>], most: usize, word: &str) -> String {
    abridged(names, most, |rest| format!(" {word} {rest} more"))
        .unwrap_or_else(|| joined(names, word))
}

/// Like [`join_at_most`], but a complete list has only commas, such as `w1, w2, w3`.
pub fn comma_list_at_most(names: &[impl AsRef<str>], most: usize) -> String {
    abridged(names, most, |rest| format!(" and {rest} more")).unwrap_or_else(|| with_commas(names))
}

/// Lists `most` names, followed by the `ending` for the number of the others. Returns `None` unless
/// that is shorter than the whole list.
pub fn abridged(
    names: &[impl AsRef<str>],
    most: usize,
    ending: impl FnOnce(usize) -> String,
) -> Option<String> {
    let (shown, rest) = names.split_at_checked(most)?;
    let ending = ending(rest.len());
    let saved: usize = rest.iter().map(|it| ", ".len() + it.as_ref().chars().count()).sum();

    (saved > ending.len()).then(|| with_commas(shown) + &ending)
}

fn with_commas(names: &[impl AsRef<str>]) -> String {
    names.iter().map(AsRef::as_ref).collect::<Vec<_>>().join(", ")
}
