//! Reports one cause once, such as a missing `set -a` that affects many variables.
//!
//! A rule still reports each location. They are joined last, so that ignore comments and baselines apply to each
//! location, and a change that adds another one has a new finding.

use indexmap::IndexMap;

use crate::models::words::together;
use crate::rules::framework::diagnostic::{ALSO_HERE, Fix, Label};
use crate::rules::framework::finding::Finding;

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

/// Replaces the findings that have the same cause, file and severity with the first of them. The order is kept.
pub(super) fn join(findings: Vec<Finding>) -> Vec<Finding> {
    if findings.iter().all(|it| it.shared_cause.is_none()) {
        return findings;
    }

    let mut joined = Vec::new();
    let mut groups: IndexMap<_, (usize, Vec<Finding>)> = IndexMap::new();
    for finding in findings {
        if let Some(cause) = &finding.shared_cause {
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

fn absorb(first: &mut Finding, others: Vec<Finding>) {
    let Some(cause) = first.shared_cause.take() else { return };
    let causes = [&cause].into_iter().chain(others.iter().flat_map(|it| &it.shared_cause));
    first.message = (cause.message)(&together(causes.map(|it| it.affected.as_str())));

    for mut other in others {
        // Volumes that get their options from one anchor have the same location.
        let is_shown =
            other.span == first.span || first.related.iter().any(|it| it.span == other.span);
        if !is_shown && first.related.len() < MAX_LABELS {
            first.related.push(Label::new(other.span, ALSO_HERE));
        }
        for note in &other.notes {
            if !first.notes.contains(note) {
                first.notes.push(note.clone());
            }
        }

        first.docker_notes.append(&mut other.docker_notes);
        first.subjects.append(&mut other.subjects);
        first.identities.append(&mut other.identities);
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
