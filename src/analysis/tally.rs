//! Matches the findings of two states: a change adds, keeps or repairs each of them.

use rustc_hash::FxHashMap;
use swarm_plan_core::source::Sources;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::subject::{Subject, step};

/// The findings of the state before a change.
#[derive(Clone, Debug, Default)]
pub(crate) struct Tally {
    findings: Vec<Earlier>,
    /// The indexes of the findings with each rule and subject.
    by_identity: FxHashMap<(&'static str, Subject), Vec<usize>>,
}

#[derive(Clone, Debug)]
struct Earlier {
    rule: &'static str,
    subject: Option<Subject>,
    severity: Severity,
    /// A hash of the text at its span. It distinguishes findings with the same subject.
    text: u64,
}

/// A finding that a change has repaired: its rule, its subject and a hash of its text. Its copies are equal.
pub(crate) type Repaired = (&'static str, Option<Subject>, u64);

fn marked_text(finding: &Finding, sources: &Sources) -> u64 {
    let span = finding.span;
    step(0, sources.get(span.source).text.get(span.range()).unwrap_or_default())
}

impl Tally {
    /// Takes findings with the sources of their stack.
    pub(crate) fn of(findings: &[Finding], sources: &Sources) -> Self {
        let mut tally = Self::default();
        for (at, finding) in findings.iter().enumerate() {
            let text = marked_text(finding, sources);
            tally.findings.push(Earlier {
                rule: finding.rule,
                subject: finding.subjects.first().cloned(),
                severity: finding.severity,
                text,
            });
            for subject in &finding.subjects {
                tally.by_identity.entry((finding.rule, subject.clone())).or_default().push(at);
            }
        }
        tally
    }

    /// Marks the findings of a stack as new that the earlier state lacks, or has at a lower level. `has_service`
    /// returns whether the stack still has the service of a name. Returns the errors and warnings that are gone.
    pub(crate) fn mark_new(
        &self,
        findings: &mut [Finding],
        has_service: impl Fn(&str) -> bool,
        sources: &Sources,
    ) -> Vec<Repaired> {
        // A finding follows a service that got another name, if it marks the same text.
        let mut departed: FxHashMap<_, Vec<usize>> = FxHashMap::default();
        let mut identities: Vec<_> = self.by_identity.iter().collect();
        identities.sort_by_key(|it| it.1);
        for ((rule, subject), indexes) in identities {
            if let Subject::Key { service: Some(service), path } = subject
                && !has_service(service)
            {
                departed.entry((*rule, *path)).or_default().extend(indexes);
            }
        }
        let mut is_taken = vec![false; self.findings.len()];
        for finding in findings.iter_mut() {
            finding.is_new = true;
        }
        // Findings whose text is the same are matched first.
        for needs_same_text in [true, false] {
            for finding in findings.iter_mut().filter(|it| it.is_new) {
                let text = marked_text(finding, sources);
                let candidates = finding.subjects.iter().flat_map(|subject| {
                    let renamed = match subject {
                        Subject::Key { path, .. } if needs_same_text => {
                            departed.get(&(finding.rule, *path))
                        }
                        _ => None,
                    };
                    self.by_identity
                        .get(&(finding.rule, subject.clone()))
                        .into_iter()
                        .chain(renamed)
                });
                let earlier = candidates.flatten().copied().find(|at| {
                    let earlier = &self.findings[*at];
                    !is_taken[*at] && (!needs_same_text || earlier.text == text)
                });
                if let Some(at) = earlier {
                    is_taken[at] = true;
                    finding.is_new = self.findings[at].severity < finding.severity;
                }
            }
        }
        let gone = self.findings.iter().zip(is_taken).filter(|it| !it.1);
        gone.filter(|it| it.0.severity >= Severity::Warning)
            .map(|(it, _)| (it.rule, it.subject.clone(), it.text))
            .collect()
    }
}
