//! Matches the findings of a baseline that have no subjects, as earlier releases wrote them: by rule, file, service
//! and location. Messages are not compared, because their wording changes between releases.

use std::collections::BTreeMap;
use std::path::Path;

use crate::deploy::full_path;
use crate::deploy::report::{SavedFinding, StackReport};
use crate::output::{CheckReport, CheckView, FindingMetadata, StackDiagnostics, place};
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};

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

/// Returns whether one of the `saved` findings accepts each finding of `stacks`, except duplicates. A saved finding
/// accepts at most one. Their fingerprints have paths from `folder`.
pub(crate) fn accepted(saved: &[SavedFinding], stacks: &[StackReport], folder: &Path) -> Vec<bool> {
    let found = in_saved_form(stacks, folder);
    let mut accepted = vec![false; found.len()];
    let (with_key, without): (Vec<_>, Vec<_>) = saved.iter().partition(|it| it.key.is_some());

    for (mut saved, matchers) in [(with_key, BY_KEY), (without, BY_LOCATION)] {
        for matcher in matchers {
            let mut left: BTreeMap<MatchKey, Vec<&SavedFinding>> = BTreeMap::new();
            for it in saved.drain(..) {
                left.entry(matcher(it)).or_default().push(it);
            }

            for (it, accepted) in
                found.iter().zip(&mut accepted).filter(|(_, accepted)| !**accepted)
            {
                *accepted = left.get_mut(&matcher(it)).and_then(Vec::pop).is_some();
            }
            saved.extend(left.into_values().flatten());
        }
    }

    accepted
}

/// The findings of one stack, divided as a report divides them.
struct Divided {
    listed: Vec<Diagnostic>,
    /// One for each listed finding.
    marks: Vec<FindingMetadata>,
    /// Those that a copy in another stack stands for.
    copies: Vec<Diagnostic>,
}

impl Divided {
    fn of(stack: &StackReport) -> Self {
        let (listed, copies): (Vec<_>, Vec<_>) =
            stack.findings.iter().cloned().partition(|it| it.listing.is_some());
        let (listed, marks) = listed.into_iter().map(FindingMetadata::split).unzip();
        Self { listed, marks, copies: copies.into_iter().map(|it| it.to_diagnostic()).collect() }
    }
}

/// Converts today's findings to the form in which a JSON report saves them, so that they can be matched with those of
/// an old baseline. Duplicates are skipped.
///
/// A *baseline* lists the findings that the user has accepted. Those of earlier releases identify them by fingerprint
/// and location. The paths in the fingerprints are relative to `folder`.
fn in_saved_form(stacks: &[StackReport], folder: &Path) -> Vec<SavedFinding> {
    // The fingerprints must equal those in a saved report, so they come from the code that writes reports. It gets the
    // findings that a report lists, and the `copies` that are shown under another stack.
    let parts: Vec<_> = stacks.iter().map(Divided::of).collect();
    let views = stacks.iter().zip(&parts).map(|(stack, part)| StackDiagnostics {
        hidden: stack.hidden(),
        silenced: &stack.silenced,
        unshown: &part.copies,
        ..StackDiagnostics::new(&stack.sources, &part.listed)
    });
    let views: Vec<_> = views.collect();
    let prints = CheckReport::from(CheckView { folder, ..CheckView::of(&views) }).fingerprints();

    let mut saved_findings = Vec::new();
    for ((stack, Divided { listed, marks, .. }), prints) in stacks.iter().zip(&parts).zip(prints) {
        // `marks` and both lists in `prints` have one item for each listed finding, in the same order.
        let names = prints.diagnostics.into_iter().zip(prints.keys);
        for ((finding, mark), (fingerprint, key)) in listed.iter().zip(marks).zip(names) {
            let mut saved = SavedFinding {
                rule: finding.rule.to_owned(),
                path: full_path(Path::new(stack.file_of(finding.span))).display().to_string(),
                service: finding.service.clone(),
                fingerprint,
                key: Some(key),
                conflict: mark.conflict.clone(),
                ..SavedFinding::default()
            };
            let start = &mut saved.range.start;
            (start.line, start.column) = place(&stack.sources, finding.span, finding.span.start());
            saved_findings.push(saved);
        }
    }
    saved_findings
}

impl SavedFinding {
    /// Returns the fields that every match compares. Old rule ids are replaced with the current
    /// ones.
    fn match_key(&self) -> MatchKey<'_> {
        let service = self.service.as_deref().unwrap_or_default();
        MatchKey {
            rule: rules::current(&self.rule),
            path: &self.path,
            service,
            ..MatchKey::default()
        }
    }

    fn key(&self) -> &str {
        self.key.as_deref().unwrap_or_default()
    }
}

impl SavedFinding {
    /// Returns the severity that this finding has today. A finding that is more severe than that counts as new.
    pub(crate) fn current_severity(&self) -> Severity {
        match Severity::ALL.into_iter().find(|it| Some(it.word()) == self.severity.as_deref()) {
            // Up to 1b318cc3, a port that is closed on only some nodes was info.
            Some(Severity::Info) if self.rule == "required-port-closed" => Severity::Warning,
            saved => saved.unwrap_or(Severity::Error),
        }
    }
}
