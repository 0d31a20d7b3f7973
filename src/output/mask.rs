//! Applies the [`Mask`] of a stack to its findings, whose messages can quote values from the files.

use std::ops::Range;

use swarm_plan_core::cluster::hide::distinctive_secrets;
use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::secret;
use swarm_plan_core::source::{SourceId, Span};

use crate::analysis::vocabulary::VOCABULARY;
use crate::masking::mask::Mask;
use crate::output::Comparison;
use crate::output::{ReportedFinding, StackDiagnostics};
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Fix};
use crate::rules::framework::finding::{Finding, Help, JudgedFinding};
use crate::rules::framework::suppression::Silenced;

/// The findings of a stack with its secrets masked.
pub(super) struct MaskedFindings {
    pub diagnostics: Vec<Diagnostic>,
    pub silenced: Vec<Silenced>,
    pub unshown: Vec<Diagnostic>,
}

/// Returns masked copies of a stack's findings, or `None` if there is nothing to mask.
pub(super) fn findings(stack: &StackDiagnostics) -> Option<MaskedFindings> {
    if stack.diagnostics.is_empty() && stack.silenced.is_empty() {
        return None;
    }

    let mask = Mask::of_findings(stack)?;
    let mut masked = MaskedFindings {
        diagnostics: stack.diagnostics.to_vec(),
        silenced: stack.silenced.to_vec(),
        unshown: stack.unshown.to_vec(),
    };

    let silenced = masked.silenced.iter_mut().map(|it| &mut it.diagnostic);
    for finding in masked.diagnostics.iter_mut().chain(silenced).chain(&mut masked.unshown) {
        mask.diagnostic(finding);
    }
    Some(masked)
}

/// Masks the secrets of a stack in a message, such as Docker's error.
pub fn masked(stack: &StackDiagnostics, text: &str) -> String {
    Mask::of(Some(&[*stack])).redact(text)
}

/// Finds what to mask in the `text` of a settings file, which is the first of its sources.
pub(crate) fn hidden_in_settings(text: &str) -> Redactions {
    // The ids of some rules sound like the name of a secret.
    let is_level = |value: &Range<usize>| {
        let before = text[..value.start].trim_end_matches([' ', '=', '"', '\'']);
        let key = before.rsplit(|c: char| !c.is_ascii_lowercase() && c != '-').next();
        key.is_some_and(|it| rules::lookup(it).is_some())
    };
    let mut ranges = secret::suspects(text);
    ranges.retain(|it| !is_level(it));
    ranges.extend(secret::shapes(text));
    let spans = ranges.iter().map(|it| Span::new(SourceId::default(), it.start, it.end));
    Redactions { spans: swarm_plan_core::hidden::merge_spans(spans.collect()), values: Vec::new() }
}

impl Mask {
    /// Returns the mask for the versions of a stack. `None` stands for `--show-secrets`.
    pub(crate) fn of(versions: Option<&[StackDiagnostics]>) -> Self {
        versions.map_or_else(Self::default, |all| {
            Self::new(all.iter().map(|it| (it.sources, it.hidden)), &VOCABULARY)
        })
    }

    /// Returns the mask for the findings of a stack, or `None` if it has no secrets.
    pub(crate) fn of_findings(stack: &StackDiagnostics) -> Option<Self> {
        let has_secrets = !stack.hidden.spans.is_empty() || !stack.hidden.values.is_empty();
        has_secrets.then(|| Self::of(Some(&[*stack])))
    }

    /// Returns the mask for both sides of a comparison. A running service has no files, so its secrets come from its spec.
    pub(super) fn of_comparison(comparison: &Comparison) -> Self {
        let Some([new]) = comparison.hidden else { return Self::of(comparison.hidden) };

        let edited = comparison.diff.changes().filter(|it| !it.fields.is_empty());
        let running = edited.filter_map(|it| comparison.diff.running.services.get(&it.name));
        let mut hidden = new.hidden.clone();
        hidden.values.extend(running.flat_map(|it| distinctive_secrets(&it.spec)));
        Self::of(Some(&[StackDiagnostics { hidden: &hidden, ..*new }]))
    }

    /// Masks a finding. A rule about changes may quote the old side, whose secrets its analysis does not know.
    pub(crate) fn reported(&self, reported: &ReportedFinding) -> ReportedFinding {
        let mut masked = reported.clone();
        let JudgedFinding { stated, effects, outages, .. } = &mut masked.finding.judged;
        let texts = stated.printed_texts_mut().chain(effects).chain(outages);
        let names = masked.services.iter_mut().chain(&mut masked.names.subject);
        for text in texts.chain(&mut masked.accepted_by).chain(names) {
            *text = self.redact(text);
        }
        stated.cause.doubt = stated.cause.doubt.map_paths(|it| self.redact(it));
        masked
    }

    /// Masks a help, as [`Self::diagnostic`] masks its text.
    pub(crate) fn help(&self, mut help: Help) -> Help {
        for text in help.texts_mut() {
            *text = self.message(text);
        }
        help
    }

    /// Masks the texts of a finding, and drops a fix that has a secret.
    pub(crate) fn finding(&self, finding: &mut Finding) {
        finding.service = finding.service.as_ref().map(|it| self.message(it));
        for text in finding.printed_texts_mut() {
            *text = self.message(text);
        }
        finding.fix.take_if(|it| self.is_in_fix(it));
    }

    /// Like [`Self::finding`], for a diagnostic.
    pub(crate) fn diagnostic(&self, finding: &mut Diagnostic) {
        finding.service = finding.service.as_ref().map(|it| self.message(it));
        for text in finding.texts_mut() {
            *text = self.message(text);
        }
        finding.fix.take_if(|it| self.is_in_fix(it));
    }

    /// Whether a fix contains a secret. It cannot be masked, because a masked edit would destroy the value.
    fn is_in_fix(&self, fix: &Fix) -> bool {
        let edits = fix.edits.iter().map(|it| it.replacement.clone());
        edits.chain([fix.title().to_string()]).any(|it| self.message(&it) != it)
    }
}
