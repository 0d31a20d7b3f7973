//! Paths with `~` without a home directory.

use swarm_plan_core::stack::fact::StackProblemDetails;
use swarm_plan_core::stack::problem::StackProblem;

use crate::rules::framework::rule::RuleContext;

pub(super) fn check(problem: &StackProblem, context: &mut RuleContext) {
    if !matches!(problem.fact, StackProblemDetails::HomeUnset) {
        return;
    }
    context
        .report(problem, "Docker cannot replace `~`, because `HOME` is not set")
        .help("write the full path, or set `HOME`");
}
