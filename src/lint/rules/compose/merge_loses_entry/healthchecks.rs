//! Reports health checks from two files that Docker concatenates into one command.

use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::yaml::Node;

use crate::rules::compose::merge_loses_entry::files::{both, pairs};
use crate::rules::framework::rule::RuleContext;

pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    for (base, over) in pairs(stack) {
        for (_, theirs, ours) in both(base, over) {
            if let (Some(first), Some(second)) = (test_place(theirs), test_place(ours)) {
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
