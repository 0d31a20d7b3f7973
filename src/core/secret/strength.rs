//! How hard a value is to guess.

use crate::secret::placeholder::is_placeholder;
use crate::secret::segments::segments;
use crate::secret::words::words;

/// Whether the value is very short, a well-known password, or made only of common words.
pub(super) fn is_weak(value: &str) -> bool {
    let lower = value.to_ascii_lowercase();
    value.chars().count() < 6
        || words().weak.contains(lower.as_str())
        || segments(value).iter().all(is_common)
}

/// Whether a value is built around a word that samples use, also with digits and signs for letters,
/// as in `myp@ssw0rd`, or around a run of adjacent keys.
pub(crate) fn is_sample(value: &str) -> bool {
    const WORDS: &[&str] =
        &["admin", "change", "default", "demo", "example", "pass", "sample", "secret", "test"];
    const RUNS: &[&str] = &["12345678", "abcdefgh", "asdfgh", "qwerty"];

    let lower = value.to_ascii_lowercase();
    let letter = |sign| match sign {
        '@' | '4' => 'a',
        '3' => 'e',
        '1' | '!' => 'i',
        '0' => 'o',
        '$' | '5' => 's',
        other => char::to_ascii_lowercase(&other),
    };
    let letters: String = value.chars().map(letter).collect();
    WORDS.iter().any(|it| letters.contains(it)) || RUNS.iter().any(|it| lower.contains(it))
}

/// Whether a part of a password, in lower case, is easy to guess: a number, a common word, or several common words run
/// together, as in `mypassword`.
fn is_common(word: &str) -> bool {
    let is_listed = |it: &str| words().common.contains(it) || words().weak.contains(it);
    if word.bytes().all(|it| it.is_ascii_digit()) || is_listed(word) {
        return true;
    }
    // The search below tries many substrings, and slices at every byte, which is only safe in ASCII.
    if word.len() > 40 || !word.is_ascii() {
        return false;
    }

    // Element `n` is whether the first `n` bytes can be split into common words.
    let mut splits = vec![true];
    for end in 1..=word.len() {
        splits.push((0..end).any(|start| splits[start] && is_listed(&word[start..end])));
    }
    splits[word.len()]
}

/// Whether the value looks like a generated key: long, with a digit and high entropy, and not a
/// host name or a placeholder.
pub(super) fn looks_random(value: &str) -> bool {
    value.len() >= 12
        && !value.contains(char::is_whitespace)
        && value.bytes().any(|it| it.is_ascii_digit())
        && entropy(value) >= 3.0
        && !is_host(value)
        && !is_placeholder(value)
}

/// Whether a value starts with a host: `db.example.com`, `10.0.0.1`, `login:9091`.
fn is_host(value: &str) -> bool {
    let address = value.split('/').next().unwrap_or_default();
    let (host, port) = address.split_once(':').unwrap_or((address, ""));
    let parts: Vec<&str> = host.split('.').collect();
    (parts.len() > 1 || port.parse::<u16>().is_ok())
        && parts.iter().all(|it| !it.is_empty() && it.len() < 20)
        && host.bytes().all(|it| it.is_ascii_alphanumeric() || b".-_".contains(&it))
}

/// Returns the Shannon entropy in bits per byte.
pub(super) fn entropy(value: &str) -> f64 {
    let mut counts = [0_u32; 256];
    for byte in value.bytes() {
        counts[usize::from(byte)] += 1;
    }
    let length = value.len() as f64;
    let share = |count: &u32| f64::from(*count) / length;
    counts.iter().filter(|it| **it > 0).map(|it| -share(it) * share(it).log2()).sum()
}
