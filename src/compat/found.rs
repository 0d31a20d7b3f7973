//! The released list of the findings of rules that a program runs itself.

use swarm_plan_core::source::Span;

use crate::models::subject::FindingSubject;
use crate::rules::framework::collected;
use crate::rules::framework::diagnostic::Diagnostic;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::found::{MOST, Unlisted, digest, summaries};
use crate::rules::framework::suppression::{self, Directive, Silenced, split};

/// The findings about one stack.
#[derive(Debug, Default)]
pub struct Found {
    /// The findings that are listed in full.
    #[deprecated(note = "see `Found::listed`")]
    pub told: Vec<Diagnostic>,
    #[deprecated(note = "see `Found::unlisted`")]
    pub untold: Vec<Unlisted>,
}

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
    let findings = work(diagnostics.into_iter().map(Finding::from).collect());
    findings.iter().map(Finding::to_diagnostic).collect()
}

/// Removes and returns the findings that the directives silence, and marks the rule names that were
/// used.
pub fn apply(
    directives: &mut [Directive],
    line_of: impl Fn(Span) -> usize,
    found: &mut Found,
) -> Vec<Silenced> {
    let listed = std::mem::take(found.listed_mut());
    let (mut silenced, listed) = split(directives, &line_of, listed, |it| (it.rule, it.span));
    let unlisted = std::mem::take(found.unlisted_mut());
    let (counted, unlisted) = split(directives, &line_of, unlisted, |it| (it.rule, it.span));
    *found = Found::new(listed, unlisted);
    silenced.extend(suppression::summaries(counted));
    silenced.into_iter().map(|(diagnostic, reason)| Silenced { diagnostic, reason }).collect()
}

#[cfg(test)]
mod tests {
    use swarm_plan_core::source::SourceId;

    use super::*;
    use crate::rules::framework::diagnostic::Severity;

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
