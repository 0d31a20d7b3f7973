//! The word lists for classifying names and values.

use rustc_hash::FxHashSet;
use serde::Deserialize;
use std::sync::OnceLock;

/// A set of lower-case words.
pub(super) type Set = FxHashSet<&'static str>;

#[derive(Debug, Default, Deserialize)]
#[serde(bound(deserialize = "'de: 'static"))]
pub(super) struct Words {
    /// Words of a name that mean a password.
    pub password: Set,
    /// Words of a name that mean another secret.
    pub secret: Set,
    /// Words that mark a `key` as secret.
    pub key_qualifiers: Set,
    /// Words that mark a `key` as public.
    pub public_qualifiers: Set,
    /// Words with a password suffix but another meaning, such as `compass`.
    pub glued_exceptions: Set,
    /// Final words of names that describe a secret without holding it, as in `SECRET_NAME`.
    pub head_nouns: Set,
    /// Words that make a name a flag.
    pub flags: Set,
    pub booleans: Set,
    /// Names of methods and algorithms.
    pub enumerations: Set,
    /// Well-known passwords.
    pub weak: Set,
    /// Words that weak passwords are made of.
    pub common: Set,
}

/// Returns the word lists, which are parsed on first use.
pub(super) fn words() -> &'static Words {
    static WORDS: OnceLock<Words> = OnceLock::new();
    WORDS.get_or_init(|| serde_json::from_str(include_str!("words.json")).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::words;

    #[test]
    fn every_list_is_there_and_in_lower_case() {
        let it = words();
        for set in [
            &it.password,
            &it.secret,
            &it.key_qualifiers,
            &it.public_qualifiers,
            &it.glued_exceptions,
            &it.head_nouns,
            &it.flags,
            &it.booleans,
            &it.enumerations,
            &it.weak,
            &it.common,
        ] {
            assert!(!set.is_empty());
            assert!(set.iter().all(|word| **word == word.to_lowercase()));
        }
    }
}
