//! Weighs the problems of a compared stack once its rows are known, so that the two don't repeat or contradict each other.

use swarm_plan_lint::analysis::verdict::{Blame, ExitPolicy, ProblemEffect};
use swarm_plan_lint::rules::framework::diagnostic::Severity;

use crate::output::{ComparedStack, DeployVerdict, ShownProblem};
use crate::review::verdict;

/// Reconciles the problems that rules found in a `stack` with its *rows*, the lines in which `diff` says what happens
/// to each object. Returns the verdict on the deploy of this stack alone.
///
/// Of the command's `policy`, only `--fail-on` applies, and only to whether the deploy `passes`.
pub(crate) fn settle(stack: &mut ComparedStack, policy: ExitPolicy) -> DeployVerdict {
    let mut problems = std::mem::take(&mut stack.problems);
    // Drop a warning that a service will not restart if its row says that it will.
    problems.retain(|problem| !problem.missed_restart().is_some_and(|it| stack.restarts(it)));
    // If a row already names the cause of a warning from before the change, the warning adds no risk of its own.
    for problem in problems.iter_mut().filter(|it| only_repeats_row(it, stack)) {
        problem.weight = problem.weight.with_effect(ProblemEffect::None);
    }
    stack.problems = problems;

    let entries: Vec<_> = stack.entries().collect();
    let with_threshold = ExitPolicy { fail_on: policy.fail_on, ..ExitPolicy::DEPLOY };
    DeployVerdict {
        verdict: verdict::decide(&entries, ExitPolicy::DEPLOY),
        passes: !verdict::decide(&entries, with_threshold).fails(),
    }
}

/// Whether a problem is an old warning whose cause a row names.
fn only_repeats_row(problem: &ShownProblem, stack: &ComparedStack) -> bool {
    problem.block.is_existing
        && problem.weight.effect() == ProblemEffect::Risk
        && problem.weight.severity() == Severity::Warning
        && problem.finding.as_ref().is_some_and(|it| stack.names_cause_of(it))
}

/// Keeps the failures of a `stack` from failing a command that describes a swarm on which it doesn't run.
pub(crate) fn excuse_as_undeployed(stack: &mut ComparedStack) {
    for problem in stack.problems.iter_mut().filter(|it| it.weight.effect().is_failure()) {
        problem.weight = problem.weight.with_blame(Blame::Undeployed);
    }
}
