//! The hash that takes the place of a private value in a snapshot, so that the value can still be compared.

use std::fmt::Write;
use std::ops::Range;

use sha2::{Digest, Sha256};

const PREFIX: &str = "sha256:";

/// The number of hexadecimal digits in a salt.
const SALT_DIGITS: usize = 16;

/// The number of hexadecimal digits in a SHA-256 digest.
const DIGEST_DIGITS: usize = 64;

/// What precedes each value of one snapshot when it is hashed. The default is the empty salt of the format's version 1.
#[derive(Clone, Debug, Default)]
pub struct Salt(String);

impl Salt {
    /// Creates a salt from a `random` number.
    pub fn new(random: u64) -> Self {
        Self(format!("{random:0SALT_DIGITS$x}"))
    }

    /// Returns the text of the [`StoredHash`] of a value.
    pub fn hash(&self, value: &str) -> String {
        let separator = if self.0.is_empty() { "" } else { "." };
        let digest = hexadecimal(Sha256::new_with_prefix(&self.0).chain_update(value));
        format!("{PREFIX}{}{separator}{digest}", self.0)
    }
}

/// A hashed value, written as `sha256:SALT.DIGEST`, or as `sha256:DIGEST` if the salt is empty. It carries its salt, so
/// that a spec can be compared without its snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoredHash<'a> {
    salt: &'a str,
    digest: &'a str,
}

impl<'a> StoredHash<'a> {
    /// Returns the hash that is the whole `text`, if it is one.
    pub fn read(text: &'a str) -> Option<Self> {
        Self::at_start(text).filter(|it| it.len() == text.len())
    }

    /// Returns the hashes in a text, each with its byte range.
    pub fn all_in(text: &'a str) -> impl Iterator<Item = (Range<usize>, Self)> {
        text.match_indices(PREFIX).filter_map(|(start, _)| {
            Self::at_start(&text[start..]).map(|hash| (start..start + hash.len(), hash))
        })
    }

    /// Whether any part of a text is hashed.
    pub fn occurs_in(text: &'a str) -> bool {
        Self::all_in(text).next().is_some()
    }

    fn at_start(text: &'a str) -> Option<Self> {
        let rest = text.strip_prefix(PREFIX)?;
        let salt = leading_digits(rest, SALT_DIGITS)?;
        match rest[SALT_DIGITS..].strip_prefix('.') {
            Some(rest) => Some(Self { salt, digest: leading_digits(rest, DIGEST_DIGITS)? }),
            None => Some(Self { salt: "", digest: leading_digits(rest, DIGEST_DIGITS)? }),
        }
    }

    fn len(self) -> usize {
        PREFIX.len() + self.salt.len() + usize::from(self.is_salted()) + self.digest.len()
    }

    /// Whether it has a salt. Otherwise, it looks like the digest of an image.
    pub fn is_salted(self) -> bool {
        !self.salt.is_empty()
    }

    /// The salt of the snapshot that has this hash.
    pub(crate) fn salt(self) -> Salt {
        Salt(self.salt.to_owned())
    }

    /// The digits after the salt.
    pub(super) fn digest(self) -> &'a str {
        self.digest
    }

    /// Whether this is the hash of `value`.
    pub fn is_of(self, value: &str) -> bool {
        self.length_in(value, std::iter::once(value.len())).is_some()
    }

    /// Returns the first of the ascending `lengths` for which this is the hash of the start of `text`.
    pub(crate) fn length_in(
        self,
        text: &str,
        mut lengths: impl Iterator<Item = usize>,
    ) -> Option<usize> {
        let mut hasher = Sha256::new_with_prefix(self.salt);
        let mut done = 0;
        lengths.find(|&length| {
            hasher.update(&text.as_bytes()[done..length]);
            done = length;
            hexadecimal(hasher.clone()) == self.digest
        })
    }
}

fn leading_digits(text: &str, count: usize) -> Option<&str> {
    text.get(..count).filter(|it| it.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f')))
}

fn hexadecimal(hasher: Sha256) -> String {
    let mut text = String::with_capacity(DIGEST_DIGITS);
    for byte in hasher.finalize() {
        // Writing to a string cannot fail.
        let _ = write!(text, "{byte:02x}");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::{Salt, StoredHash};
    use crate::value::sha256::hashed;

    #[test]
    fn a_hash_confirms_its_value_with_any_salt() {
        let texts = [Salt::default(), Salt::new(1), Salt::new(u64::MAX)].map(|it| it.hash("otter"));
        assert_eq!(texts[0], hashed(b"otter"));
        assert_ne!(texts[1][24..], texts[2][24..]);
        for text in &texts {
            let hash = StoredHash::read(text).expect("a hash");
            assert!(hash.is_of("otter") && !hash.is_of("otters"));
            let within = format!("é{text}0");
            assert_eq!(StoredHash::all_in(&within).next(), Some((2..2 + text.len(), hash)));
        }
    }
}
