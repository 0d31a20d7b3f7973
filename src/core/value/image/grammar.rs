//! The characters that each part of an image reference may have.

const LONGEST_TAG: usize = 128;
const SHORTEST_HASH: usize = 32;

/// Whether `text` is a host name, or an IPv6 address in brackets, with an optional port.
pub(super) fn is_host(text: &str) -> bool {
    let host = match text.rsplit_once(':') {
        Some((host, port)) if consists_of(port, |c| c.is_ascii_digit()) => host,
        _ => text,
    };

    let is_label = |label: &str| {
        consists_of(label, |c| c.is_ascii_alphanumeric() || c == '-')
            && label.trim_matches('-') == label
    };
    match host.strip_circumfix('[', ']') {
        Some(address) => consists_of(address, |c| c.is_ascii_hexdigit() || c == ':'),
        None => host.split('.').all(is_label),
    }
}

/// Whether `text` consists of lowercase letters and digits, with one of `/`, `.`, `_`, `__` or a
/// row of dashes between them.
pub(super) fn is_repository(text: &str) -> bool {
    let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    let is_joint = |it: &str| matches!(it, "/" | "." | "_" | "__") || it.bytes().all(|c| c == b'-');
    text.starts_with(is_plain) && text.ends_with(is_plain) && text.split(is_plain).all(is_joint)
}

pub(super) fn is_tag(text: &str) -> bool {
    text.len() <= LONGEST_TAG
        && !text.starts_with(['.', '-'])
        && consists_of(text, |c| c.is_ascii_alphanumeric() || matches!(c, '_' | '.' | '-'))
}

/// Whether `text` has the form `ALGORITHM:HASH`, even if the algorithm is unknown.
pub(super) fn is_digest(text: &str) -> bool {
    let is_word = |word: &str| {
        word.starts_with(|c: char| c.is_ascii_alphabetic())
            && consists_of(word, |c| c.is_ascii_alphanumeric())
    };
    text.split_once(':').is_some_and(|(algorithm, hash)| {
        algorithm.split(['-', '_', '+', '.']).all(is_word)
            && hash.len() >= SHORTEST_HASH
            && consists_of(hash, |c| c.is_ascii_hexdigit())
    })
}

/// Whether `text` is not empty, and has only allowed characters.
fn consists_of(text: &str, is_allowed: impl Fn(char) -> bool) -> bool {
    !text.is_empty() && text.chars().all(is_allowed)
}
