//! References of images that Docker cannot read.

use swarm_plan_core::stack::problem::StackProblem;
use swarm_plan_core::value::image::Reason;

use crate::behavior::message_format::backticked;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;
use crate::rules::refusals::{FindingWording, words};

/// Describes why the reference of an image is invalid.
pub(super) fn reference(
    problem: &StackProblem,
    reason: &Reason,
    context: &RuleContext,
) -> FindingWording {
    let span = problem.span;
    let image = match &problem.service {
        Some(service) => format!("the image of {}", backticked(service)),
        None => "the image".to_owned(),
    };

    match reason {
        // Docker takes a dash in the message of a required variable for the start of a default, and so reads
        // `web:${TAG:?use build-<number>}` as `web:<number>`.
        _ if context.stack().is_some_and(|it| it.is_garbled_image(problem)) => words(
            format!("{image} is not a valid reference"),
            "write the error message of its variable without `-`",
        ),
        Reason::Uppercase { .. } => {
            let site = context.editable_entry_at(span);
            let patch = site.and_then(|it| it.replace(&lower(it.node().as_text()?)?));
            words(
                format!("{image} has upper-case letters in its name"),
                "write the name in lower case; only the tag can have upper-case letters",
            )
            .fix(Patch::safe(patch, "write the name in lower case"))
        }
        Reason::TooLong => {
            words(format!("{image} has a name with more than 255 characters"), "use a shorter name")
        }
        Reason::Digest(_) => words(
            format!("{image} does not have a valid digest"),
            "write `@sha256:` and 64 digits from `0-9` and `a-f`",
        ),
        Reason::Format if context.text(span).contains("::") => {
            words(format!("{image} has 2 colons before the tag"), "remove one colon")
        }
        Reason::Format => words(
            format!("{image} is not a valid reference"),
            "write `[REGISTRY/]NAME[:TAG][@DIGEST]`",
        ),
    }
}

/// Returns the reference with its name in lowercase, or `None` if it contains a variable or a
/// word such as `APP_IMAGE`, which a script may search for and replace.
fn lower(image: &str) -> Option<String> {
    let name = image.split('@').next()?;
    let after_host = name.rfind('/').map_or(0, |it| it + 1);
    let tag = name.get(after_host..)?.find(':').map_or(name.len(), |it| after_host + it);
    let (name, rest) = image.split_at_checked(tag)?;

    let is_placeholder =
        |part: &str| part.contains(char::is_uppercase) && !part.contains(char::is_lowercase);
    (!image.contains('$') && !name.split(['/', ':']).any(is_placeholder))
        .then(|| format!("{}{rest}", name.to_ascii_lowercase()))
}
