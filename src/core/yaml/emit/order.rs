//! The order in which go-yaml writes the keys of a mapping.

use std::cmp::Ordering;

/// Compares keys in the order in which go-yaml prints them. Runs of digits compare as numbers.
/// Letters sort after other characters, except directly after a digit, where they sort first.
pub(crate) fn natural(a: &str, b: &str) -> Ordering {
    parts(a).cmp(parts(b))
}

/// A character of a key, or a run of digits. The variants are in their sort order.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    LetterAfterNumber(char),
    /// A number, or a symbol, which counts as a number without digits. As in Docker, the value
    /// wraps around.
    Other {
        value: i64,
        digits: usize,
        first: char,
    },
    Letter(char),
}

/// Splits a key into the parts by which go-yaml sorts it, so that `a2` comes before `a10`. A part is a letter, a run of
/// digits, or another character, which counts as a number without digits.
fn parts(key: &str) -> impl Iterator<Item = Part> {
    let mut rest = key;
    let mut follows_number = false;
    std::iter::from_fn(move || {
        let first = rest.chars().next()?;
        let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
        // As in Go, a number that is too long wraps around.
        let append =
            |sum: i64, digit: u8| sum.wrapping_mul(10).wrapping_add(i64::from(digit - b'0'));
        // A letter sorts before a symbol if it follows a digit, and after it elsewhere, so there are two variants.
        let part = match (first.is_alphabetic(), follows_number) {
            (true, true) => Part::LetterAfterNumber(first),
            (true, false) => Part::Letter(first),
            (false, _) => {
                Part::Other { value: rest.bytes().take(digits).fold(0, append), digits, first }
            }
        };

        follows_number = digits > 0;
        rest = &rest[digits.max(first.len_utf8())..];
        Some(part)
    })
}

#[cfg(test)]
mod tests {
    use super::natural;

    #[test]
    fn keys_are_sorted_as_docker_prints_them() {
        let sorted = ["", "-a", "1e3_s", "1?O", "2", "10", "a", "a1b", "a1-", "a2", "a10", "b"];
        let mut keys = sorted;
        keys.reverse();
        keys.sort_by(|a, b| natural(a, b));
        assert_eq!(keys, sorted);
    }
}
