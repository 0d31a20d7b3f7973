//! Loads and caches the baseline: the state that a deploy preview compares a stack with.
//!
//! The first of these that is available is used:
//!
//! 1. The running swarm, if the `live` setting is on and the swarm responds.
//! 2. The saved swarm in the inventory. It is part of the snapshot, so it is not cached here.
//! 3. The stack at the last commit.
//!
//! Only background threads load a baseline, because git and the swarm can be slow. The main loop
//! only checks whether the cached one is still current.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use swarm_plan_core::cluster::{Cluster, inventory};
use swarm_plan_core::source::SourceId;

use crate::analysis::Depth;
use crate::deploy::earlier::EarlierProject;
use crate::deploy::footprint::Loaded;
use crate::deploy::old_state::OldState;
use crate::deploy::{StackDeploy, Workspace};
use crate::lsp::check::Snapshot;
use crate::lsp::project::Key;
use crate::remote::engine::{self, Surroundings, Target};
use crate::repository::disk::{Disk, Head};
use crate::repository::project::root_of;
use crate::rules::framework::found::digest;

/// The state of a stack before the deploy.
#[derive(Debug)]
pub(super) enum Baseline {
    /// The nodes and the services of the running swarm.
    Swarm(Box<Cluster>, OldState),
    /// The stack at the last commit.
    Commit(OldState),
}

/// The parts of the server's state that a background thread needs to load a baseline.
#[derive(Clone)]
pub(super) struct BaselineContext {
    pub workspace: Workspace,
    /// The settings file to use instead of the nearest `swarm-plan.toml`.
    pub settings: Option<PathBuf>,
    /// Whether the user has enabled comparison with the running swarm.
    pub is_live: bool,
}

/// The minimum time between two queries of the running swarm.
const SWARM_QUERY_INTERVAL: Duration = Duration::from_secs(10);

/// The last commit and a hash of the inventory. A commit baseline is reloaded if either changes.
type Version = (Head, Option<u64>);

/// A commit baseline and the version at which it was loaded. A failed load is cached as `None`, so
/// that it is not repeated until the version changes.
type CachedCommit = (Version, Option<Arc<Baseline>>);

/// The result of the last query of the running swarm.
#[derive(Debug)]
struct CachedSwarm {
    queried_at: Instant,
    /// The swarm's state as JSON, used to detect changes. Empty if the query failed.
    json: String,
    /// `None` if the query failed. The `Arc` is replaced only if `json` changes, so comparing
    /// pointers is enough to detect a change.
    baseline: Option<Arc<Baseline>>,
}

/// The baselines loaded so far, shared by the main loop and the background threads.
///
/// No lock is held while git runs or the swarm is queried, so neither can block the main loop.
#[derive(Debug, Default)]
pub(super) struct BaselineCache {
    commits: Mutex<BTreeMap<Key, CachedCommit>>,
    /// The running swarm, which is the same for all stacks. `None` before the first query.
    swarm: Mutex<Option<CachedSwarm>>,
    /// The error of a failed swarm query that has not been reported to the client yet.
    failure: Mutex<Option<String>>,
}

impl BaselineCache {
    /// Returns whether a preview that was compared with `baseline` is still current.
    ///
    /// The sources are tried in the same order as in [`Self::get_or_load`]. For a commit, this
    /// checks the version in the cache and ignores `baseline`. The result is therefore valid only
    /// if no preview is being computed, because a computation may have updated the cache already.
    pub(super) fn is_current(
        &self,
        snapshot: &Snapshot,
        is_live: bool,
        baseline: Option<&Arc<Baseline>>,
    ) -> bool {
        if is_live {
            let Some(cached) = &*lock(&self.swarm) else { return false };
            if let Some(swarm) = &cached.baseline {
                return baseline.is_some_and(|it| Arc::ptr_eq(it, swarm));
            }
        }
        let key = &snapshot.job.key;
        let loaded_at = lock(&self.commits).get(key).map(|(version, _)| version.clone());
        has_saved_swarm(snapshot) || loaded_at.is_some_and(|it| it == current_version(snapshot))
    }

    /// Returns the baseline of a stack, and loads it first if necessary.
    ///
    /// Returns `None` if the saved swarm in the inventory applies, or if no baseline is available.
    /// The running swarm is queried only on first use; [`Self::refresh_swarm`] updates it.
    pub(super) fn get_or_load(
        &self,
        snapshot: &Snapshot,
        context: &BaselineContext,
    ) -> Option<Arc<Baseline>> {
        if context.is_live {
            let was_queried = lock(&self.swarm).is_some();
            if !was_queried {
                self.query_swarm();
            }
            let swarm = lock(&self.swarm).as_ref().and_then(|it| it.baseline.clone());
            if swarm.is_some() {
                return swarm;
            }
        }
        if has_saved_swarm(snapshot) {
            return None;
        }
        // The version is read before the commit is loaded. If the user commits in between, the
        // entry has the older version and is loaded again on its next use.
        let (key, version) = (&snapshot.job.key, current_version(snapshot));
        let cached = lock(&self.commits).get(key).filter(|(at, _)| *at == version).cloned();
        if let Some((_, baseline)) = cached {
            return baseline;
        }
        let baseline = read_last_commit(snapshot, context);
        let baseline = baseline.map(|it| Arc::new(Baseline::Commit(it)));
        lock(&self.commits).insert(key.clone(), (version, baseline.clone()));
        baseline
    }

