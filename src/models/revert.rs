//! Decides whether a deploy undoes the last one, so that the deploy job does not hold up a repair.

use std::collections::BTreeSet;
use std::time::Duration;

use swarm_plan_core::cluster::UpdateState;
use swarm_plan_core::cluster::running::{DeployedState, RunningService, VersionState};
use swarm_plan_core::plan::diff::{Diff, changed_paths};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::models::manual_change::IMAGE_PATH;

/// How long an update can be undone. Later, files with the earlier values are more likely stale than a repair.
const RECENT: Duration = Duration::from_secs(24 * 60 * 60);

/// The settings of a service that a deploy returns to their values before its last update. They are named by their
/// paths in the API, such as `Labels[team]`.
pub(crate) struct Revert {
    /// How long ago the last update was.
    pub age: Duration,
    /// The settings that the last update changed.
    updated: BTreeSet<String>,
    /// The settings in which the deploy still differs from the previous spec, such as an image with a new tag.
    differing: BTreeSet<String>,
    /// Whether the deploy keeps none of the settings that the last update changed, except perhaps its image.
    pub is_whole: bool,
    /// Whether the last update changed the label with the image, which only `docker stack deploy` writes.
    pub follows_release: bool,
}

impl Revert {
    /// Returns `None` unless the deploy in `diff` undoes a setting of the service with this `key`.
    pub(crate) fn of(key: &str, diff: &Diff, stack: &Stack) -> Option<Self> {
        let new = diff.specs.services.get(key)?;
        let service = diff.running.services.get(&new.name)?;
        let (previous, age) = before_recent_update(service, stack)?;

        let updated = changed_paths(previous, &service.spec);
        let edited = changed_paths(&service.spec, new);
        let is_whole = updated.iter().all(|it| it == IMAGE_PATH || edited.contains(it));
        let differing = changed_paths(previous, new);
        let follows_release =
            previous.labels.get(IMAGE_LABEL) != service.spec.labels.get(IMAGE_LABEL);
        (!updated.is_subset(&differing)).then_some(Self {
            age,
            updated,
            differing,
            is_whole,
            follows_release,
        })
    }

    /// Returns the keys of the services in which the deploy undoes a setting, each with what it undoes.
    pub(crate) fn all<'a>(diff: &'a Diff, stack: &Stack) -> Vec<(&'a str, Self)> {
        let keys = diff.specs.services.keys();
        keys.filter_map(|key| Some((key.as_str(), Self::of(key, diff, stack)?))).collect()
    }

    /// Whether the last update changed some of the `chosen` settings, and all of them get their previous values back.
    pub(crate) fn restores(&self, chosen: impl Fn(&str) -> bool) -> bool {
        self.updated.iter().any(|it| chosen(it)) && !self.differing.iter().any(|it| chosen(it))
    }
}

/// Returns the swarm as it was before the last deploy of the stack, if the deploy in `diff` undoes any of that.
pub(crate) fn swarm_before_last_deploy(diff: &Diff, stack: &Stack) -> Option<DeployedState> {
    Revert::all(diff, stack).first()?;

    let mut swarm = diff.running.clone();
    for (name, service) in diff.running.services_of(diff.name) {
        if let Some((previous, _)) = before_recent_update(service, stack) {
            swarm.services.get_mut(name)?.spec = previous.clone();
        }
    }
    Some(swarm)
}

/// Returns the spec that a service had before its last update, if it was in use. After a rollback, the previous spec is
/// the version that was given up.
pub(crate) fn previous_in_use(service: &RunningService) -> Option<&ServiceSpec> {
    service.previous.as_ref().filter(|it| {
        !service.update_state().is_some_and(UpdateState::is_rollback)
            && service.versions().state(&it.task_template) != VersionState::Failed
    })
}

/// Returns the spec to which a deploy can take a service back, and how long ago it was replaced.
fn before_recent_update<'a>(
    service: &'a RunningService,
    stack: &Stack,
) -> Option<(&'a ServiceSpec, Duration)> {
    let age = stack.context.inventory.reported.time_since_update(&service.spec.name)?;
    // If the last update was itself a return to an earlier version, the previous spec is the bad one.
    let is_repair = service.versions().is_undo();
    Some((previous_in_use(service).filter(|_| age <= RECENT && !is_repair)?, age))
}
