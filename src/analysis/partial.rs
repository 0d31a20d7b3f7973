//! Judges a change for which no stack is at hand.

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::plan::Policy;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::scheduler::NetworkDrivers;
use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::Stack;

use crate::analysis::judge::decide_all;
use crate::analysis::settings::Levels;
use crate::analysis::suppressions::directives;
use crate::models::subject::FindingSubject;
use crate::rules;
use crate::rules::framework::change::ChangeFacts;
use crate::rules::framework::collected::CollectedFindings;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::finding::{Finding, FindingOrigin};
use crate::rules::framework::identity::{FindingIdentity, MarkedText};
use crate::rules::framework::rule::{Deployment, Options, Stops, Subjects};
use crate::rules::framework::suppression;

/// Gives the finding of a change to a script or a template its level. Returns `None` if the settings or a comment in
/// `sources` turn it off.
pub(crate) fn finding_in_file(
    diagnostic: Diagnostic,
    sources: &Sources,
    levels: &Levels,
) -> Option<Finding> {
    if levels.disables(rules::lookup(diagnostic.rule)?) {
        return None;
    }

    let subject = FindingSubject::named(&sources.get(diagnostic.span.source).name);
    let mut finding = Finding::new(diagnostic);
    finding.identities.push(FindingIdentity::of(&subject, MarkedText::default()));
    finding.subjects.push(subject);
    finding.origin = FindingOrigin::Change;
    // The deploy does not get past a certain fault of its script.
    if finding.severity == Severity::Error {
        finding.stated_stops = Some(Stops::Deploy);
    }

    let mut findings = vec![finding];
    decide_all(&mut findings, sources, levels);
    let line_of = |span: Span| sources.get(span.source).line_of(span.start());
    suppression::silence(&mut directives(sources, &Stack::default()), line_of, &mut findings);
    findings.pop()
}

/// Returns the findings that follow from a diff alone, as a program has it that uses the library.
pub(crate) fn findings_of_diff(diff: &Diff, sources: &Sources) -> Vec<Finding> {
    let deployment = Deployment {
        cluster: &Cluster::default(),
        stack: &Stack::default(),
        name: diff.name,
        specs: diff.specs,
        all: diff.specs,
        networks: &NetworkDrivers::default(),
        policy: &Policy::default(),
        schedule: None,
        diff: Some(diff),
    };

    let mut found = CollectedFindings::default();
    found.change = Some(ChangeFacts { is_asked: true, ..ChangeFacts::default() }.into());
    let calls = std::sync::OnceLock::new();
    for rule in rules::checking(Subjects::CHANGES) {
        rule.check_deployment(&deployment, None, &calls, sources, &Options::default(), &mut found);
    }

    let mut findings = found.into_vec();
    decide_all(&mut findings, sources, &Levels::default());
    findings
}
