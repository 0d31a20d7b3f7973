//! The findings of a rule that is run through the library. The first ones of each rule are kept in full, and the rest are only counted.

use std::hash::Hasher;

use rustc_hash::FxHasher;
use swarm_plan_core::source::Span;

use crate::models::subject::FindingSubject;
use crate::rules::framework::collected;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::finding::Finding;

#[expect(deprecated, reason = "part of the released API")]
pub use crate::compat::Untold;

/// The maximum number of findings that are listed per rule and stack.
pub const MOST: usize = 1000;

/// The findings about one stack.
#[derive(Debug, Default)]
pub struct Found {
    /// The findings that are listed in full.
    #[deprecated(note = "see `Found::listed`")]
    pub told: Vec<Diagnostic>,
    #[deprecated(note = "see `Found::unlisted`")]
    pub untold: Vec<Unlisted>,
}

/// Findings that are counted but not listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Unlisted {
    pub rule: &'static str,
    /// The location of the first one.
    pub span: Span,
    /// A hash of the message. Findings with the same location and hash are duplicates.
    message: u64,
    pub severity: Severity,
    pub count: usize,
}

impl Unlisted {
    /// Creates an entry for `count` findings of a rule whose messages are unknown.
    pub fn of(rule: &'static str, span: Span, severity: Severity, count: usize) -> Self {
        Self { rule, span, message: 0, severity, count }
    }

    /// Returns the rule and the [`digest`] of the message.
    pub fn says(&self) -> (&'static str, u64) {
        (self.rule, self.message)
    }
}

impl From<&Diagnostic> for Unlisted {
    fn from(diagnostic: &Diagnostic) -> Self {
        let rule = diagnostic.rule;
        let span = diagnostic.span;
        let severity = diagnostic.severity;
        Self { rule, span, message: digest(diagnostic.message()), severity, count: 1 }
    }
}

/// Returns a hash of the message.
pub fn digest(message: &str) -> u64 {
    let mut hasher = FxHasher::default();
    hasher.write(message.as_bytes());
    hasher.finish()
}

#[expect(deprecated, reason = "the fields are part of the released API")]
impl Found {
    pub fn new(listed: Vec<Diagnostic>, unlisted: Vec<Unlisted>) -> Self {
        Self { told: listed, untold: unlisted }
    }

    /// Returns the findings that are listed in full.
    pub fn listed(&self) -> &[Diagnostic] {
        &self.told
    }

    pub fn listed_mut(&mut self) -> &mut Vec<Diagnostic> {
        &mut self.told
    }

    /// Returns the findings that are only counted.
    pub fn unlisted(&self) -> &[Unlisted] {
        &self.untold
    }

    pub fn unlisted_mut(&mut self) -> &mut Vec<Unlisted> {
        &mut self.untold
    }

    /// Adds all findings of `other`.
    pub fn append(&mut self, mut other: Self) {
        self.told.append(&mut other.told);
        self.untold.append(&mut other.untold);
    }
}

impl Found {
    /// Limits the findings from index `from` on, which must all belong to one rule, to the first
    /// [`MOST`] by location.
    #[inline]
    pub fn settle(&mut self, from: usize) {
        if self.listed().len() - from > MOST {
            self.shorten(from);
        }
    }

    /// Merges the findings from index `from` on, and moves those beyond the limit to the unlisted
    /// ones.
    #[cold]
    fn shorten(&mut self, from: usize) {
        let mut merged = merged(self.listed_mut().split_off(from));
        let rest = merged.split_off(merged.len().min(MOST));
        self.unlisted_mut().extend(rest.iter().map(Unlisted::from));
        self.listed_mut().append(&mut merged);
    }

    /// Returns all findings sorted by location, with duplicates merged. Unlisted findings become
    /// one summary per rule and file.
    pub fn into_diagnostics(mut self) -> Vec<Diagnostic> {
        let mut summaries = summaries(std::mem::take(self.unlisted_mut()));
        self.listed_mut().append(&mut summaries);
        merged(std::mem::take(self.listed_mut()))
    }
}

