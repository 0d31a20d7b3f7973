//! Decides whether a running image can only have come from a variable that a job supplied.

use std::collections::BTreeSet;

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::text;

use crate::change::history::Origin;
use crate::change::history::versions::{CommittedVersion, StackVersions};
use crate::deploy::StackDeploy;
use crate::models::manual_change::is_same_image;

/// Whether the whole history of a `deploy` shows that no commit gives the service with this `key` the `running` image,
/// unless one of the `variables` comes from outside Git.
pub(super) fn is_in_no_commit(
    deploy: &StackDeploy,
    key: &str,
    running: &str,
    variables: &BTreeSet<String>,
) -> bool {
    let Some(versions) = StackVersions::of(deploy) else { return false };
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
    if versions.ancestors().chain(versions.all_later()).any(|it| has_image(&it)) {
        return false;
    }

    match versions.origin_of_unmatched() {
        Origin::ByHand => true,
        // Only the recent commits were read. A default, a literal or an env file in an older one would have the tag.
        Origin::NotIn(_) => versions.never_had(running.rsplit(':').next().unwrap_or(running)),
        Origin::Unknown | Origin::Revision { .. } => false,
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