    /// Returns the stack at the last commit without running Git. The outer `None` means that it is not loaded yet.
    #[expect(clippy::option_option, reason = "a failed load is cached too")]
    pub(super) fn loaded_commit(&self, snapshot: &Snapshot) -> Option<Option<Arc<Baseline>>> {
        if has_saved_swarm(snapshot) || snapshot.files.is_empty() {
            return Some(None);
        }
        let cached = lock(&self.commits).get(&snapshot.job.key).cloned();
        cached.filter(|it| it.0 == current_version(snapshot)).map(|it| it.1)
    }

    /// Queries the swarm again if the last query is at least [`SWARM_QUERY_INTERVAL`] old. Returns
    /// whether the swarm has changed.
    pub(super) fn refresh_swarm(&self, is_live: bool) -> bool {
        let is_expired = |it: &CachedSwarm| it.queried_at.elapsed() >= SWARM_QUERY_INTERVAL;
        is_live && lock(&self.swarm).as_ref().is_some_and(is_expired) && self.query_swarm()
    }

    /// Queries the swarm and caches the result. Returns whether it differs from the previous one.
    ///
    /// All failures have the same empty JSON, so only the first of a series is reported.
    fn query_swarm(&self) -> bool {
        let (json, result) = match read_swarm() {
            Ok((json, baseline)) => (json, Ok(Arc::new(baseline))),
            Err(failure) => (String::new(), Err(failure)),
        };
        let mut swarm = lock(&self.swarm);
        if let Some(unchanged) = swarm.as_mut().filter(|it| it.json == json) {
            unchanged.queried_at = Instant::now();
            return false;
        }
        let (baseline, failure) = result.map_or_else(|it| (None, Some(it)), |it| (Some(it), None));
        *lock(&self.failure) = failure;
        *swarm = Some(CachedSwarm { queried_at: Instant::now(), json, baseline });
        true
    }

    /// Returns the error of a failed swarm query and clears it, so that it is reported only once.
    pub(super) fn take_failure(&self) -> Option<String> {
        lock(&self.failure).take()
    }
}

/// Locks a mutex and ignores poisoning. Every update of the cache is a single assignment or
/// insertion, so a panic cannot leave a value half changed.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Returns whether the inventory is a saved swarm, which has services as well as nodes.
fn has_saved_swarm(snapshot: &Snapshot) -> bool {
    snapshot.cluster.as_ref().is_some_and(|it| it.running.is_some())
}

fn current_version(snapshot: &Snapshot) -> Version {
    let inventory = snapshot.job.key.nodes.as_deref().and_then(|it| snapshot.source(it));
    let inventory = inventory.map(|id| digest(&snapshot.sources.get(id).text));
    (Head::of(&root_of(&snapshot.working_dir, &Disk)), inventory)
}

/// Reads the swarm that the Docker client would connect to. Also returns its JSON, to detect
/// changes.
fn read_swarm() -> Result<(String, Baseline), String> {
    let message = |error: engine::Error| error.to_string();
    let target = Target::find(None, None, &Surroundings::of_the_process()).map_err(message)?;
    let snapshot = engine::read(&target).map_err(message)?.snapshot.without_secrets();
    let json = serde_json::to_string(&snapshot).map_err(|it| it.to_string())?;
    let cluster = inventory::read(SourceId::default(), &json).0;
    let Some(running) = cluster.running.as_deref().cloned() else {
        return Err(format!("{target} does not show its services"));
    };
    Ok((json, Baseline::Swarm(Box::new(cluster), OldState::swarm(running))))
}

/// Reads the stack at the last commit. A stack that the commit does not contain counts as not
/// deployed. Returns `None` if there is no commit or it cannot be read.
fn read_last_commit(snapshot: &Snapshot, context: &BaselineContext) -> Option<OldState> {
    let root = root_of(&snapshot.working_dir, &Disk);
    let mut earlier = EarlierProject::open(&root, "HEAD", context.settings.clone()).ok()?;
    let today = StackDeploy { name: Some(snapshot.name.clone()), ..snapshot.deploy.clone() };
    let Some(old) = earlier.versions_of(&mut [today], true).ok()?.pop().flatten() else {
        return Some(OldState::absent("HEAD"));
    };
    let loaded = Loaded::read(old, &context.workspace.with_files(earlier.texts())).ok()?;
    Some(OldState::revision(loaded, "HEAD", Depth::Secrets))
}
