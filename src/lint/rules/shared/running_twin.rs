//! A stack whose name is a guess probably runs already under another name. It gets one warning instead of its conflicts.

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::behavior::services::services_key_span;
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::rule::RuleContext;

/// Warns if the two stacks would need the same ports.
pub(crate) fn check_ports(stack: &Stack, context: &mut RuleContext) {
    if has_ports(stack) {
        report(stack, "need the same ports", context);
    }
}

/// Warns if the two stacks would only compete for the resources of the nodes.
pub(crate) fn check_room(stack: &Stack, context: &mut RuleContext) {
    if !has_ports(stack) {
        report(stack, "need room for both", context);
    }
}

fn has_ports(stack: &Stack) -> bool {
    stack.services.iter().any(|it| !it.ports.is_empty())
}

/// Warns if a stack whose name is only a guess has a *twin*: a running stack with the same services under another name.
/// `conflict` says what deploying both would do, such as "need the same ports".
fn report(stack: &Stack, conflict: &str, context: &mut RuleContext) {
    let Some(twin) = &stack.context.running_twin else { return };
    let Some(span) = services_key_span(stack) else { return };

    let files = stack.files.iter().map(|it| &context.sources().get(it.source).name);
    let command = SuggestedCommand::add_stack(files, Some(twin));
    context
        .draft()
        .assuming(Assumption::Likely)
        .report(span, format!("these services already run in the stack {}", backticked(twin)))
        .note(format!(
            "The name {} was inferred from a path. A deploy under that name would {conflict}.",
            backticked(&stack.context.stack_name)
        ))
        .help(format!("if it is the same stack, run `{command}`"));
}
