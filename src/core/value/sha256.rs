//! SHA-256 hashes, which replace values that must not be shown or stored.

use sha2::{Digest, Sha256};
use std::fmt::Write;

/// The prefix that [`hashed`] adds.
const PREFIX: &str = "sha256:";

/// Returns the hash as 64 hexadecimal digits.
pub fn sha256(bytes: &[u8]) -> String {
    let mut text = String::with_capacity(64);
    for byte in Sha256::digest(bytes) {
        // Writing to a string cannot fail.
        let _ = write!(text, "{byte:02x}");
    }
    text
}

/// Returns the hash with the prefix `sha256:`.
pub fn hashed(bytes: &[u8]) -> String {
    format!("{PREFIX}{}", sha256(bytes))
}

/// Returns the digits of a string produced by [`hashed`], or `None` for any other string.
pub fn digits(text: &str) -> Option<&str> {
    let is_digit = |it: u8| it.is_ascii_digit() || (b'a'..=b'f').contains(&it);
    text.strip_prefix(PREFIX).filter(|it| it.len() == 64 && it.bytes().all(is_digit))
}

#[cfg(test)]
mod tests {
    use super::{digits, hashed, sha256};

    #[test]
    fn hashes_a_known_input() {
        let empty = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";
        assert_eq!(sha256(b""), empty);
        assert_eq!(digits(&hashed(b"")), Some(empty));
    }

    #[test]
    fn rejects_strings_that_are_not_hashes() {
        assert_eq!(digits("sha256:abc"), None);
        assert_eq!(digits(&hashed(b"x").to_uppercase()), None);
        assert_eq!(digits(&format!("{}0", hashed(b"x"))), None);
    }
}
