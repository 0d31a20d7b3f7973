//! Filters the problems from the loader and the converter down to those that Docker would reach.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::check::ViolationKind;
use swarm_plan_core::stack::problem::{FileStep, RefusingStep};
use swarm_plan_core::stack::{Object, StackProblem, StackProblemDetails};

/// Returns whether a problem exists regardless of the value of an unset variable in the same
/// string.
pub(super) fn is_independent_of_variables(fact: &StackProblemDetails) -> bool {
    match fact {
        StackProblemDetails::Cast { .. } => true,
        StackProblemDetails::IgnoredOption { option } => option.starts_with('/'),
        _ => false,
    }
}

/// Whether a problem is the lack of a secret or a config, which has no effect on where tasks can run.
pub(super) fn lacks_file_object(problem: &StackProblem) -> bool {
    matches!(
        problem.fact,
        StackProblemDetails::ExternalMissing { object: Object::Secret | Object::Config, .. }
            | StackProblemDetails::Undefined { object: Object::Secret | Object::Config, .. }
    )
}

/// Drops problems that only follow from another one: those in a value that an earlier step has
/// already refused, and syntax errors in a value whose interpolation failed.
pub(super) fn drop_consequences(problems: &mut Vec<StackProblem>) {
    let refused = RefusedValues::of(problems);
    problems.retain(|problem| !refused.explain(problem));
}

/// The places of the values that Docker refuses.
#[derive(Default)]
struct RefusedValues {
    /// The first step that refuses each value.
    first_steps: FxHashMap<Span, RefusingStep>,
    by_interpolation: BTreeSet<Span>,
    by_schema: BTreeSet<Span>,
}

impl RefusedValues {
    /// Records where Docker refuses values, and at which step of the deploy, so that the problems which only follow
    /// from an earlier refusal can be dropped.
    fn of(problems: &[StackProblem]) -> Self {
        let mut refused = Self::default();
        for problem in problems {
            let Some(refusal) = &problem.refusal else { continue };
            let first = refused.first_steps.entry(problem.span).or_insert(refusal.step);
            *first = refusal.step.min(*first);

            // These two kinds also explain a syntax error at another span: in a string around a failed `${…}`, or in
            // a part of a port or a duration that the schema rejects.
            if matches!(refusal.step, RefusingStep::File(_, FileStep::Interpolate)) {
                refused.by_interpolation.insert(problem.span);
            }
            if is_schema_syntax_error(&problem.fact) {
                refused.by_schema.insert(problem.span);
            }
        }
        refused
    }

    /// Whether a problem only follows from one of these refusals.
    fn explain(&self, problem: &StackProblem) -> bool {
        let Some(refusal) = &problem.refusal else { return false };
        if self.first_steps.get(&problem.span).is_some_and(|first| *first < refusal.step) {
            return true;
        }

        let is_value_error = is_value_syntax_error(&problem.fact);
        let is_syntax_error = is_value_error || is_schema_syntax_error(&problem.fact);
        let lacks_a_part =
            is_syntax_error && surrounds_one_of(problem.span, &self.by_interpolation);
        let is_in_refused = is_value_error && is_inside_one_of(problem.span, &self.by_schema);
        lacks_a_part || is_in_refused
    }
}

fn surrounds_one_of(span: Span, parts: &BTreeSet<Span>) -> bool {
    let start = Span::new(span.source, span.start(), span.start());
    parts.range(start..).next().is_some_and(|part| *part != span && span.contains(*part))
}

fn is_inside_one_of(span: Span, wholes: &BTreeSet<Span>) -> bool {
    wholes.range(..span).next_back().is_some_and(|whole| whole.contains(span))
}

/// Returns whether the schema rejects the syntax of a string.
fn is_schema_syntax_error(fact: &StackProblemDetails) -> bool {
    let StackProblemDetails::Shape(violation) = fact else { return false };
    matches!(violation.kind, ViolationKind::InvalidDuration | ViolationKind::InvalidPort)
}

/// Returns whether a step after the schema rejects the syntax of a string.
fn is_value_syntax_error(fact: &StackProblemDetails) -> bool {
    matches!(fact, StackProblemDetails::Value { .. } | StackProblemDetails::ImageInvalid { .. })
}
