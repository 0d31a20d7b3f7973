//! A file of another program, such as a Kubernetes manifest, gets one error instead of one for each key.

use std::ptr;

use swarm_plan_core::stack::check::ViolationKind;
use swarm_plan_core::stack::{StackProblem, StackProblemDetails};

use crate::behavior::message_format::backticked;
use crate::rules::compose::not_a_stack_file::{PASS_STACK_FILE, program_of};
use crate::rules::framework::rule::RuleContext;
use crate::rules::refusals::is_compose_only;

/// A file that was passed as a stack file, but belongs to another program.
pub(super) struct ForeignFile<'a> {
    program: &'static str,
    /// The problem that stands for all others in the file.
    first_problem: &'a StackProblem,
    /// The unknown key that this problem is about.
    key: &'a str,
}

impl<'a> ForeignFile<'a> {
    /// Returns the file of a problem, if the problem is that it has the keys of another program.
    pub(super) fn causing(problem: &StackProblem, context: &RuleContext<'a>) -> Option<Self> {
        if !matches!(problem.fact, StackProblemDetails::Shape(_)) {
            return None;
        }
        let stack = context.stack()?;
        let file = stack.files.iter().find(|it| it.source == problem.span.source)?;
        let (program, _) = program_of(file)?;

        let in_file = stack.problems.iter().filter(|it| it.span.source == file.source);
        let unknown_keys = in_file.filter_map(|it| Some((it, unknown_key(it)?)));
        let (first_problem, key) = unknown_keys.min_by_key(|(it, _)| it.span.start())?;
        Some(Self { program, first_problem, key })
    }

    /// Reports the file, if `problem` is its first one.
    pub(super) fn report(self, problem: &StackProblem, context: &mut RuleContext) {
        if ptr::eq(problem, self.first_problem) {
            let message = format!(
                "unknown key {}: this is a file for {}",
                backticked(self.key),
                self.program
            );
            context.report(problem, message).help(PASS_STACK_FILE);
        }
    }
}

fn unknown_key(problem: &StackProblem) -> Option<&str> {
    let StackProblemDetails::Shape(violation) = &problem.fact else { return None };
    match &violation.kind {
        ViolationKind::UnknownKey { key, needs: None, .. } if !is_compose_only(problem) => {
            Some(key)
        }
        _ => None,
    }
}
