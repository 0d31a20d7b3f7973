//! Health checks that Docker or the manager refuses.

use swarm_plan_core::stack::fact::StackProblemDetails;
use swarm_plan_core::stack::problem::StackProblem;
use swarm_plan_core::stack::refused::Refused;

use crate::behavior::message_format::backticked;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;

/// Reports a health check that makes the deploy fail, because it is disabled but has a `test`, or has a nonzero time
/// below 1ms.
pub(super) fn check(problem: &StackProblem, context: &mut RuleContext) {
    match &problem.fact {
        StackProblemDetails::TestAndDisable => {
            let test = context.editable_entry_at(problem.span).and_then(|it| it.child("test"));
            let patch = test.and_then(|it| it.remove());
            context
                .report(problem, "the health check has both `disable: true` and a `test`")
                .help("remove `test` or `disable: true`")
                .fix(Patch::safe(patch, "remove `test`"));
        }
        StackProblemDetails::Refused { reason: Refused::HealthTime(time), .. } => {
            let key = backticked(time.key());
            context
                .report(problem, format!("{key} of the health check is shorter than 1ms"))
                .help("use a longer time, such as `30s`");
        }
        _ => {}
    }
}
