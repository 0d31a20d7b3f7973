//! Reports health checks from two files that Docker concatenates into one command.

use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::yaml::Node;

use crate::rules::compose::merge_loses_entry::files::{both, pairs};
use crate::rules::framework::rule::RuleContext;

/// Reports a service that has a `healthcheck.test` in two consecutive stack files. Docker appends the later one to the
/// earlier one, instead of replacing it.
pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    for (base, over) in pairs(stack) {
        for (_, earlier_service, later_service) in both(base, over) {
            if let (Some(first), Some(second)) =
                (test_place(earlier_service), test_place(later_service))
            {
                context
                    .report(
                        second,
                        "Docker combines the health checks of both files into one command",
                    )
                    .related(first.span, "the first part")
                    .help("write the health check in only one file");
            }
        }
    }
}

/// Returns the place of the `test` of a service's health check, unless it is empty.
fn test_place(service: &Node) -> Option<ValueLocation> {
    let test = service.get("healthcheck")?.get("test")?;
    let is_empty = test.is_null() || test.as_text() == Some("");
    (!is_empty).then_some(test.place)
}
