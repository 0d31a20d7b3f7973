//! Decides whether a fault in a text with an unknown part lies outside that part.

use crate::source::Span;
use crate::stack::check::ViolationKind;
use crate::stack::fault::Misread;
use crate::stack::keys::Type;
use crate::stack::{Stack, StackProblem, StackProblemDetails, placeholder};
use crate::value::{image, port};

impl Stack {
    /// Whether a problem in a string with a variable is known to remain whatever value the deploy gives that variable.
    pub(super) fn holds_for_any_value(&self, problem: &StackProblem) -> bool {
        match &problem.fact {
            // A variable is taken to be a word, so it doesn't close the quote in `command: echo "${NAME}`. And a global
            // service can't have `replicas: ${COUNT}`, whatever the number is.
            StackProblemDetails::Value { reason: Misread::Command(_), .. }
            | StackProblemDetails::ReplicasWithoutReplicated { .. } => true,
            // No value repairs a port such as `${PORT}:http`, whose known container port is invalid.
            StackProblemDetails::Shape(violation)
                if matches!(violation.kind, ViolationKind::InvalidPort) =>
            {
                self.has_invalid_target(problem.span)
            }
            // Docker converts a variable under `replicas`, but `init: ${INIT}` stays a string, which is refused.
            // That doesn't apply if a tool such as `envsubst` replaces the variable before Docker parses the file.
            StackProblemDetails::Shape(violation) => {
                matches!(violation.kind, ViolationKind::WrongType { found: Type::Text, .. })
                    && self.is_interpolated_by_docker(problem.span)
            }
            // Of the other problems, only an image that Docker misreads is known to remain.
            _ => self.is_garbled_image(problem),
        }
    }

    /// Whether `problem` is an image that is invalid for any values of its variables, because Docker misreads the error
    /// message of a required variable.
    ///
    /// Docker takes a dash in that message for the start of a default. It therefore reads
    /// `web:${TAG:?use build-<number>}` as `web:<number>`.
    #[doc(hidden)]
    pub fn is_garbled_image(&self, problem: &StackProblem) -> bool {
        if !matches!(problem.fact, StackProblemDetails::ImageInvalid { .. }) {
            return false;
        }

        let uses = self.variables.iter().filter(|it| it.place.span == problem.span);
        // Docker takes all that precedes the dash for the name of the variable, so that name includes the `?`.
        let (garbled, others): (Vec<_>, Vec<_>) = uses.partition(|it| it.name.contains('?'));
        if garbled.is_empty() {
            return false;
        }

        // Without other variables, the invalid text is exactly what Docker gets. With them, the known parts alone must
        // make it invalid.
        let is_constant = others.is_empty() && !self.is_unknown(problem.span);
        let mut images = self.services.iter().filter_map(|it| it.image.as_ref());
        is_constant || images.any(|it| it.span() == problem.span && is_never_an_image(&it.value))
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

/// Whether the known parts of a `reference` have a character that no image can have, or an invalid tag.
fn is_never_an_image(reference: &str) -> bool {
    let text = placeholder::replace(reference, "x");
    let is_allowed = |it: char| it.is_ascii_alphanumeric() || "._-/:@+[]".contains(it);
    let tag =
        text.rsplit_once(':').map(|(_, it)| it).filter(|it| !it.is_empty() && !it.contains('/'));
    !text.chars().all(is_allowed) || tag.is_some_and(|it| image::read(&format!("x:{it}")).is_err())
}
