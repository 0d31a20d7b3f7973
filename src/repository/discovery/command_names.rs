//! Finds calls of many scripts in one pass over a text.

use aho_corasick::AhoCorasick;
use swarm_plan_core::memo::{MultiSearchMode, searcher};

/// A searcher for the words with which scripts are called, such as `deploy.sh` and `make`.
pub(super) struct CommandNames(Option<AhoCorasick>);

impl CommandNames {
    pub(super) fn new<'a>(names: impl IntoIterator<Item = &'a str>) -> Self {
        let mut names: Vec<_> = names.into_iter().filter(|it| !it.is_empty()).collect();
        names.sort_unstable();
        names.dedup();
        Self(if names.is_empty() { None } else { searcher(&names, MultiSearchMode::All) })
    }

    /// Whether `text` has one of the names as a whole word.
    pub(super) fn are_called_in(&self, text: &str) -> bool {
        let is_in_word = |it: char| it.is_alphanumeric() || matches!(it, '_' | '-');
        self.0.iter().flat_map(|it| it.find_overlapping_iter(text)).any(|found| {
            !text[..found.start()].ends_with(is_in_word)
                && !text[found.end()..].starts_with(is_in_word)
        })
    }
}
