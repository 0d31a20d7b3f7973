//! The facts about a finding that a report needs, and for which the released [`Diagnostic`] has no fields.

use std::cmp::Reverse;

use crate::output::{CheckExtras, CheckView, Checked, few, fingerprint};
use crate::rules;
use crate::rules::framework::change::ChangeDoubt;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::finding::{Finding, Listing};
use crate::rules::framework::identity::Identity;
use crate::rules::framework::rule::{Harm, Stops};

/// The facts that go with one finding of a report.
#[derive(Clone, Debug)]
pub(crate) struct Mark {
    pub harm: Harm,
    pub stops: Stops,
    /// Whether the change adds it.
    pub is_new: bool,
    /// The fingerprint of its conflict between stacks, which is the same on each side.
    pub conflict: Option<String>,
    pub identities: Vec<Identity>,
    /// The names of the stacks that have it.
    pub stacks: Vec<String>,
    /// The list of these names, if other stacks use its file without having it.
    pub only_in: Option<String>,
    /// What a comment names to accept it, if it can be planned. Secrets are not masked.
    pub accepted_by: Option<String>,
    /// See [`Finding::named_services`].
    pub named_services: Vec<String>,
    /// See [`Finding::essential_notes`].
    pub essential_notes: Vec<usize>,
    /// See [`Finding::is_error_in_diff`].
    pub is_error_in_diff: bool,
    /// Whether it is caused by the removal of a service.
    pub is_of_removal: bool,
    /// See [`Finding::doubt`]. Secrets are not masked.
    pub doubt: ChangeDoubt,
}

impl Mark {
    /// Returns a listed finding as reports show it, and the facts about it.
    pub(crate) fn split(mut finding: Finding) -> (Diagnostic, Self) {
        let Listing { labels, is_partial, is_new } = finding.listing.take().unwrap_or_default();
        let only_in = is_partial.then(|| few(&labels));
        let mut essential_notes: Vec<_> = finding.essential_notes().collect();
        if let Some(stacks) = &only_in {
            essential_notes.push(finding.notes.len());
            finding.note(format!("This applies to {stacks}."));
        }

        let mark = Self {
            harm: finding.harm(),
            stops: finding.stops,
            is_new,
            conflict: finding.conflict().map(|it| fingerprint::of_conflict(finding.rule, it)),
            identities: std::mem::take(&mut finding.identities),
            accepted_by: finding.can_be_planned().then(|| finding.name_in_comment()),
            named_services: std::mem::take(&mut finding.named_services),
            essential_notes,
            is_error_in_diff: finding.is_error_in_diff,
            is_of_removal: finding.removed_service.is_some(),
            doubt: std::mem::take(&mut finding.doubt),
            stacks: labels,
            only_in,
        };
        (finding.diagnostic, mark)
    }
}

/// A finding with its place in a report.
#[derive(Clone, Copy)]
pub(super) struct Ranked<'a> {
    pub stack: &'a Checked<'a>,
    pub stack_index: usize,
    /// Its index among the findings of its stack.
    pub index: usize,
    pub finding: &'a Diagnostic,
    pub harm: Harm,
    pub is_new: bool,
    /// See [`Mark::only_in`].
    pub only_in: Option<&'a str>,
    /// `None` if a library user has supplied the finding.
    pub mark: Option<&'a Mark>,
}

/// Returns all findings of a report, the worst first: errors and warnings before the others, those that a change
/// adds before older ones, its errors before its warnings, and then by harm and by level.
pub(super) fn ranked<'a>(
    report: CheckView<'a>,
    extras: Option<CheckExtras<'a>>,
) -> Vec<Ranked<'a>> {
    let mut all = Vec::new();
    for (stack_index, stack) in report.stacks.iter().enumerate() {
        let marks = extras.and_then(|it| it.marks.get(stack_index).copied()).unwrap_or_default();
        all.extend(stack.diagnostics.iter().enumerate().map(|(index, finding)| {
            let mark = marks.get(index);
            Ranked {
                stack,
                stack_index,
                index,
                finding,
                harm: mark.map_or_else(|| rules::traits(finding.rule).usual_harm(), |it| it.harm),
                is_new: mark.is_some_and(|it| it.is_new),
                only_in: mark.and_then(|it| it.only_in.as_deref()),
                mark,
            }
        }));
    }

    all.sort_by_key(|&Ranked { finding, is_new, harm, .. }| {
        let severity = finding.severity;
        let is_new_error = is_new && severity == Severity::Error;
        // Errors and warnings share the highest tier.
        let tier = severity.min(Severity::Warning);
        Reverse((tier, is_new, is_new_error, harm, severity))
    });
    all
}
