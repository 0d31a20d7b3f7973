//! Decides whether a fault in a text with an unknown part lies outside that part.

use crate::source::Span;
use crate::stack::check::ViolationKind;
use crate::stack::fault::Misread;
use crate::stack::keys::Type;
use crate::stack::{Problem, Stack, StackProblemDetails};
use crate::value::port;

impl Stack {
    /// Whether Docker finds a problem whatever the unknown parts of its text are.
    pub(super) fn holds_for_any_value(&self, problem: &Problem) -> bool {
        match &problem.fact {
            // An unknown part is taken to be a word, which closes no quote.
            StackProblemDetails::Value { reason: Misread::Command(_), .. }
            | StackProblemDetails::ReplicasWithoutReplicated { .. } => true,
            StackProblemDetails::Shape(violation)
                if matches!(violation.kind, ViolationKind::InvalidPort) =>
            {
                self.has_invalid_target(problem.span)
            }
            // Docker converts a variable under `replicas`, but one under `init` or `pids` stays a string.
            StackProblemDetails::Shape(violation) => {
                matches!(violation.kind, ViolationKind::WrongType { found: Type::Text, .. })
                    && self.is_interpolated_by_docker(problem.span)
            }
            _ => false,
        }
    }

    /// Whether the string at `span` has a variable that is still there when Docker parses the file.
    fn is_interpolated_by_docker(&self, span: Span) -> bool {
        !self.unknown.is_substituted
            && !self.unknown.is_template
            && self.variables.iter().any(|it| it.place.span == span)
    }

    /// Whether the end of a short port, which is the port of the container, is known and invalid.
    fn has_invalid_target(&self, span: Span) -> bool {
        let values = &self.unknown_values;
        let Some((_, target)) = values.texts.get(&span).and_then(|it| it.rsplit_once(':')) else {
            return false;
        };
        !values.names.occur_in(target) && port::read_as(target, self.release).is_err()
    }
}
