//! The order in which go-yaml writes the keys of a mapping.

use std::cmp::Ordering;

/// Compares keys in the order in which go-yaml prints them. Runs of digits compare as numbers.
/// Letters sort after other characters, except directly after a digit, where they sort first.
pub fn natural(a: &str, b: &str) -> Ordering {
    let (a, b): (Vec<char>, Vec<char>) = (a.chars().collect(), b.chars().collect());
    let Some(at) = a.iter().zip(&b).position(|(a, b)| a != b) else {
        return a.len().cmp(&b.len());
    };
    let same = &a[..at];
    match (a[at].is_alphabetic(), b[at].is_alphabetic()) {
        (true, true) => return a[at].cmp(&b[at]),
        (false, false) => {}
        (left, right) if same.last().is_some_and(char::is_ascii_digit) => return right.cmp(&left),
        (left, right) => return left.cmp(&right),
    }
    // A zero is significant if a non-zero digit precedes it in the same number.
    let begun = same.iter().rev().take_while(|it| it.is_ascii_digit()).any(|it| *it != '0');
    let first = i64::from(begun && (a[at] == '0' || b[at] == '0'));
    let number = |key: &[char]| {
        let digits = key[at..].iter().map_while(|it| it.to_digit(10)).map(i64::from);
        digits.fold((first, 0), |(value, count), digit| {
            (value.wrapping_mul(10).wrapping_add(digit), count + 1)
        })
    };
    number(&a).cmp(&number(&b)).then(a[at].cmp(&b[at]))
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
