//! Filters the problems from the loader and the converter down to those that Docker would reach.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::check::ViolationKind;
use swarm_plan_core::stack::problem::{FileStep, Step};
use swarm_plan_core::stack::{Fact, Object, Problem};

/// Returns whether a problem exists regardless of the value of an unset variable in the same
/// string.
pub(super) fn is_independent_of_variables(fact: &Fact) -> bool {
    match fact {
        Fact::Cast { .. } => true,
        Fact::IgnoredOption { option } => option.starts_with('/'),
        _ => false,
    }
}

/// Whether a problem is the lack of a secret or a config, which has no effect on where tasks can run.
pub(super) fn lacks_file_object(problem: &Problem) -> bool {
    matches!(
        problem.fact,
        Fact::ExternalMissing { object: Object::Secret | Object::Config, .. }
            | Fact::Undefined { object: Object::Secret | Object::Config, .. }
    )
}

/// Drops problems that only follow from another one: those in a value that an earlier step has
/// already refused, and syntax errors in a value whose interpolation failed.
pub(super) fn drop_consequences(problems: &mut Vec<Problem>) {
    let mut earliest: FxHashMap<Span, Step> = FxHashMap::default();
    let mut incomplete = BTreeSet::new();
    let mut refused = BTreeSet::new();
    for problem in &*problems {
        let Some(refusal) = &problem.refusal else { continue };
        let first = earliest.entry(problem.span).or_insert(refusal.step);
        *first = refusal.step.min(*first);
        if matches!(refusal.step, Step::File(_, FileStep::Interpolate)) {
            incomplete.insert(problem.span);
        }
        if is_schema_syntax_error(&problem.fact) {
            refused.insert(problem.span);
        }
    }
    problems.retain(|problem| {
        let Some(refusal) = &problem.refusal else { return true };
        if earliest.get(&problem.span).is_some_and(|first| *first < refusal.step) {
            return false;
        }
        let from_start = Span::new(problem.span.source, problem.span.start(), problem.span.start());
        let part = incomplete.range(from_start..).next();
        let lacks_a_part =
            part.is_some_and(|part| *part != problem.span && problem.span.contains(*part));
        if lacks_a_part
            && (is_schema_syntax_error(&problem.fact) || is_value_syntax_error(&problem.fact))
        {
            return false;
        }
        let whole = refused.range(..problem.span).next_back();
        let is_part =
            whole.is_some_and(|whole| *whole != problem.span && whole.contains(problem.span));
        !(is_part && is_value_syntax_error(&problem.fact))
    });
}

/// Returns whether the schema rejects the syntax of a string.
fn is_schema_syntax_error(fact: &Fact) -> bool {
    let Fact::Shape(violation) = fact else { return false };
    matches!(violation.kind, ViolationKind::InvalidDuration | ViolationKind::InvalidPort)
}

/// Returns whether a step after the schema rejects the syntax of a string.
fn is_value_syntax_error(fact: &Fact) -> bool {
    matches!(fact, Fact::Value { .. } | Fact::ImageInvalid { .. })
}