/// Combines the findings of `rules` that have the same message and no fix. The first one is kept,
/// with the locations of the others as labels.
pub fn joined(diagnostics: Vec<Diagnostic>, rules: &[&str]) -> Vec<Diagnostic> {
    as_findings(diagnostics, |mut findings| {
        // A `Diagnostic` has no subject.
        for finding in &mut findings {
            finding.subjects.push(FindingSubject::Named(digest(finding.message())));
        }
        collected::joined(findings, rules)
    })
}

fn merged(diagnostics: Vec<Diagnostic>) -> Vec<Diagnostic> {
    as_findings(diagnostics, collected::merged)
}

fn as_findings(
    diagnostics: Vec<Diagnostic>,
    work: impl FnOnce(Vec<Finding>) -> Vec<Finding>,
) -> Vec<Diagnostic> {
    let findings = work(diagnostics.into_iter().map(Finding::new).collect());
    findings.into_iter().map(|it| it.diagnostic).collect()
}

/// Returns one summary of the unlisted findings for each rule and file.
pub fn summaries(mut unlisted: Vec<Unlisted>) -> Vec<Diagnostic> {
    unlisted.sort_unstable();
    unlisted.dedup_by_key(|it| (it.rule, it.span, it.message));
    let groups = unlisted.chunk_by(|a, b| (a.rule, a.span.source) == (b.rule, b.span.source));
    groups.filter_map(summary).collect()
}

fn summary(unlisted: &[Unlisted]) -> Option<Diagnostic> {
    let first = unlisted.first()?;
    let severity = unlisted.iter().map(|it| it.severity).max()?;
    let message = match unlisted.iter().map(|it| it.count).sum::<usize>() {
        1 => "one more finding of this rule is not listed".to_owned(),
        count => format!("{count} more findings of this rule are not listed, the first is here"),
    };
    let mut summary = Diagnostic::new(first.rule, severity, first.span, message);
    summary.help("fix the listed findings, then check again");
    Some(summary)
}

/// Returns the key by which findings are sorted and deduplicated.
pub fn place(diagnostic: &Diagnostic) -> (Span, &str, &str) {
    (diagnostic.span, diagnostic.rule, diagnostic.message())
}

#[cfg(test)]
mod tests {
    use swarm_plan_core::source::SourceId;

    use super::*;

    fn diagnostic(rule: &'static str, at: usize, severity: Severity) -> Diagnostic {
        let span = Span::new(SourceId::default(), at, at + 1);
        Diagnostic::new(rule, severity, span, format!("{rule} at {at}"))
    }

    /// Collects one finding per offset, and applies the limit along the way.
    fn found(places: impl Iterator<Item = usize>, severity: fn(usize) -> Severity) -> Found {
        let mut found = Found::default();
        found.listed_mut().push(diagnostic("before", 7, Severity::Hint));
        for at in places {
            found.listed_mut().push(diagnostic("rule", at, severity(at)));
            if found.listed().len() > 2 * MOST {
                found.settle(1);
            }
        }
        found.settle(1);
        found
    }

    #[test]
    fn findings_beyond_the_limit_are_only_counted() {
        let mild = |at| if at == 4000 { Severity::Error } else { Severity::Info };
        let all = found((0..5000).rev(), mild).into_diagnostics();
        assert_eq!(all.len(), MOST + 2);
        let last = &all[MOST + 1];
        assert_eq!(
            *last.message(),
            "4000 more findings of this rule are not listed, the first is here"
        );
        assert_eq!((last.rule, last.span.start(), last.severity), ("rule", MOST, Severity::Error));
        assert!(all[..MOST].iter().all(|it| it.span.start() < MOST));
    }

    #[test]
    fn duplicates_do_not_count_toward_the_limit() {
        let all = found((0..5000).map(|at| at % 1001), |_| Severity::Info).into_diagnostics();
        assert_eq!(all.len(), MOST + 2);
        assert_eq!(*all[MOST + 1].message(), "one more finding of this rule is not listed");
        let few = found((0..5000).map(|at| at % MOST), |_| Severity::Info).into_diagnostics();
        assert_eq!(few.len(), MOST + 1);
    }
}
