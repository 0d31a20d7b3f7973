//! Decides whether a deploy undoes the last one, so that the deploy job does not hold up a repair.
//!
//! The job of an older commit brings back the same settings as a revert. It is *stale*, and is judged like any other
//! deploy.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use swarm_plan_core::cluster::running::{DeployedState, RunningService, VersionState};
use swarm_plan_core::plan::diff::{Diff, changed_paths};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::manual_change::IMAGE_PATH;
use crate::behavior::running_commit::{
    CommitLabel, EarlierVersion, HistoryGap, RunningCommit, ServiceHistories, ServiceHistory,
};

/// How long an update can be undone. Later, the team has probably come to rely on it.
pub const RECENT: Duration = Duration::from_hours(24);

/// The settings of a service that a deploy returns to their values before its last update, or before a recent commit.
/// They are named by their paths in the API, such as `Labels[team]`.
#[derive(Clone, Debug)]
pub struct Revert {
    /// How long ago the last update was.
    pub age: Duration,
    /// The settings that the last update changed.
    updated: BTreeSet<String>,
    /// The settings in which the deploy still differs from the previous spec, such as an image with a new tag.
    differing: BTreeSet<String>,
    /// The settings of the earlier commits that the deploy undoes only in part, as a badly resolved conflict can.
    half_undone: BTreeSet<String>,
    /// Whether the deploy keeps none of the settings that the last update changed, except perhaps its image.
    pub is_whole: bool,
    /// Whether the last update changed the label with the image, which only `docker stack deploy` writes.
    follows_release: bool,
    /// The spec before a recent commit, if the deploy goes back to that instead of the previous spec.
    pub committed_spec: Option<ServiceSpec>,
}

impl Revert {
    /// Describes how the `new` spec undoes the last update of a running `service`, by comparing both with the previous
    /// spec that Swarm keeps. Returns `None` if [`before_last_update`] finds no such spec, or if no setting gets its
    /// previous value back.
    pub(crate) fn of_last_update(
        service: &RunningService,
        new: &ServiceSpec,
        stack: &Stack,
    ) -> Option<Self> {
        let (previous, age) = before_last_update(service, stack)?;
        let updated = changed_paths(previous, &service.spec);
        let revert = Self {
            age,
            is_whole: replaces_all(&updated, service, new),
            updated,
            differing: changed_paths(previous, new),
            half_undone: BTreeSet::new(),
            // Only `docker stack deploy` writes this label, so a change to it shows that the update was a deploy.
            follows_release: previous.labels.get(IMAGE_LABEL)
                != service.spec.labels.get(IMAGE_LABEL),
            committed_spec: None,
        };
        (!revert.restored().is_empty()).then_some(revert)
    }

    /// Describes how the `new` spec of a running `service` goes back to its `earlier` version, from before some recent
    /// commits. Returns `None` if no setting gets its earlier value back, or if the last update is not recent or was a
    /// rollback.
    fn of_commit(
        earlier: &EarlierVersion,
        service: &RunningService,
        new: &ServiceSpec,
        stack: &Stack,
    ) -> Option<Self> {
        let mut differing = changed_paths(&earlier.spec, new);
        // The earlier spec has `${NAME}` for each value that Git doesn't store, which never equals the real value.
        // `HEAD` has the same placeholders, so if it stands for the files, a setting must differ there too.
        if let Some(in_head) = &earlier.differing_in_head {
            differing.retain(|it| in_head.contains(it));
        }
        // Find the commits that are *half undone*: at least one of their settings doesn't get its earlier value back,
        // as after a badly resolved conflict. The image is exempt, because a revert can be built with a new tag.
        let is_kept = |path: &String| {
            path != IMAGE_PATH && earlier.updated.contains(path) && differing.contains(path)
        };
        let half_undone = earlier.updated_by_commit.iter().filter(|it| it.iter().any(is_kept));
        let revert = Self {
            half_undone: half_undone.flatten().cloned().collect(),
            age: recent_update(service, stack)?,
            is_whole: replaces_all(&earlier.updated, service, new),
            updated: earlier.updated.clone(),
            differing,
            // A commit reaches the swarm through a deploy, not through `docker service update`.
            follows_release: true,
            committed_spec: Some(earlier.spec.clone()),
        };
        (!revert.restored().is_empty()).then_some(revert)
    }

