//! Applies the [`Mask`] of a stack to its findings, whose messages can quote values from the files.

use std::ops::Range;

use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::private::PrivateText;
use swarm_plan_core::secret;
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_lint::analysis::vocabulary::VOCABULARY;
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::suppression::Silenced;

use crate::review::reported_finding::ReportedFinding;
use crate::review::stack_diagnostics::StackDiagnostics;

/// The findings of a stack with its secrets masked.
pub(crate) struct MaskedFindings {
    pub diagnostics: Vec<Finding>,
    pub silenced: Vec<Silenced>,
    pub unshown: Vec<Finding>,
}

/// Returns masked copies of a stack's findings, or `None` if there is nothing to mask.
pub(crate) fn findings(stack: &StackDiagnostics) -> Option<MaskedFindings> {
    // The `unshown` findings, such as those that a baseline accepts, are not printed, so they are masked only along
    // with others.
    if stack.diagnostics.is_empty() && stack.silenced.is_empty() {
        return None;
    }

    let mask = mask_of_findings(stack)?;
    let mut masked = MaskedFindings {
        diagnostics: stack.diagnostics.to_vec(),
        silenced: stack.silenced.to_vec(),
        unshown: stack.unshown.to_vec(),
    };

    let silenced = masked.silenced.iter_mut().map(|it| &mut it.finding);
    for finding in masked.diagnostics.iter_mut().chain(silenced).chain(&mut masked.unshown) {
        finding.mask(&mask);
    }
    Some(masked)
}

/// Masks the secrets of a stack in a message, such as Docker's error.
pub(crate) fn masked(stack: &StackDiagnostics, text: &str) -> String {
    mask_of(Some(&[*stack])).redact(text)
}

/// Finds the secrets to mask in the `text` of a settings file. The spans refer to the default [`SourceId`], so the file
/// must be the first of its sources.
pub(crate) fn hidden_in_settings(text: &str) -> Redactions {
    // In `secret-in-environment = "off"`, the key sounds like the name of a secret, but is the ID of a rule.
    let is_level = |value: &Range<usize>| {
        let before = text[..value.start].trim_end_matches([' ', '=', '"', '\'']);
        let key = before.rsplit(|c: char| !c.is_ascii_lowercase() && c != '-').next();
        key.is_some_and(|it| rules::lookup(it).is_some())
    };
    // `suspects` finds values by the name before them, and `shapes` by their format, as with a token.
    let mut ranges = secret::suspects(text);
    ranges.retain(|it| !is_level(it));
    ranges.extend(secret::shapes(text));
    let spans = ranges.iter().map(|it| Span::new(SourceId::default(), it.start, it.end));
    Redactions {
        spans: swarm_plan_core::hidden::merge_spans(spans.collect()),
        ..Redactions::default()
    }
}

/// Returns the mask for the versions of a stack. `None` stands for `--show-secrets`.
pub(crate) fn mask_of(versions: Option<&[StackDiagnostics]>) -> Mask {
    versions.map_or_else(Mask::default, |all| {
        Mask::new(all.iter().map(|it| (it.sources, it.hidden)), &VOCABULARY)
    })
}

/// Returns the mask for text of a swarm that has no stack files.
pub(crate) fn mask_of_private_text(private: PrivateText) -> Mask {
    let hidden = Redactions { private: Some(private.into()), ..Redactions::default() };
    Mask::new([(&Sources::default(), &hidden)].into_iter(), &VOCABULARY)
}

/// Returns the mask for the findings of a stack, or `None` if it has no secrets.
pub(crate) fn mask_of_findings(stack: &StackDiagnostics) -> Option<Mask> {
    let Redactions { spans, values, private } = stack.hidden;
    let has_secrets = !spans.is_empty() || !values.is_empty() || private.is_some();
    has_secrets.then(|| mask_of(Some(&[*stack])))
}

impl ReportedFinding {
    /// Applies another `mask` than that of its own stack, and withdraws an ignore comment that it would change.
    pub(super) fn mask_again(&mut self, mask: &Mask) {
        self.finding.mask_texts(|it| mask.redact(it));
        self.accepted_by.take_if(|it| mask.redact(it) != *it);
        for name in self.services.iter_mut().chain(&mut self.names.subject) {
            *name = mask.redact(name);
        }
    }
}
