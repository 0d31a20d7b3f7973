//! Parses each service's image reference, which Docker does before it contacts the swarm.

use crate::stack::Stack;
use crate::stack::fact::StackProblemDetails;
use crate::stack::placeholder;
use crate::stack::problem::{RefusingStep, StackProblem};
use crate::value::image::{self, Image, Reason};

/// Parses the `image` of each service, and stores the result as its `reference`. Reports a missing, empty or invalid
/// image, for which Docker refuses the stack.
pub(super) fn read(stack: &mut Stack) {
    // Take the services out, so that the rest of the stack can be borrowed while they are changed.
    let mut services = std::mem::take(&mut stack.services);
    for service in &mut services {
        let name = &service.name.value;
        let written = service.image.as_ref().filter(|it| !it.value.is_empty());
        let (kind, place) = match written {
            None => {
                let place = service.image.as_ref().map_or(service.name.place, |it| it.place);
                (StackProblemDetails::ImageMissing, place)
            }
            Some(text) => match parse(text, stack.is_unknown(text.span())) {
                Ok(reference) => {
                    service.value.reference = Some(Box::new(reference));
                    continue;
                }
                Err(reason) => (StackProblemDetails::ImageInvalid { reason }, text.place),
            },
        };

        let problem = StackProblem::new(kind, place).refused(stack.release, RefusingStep::Image);
        stack.problems.push(problem.of_service(name));
    }
    stack.services = services;
}

/// Parses a reference. If it has an unknown part, its tag keeps the `${NAME}`.
fn parse(text: &str, has_unknown: bool) -> Result<Image, Reason> {
    if !has_unknown {
        return image::read(text).map_err(|it| it.reason);
    }
    let mut reference = image::read(&placeholder::replace(text, "x")).map_err(|it| it.reason)?;
    if let (Some(tag), Some((_, written))) = (&mut reference.tag, text.rsplit_once(':')) {
        written.clone_into(&mut tag.text);
    }
    Ok(reference)
}
