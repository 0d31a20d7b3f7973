//! Matches the findings of a baseline that have no subjects, as earlier releases wrote them: by rule, file, service
//! and location. Messages are not compared, because their wording changes between releases.

use std::collections::BTreeMap;

use crate::deploy::report::SavedFinding;

/// The fields that must be equal for a saved finding to match a current one.
#[derive(Default, PartialEq, Eq, PartialOrd, Ord)]
struct MatchKey<'a> {
    rule: &'a str,
    path: &'a str,
    service: &'a str,
    key: &'a str,
    line: usize,
    column: usize,
    fingerprint: &'a str,
}

/// A way to match findings, by the fields that it compares.
type Matcher = fn(&SavedFinding) -> MatchKey;

/// The matchers to match findings that have a key, strictest first. Findings that did not move are
/// matched before others with the same key. The fingerprint matches a finding with several
/// locations whose first location changed, and that of a conflict matches it from its other side.
const BY_KEY: &[Matcher] = &[
    |it| MatchKey {
        key: it.key(),
        line: it.range.start.line,
        column: it.range.start.column,
        ..it.match_key()
    },
    |it| MatchKey { key: it.key(), ..it.match_key() },
    |it| MatchKey { fingerprint: &it.fingerprint, ..MatchKey::default() },
    |it| MatchKey {
        fingerprint: it.conflict.as_ref().unwrap_or(&it.fingerprint),
        ..MatchKey::default()
    },
];

/// The matchers to match findings without a key: by line and column, by column only, and by line only.
const BY_LOCATION: &[Matcher] = &[
    |it| MatchKey { line: it.range.start.line, column: it.range.start.column, ..it.match_key() },
    |it| MatchKey { column: it.range.start.column, ..it.match_key() },
    |it| MatchKey { line: it.range.start.line, ..it.match_key() },
];

/// Returns, for each finding that is `found` today, whether it matches one of those `saved` in a baseline. Each saved
/// finding matches at most one.
pub(super) fn accepted(saved: &[SavedFinding], found: &[SavedFinding]) -> Vec<bool> {
    let mut accepted = vec![false; found.len()];
    // The key is the YAML path of a finding. Those that were saved without one are matched by their location.
    let (with_key, without): (Vec<_>, Vec<_>) = saved.iter().partition(|it| it.key.is_some());

    for (mut saved, matchers) in [(with_key, BY_KEY), (without, BY_LOCATION)] {
        // Each matcher picks the fields that must be equal. The strictest comes first, and each later one gets the
        // findings that are still unmatched.
        for matcher in matchers {
            let mut left: BTreeMap<MatchKey, Vec<&SavedFinding>> = BTreeMap::new();
            for finding in saved.drain(..) {
                left.entry(matcher(finding)).or_default().push(finding);
            }

            for (finding, accepted) in
                found.iter().zip(&mut accepted).filter(|(_, accepted)| !**accepted)
            {
                *accepted = left.get_mut(&matcher(finding)).and_then(Vec::pop).is_some();
            }
            saved.extend(left.into_values().flatten());
        }
    }

    accepted
}

impl SavedFinding {
    /// Returns the fields that every match compares.
    fn match_key(&self) -> MatchKey<'_> {
        let service = self.service.as_deref().unwrap_or_default();
        MatchKey { rule: &self.rule, path: &self.path, service, ..MatchKey::default() }
    }

    fn key(&self) -> &str {
        self.key.as_deref().unwrap_or_default()
    }
}
