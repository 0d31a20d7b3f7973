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

/// Returns whether a commit of a `deploy` gives the service with this `key` the `running` image even if none of the
/// `variables` comes from outside Git.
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
        let needs_variable = unknown.names_in(image).any(|it| variables.contains(it));
        !needs_variable && (is_same_image(image, running) || unknown.may_equal(image, running))
    };
    let has_image = |version: &CommittedVersion| match without(variables, version) {
        Some(stack) => gives_image(&stack),
        None => gives_image(&version.loaded.stack),
    };
    if versions.all().any(|it| has_image(&it)) {
        return ImageSource::Commit;
    }

    match versions.why_incomplete() {
        None => ImageSource::Variable,
        // A default, a literal or an env file in an older commit would have the tag.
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
