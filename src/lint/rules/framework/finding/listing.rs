//! The place of a finding in the report of a repository, where other stacks can have copies of it and a baseline can accept it.

use swarm_plan_core::plural::NAMED;
use swarm_plan_core::source::Sources;

use crate::behavior::stack_labels::StackList;
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::duplicates::{CopyKeys, InFile};
use crate::rules::framework::finding::{Finding, FindingCause, Help, InventoryNote};

/// How the report of a repository lists a finding.
///
/// If `staging` and `prod` both use `base.yml`, each gets a finding for a mistake in that file. One has both `labels`,
/// and the other `is_copy`, so the user sees the mistake once.
#[derive(Clone, Debug, Default)]
pub struct Listing {
    /// The labels of the stacks that have it.
    pub labels: Vec<String>,
    /// Whether other stacks use its file without having it.
    pub is_partial: bool,
    /// Those of them in which it is new, unless it is a conflict, which a change adds to only one side.
    pub labels_where_added: Vec<String>,
    /// Whether it is new in one of these stacks.
    pub is_new: bool,
    /// Whether the same finding of another stack stands for it.
    pub is_copy: bool,
    /// Whether a baseline accepts it.
    pub is_accepted: bool,
    /// Whether a change has put its secret in the place of one that a baseline accepts.
    pub is_other_secret: bool,
}

impl Finding {
    /// Returns the list of the stacks that have it, if other stacks use its file without having it, or if Docker rejects
    /// more of them than the verdict names.
    #[doc(hidden)]
    pub fn only_in(&self) -> Option<String> {
        let Listing { labels, is_partial, .. } = &self.stage.listing;
        let exceeds_verdict = labels.len() > NAMED && self.is_rejection();
        (*is_partial || exceeds_verdict).then(|| StackList::of(labels).in_full())
    }

    /// Adds a note with that list.
    #[doc(hidden)]
    pub fn with_note_on_stacks(mut self) -> Self {
        if let Some(stacks) = self.only_in() {
            self.essential_note(format!("This applies to {stacks}."));
        }
        self
    }

    /// Makes its help and its note about the inventory cover the swarms of its copies too, given by their `helps` and
    /// their `inventories`.
    #[doc(hidden)]
    pub fn cover_swarms_of(&mut self, helps: &[Help], inventories: Option<InventoryNote>) {
        for help in self.helps_mut() {
            help.add_commands_for_swarms_of(helps);
        }
        self.set_inventory_note(inventories);
    }

    /// Lists it for the one stack with this label.
    #[doc(hidden)]
    pub fn listed_under(mut self, label: &str) -> Self {
        let labels = vec![label.to_owned()];
        self.stage.listing = Listing { labels, is_new: self.is_new(), ..Listing::default() };
        self
    }

    /// Whether a report lists it: it is not a copy, and no baseline accepts it.
    #[doc(hidden)]
    pub fn is_listed(&self) -> bool {
        let Listing { is_copy, is_accepted, is_other_secret, .. } = self.stage.listing;
        !is_copy && (!is_accepted || is_other_secret)
    }

    /// Returns the keys by which a report recognizes this finding in other stacks, so that it shows it only once.
    /// `sources` are the files of its own stack.
    ///
    /// Stacks that share a file have the finding at the same place, which `in_file` describes. Stacks that are in
    /// conflict, or that don't fit on the nodes together, each have it in their own file, and share `conflict`.
    #[doc(hidden)]
    pub fn copies(&self, sources: &Sources) -> CopyKeys {
        let rule = self.rule;
        let severity = self.severity;
        let shortage = match self.cause() {
            Some(FindingCause::Shortage(stacks)) => Some(stacks),
            _ => None,
        };
        let conflict = self.conflict().or(shortage).map(|it| (rule, severity, it.clone()));
        // The subject of a conflict lists its stacks, which are left out of the comparison.
        let subject = self.subjects.first().map(FindingSubject::without_stacks);
        let file = sources.get(self.span.source).name.clone();
        CopyKeys {
            in_file: InFile {
                rule,
                severity,
                subject,
                file,
                range: self.span.range(),
                // Findings about the value of a shared line differ if the stacks fill it differently.
                values: self.stage.values,
            },
            conflict,
        }
    }
}
