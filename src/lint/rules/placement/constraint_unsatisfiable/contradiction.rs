//! No node can match two placement constraints of a service at the same time.

use swarm_plan_core::limit::Limit;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::constraints::{ParsedConstraint, parsed_constraints};
use crate::behavior::message_format::backticked;
use crate::rules::framework::rule::RuleContext;

/// Reports a constraint that contradicts an earlier one, as `node.role == worker` does after `node.role == manager`.
pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let all = parsed_constraints(service);
    for (at, second) in all.iter().enumerate() {
        // Comparing all pairs takes quadratic time, so only a limited number of earlier constraints is taken.
        let mut earlier = stack.context.exceeded_limits.take(Limit::Constraints, &all[..at]);
        let Some(first) = earlier.find(|first| contradict(first, second)) else { continue };

        let message = format!(
            "no node matches both {} and {}",
            backticked(&first.text.value),
            backticked(&second.text.value)
        );
        context
            .report(second.text.place, message)
            .related(first.text.place.span, "the other constraint")
            .help("remove one of the constraints; a node must match all of them");
    }
}

/// Returns whether no node can match both constraints.
pub(super) fn contradict(a: &ParsedConstraint, b: &ParsedConstraint) -> bool {
    a.constraint.contradicts(b.constraint)
}
