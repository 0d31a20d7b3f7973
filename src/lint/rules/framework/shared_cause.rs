//! Reports one cause once, such as a missing `set -a` that affects many variables.
//!
//! A rule still reports each location. They are joined last, so that ignore comments and baselines apply to each
//! location, and a change that adds another one has a new finding.

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::source::Span;

use crate::behavior::message_format::backticked_short_list;
use crate::rules::framework::diagnostic::{ALSO_HERE, Fix, Label};
use crate::rules::framework::finding::{Finding, InventoryNote, Note, NoteRole};

/// The most other locations that a joined finding shows.
const MAX_LABELS: usize = 5;

/// The cause that a finding can share with others of its rule.
#[derive(Clone, Debug)]
pub(crate) struct SharedCause {
    /// Distinguishes the cause from others of the same rule.
    pub key: String,
    /// The name of what this finding is about, such as a variable.
    pub affected: String,
    /// Returns the message for several findings, given the list of their names.
    pub message: fn(&str) -> String,
}

/// Merges the findings of a rule that share one cause, such as a missing `set -a` that affects many variables, into the
/// first of them. They must also have the same file and severity. The order is kept.
pub(super) fn join(findings: Vec<Finding>) -> Vec<Finding> {
    if findings.iter().all(|it| it.shared_cause().is_none()) {
        return findings;
    }

    let mut joined = Vec::new();
    // Each group has the index of its first finding in `joined`, and the later findings.
    let mut groups: IndexMap<_, (usize, Vec<Finding>)> = IndexMap::new();
    for finding in findings {
        if let Some(cause) = finding.shared_cause() {
            let key = (finding.rule, finding.span.source, finding.severity, cause.key.clone());
            if let Some((_, others)) = groups.get_mut(&key) {
                others.push(finding);
                continue;
            }
            groups.insert(key, (joined.len(), Vec::new()));
        }
        joined.push(finding);
    }

    for (first, others) in groups.into_values().filter(|(_, others)| !others.is_empty()) {
        absorb(&mut joined[first], others);
    }
    joined
}

impl Finding {
    /// If it joins several findings, returns the location and the service of each that is about another service.
    #[doc(hidden)]
    pub fn joined_services(&self) -> impl Iterator<Item = (Span, &str)> {
        let own = self.stage.parts.first().and_then(|it| it.service.as_deref());
        let services =
            self.stage.parts.iter().filter_map(|it| Some((it.span, it.service.as_deref()?)));
        services.filter(move |(_, service)| Some(*service) != own)
    }

    /// If it joins several findings, moves it to the first of them that `is_wanted`, such as the one that a change adds.
    #[doc(hidden)]
    pub fn lead_with(&mut self, is_wanted: impl Fn(&Self) -> bool) {
        let Some(index @ 1..) = self.stage.parts.iter().position(is_wanted) else { return };
        let mut others = std::mem::take(&mut self.stage.parts);
        let mut first = others.remove(index);
        absorb(&mut first, others);
        self.replace_with(first);
    }
}

/// Merges `others`, which have the same cause as `first`, into it, so that one mistake gives one finding.
///
/// For example, several NFS volumes with `soft` get one message that names them all. `first` takes over the others'
/// notes, subjects and fixes, and shows their locations until it has `MAX_LABELS` related ones.
fn absorb(first: &mut Finding, others: Vec<Finding>) {
    // Keep the original findings, because later steps need them one by one, as to find the one that a change adds.
    first.stage.parts = [&*first].into_iter().chain(&others).cloned().collect();
    let Some(cause) = first.take_shared_cause() else { return };
    let causes = [&cause].into_iter().chain(others.iter().filter_map(Finding::shared_cause));
    let affected: IndexSet<_> = causes.map(|it| it.affected.as_str()).collect();
    first.message = (cause.message)(&backticked_short_list(affected));

    for mut other in others {
        // Volumes that get their options from one anchor have the same location.
        let is_shown =
            other.span == first.span || first.related.iter().any(|it| it.span == other.span);
        if !is_shown && first.related.len() < MAX_LABELS {
            first.related.push(Label::new(other.span, ALSO_HERE));
        }
        // The notes that name an inventory file, such as `nodes.yml`, become one. Other notes are copied.
        let inventories = first.inventory_note().into_iter().chain(other.inventory_note());
        let inventories = InventoryNote::joined(inventories);
        first.set_inventory_note(inventories);
        for Note { text, role } in other.notes().filter(|it| it.role != NoteRole::Inventory) {
            if !first.notes().any(|it| it.text == text) {
                // Even compact reports show an essential note. They only explain the first location, so a note about
                // another one is demoted.
                let role = if role.is_essential() { NoteRole::Background } else { role };
                first.add_note(role, text.into_owned());
            }
        }

        first.take_subjects(&mut other);
        first.fix = first.fix.take().into_iter().chain(other.fix.take()).reduce(combine_fixes);
    }
}

fn combine_fixes(mut fix: Fix, mut other: Fix) -> Fix {
    other.edits.retain(|it| !fix.edits.contains(it));
    fix.edits.append(&mut other.edits);
    fix.changes.append(&mut other.changes);
    fix.services.append(&mut other.services);
    fix
}
