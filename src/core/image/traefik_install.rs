//! The options on the command line of Traefik 2.0 to 3.7.9. Checked on 2026-12-26 against its reference of
//! install configuration.
//!
//! `traefik_options.txt` has those that the editor offers. `traefik_other_options.txt` completes each of
//! its sections with the rare and the former ones. Other sections are not checked.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use crate::image::offered::{option_paths, traefik_options};

/// The words that can follow each section. `*` is a name that the user chooses.
static SECTIONS: LazyLock<BTreeMap<String, BTreeSet<String>>> = LazyLock::new(|| {
    let mut sections: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for option in traefik_options().chain(option_paths(include_str!("traefik_other_options.txt"))) {
        let words: Vec<_> = option.split('.').map(without_index).collect();
        for (at, word) in words.iter().enumerate() {
            sections.entry(words[..at].join(".")).or_default().insert((*word).to_owned());
        }
    }
    sections
});

fn without_index(word: &str) -> &str {
    word.split('[').next().unwrap_or(word)
}

/// Returns the first word of a lowercase option, such as `log.level`, that no version of Traefik has,
/// and the words that are valid in its place.
pub fn unknown_install_option(option: &str) -> Option<(&str, &'static BTreeSet<String>)> {
    let mut section = Vec::new();
    for word in option.split('.').map(without_index) {
        let known = SECTIONS.get(&section.join("."))?;
        match known.get(word).or_else(|| known.get("*")) {
            Some(step) => section.push(step.as_str()),
            None => return Some((word, known)),
        }
    }
    None
}
