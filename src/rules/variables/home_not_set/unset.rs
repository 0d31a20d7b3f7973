//! Paths with `~` without a home directory.

use swarm_plan_core::stack::fact::Fact;
use swarm_plan_core::stack::problem::Problem;

use crate::rules::framework::rule::Findings;

pub(super) fn check(problem: &Problem, found: &mut Findings) {
    if !matches!(problem.fact, Fact::HomeUnset) {
        return;
    }
    found
        .report(problem, "Docker cannot replace `~`, because `HOME` is not set")
        .help("write the full path, or set `HOME`");
}
