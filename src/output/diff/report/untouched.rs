//! Says why Docker rejects a stack that the change does not touch, without taking the report over.

use indexmap::IndexMap;
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::analysis::verdict::{Effect, Policy};

use crate::output::diff::report::{ComparedChange, Problem};

/// The most unchanged stacks whose errors are shown.
pub(super) const MAX_UNCHANGED_STACKS: usize = 3;

impl Problem {
    /// Whether it is a reason for which Docker rejects a stack that the change does not touch.
    pub(super) fn rejects_untouched_stack(&self) -> bool {
        !self.weight.is_of_change() && self.weight.effect() == Effect::Rejects
    }
}

/// Returns a sentence with the first such reason for each stack, if the `policy` fails the command for it.
pub(super) fn rejections(change: &ComparedChange, policy: Policy) -> Vec<String> {
    let mut first_by_stack = IndexMap::new();
    for (stack, problem) in change.problems() {
        if problem.rejects_untouched_stack() && policy.rejects(problem.weight) {
            first_by_stack.entry(stack).or_insert(&problem.block);
        }
    }

    let shown = first_by_stack.iter().take(MAX_UNCHANGED_STACKS).map(|(stack, block)| {
        let place = block
            .locations
            .first()
            .map_or_else(|| (*stack).to_owned(), |it| format!("{}:{}", it.path, it.line));
        format!("Existing error: {} ({place}).", block.message)
    });
    let omitted = first_by_stack.len().saturating_sub(MAX_UNCHANGED_STACKS);
    let others = (omitted > 0).then(|| {
        format!("Docker rejects {} (-v says why).", format_count(omitted, "more unchanged stack"))
    });
    shown.chain(others).collect()
}
