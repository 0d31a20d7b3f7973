//! Explains the severity of a finding in the debug log. The log never has its message, which can quote a value.

use log::{Level, debug, log_enabled};
use swarm_plan_core::source::Sources;

use crate::rules::framework::assumption::{Assumption, FindingVisibility};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;

/// Identifies a finding in the log, as in `port-conflict at stack.yml:7`.
pub fn rule_and_location(finding: &Finding, sources: &Sources) -> String {
    match sources.all().find(|(id, _)| *id == finding.span.source) {
        Some((_, file)) => {
            format!("{} at {}:{}", finding.rule, file.name, file.line_of(finding.span.start()) + 1)
        }
        None => finding.rule.to_owned(),
    }
}

/// Logs why a finding was hidden, or has a lower severity than the one that its rule `reported`.
pub(super) fn lowered_severity(
    finding: &Finding,
    reported: Severity,
    decision: FindingVisibility,
    sources: &Sources,
) {
    if !log_enabled!(Level::Debug) {
        return;
    }
    let result = match decision {
        FindingVisibility::Hidden => "hidden".to_owned(),
        FindingVisibility::Shown if finding.severity < reported => {
            format!("lowered from {reported} to {}", finding.severity)
        }
        FindingVisibility::Shown => return,
    };

    let mut reasons: Vec<_> =
        finding.assumptions.iter().map(|it| format!("it assumes that {}", assumed(it))).collect();
    if finding.stage.level_if_added.is_some() {
        reasons.push("it has its full severity only in the change that adds it".to_owned());
    }
    if reasons.is_empty() {
        reasons.push("the settings or options say so".to_owned());
    }
    debug!(
        "{} is {result}, because {}",
        rule_and_location(finding, sources),
        reasons.join(", and ")
    );
}

/// Describes an assumption without its details, which can come from a script.
fn assumed(assumption: &Assumption) -> &'static str {
    match assumption {
        Assumption::Likely => "a likely condition of its rule holds",
        Assumption::Possible => "a possible condition of its rule holds",
        Assumption::MoreNodes(_) => "the swarm has more nodes than we know of",
        Assumption::OneNode => "only one node can run the service",
        Assumption::NoSpareNode => "there is no spare node",
        Assumption::LocalDriver => "an external volume is local",
        Assumption::NothingAdded => "a newer Docker version still rejects this",
        Assumption::SameSwarm => "two stacks share a swarm",
        Assumption::WeakStack | Assumption::LeftOutStack => "a stack without a deploy command runs",
        Assumption::Reachable => "others can reach a stack for development",
        Assumption::BaseRuns => "the previous version is deployed",
        Assumption::Default { .. } => "the deploy does not set a variable",
        Assumption::WholeStack { .. } | Assumption::NotInOtherFiles(_) => {
            "the deploy adds no file that resolves it"
        }
        Assumption::NotFilledBy(_) => "no step of the deploy fills in the env file first",
        Assumption::NotRepairedBy(_) => "no step of the deploy fixes the file first",
        Assumption::NoBaseFile => "an override file has no base file",
        Assumption::StandIn => "an unknown value equals our stand-in for it",
        Assumption::UnreadLinesDoNotMatter => "the lines with invalid YAML are irrelevant",
    }
}
