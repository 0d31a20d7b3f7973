//! The levels that the findings of each rule can have without settings.

use crate::rules::Entry;
use crate::rules::framework::diagnostic::Severity;

/// The id, the lowest and the highest level of each rule that has several. `UPDATE=1 cargo test conventions::`
/// writes it.
const RANGES: &str = include_str!("levels.tsv");

impl Entry {
    /// Returns the levels of the rule's findings, the lowest first.
    pub(crate) fn levels(&self) -> Vec<Severity> {
        let all = [Severity::Info, Severity::Warning, Severity::Error];
        let row = RANGES
            .lines()
            .find_map(|it| it.strip_prefix(self.rule.id)?.strip_prefix('\t')?.split_once('\t'));
        let level =
            |word: &str| all.into_iter().find(|it| it.word() == word).unwrap_or(self.rule.severity);
        let (lowest, highest) = row.unwrap_or_default();
        all.into_iter().filter(|it| (level(lowest)..=level(highest)).contains(it)).collect()
    }
}
