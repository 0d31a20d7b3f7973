//! The facts about a finding that a report needs, and for which the released [`Diagnostic`] has no fields.

use std::cmp::Reverse;

use crate::output::finding::FoldKey;
use crate::output::{CheckExtras, CheckView, Checked, few, fingerprint};
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::finding::{Finding, ListingFacts};
use crate::rules::framework::rule::Impact;

/// The finding behind a diagnostic of a report, and what follows from listing it.
#[derive(Clone, Debug)]
pub(crate) struct FindingMetadata {
    /// Its texts are not masked, so reports print those of the diagnostic instead.
    pub facts: Finding,
    pub listing: ListingFacts,
    /// The fingerprint of its conflict between stacks, which is the same on each side.
    pub conflict: Option<String>,
    /// The list of the stacks that have it, if other stacks use its file without having it.
    pub only_in: Option<String>,
    /// What it has in common with its repetitions in the same file.
    pub(super) fold_key: FoldKey,
}

impl FindingMetadata {
    /// Returns a listed finding as reports show it, and the facts about it.
    pub(crate) fn split(mut finding: Finding) -> (Diagnostic, Self) {
        let listing = finding.listing.take().unwrap_or_default();
        let only_in = listing.is_partial.then(|| few(&listing.labels));
        if let Some(stacks) = &only_in {
            finding.essential_note(format!("This applies to {stacks}."));
        }

        let conflict = finding.conflict().map(|it| fingerprint::of_conflict(finding.rule, it));
        let fold_key = FoldKey::of_diagnostic(&finding);
        (finding.diagnostic.clone(), Self { facts: finding, listing, conflict, only_in, fold_key })
    }
}

/// A finding with its place in a report.
#[derive(Clone, Copy)]
pub(super) struct RankedFinding<'a> {
    pub stack: &'a Checked<'a>,
    pub stack_index: usize,
    /// Its index among the findings of its stack.
    pub index: usize,
    pub finding: &'a Diagnostic,
    pub harm: Impact,
    pub is_new: bool,
    /// See [`FindingMetadata::only_in`].
    pub only_in: Option<&'a str>,
    /// `None` if a library user has supplied the finding.
    pub mark: Option<&'a FindingMetadata>,
}

/// Returns all findings of a report, the worst first: errors and warnings before the others, those that a change
/// adds before older ones, its errors before its warnings, and then by harm and by level.
pub(super) fn ranked<'a>(
    report: CheckView<'a>,
    extras: Option<CheckExtras<'a>>,
) -> Vec<RankedFinding<'a>> {
    let mut all = Vec::new();
    for (stack_index, stack) in report.stacks.iter().enumerate() {
        let marks = extras.and_then(|it| it.marks.get(stack_index).copied()).unwrap_or_default();
        all.extend(stack.diagnostics.iter().enumerate().map(|(index, finding)| {
            let mark = marks.get(index);
            RankedFinding {
                stack,
                stack_index,
                index,
                finding,
                harm: mark
                    .map_or_else(|| rules::traits(finding.rule).usual_harm(), |it| it.facts.harm()),
                is_new: mark.is_some_and(|it| it.listing.is_new),
                only_in: mark.and_then(|it| it.only_in.as_deref()),
                mark,
            }
        }));
    }

    all.sort_by_key(|&RankedFinding { finding, is_new, harm, .. }| {
        let severity = finding.severity;
        let is_new_error = is_new && severity == Severity::Error;
        // Errors and warnings share the highest tier.
        let tier = severity.min(Severity::Warning);
        Reverse((tier, is_new, is_new_error, harm, severity))
    });
    all
}
