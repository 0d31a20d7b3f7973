//! Decides whether a deploy undoes the last one, so that the deploy job does not hold up a repair.
//!
//! The job of an older commit brings back the same settings as a revert. It is *stale*, and is judged like any other
//! deploy.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use swarm_plan_core::cluster::UpdateState;
use swarm_plan_core::cluster::running::{DeployedState, RunningService, VersionState};
use swarm_plan_core::plan::diff::{Diff, changed_paths};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::value::namespace::Namespace;

use crate::models::manual_change::IMAGE_PATH;

/// How long an update can be undone. Later, the team has probably come to rely on it.
const RECENT: Duration = Duration::from_secs(24 * 60 * 60);

/// The settings of a service that a deploy returns to their values before its last update. They are named by their
/// paths in the API, such as `Labels[team]`.
#[derive(Clone, Debug)]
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
    follows_release: bool,
}

impl Revert {
    /// Returns `None` unless the deploy in `diff` undoes a setting of the service with this `key`.
    pub(crate) fn of(key: &str, diff: &Diff, stack: &Stack) -> Option<Self> {
        let new = diff.specs.services.get(key)?;
        let service = diff.running.services.get(&new.name)?;
        let (previous, age) = before_last_update(service, stack)?;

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

    /// Returns the settings that get their previous values back.
    pub(crate) fn restored(&self) -> BTreeSet<String> {
        &self.updated - &self.differing
    }

    /// Whether the last update changed some of the `chosen` settings, and all of them get their previous values back.
    pub(crate) fn restores(&self, chosen: impl Fn(&str) -> bool) -> bool {
        self.updated.iter().any(|it| chosen(it)) && !self.differing.iter().any(|it| chosen(it))
    }
}

/// What shows that a running service is newer than the files of a deploy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum NewerInSwarm {
    /// It matches the descendant of `HEAD` with this short hash.
    LaterCommit(String),
    /// It was updated after `HEAD` was committed, and matches no commit of the clone.
    LaterDate,
}

/// What a deploy does to the last update of the services of a running stack.
#[derive(Clone, Debug, Default)]
pub(crate) struct Reverts {
    /// The services that get earlier settings back, by their keys. The deploy can be stale for some of them.
    undone: BTreeMap<String, Revert>,
    /// The services for which the deploy is stale, by their keys.
    stale: BTreeMap<String, NewerInSwarm>,
}

impl Reverts {
    /// Combines the `undone` settings of services, by their keys, with the services that are `newer` than the files, by
    /// their names.
    pub(crate) fn new(
        undone: BTreeMap<String, Revert>,
        mut newer: BTreeMap<String, NewerInSwarm>,
        diff: &Diff,
    ) -> Self {
        // Running the last good job again is how some teams roll back.
        let is_broken = |service: &RunningService| service.is_down() || has_failed_update(service);
        newer.retain(|name, _| !diff.running.services.get(name).is_some_and(is_broken));

        let key_of = |name: &str| Namespace(diff.name).strip(name).to_owned();
        let stale = newer.into_iter().map(|(name, evidence)| (key_of(&name), evidence));
        Self { undone, stale: stale.collect() }
    }

    /// Returns what the deploy undoes in the service with this `key`, if that counts as a revert.
    pub(crate) fn of(&self, key: &str) -> Option<&Revert> {
        self.undone.get(key).filter(|it| it.age <= RECENT && !self.is_stale(key))
    }

    /// Returns the keys of the services that the deploy reverts, each with what it undoes.
    pub(crate) fn all(&self) -> impl Iterator<Item = (&str, &Revert)> {
        self.undone.keys().filter_map(|key| Some((key.as_str(), self.of(key)?)))
    }

    /// Like [`Self::all`], for the updates that certainly came from `docker stack deploy`, even if this deploy is stale.
    pub(crate) fn recent_releases(&self) -> impl Iterator<Item = (&str, &Revert)> {
        let undone = self.undone.iter().map(|(key, revert)| (key.as_str(), revert));
        undone.filter(|(_, it)| it.follows_release && it.age <= RECENT)
    }

    /// Whether the service with this `key` is newer than the files.
    pub(crate) fn is_stale(&self, key: &str) -> bool {
        self.stale.contains_key(key)
    }

    /// Returns the keys of the services that are newer than the files, each with what shows that.
    pub(crate) fn stale(&self) -> impl Iterator<Item = (&str, &NewerInSwarm)> {
        self.stale.iter().map(|(key, evidence)| (key.as_str(), evidence))
    }

    /// Returns the swarm as it was before the last deploy of the stack, if the deploy in `diff` reverts any of that.
    pub(crate) fn swarm_before_last_deploy(
        &self,
        diff: &Diff,
        stack: &Stack,
    ) -> Option<DeployedState> {
        self.all().next()?;

        let mut swarm = diff.running.clone();
        for (name, service) in diff.running.services_of(diff.name) {
            if let Some((previous, age)) = before_last_update(service, stack)
                && age <= RECENT
                && !self.is_stale(Namespace(diff.name).strip(name))
            {
                swarm.services.get_mut(name)?.spec = previous.clone();
            }
        }
        Some(swarm)
    }
}

/// Whether Swarm has paused the last update of a service, or the tasks of that update have failed.
pub(crate) fn has_failed_update(service: &RunningService) -> bool {
    service.update_state().is_some_and(UpdateState::is_paused)
        || service.versions().current() == VersionState::Failed
}

/// Whether a `new` spec keeps none of the settings that the last update of a service has changed.
pub(crate) fn replaces_last_update(service: &RunningService, new: &ServiceSpec) -> bool {
    previous_in_use(service).is_some_and(|previous| {
        changed_paths(previous, &service.spec).is_subset(&changed_paths(&service.spec, new))
    })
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
fn before_last_update<'a>(
    service: &'a RunningService,
    stack: &Stack,
) -> Option<(&'a ServiceSpec, Duration)> {
    let age = stack.context.inventory.reported.time_since_update(&service.spec.name)?;
    // If the last update was itself a return to an earlier version, the previous spec is the bad one.
    let previous = previous_in_use(service)
        .filter(|it| **it != service.spec && !service.versions().is_undo())?;
    Some((previous, age))
}
