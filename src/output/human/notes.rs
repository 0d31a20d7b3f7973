//! Prints a note once, even if several findings of a change have it.

use rustc_hash::FxHashSet;

use crate::output::Mark;
use crate::output::human::FindingGroup;
use crate::rules::framework::acceptance;

/// The notes of one report.
pub(super) struct SharedNotes {
    /// The one sentence about the comments that accept the findings, until a finding takes it.
    acceptance: Option<String>,
    printed: FxHashSet<String>,
}

impl SharedNotes {
    pub(super) fn new(groups: &[FindingGroup]) -> Self {
        let names = groups.iter().filter_map(name_in_comment);
        Self { acceptance: acceptance::advice_for_all(names), printed: FxHashSet::default() }
    }

    /// Returns the notes to print below the next finding.
    pub(super) fn take(&mut self, group: &FindingGroup) -> Vec<String> {
        let own_acceptance = name_in_comment(group).map(acceptance::advice);
        let own_stacks = group.only_in.map(Mark::note);

        let mut notes = Vec::new();
        for note in group.diagnostic.remarks().map(ToString::to_string) {
            if own_acceptance.as_ref() == Some(&note) {
                notes.extend(self.acceptance.take());
            } else if !group.is_new
                || own_stacks.as_ref() == Some(&note)
                || self.printed.insert(note.clone())
            {
                notes.push(note);
            }
        }
        notes
    }
}

/// Returns the name that accepts a finding, if its own note shows that name unmasked.
fn name_in_comment<'a>(group: &FindingGroup<'a>) -> Option<&'a str> {
    let name = group.accepted_by?;
    let advice = acceptance::advice(name);
    group.diagnostic.remarks().any(|it| *it == advice).then_some(name)
}
