//! The options on the command line of Traefik 2.0 to 3.7.9. Checked on 2026-12-26 against its reference of
//! install configuration.
//!
//! `traefik_options.txt` has those that the editor offers. `traefik_other_options.txt` completes each of
//! its sections with the rare and the former ones. Other sections are not checked.
//! `traefik_releases.txt` has the first and the last release of those that not all releases have.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use crate::image::offered::{option_paths, traefik_options};
use crate::image::version;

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

/// An option or a section that other releases of Traefik have.
#[derive(Debug, PartialEq, Eq)]
pub struct MissingOption {
    /// Its path in lowercase. `*` is a name that the user chooses.
    pub path: &'static str,
    /// The next release that has it.
    pub next: Option<&'static str>,
    /// The last earlier release that had it.
    pub last: Option<&'static str>,
}

/// Returns the shortest start of a lowercase option that `release` does not have, although others do.
/// Without a patch number, `release` is the newest patch.
pub fn missing_install_option(option: &str, release: &[u32]) -> Option<MissingOption> {
    // Compares the numbers that both have.
    let compare = |other: &str| {
        let mut pairs = release.iter().zip(version(other)).map(|(own, other)| own.cmp(&other));
        pairs.find(|it| it.is_ne()).unwrap_or(Ordering::Equal)
    };
    let is_start = |path: &&str| {
        let mut words = option.split('.').map(without_index);
        path.split('.').all(|part| words.next().is_some_and(|it| part == "*" || part == it))
    };
    let lines = include_str!("traefik_releases.txt").lines().filter(|it| !it.starts_with('#'));
    let missing = lines.filter_map(|it| it.split_once(": ")).filter_map(|(ranges, paths)| {
        let path = paths.split(' ').find(is_start)?;
        let (mut next, mut last) = (None, None);
        for (first, end) in ranges.split(' ').filter_map(|it| it.split_once('-')) {
            match (compare(first), compare(end)) {
                (Ordering::Less, _) => next = next.or(Some(first)),
                (_, Ordering::Greater) => last = Some(end),
                _ => return None,
            }
        }
        Some(MissingOption { path, next, last })
    });
    missing.min_by_key(|it| it.path.len())
}

#[cfg(test)]
mod tests {
    use super::missing_install_option;

    #[test]
    fn options_have_a_first_and_a_last_release() {
        let missing = |option, release: [u32; 2]| {
            missing_install_option(option, &release).map(|it| (it.path, it.last, it.next))
        };
        let jaeger = "tracing.jaeger.disableattemptreconnecting";
        assert_eq!(missing(jaeger, [2, 11]), None);
        assert_eq!(missing(jaeger, [3, 0]), Some(("tracing.jaeger", Some("2.11"), None)));
        let default = Some(("entrypoints.*.asdefault", None, Some("3.0")));
        assert_eq!(missing("entrypoints.web.asdefault", [2, 11]), default);
        let backported = "entrypoints.web.http.sanitizepath";
        assert!(missing(backported, [2, 11]).or(missing(backported, [3, 3])).is_none());
        assert_eq!(missing(backported, [3, 1]).and_then(|it| it.2), Some("3.3.6"));
        assert!(missing_install_option(backported, &[3, 3, 5]).is_some());
        assert!(missing_install_option(backported, &[3, 3, 6]).is_none());
        assert_eq!(missing("pilot.token", [2, 11]), None);
    }
}
