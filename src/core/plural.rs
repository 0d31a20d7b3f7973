//! Counts with the singular or plural of a noun.

use std::fmt::Display;

/// Returns a number with its noun, such as `1 task` or `2 tasks`.
pub(crate) fn count<N: Copy + Display + PartialEq + From<u8>>(number: N, noun: &str) -> String {
    format!("{number} {}", plural(number, noun))
}

/// Returns the form of a regular noun that goes with `number`, such as `task` or `tasks`.
pub(crate) fn plural<N: Copy + PartialEq + From<u8>>(number: N, noun: &str) -> String {
    if number == N::from(1) { noun.to_owned() } else { format!("{noun}s") }
}
