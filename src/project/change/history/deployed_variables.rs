//! Decides whether an image or a host has had its variable since before the last deploy, or gets it from the change.

use swarm_plan_core::cluster::name_variables::{self, NameVariable};

use crate::change::history::versions::StackVersions;
use crate::deploy::StackDeploy;

/// Whether `variable` was already part of an image or a host name, as `TAG` is in `app:${TAG}`, when the running
/// `services` that use it were last deployed.
///
/// This helps decide whether a report may show its value. A pull request must not get a private value printed by making
/// it a tag.
pub(super) fn has_deployed(
    deploy: &StackDeploy,
    variable: &NameVariable,
    services: &[String],
) -> bool {
    // If only new services use the variable, there is no deploy to go by.
    if services.is_empty() {
        return false;
    }
    let Some(versions) = StackVersions::of(deploy) else { return false };
    let updates = &deploy.swarm.inventory.reported.updated_at;
    // We don't know which commit was deployed. So every commit must have the variable, from the newest back to one that
    // precedes the last updates of all these services.
    let deployed_at = services.iter().filter_map(|it| updates.get(it)).min();

    let mut has_version = false;
    for (commit, version) in versions.ancestors() {
        if !name_variables::of_stack(&version.loaded.stack, &version.loaded.sources)
            .contains(variable)
        {
            return false;
        }
        if deployed_at.is_some_and(|it| commit.time <= *it) {
            return true;
        }
        has_version = true;
    }
    // A snapshot has no date for a service that was never updated. Only the whole history proves anything then.
    has_version && deployed_at.is_none() && !versions.head.is_shallow()
}
