//! What a report says about the stacks that share a finding.

use crate::output::{fingerprint, join_abbreviated};
use crate::rules::framework::finding::Finding;

impl Finding {
    /// Returns the list of the stacks that have it, if other stacks use its file without having it.
    pub(super) fn only_in(&self) -> Option<String> {
        self.listing.is_partial.then(|| join_abbreviated(&self.listing.labels))
    }

    /// Adds a note with that list.
    pub(crate) fn with_note_on_stacks(mut self) -> Self {
        if let Some(stacks) = self.only_in() {
            self.essential_note(format!("This applies to {stacks}."));
        }
        self
    }

    /// Returns the fingerprint of its conflict between stacks, which is the same on each side.
    pub(crate) fn conflict_fingerprint(&self) -> Option<String> {
        self.conflict().map(|it| fingerprint::of_conflict(self.rule, it))
    }
}
