//! Names the old errors that the change does not touch, without letting them take the report over.

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::analysis::verdict::{Blame, ExitPolicy, ProblemEffect};
use swarm_plan_lint::rules::framework::diagnostic::Severity;

use crate::output::diff::report::{ComparedChange, ComparedStack, ShownProblem};

/// The most stacks whose old errors are shown.
pub(super) const MAX_STACKS: usize = 3;

impl ShownProblem {
    /// Whether it is a reason for which Docker rejects a stack that the change does not touch.
    pub(super) fn rejects_untouched_stack(&self) -> bool {
        !self.weight.is_of_change() && self.weight.effect() == ProblemEffect::Rejects
    }

    /// Whether this problem is an old error that has nothing to do with the edits, so that one closing sentence can
    /// replace its finding. `label` identifies its stack among the `stacks`.
    pub(super) fn is_untouched_error(&self, label: &str, stacks: &[ComparedStack]) -> bool {
        let Some(finding) = &self.finding else { return false };
        // Up to `Past`, the blame means that the stack is unchanged, or had the same failure before.
        let failed_before = self.block.is_existing && self.weight.blame() <= Blame::Past;
        if !failed_before || self.block.severity < Severity::Error {
            return false;
        }

        let rows = stacks.iter().filter(|it| it.label == label).flat_map(|it| &it.rows);
        let mut rows = rows.filter(|row| finding.services.iter().any(|it| row.is_of_service(it)));
        // This error is no rejection, but can affect the new tasks. If the service has a row, that row needs the whole
        // finding.
        if self.weight.effect() != ProblemEffect::Rejects {
            // An essential note can have the real cause, such as a node that is down.
            return rows.next().is_none() && finding.essential_notes().next().is_none();
        }
        // Docker rejects a key whatever else is edited, so only an edit of that key counts. It is the third in a path
        // such as `services`, `web`, `mem_limit`.
        let Some(key) = finding.names.keys.get(2) else { return true };
        rows.flat_map(|it| &it.edits)
            .all(|it| it.key.split(['.', ' ']).next() != Some(key.as_str()))
    }
}

/// Returns sentences such as "Existing error: … (stack.yml:4)." for the first few stacks with old `errors` that the
/// edits have nothing to do with, and counts the rest. Each error comes with the label of its stack.
pub(super) fn sentences(
    errors: &[(&str, &ShownProblem)],
    change: &ComparedChange,
    policy: ExitPolicy,
) -> Vec<String> {
    let mut by_stack: IndexMap<_, Vec<_>> = IndexMap::new();
    for &(stack, problem) in errors {
        by_stack.entry(stack).or_default().push(problem);
    }
    // A stack that the change does not touch needs a sentence too, if its rejection makes the command fail.
    for (stack, problem) in change.problems() {
        if problem.rejects_untouched_stack() && policy.rejects(problem.weight) {
            by_stack.entry(stack).or_insert_with(|| vec![problem]);
        }
    }

    // Stacks that share a file have the same error.
    let all: IndexSet<_> = by_stack.iter().map(|(stack, errors)| sentence(stack, errors)).collect();
    let omitted = all.len().saturating_sub(MAX_STACKS);
    let mut sentences: Vec<_> = all.into_iter().take(MAX_STACKS).collect();
    if omitted > 0 {
        let stacks = format_count(omitted, "more stack");
        sentences.push(format!("Use -v for help, and for the existing errors in {stacks}."));
    } else if let Some(last) = sentences.last_mut() {
        last.push_str(" Use -v for help.");
    }
    sentences
}

/// Names the first of the `errors` of a `stack`, and counts the others.
fn sentence(stack: &str, errors: &[&ShownProblem]) -> String {
    let block = &errors[0].block;
    let location = block.locations.first();
    let place = location.map_or_else(|| stack.to_owned(), |it| format!("{}:{}", it.path, it.line));
    let others = match errors.len() - 1 {
        0 => String::new(),
        more => format!(", and {}", format_count(more, "more error")),
    };
    format!("Existing error: {} ({place}){others}.", block.message)
}
