//! Keeps findings old if the base had them too, but a mistake such as wrong indentation hid them.

use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::age::WhyExisting;
use swarm_plan_lint::rules::framework::finding::Finding;

use crate::change::age::mark_existing;
use crate::change::base::Predecessor;
use crate::change::read::OrLog;
use crate::change::{ChangeProximity, RepositoryChange};
use crate::deploy::report::{RepositoryReport, StackReport, StacksToCheck};

impl RepositoryChange {
    /// Marks the findings of `report` as existing if they only became visible because the change fixes a malformed file.
    /// `earlier` is the report of the base, which in a merge is the first parent.
    pub(in crate::change) fn keep_hidden_findings_old(
        &self,
        earlier: &RepositoryReport,
        today: &StacksToCheck,
        report: &mut RepositoryReport,
    ) {
        for stack in &mut report.stacks {
            // A stack that the change adds has no earlier version to repair.
            let Predecessor::SameStack(index) = self.bases[0].predecessors[stack.index] else {
                continue;
            };
            let Some(old) = earlier.stack(index).filter(|it| it.is_malformed) else {
                continue;
            };
            // Assume that only an edit of the stack repairs it. The search of its history is needless without a new
            // finding.
            let is_edited = self.relations[stack.index] == ChangeProximity::Touched;
            if is_edited && stack.findings.iter().any(Finding::is_new) {
                self.mark_uncovered_findings(stack, old, today);
            }
        }
    }

    /// Keeps a change that repairs a `malformed` version of `stack` from being blamed for the findings that the
    /// mistake, such as wrong indentation, had hidden.
    ///
    /// A finding is marked as existing if the last commit that Docker accepts has it too.
    fn mark_uncovered_findings(
        &self,
        stack: &mut StackReport,
        malformed: &StackReport,
        today: &StacksToCheck,
    ) {
        if let Some(are_new) = self.added_since_deployable(stack, today) {
            for (finding, is_new) in stack.findings.iter_mut().zip(are_new) {
                if !is_new {
                    mark_existing(finding, WhyExisting::PresentInDeployableVersion);
                }
            }
            return;
        }

        // No such commit was found, so guess from whether the malformed version already had the finding's line.
        let hidden: Vec<_> =
            stack.findings.iter().map(|it| was_hidden(it, stack, malformed)).collect();
        for (finding, is_hidden) in stack.findings.iter_mut().zip(hidden) {
            if is_hidden {
                mark_existing(finding, WhyExisting::HiddenInBase);
            }
        }
    }

    /// Returns for each finding of `stack` whether the last commit that Docker accepts lacks it, or `None` if no such
    /// commit is found.
    fn added_since_deployable(
        &self,
        stack: &StackReport,
        today: &StacksToCheck,
    ) -> Option<Vec<bool>> {
        let new = today.chosen[stack.index]
            .clone()
            .read_from(&today.workspace)
            .or_log("the last deployable version is not searched")?;
        self.history(stack.index)?.added_since_deployable(&new, &stack.findings)
    }
}

/// Guesses without a history whether a finding is old. It is if the `old` file has its line, and a mistake that could
/// hide it. For example, a change that only repairs the indentation of `image: nginx` does not add that line.
fn was_hidden(finding: &Finding, new: &StackReport, old: &StackReport) -> bool {
    let source = new.sources.get(finding.span.source);
    let Some((_, old_source)) = old.sources.all().find(|(_, it)| it.name == source.name) else {
        return false;
    };

    let line = source.text[source.line_range(source.line_of(finding.span.start()))].trim();
    let occurrences_in = |text: &str| text.lines().filter(|it| it.trim() == line).count();
    // The lines are counted, because the change can copy an old line to another service.
    has_mistake_that_could_hide(finding, new, old)
        && occurrences_in(&old_source.text) >= occurrences_in(&source.text)
}

/// Whether the `old` version of a stack has a mistake that could have kept the rules from seeing a `finding` of the
/// `new` one. That takes a mistake which Docker rejects, and which might be in the same service.
fn has_mistake_that_could_hide(finding: &Finding, new: &StackReport, old: &StackReport) -> bool {
    // With wrong indentation, a service can become a key of the one above it, and a key can become a service. So a name
    // can only be trusted if both versions have it.
    let is_in_both = |name: &&String| {
        [old, new]
            .iter()
            .all(|stack| stack.services.as_ref().is_some_and(|services| services.contains(*name)))
    };
    let own_service = finding.service.as_ref().filter(is_in_both);

    let mut mistakes = old.findings.iter().filter(|it| rules::is_refusal(it.rule, it.severity));
    mistakes.any(|mistake| {
        let broken_service = mistake.service.as_ref().filter(is_in_both);
        match (broken_service, own_service) {
            (Some(broken), Some(own)) => broken == own,
            // Unless both services are known, they might be the same.
            _ => true,
        }
    })
}
