//! Finds calls of many scripts in one pass over a text.

use std::collections::BTreeSet;

use aho_corasick::{AhoCorasick, Input};
use swarm_plan_core::memo::{MultiSearchMode, searcher};

/// A searcher for the words with which scripts are called, such as `deploy.sh` and `make`.
pub(crate) struct CommandNames {
    names: Option<AhoCorasick>,
    /// Finds the extensions of the names, and the names that have none. These are few, so this search is much faster.
    endings: Option<AhoCorasick>,
}

impl CommandNames {
    pub(crate) fn new<'a>(names: impl IntoIterator<Item = &'a str>) -> Self {
        let names: BTreeSet<_> = names.into_iter().filter(|it| !it.is_empty()).collect();
        if names.is_empty() {
            return Self { names: None, endings: None };
        }

        let endings: BTreeSet<_> =
            names.iter().map(|name| &name[name.rfind('.').unwrap_or(0)..]).collect();
        Self {
            names: searcher(&names, MultiSearchMode::All),
            endings: searcher(&endings, MultiSearchMode::Longest),
        }
    }

    /// Whether `text` has one of the names as a whole word.
    pub(crate) fn are_called_in(&self, text: &str) -> bool {
        let Self { names: Some(names), endings: Some(endings) } = self else { return false };
        let is_in_word = |it: char| it.is_alphanumeric() || matches!(it, '_' | '-');
        let longest = names.max_pattern_len();

        endings.find_iter(text).any(|ending| {
            // One ending can hide another that overlaps it, so a name can extend to either side.
            let nearby =
                ending.start().saturating_sub(longest)..text.len().min(ending.end() + longest);
            names.find_overlapping_iter(Input::new(text).span(nearby)).any(|found| {
                !text[..found.start()].ends_with(is_in_word)
                    && !text[found.end()..].starts_with(is_in_word)
            })
        })
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::CommandNames;

    proptest! {
        #[test]
        fn finds_exactly_the_whole_words(
            names in prop::collection::vec("[aé. ]{1,4}", 0..4),
            text in "[aé. ]{0,24}",
        ) {
            let is_called_at = |at: usize, name: &String| {
                !text[..at].ends_with(char::is_alphabetic)
                    && text[at..].strip_prefix(name).is_some_and(|it| !it.starts_with(char::is_alphabetic))
            };
            let expected = text.char_indices().any(|(at, _)| names.iter().any(|it| is_called_at(at, it)));

            prop_assert_eq!(CommandNames::new(names.iter().map(String::as_str)).are_called_in(&text), expected);
        }
    }
}
