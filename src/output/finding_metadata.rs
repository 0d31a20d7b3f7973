//! The facts about a finding that a report needs, and for which the released [`Diagnostic`] has no fields.

use crate::deploy::report::{ListingFacts, RepositoryFinding};
use crate::output::{fingerprint, join_abbreviated};
use crate::rules;
use crate::rules::framework::diagnostic::Diagnostic;
use crate::rules::framework::finding::{Finding, Help, JudgedFinding, TrackedFinding};
use crate::rules::framework::rule::{FailureScope, Impact};

/// The finding behind a diagnostic of a report, and what follows from listing it.
#[derive(Clone, Debug)]
pub(crate) struct FindingMetadata {
    /// Its texts are not masked, so reports print those of the diagnostic instead.
    pub facts: TrackedFinding,
    pub listing: ListingFacts,
    /// The fingerprint of its conflict between stacks, which is the same on each side.
    pub conflict: Option<String>,
    /// The list of the stacks that have it, if other stacks use its file without having it.
    pub only_in: Option<String>,
}

impl FindingMetadata {
    /// Returns a listed finding as reports show it, and the facts about it.
    pub(crate) fn split(finding: RepositoryFinding) -> (Diagnostic, Self) {
        let listing = finding.listing.unwrap_or_default();
        let mut finding = finding.tracked;
        let only_in = listing.is_partial.then(|| join_abbreviated(&listing.labels));
        if let Some(stacks) = &only_in {
            finding.essential_note(format!("This applies to {stacks}."));
        }

        let conflict = finding.conflict().map(|it| fingerprint::of_conflict(finding.rule, it));
        (finding.to_diagnostic(), Self { facts: finding, listing, conflict, only_in })
    }

    /// Returns the facts that follow from the rule of a diagnostic alone.
    pub(super) fn of_diagnostic(diagnostic: &Diagnostic, help: Help) -> Self {
        let usual = rules::definition(diagnostic.rule).impact;
        Self::with_impact(diagnostic, help, usual.of_finding(usual.stops()))
    }

    /// Returns the facts about a diagnostic of which only the `help` and the `impact` are known.
    pub(super) fn with_impact(diagnostic: &Diagnostic, help: Help, impact: Impact) -> Self {
        let judged = JudgedFinding::new(
            Finding::with_help(diagnostic.clone(), help),
            FailureScope::Nothing,
            impact,
        );
        let facts = TrackedFinding::new(judged, Vec::new());
        Self { facts, listing: ListingFacts::default(), conflict: None, only_in: None }
    }
}
