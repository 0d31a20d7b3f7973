//! The one suggestion that a report without errors and warnings shows.

use std::cmp::Reverse;

use swarm_plan_lint::rules::framework::assumption::Assumption;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::FindingCause;
use swarm_plan_lint::rules::framework::rule::{FailureScope, Group, Impact};
use swarm_plan_lint::rules::{self, is_doubt};

use crate::output::check::{CheckReport, CheckScope, ListedFinding};
use crate::output::finding::FindingBlock;

/// Picks the one suggestion that a check without errors and warnings shows: the most serious finding that
/// `is_worth_showing`, with its location, its caveats and its first help.
///
/// Only the default report has one. That of a hook, for example, would repeat it at every commit.
pub(super) fn most_useful(report: &CheckReport) -> Option<FindingBlock> {
    let options = report.options;
    // `least` is the lowest severity that is printed. `again` is `None` in a report that suggests no commands.
    let is_default_report = matches!(report.scope, CheckScope::All)
        && options.least == Severity::Warning
        && options.again.is_some();
    if !is_default_report || report.findings().any(|it| it.severity >= Severity::Warning) {
        return None;
    }

    // Prefer a finding that keeps tasks from running, and then the one with the greatest impact.
    let best = report.findings().filter(is_worth_showing).min_by_key(|it| {
        let facts = it.unmasked();
        (facts.stage.stops != FailureScope::Tasks, Reverse(facts.stage.impact))
    })?;

    // Keep the suggestion short, without the rule's ID and the optional notes.
    let mut block = best.block(report);
    block.help = vec![best.masked().typed_help().clone().into_first_option()];
    block.rule = None;
    block.notes.clear();
    block.inventory.take_if(|it| !it.is_shown_by_default);
    Some(block)
}

/// Whether a finding deserves to be the one suggestion of a report without errors and warnings. It has to be able to
/// break something in the swarm that the user has today.
fn is_worth_showing(finding: &ListedFinding) -> bool {
    let facts = finding.unmasked();
    // These findings only hold with more nodes, with a developer's machine that others can reach, or if stack files
    // that were not read don't resolve them.
    let assumes_other_setup = facts.assumptions.iter().any(|it| {
        matches!(
            it,
            Assumption::MoreNodes(_) | Assumption::Reachable | Assumption::NotInOtherFiles(_)
        )
    });
    // Assume that a stack for development or a sample is not in production, and that a name which no known service
    // calls breaks nothing yet.
    let is_for_trial = finding.stack.deploy.is_some_and(|it| it.is_for_trial);
    let is_hypothetical = assumes_other_setup
        || is_for_trial
        || matches!(facts.cause(), Some(FindingCause::UncalledName));
    let is_serious_info =
        finding.severity == Severity::Info && facts.stage.impact >= Impact::Failure;
    if is_hypothetical || !is_serious_info {
        return false;
    }

    // A suggestion has to say what to do. A *doubt* is a finding that only says that the effect of a change is not
    // known.
    !facts.typed_help().is_empty()
        && rules::definition(finding.rule).group != Group::Secrets
        && !is_doubt(finding.rule, finding.severity)
}
