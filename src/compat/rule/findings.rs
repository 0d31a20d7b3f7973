//! The released collector of findings. It wraps the private one, and keeps only the diagnostics.

use std::ops::Range;

use swarm_plan_core::source::{SourceId, Sources, Span, ValueLocation};

use crate::compat::found::Found;
use crate::compat::rule::{Options, Rule};
use crate::rules::framework::assumption::decide;
use crate::rules::framework::collected::CollectedFindings;
use crate::rules::framework::diagnostic::{Diagnostic, Spot};
use crate::rules::framework::edit::{Patch, YamlCursor};
use crate::rules::framework::found::MOST;
use crate::rules::framework::rule as private;

/// Collects the findings of one rule, and gives it access to its options and the source files.
#[derive(Debug)]
pub struct Findings<'a> {
    pub(super) inner: private::RuleContext<'a>,
    out: &'a mut Found,
    /// The number of findings that `out` listed before this rule started.
    before: usize,
    /// Holds a finding about an unknown value, so that the caller can edit it without it being reported.
    discarded: Option<Diagnostic>,
}

impl<'a> Findings<'a> {
    /// Creates a collector for calling a check of `rule` directly.
    pub fn of(
        rule: &'static Rule,
        sources: &'a Sources,
        options: &'a Options,
        out: &'a mut Found,
    ) -> Self {
        let inner = private::RuleContext::new(
            &rule.properties(),
            sources,
            options,
            CollectedFindings::default(),
        );
        Self { inner, before: out.listed().len(), out, discarded: None }
    }

    /// Reports a finding, and returns it so that help, related locations and a fix can be added.
    ///
    /// A finding that points at an unknown value is discarded, because the rule saw only a stand-in.
    pub fn report(&mut self, at: impl Into<Spot>, message: impl Into<String>) -> &mut Diagnostic {
        let diagnostic = self.inner.report(at, message).to_diagnostic();
        if self.inner.out.listed.pop().is_none() {
            return self.discarded.insert(diagnostic);
        }

        self.apply_limit();
        let listed = self.out.listed_mut();
        let index = listed.len();
        listed.push(diagnostic);
        &mut listed[index]
    }

    /// Returns the ID of the running rule.
    pub fn rule(&self) -> &'static str {
        self.inner.rule()
    }

    /// Returns the mapping entry or list item at `span` for building a fix with [`crate::rules::framework::edit`].
    /// The span must be that of a key or of a whole value.
    pub fn site(&self, span: Span) -> Option<YamlCursor<'a>> {
        self.inner.editable_entry_at(span)
    }

    /// Returns the file's root node for building a fix, or `None` if the rule has reached its limit
    /// of findings or the file has YAML errors.
    pub fn top(&self, source: SourceId) -> Option<YamlCursor<'a>> {
        self.inner.top(source)
    }

    /// Like [`Self::site`], but also works in files with YAML errors. Do not use the result for a
    /// fix.
    pub fn seen(&self, span: Span) -> Option<YamlCursor<'a>> {
        self.inner.readonly_entry_at(span)
    }

    /// Returns the root node of each file for which [`Self::top`] has one.
    pub fn tops(&self) -> impl Iterator<Item = YamlCursor<'a>> {
        self.inner.tops()
    }

    /// Returns the whole text of the file that contains `span`.
    pub fn whole_text(&self, span: Span) -> &'a str {
        self.inner.whole_text(span)
    }

    /// Returns the span of a byte range within a value. See [`Search::place`](swarm_plan_core::stack::Search::place).
    pub fn part(&self, value: &str, part: &Range<usize>, at: ValueLocation) -> Span {
        self.inner.part(value, part, at)
    }

    /// Returns the source text of a span, without interpolating variables.
    pub fn text(&self, span: Span) -> &'a str {
        self.inner.text(span)
    }

    /// Returns whether the rule's `allow` option has any patterns.
    pub fn has_allowed(&self) -> bool {
        self.inner.has_allowed()
    }

    /// Returns the names in the rule's `require` option.
    pub fn required(&self) -> &'a [String] {
        self.inner.required()
    }

    /// Returns whether a name matches the rule's `allow` option.
    pub fn allows(&self, name: &str) -> bool {
        self.inner.allows(name)
    }

    /// Returns a patch that replaces the misspelled word `written` with `meant` in a key or value.
    /// Returns `None` if the word does not appear literally in the file, or if the fix would create
    /// a duplicate.
    pub fn corrected(&self, span: Span, written: &str, meant: &str) -> Option<Patch> {
        self.inner.corrected(span, written, meant)
    }

    /// Moves the findings of a built-in check to the caller's list, at the severities that no settings have changed.
    pub(super) fn publish(&mut self) {
        self.inner.finish();
        for finding in std::mem::take(&mut self.inner.out).into_vec() {
            let (finding, _) = decide(finding, None, |_, level| Some(level));
            match finding.unlisted {
                Some(_) => self.out.unlisted_mut().push(finding.as_unlisted()),
                None => self.out.listed_mut().push(finding.to_diagnostic()),
            }
        }
        self.apply_limit();
    }

    /// Calls `check` on each item, and then applies the limit of findings.
    pub(super) fn each<T>(
        &mut self,
        items: impl IntoIterator<Item = T>,
        check: impl Fn(T, &mut Self),
    ) {
        items.into_iter().for_each(|it| check(it, self));
        self.out.settle(self.before);
    }

    /// Limiting the findings sorts them, so it waits until there are twice as many as are listed.
    fn apply_limit(&mut self) {
        if self.out.listed().len() - self.before >= 2 * MOST {
            self.out.settle(self.before);
            self.inner.is_full |= self.out.listed().len() - self.before >= MOST;
        }
    }
}
