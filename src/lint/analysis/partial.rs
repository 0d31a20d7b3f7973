//! Judges a change for which no stack is at hand.

use swarm_plan_core::source::{Sources, Span};
use swarm_plan_core::stack::Stack;

use crate::analysis::judge::decide_all;
use crate::analysis::settings::Levels;
use crate::analysis::suppressions::directives;
use crate::behavior::subject::FindingSubject;
use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, FindingOrigin, Stated};
use crate::rules::framework::identity::{FindingIdentity, MarkedText};
use crate::rules::framework::rule::FailureScope;
use crate::rules::framework::suppression;

/// Completes a finding that comes from no analysis of a stack, such as one about a change to a deploy script or a
/// template: decides its severity, and gives it an identity. Returns `None` if the settings or an ignore comment in
/// `sources` turn it off.
pub fn finding_in_file(
    mut finding: Finding<Stated>,
    sources: &Sources,
    levels: &Levels,
) -> Option<Finding> {
    if levels.disables(rules::lookup(finding.rule)?) {
        return None;
    }

    // There is no service or key to recognize the finding by in another commit, so the name of the file serves.
    let subject = FindingSubject::named(&sources.get(finding.span.source).name);
    let identity = FindingIdentity::of(&subject, MarkedText::default());
    finding.subjects.push(subject);
    finding.origin = FindingOrigin::Change;
    // Assume that an error here stops the deploy, as it does if a script deploys a file that the change has removed.
    if finding.severity == Severity::Error {
        finding.stage.stops = Some(FailureScope::Deploy);
    }

    let mut findings = decide_all(vec![finding], sources, levels);
    let line_of = |span: Span| sources.get(span.source).line_of(span.start());
    suppression::silence(&mut directives(sources, &Stack::default()), line_of, &mut findings);
    Some(findings.pop()?.identified(vec![identity]))
}