    /// Returns the settings that get their previous values back.
    pub fn restored(&self) -> BTreeSet<String> {
        &self.updated - &self.differing
    }

    /// Counts those settings, without the image.
    fn restored_setting_count(&self) -> usize {
        self.restored().iter().filter(|it| *it != IMAGE_PATH).count()
    }

    /// Whether the last update changed some of the `chosen` settings, and all of them get their previous values back.
    pub fn restores(&self, chosen: impl Fn(&str) -> bool) -> bool {
        self.updated.iter().any(|it| chosen(it)) && !self.differing.iter().any(|it| chosen(it))
    }

    /// Whether one of the `chosen` settings comes from a commit of which the deploy keeps a part.
    pub(crate) fn is_partial_for(&self, chosen: impl Fn(&str) -> bool) -> bool {
        self.half_undone.iter().any(|it| chosen(it))
    }
}

/// Whether a `new` spec keeps none of the `updated` settings of a `service`, except perhaps its image.
fn replaces_all(updated: &BTreeSet<String>, service: &RunningService, new: &ServiceSpec) -> bool {
    let edited = changed_paths(&service.spec, new);
    updated.iter().all(|it| it == IMAGE_PATH || edited.contains(it))
}

/// Why nobody can be assumed to want the earlier settings of a service back.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoRevert {
    /// It runs this descendant of `HEAD`, so the job is stale.
    NewerCommit(CommitLabel),
    /// It was updated after `HEAD` was committed, and matches no commit of the clone. The job is stale too.
    NewerUpdate,
    /// It runs this commit, which `HEAD` has never had.
    OtherBranch(CommitLabel),
    /// Git fails, or the job has no repository, so it might be stale.
    NoHistory,
}

impl NoRevert {
    fn of(history: &ServiceHistory) -> Option<Self> {
        match &history.commit {
            RunningCommit::Descendant(commit) => Some(Self::NewerCommit(commit.clone())),
            RunningCommit::OtherBranch(commit) => Some(Self::OtherBranch(commit.clone())),
            _ if history.is_newer_by_date => Some(Self::NewerUpdate),
            RunningCommit::Unknown(HistoryGap::GitFails(_) | HistoryGap::JobWithoutRepository) => {
                Some(Self::NoHistory)
            }
            RunningCommit::Ancestor(_) | RunningCommit::NoCommit | RunningCommit::Unknown(_) => {
                None
            }
        }
    }

    /// Whether the service is newer than the files.
    pub fn is_stale(&self) -> bool {
        matches!(self, Self::NewerCommit(_) | Self::NewerUpdate)
    }
}

/// What a deploy does to the recent updates of the services of a running stack.
#[derive(Clone, Debug, Default)]
pub struct Reverts {
    /// The services that get earlier settings back, by their keys. That is no revert for those that are `barred`.
    undone: BTreeMap<String, Revert>,
    /// The services in which nothing is a revert, by their keys.
    barred: BTreeMap<String, NoRevert>,
}

