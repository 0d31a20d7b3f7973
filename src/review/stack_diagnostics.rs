//! The findings of one stack, with the sources and the secrets that a report needs to print them.

use swarm_plan_core::hidden::Redactions;
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::suppression::Silenced;

use crate::review::mask::MaskedFindings;

/// A stack and its findings.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct StackDiagnostics<'a> {
    pub sources: &'a Sources,
    pub diagnostics: &'a [Finding],
    /// The findings that comments suppress.
    pub silenced: &'a [Silenced],
    /// The findings that a baseline accepts, or whose severity is too low to report.
    pub unshown: &'a [Finding],
    /// The number of `unshown` findings that a baseline accepts.
    pub accepted: usize,
    /// The secrets that must not appear in any output.
    pub hidden: &'a Redactions,
}

static NOTHING: Redactions = Redactions { spans: Vec::new(), values: Vec::new(), private: None };

/// The distance in bytes around an ignore comment in which to look for a secret that it repeats.
const NEAR: usize = 1000;

impl<'a> StackDiagnostics<'a> {
    /// Creates a stack without suppressed findings. A report masks the secrets of the analysis that the `diagnostics` come
    /// from, whose `sources` these must be.
    pub fn new(sources: &'a Sources, diagnostics: &'a [Finding]) -> Self {
        let secrets = diagnostics.iter().find_map(|it| it.stage.secrets.as_ref());
        let hidden = secrets.map_or(&NOTHING, |it| it.locate(sources));
        Self { sources, diagnostics, silenced: &[], unshown: &[], accepted: 0, hidden }
    }

    /// Returns the stack with its findings replaced by the `masked` ones, if there are any.
    pub(crate) fn with_findings(self, masked: Option<&'a MaskedFindings>) -> Self {
        match masked {
            Some(MaskedFindings { diagnostics, silenced, unshown }) => {
                Self { diagnostics, silenced, unshown, ..self }
            }
            None => self,
        }
    }

    /// Returns whether a span overlaps a secret.
    pub(crate) fn is_hidden(&self, span: Span) -> bool {
        let spans = &self.hidden.spans;
        let first =
            spans.partition_point(|it| (it.source, it.end()) <= (span.source, span.start()));
        spans.get(first).is_some_and(|it| it.source == span.source && it.start() < span.end())
    }

    /// Returns the reason given in an ignore comment, unless it is empty or contains a secret.
    pub(crate) fn reason(&self, silenced: &Silenced) -> Option<&'a str> {
        let place = silenced.reason;
        let text = &self.sources.get(place.source).text;
        let reason = text.get(place.range())?.trim();

        // A comment that explains a secret can repeat it. Look for the secrets that are written within `NEAR` bytes of
        // the comment, using the sorted `spans`, and for all that are known by their `values`.
        let start = place.start().saturating_sub(NEAR);
        let end = place.end().saturating_add(NEAR);
        let spans = &self.hidden.spans;
        let first = spans.partition_point(|it| (it.source, it.end()) < (place.source, start));
        let near = spans[first..].iter();
        let near = near.take_while(|it| it.source == place.source && it.start() < end);

        let values = self.hidden.values.iter().map(String::as_str);
        let mut secrets = near.filter_map(|it| text.get(it.range())).chain(values);
        let reveals_secret = self.is_hidden(place) || secrets.any(|it| reason.contains(it));
        (!reason.is_empty() && !reveals_secret).then_some(reason)
    }
}
