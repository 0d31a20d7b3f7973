//! The totals that end a report with more than one changed service or finding.

use swarm_plan_core::plan::diff::{Object, Outcome};

use crate::output::changes::ReviewedComparison;
use crate::output::changes::answer::StackDiffContent;
use crate::output::changes::problem::ListedProblem;
use crate::output::summary::ChangeTotals;

/// Returns the outcome for each service, or none if the deploy will stop or the deployed version is unknown.
pub(super) fn service_outcomes(reviewed: &ReviewedComparison) -> Vec<Outcome> {
    if reviewed.diff.halt.is_some() || reviewed.review.is_old_refused {
        return Vec::new();
    }
    let services = reviewed.diff.changes().filter(|it| it.object == Object::Service);
    services.map(|it| it.outcome).collect()
}

/// Returns the sentences with the totals, or none if they would only repeat the first line.
pub(super) fn lines(stacks: &[&StackDiffContent], problems: &[ListedProblem]) -> Vec<String> {
    let services_with = |wanted: &[Outcome]| {
        stacks.iter().flat_map(|it| &it.service_outcomes).filter(|it| wanted.contains(it)).count()
    };
    let added = problems.iter().filter(|it| it.is_added());
    let totals = ChangeTotals {
        create: services_with(&[Outcome::Create]),
        restart: services_with(&[Outcome::Restart]),
        update: services_with(&[Outcome::InPlace, Outcome::Scale, Outcome::Unknown]),
        remove: services_with(&[Outcome::Delete]),
        orphaned: stacks.iter().filter(|it| it.halt.is_none()).map(|it| it.orphaned).sum(),
        findings: added.map(|it| it.block.severity).collect(),
    };

    let services = totals.create + totals.restart + totals.update + totals.remove + totals.orphaned;
    if services > 1 || totals.findings.len() > 1 { totals.lines() } else { Vec::new() }
}