impl Reverts {
    /// Finds the services that the deploy in `diff` returns to earlier settings, among the `edited` ones, which are
    /// given by their keys.
    ///
    /// Also finds the *barred* services, for which that is no deliberate revert, as when an outdated CI job deploys
    /// over a newer commit.
    pub fn new<'k>(
        edited: impl Iterator<Item = &'k str>,
        histories: &ServiceHistories,
        diff: &Diff,
        stack: &Stack,
    ) -> Self {
        let undone = edited.filter_map(|key| {
            let new = diff.specs.services.get(key)?;
            let service = diff.running.service(&new.name)?;
            let earlier = histories.get(&new.name).into_iter().flat_map(|it| &it.earlier_versions);
            let of_commits =
                earlier.rev().filter_map(|it| Revert::of_commit(it, service, new, stack));
            // Choose the version of which the most settings besides the image come back. Among equals, the last one
            // wins, which is the newest.
            let all = of_commits.chain(Revert::of_last_update(service, new, stack));
            Some((key.to_owned(), all.max_by_key(Revert::restored_setting_count)?))
        });

        // A broken service is never barred, because running the last good job again is how some teams roll back.
        let is_broken = |service: &RunningService| service.is_down() || has_failed_update(service);
        let working =
            histories.iter().filter(|(name, _)| !diff.running.service(name).is_some_and(is_broken));
        let barred = working.filter_map(|(name, history)| {
            Some((Namespace(diff.name).strip(name).to_owned(), NoRevert::of(history)?))
        });
        Self { undone: undone.collect(), barred: barred.collect() }
    }

    /// Returns what the deploy undoes in the service with this `key`, if that counts as a revert.
    pub fn of(&self, key: &str) -> Option<&Revert> {
        self.undone.get(key).filter(|it| it.age <= RECENT && self.may_revert(key))
    }

    /// Returns the keys of the services that the deploy reverts, each with what it undoes.
    pub fn all(&self) -> impl Iterator<Item = (&str, &Revert)> {
        self.undone.keys().filter_map(|key| Some((key.as_str(), self.of(key)?)))
    }

    /// Like [`Self::all`], for the updates that certainly came from `docker stack deploy`, even if this deploy is stale.
    pub(crate) fn recent_releases(&self) -> impl Iterator<Item = (&str, &Revert)> {
        let undone = self.undone.iter().map(|(key, revert)| (key.as_str(), revert));
        undone.filter(|(_, it)| it.follows_release && it.age <= RECENT)
    }

    /// Whether a return to earlier settings of the service with this `key` is what someone has decided.
    pub(crate) fn may_revert(&self, key: &str) -> bool {
        !self.barred.contains_key(key)
    }

    /// Whether the service with this `key` is newer than the files.
    pub fn is_stale(&self, key: &str) -> bool {
        self.barred.get(key).is_some_and(NoRevert::is_stale)
    }

    /// Returns the keys of the services in which nothing is a revert, each with the reason.
    pub fn barred(&self) -> impl Iterator<Item = (&str, &NoRevert)> {
        self.barred.iter().map(|(key, reason)| (key.as_str(), reason))
    }

    /// Approximates the swarm before the last deploy of the stack, by giving its recently updated services their
    /// earlier specs. Returns `None` unless the deploy in `diff` reverts at least one service.
    pub fn swarm_before_last_deploy(&self, diff: &Diff, stack: &Stack) -> Option<DeployedState> {
        self.all().next()?;

        let mut swarm = diff.running.clone();
        for (name, service) in diff.running.services_of(diff.name) {
            let key = Namespace(diff.name).strip(name);
            // Swarm keeps the previous spec. Use it only if the update is recent, and returning to it would be
            // deliberate, unlike the deploy of an outdated CI job.
            let previous = before_last_update(service, stack)
                .filter(|(_, age)| *age <= RECENT && self.may_revert(key));
            // A revert of several commits can go further back than that spec.
            let committed = self.of(key).and_then(|it| it.committed_spec.as_ref());
            if let Some(earlier) = committed.or(previous.map(|(spec, _)| spec)) {
                swarm.services.get_mut(name)?.spec = earlier.clone();
            }
        }
        Some(swarm)
    }
}

/// Whether Swarm has paused the last update of a service, or the tasks of that update have failed.
pub(crate) fn has_failed_update(service: &RunningService) -> bool {
    service.update.is_paused() || service.versions().current() == VersionState::Failed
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
        !service.update.is_rollback()
            && service.versions().state(&it.task_template) != VersionState::Failed
    })
}

/// Returns how long ago a service was updated, if that was recently, and no rollback.
pub(crate) fn recent_update(service: &RunningService, stack: &Stack) -> Option<Duration> {
    let age = stack.context.inventory.reported.time_since_update(&service.spec.name)?;
    let is_rollback = service.update.is_rollback();
    (age <= RECENT && !is_rollback).then_some(age)
}

/// Returns the spec to which a deploy can take a service back, and how long ago it was replaced.
pub(crate) fn before_last_update<'a>(
    service: &'a RunningService,
    stack: &Stack,
) -> Option<(&'a ServiceSpec, Duration)> {
    let age = stack.context.inventory.reported.time_since_update(&service.spec.name)?;
    // If the last update was itself a return to an earlier version, the previous spec is the bad one.
    let previous = previous_in_use(service)
        .filter(|it| **it != service.spec && !service.versions().is_undo())?;
    Some((previous, age))
}
