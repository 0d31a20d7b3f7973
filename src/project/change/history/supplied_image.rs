//! Decides whether a running image can only have come from a variable that a job supplied.

use std::collections::BTreeSet;

use swarm_plan_core::image::build::tag_of;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::text;
use swarm_plan_lint::analysis::history::ImageSource;
use swarm_plan_lint::behavior::manual_change::is_same_image;
use swarm_plan_lint::behavior::running_commit::HistoryGap;

use crate::change::history::versions::{CommittedVersion, StackVersions};
use crate::deploy::StackDeploy;

/// Decides whether the `running` image of the service with this `key` can have come from a commit, or only from one of
/// the `variables`, which a job would have supplied.
///
/// For example, with `image: app:${TAG:-1}`, a running `app:1` can have come from the commit. A running `app:7` came
/// from `TAG` if no commit has that image.
pub(super) fn source_of(
    deploy: &StackDeploy,
    key: &str,
    running: &str,
    variables: &BTreeSet<String>,
) -> ImageSource {
    let Some(versions) = StackVersions::of(deploy) else { return ImageSource::Unknown };
    let gives_image = |stack: &Stack| {
        let image = text(stack.service(key).and_then(|it| it.image.as_ref()));
        let unknown = &stack.unknown_values.names;
        // An image that depends on one of the `variables` proves nothing. Other unknown ones can have had any value.
        let needs_variable = unknown.names_in(image).any(|it| variables.contains(it));
        !needs_variable && (is_same_image(image, running) || unknown.may_equal(image, running))
    };
    // Leave the `variables` unset, so that their defaults apply. `without` returns `None` if that changes nothing.
    let has_image = |version: &CommittedVersion| match without(variables, version) {
        Some(stack) => gives_image(&stack),
        None => gives_image(&version.loaded.stack),
    };
    if versions.all().any(|it| has_image(&it)) {
        return ImageSource::Commit;
    }

    match versions.why_incomplete() {
        None => ImageSource::Variable,
        // The search stopped at its limit. Assume that an older commit only gives the image if its files contain the
        // tag.
        Some(HistoryGap::SearchCut(_)) if versions.never_had(tag_of(running)) => {
            ImageSource::Variable
        }
        Some(_) => ImageSource::Unknown,
    }
}

/// Loads a `version` again if it takes one of the `variables` for set at deploy time, so that it gets its default.
fn without(variables: &BTreeSet<String>, version: &CommittedVersion) -> Option<Stack> {
    let mut given = version.loaded.inputs.environment.given().clone();
    if given.names.is_disjoint(variables) {
        return None;
    }
    given.names.retain(|it| !variables.contains(it));

    let mut inputs = version.loaded.inputs.clone();
    inputs.environment = inputs.environment.with(given);
    Some(inputs.load())
}
