//! What a lens compares with: the swarm that runs, a saved one, or the last commit. Only the worker reads
//! it. It is kept, and read again when it has changed.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use crate::cluster::{Cluster, inventory};
use crate::deploy::Workspace;
use crate::deploy::compare::OldState;
use crate::deploy::earlier::EarlierProject;
use crate::disk::{Disk, Head};
use crate::engine::{self, Surroundings, Target};
use crate::found::digest;
use crate::lsp::check::Snapshot;
use crate::lsp::project::Key;
use crate::project::root_of;
use crate::source::SourceId;

/// The old side of a stack.
#[derive(Debug)]
pub(super) enum Before {
    /// The running swarm: its nodes, and what runs on them.
    Swarm(Box<Cluster>, OldState),
    /// The last commit.
    Commit(OldState),
}

/// What the worker needs to read an old side.
#[derive(Clone)]
pub(super) struct Around {
    pub workspace: Workspace,
    /// The settings file that replaces the nearest one.
    pub settings: Option<PathBuf>,
    /// Whether the user wants the running swarm asked.
    pub is_live: bool,
}

/// How long what a swarm said is taken for what runs.
const FRESH: Duration = Duration::from_secs(10);

/// The last commit and a hash of the inventory. An old side is read again if either changes.
type Version = (Head, Option<u64>);

/// The old side of a stack, and the version that it was read at.
type Committed = (Version, Option<Arc<Before>>);

/// What a swarm said.
#[derive(Debug)]
struct Asked {
    at: Instant,
    text: String,
    /// None where it did not answer.
    before: Option<Arc<Before>>,
}

/// The known old sides. No lock is held while git or a swarm is asked.
#[derive(Debug, Default)]
pub(super) struct Befores {
    commits: Mutex<BTreeMap<Key, Committed>>,
    swarm: Mutex<Option<Asked>>,
    /// Why the swarm did not answer, until somebody is told.
    failure: Mutex<Option<String>>,
}

impl Befores {
    /// Whether what a stack was compared with is its old side still.
    pub(super) fn is_current(
        &self,
        snapshot: &Snapshot,
        is_live: bool,
        before: Option<&Arc<Before>>,
    ) -> bool {
        if is_live {
            let Some(it) = &*locked(&self.swarm) else { return false };
            if let Some(swarm) = &it.before {
                return before.is_some_and(|it| Arc::ptr_eq(it, swarm));
            }
        }
        let key = &snapshot.job.key;
        let read = locked(&self.commits).get(key).map(|it| it.0.clone());
        has_running(snapshot) || read.is_some_and(|it| it == version(snapshot))
    }

    /// The old side of a stack; none where there is none, or where the inventory has it.
    pub(super) fn of(&self, snapshot: &Snapshot, around: &Around) -> Option<Arc<Before>> {
        if around.is_live {
            let is_known = locked(&self.swarm).is_some();
            if !is_known {
                self.ask();
            }
            let swarm = locked(&self.swarm).as_ref().and_then(|it| it.before.clone());
            if swarm.is_some() {
                return swarm;
            }
        }
        if has_running(snapshot) {
            return None;
        }
        let (key, version) = (&snapshot.job.key, version(snapshot));
        let known = locked(&self.commits).get(key).filter(|it| it.0 == version).cloned();
        if let Some((_, before)) = known {
            return before;
        }
        let before = committed(snapshot, around);
        let before = before.map(|it| Arc::new(Before::Commit(it)));
        locked(&self.commits).insert(key.clone(), (version, before.clone()));
        before
    }

    /// Asks the swarm again if that was long ago; says whether it is another one now.
    pub(super) fn renew(&self, is_live: bool) -> bool {
        let is_old = |it: &Asked| it.at.elapsed() >= FRESH;
        is_live && locked(&self.swarm).as_ref().is_some_and(is_old) && self.ask()
    }

    fn ask(&self) -> bool {
        let (text, before) = match read_swarm() {
            Ok((text, before)) => (text, Ok(Arc::new(before))),
            Err(failure) => (String::new(), Err(failure)),
        };
        let mut known = locked(&self.swarm);
        if let Some(it) = known.as_mut().filter(|it| it.text == text) {
            it.at = Instant::now();
            return false;
        }
        let (before, failure) = before.map_or_else(|it| (None, Some(it)), |it| (Some(it), None));
        *locked(&self.failure) = failure;
        *known = Some(Asked { at: Instant::now(), text, before });
        true
    }

    /// Why the swarm did not answer. Gives each failure once.
    pub(super) fn failure(&self) -> Option<String> {
        locked(&self.failure).take()
    }
}

/// What a failed thread held is as good as before.
fn locked<T>(it: &Mutex<T>) -> MutexGuard<'_, T> {
    it.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Whether the inventory is a saved swarm.
fn has_running(snapshot: &Snapshot) -> bool {
    snapshot.cluster.as_ref().is_some_and(|it| it.running.is_some())
}

fn version(snapshot: &Snapshot) -> Version {
    let inventory = snapshot.job.key.nodes.as_deref().and_then(|it| snapshot.source(it));
    let inventory = inventory.map(|id| digest(&snapshot.sources.get(id).text));
    (Head::of(&root_of(&snapshot.working_dir, &Disk)), inventory)
}

/// Reads the swarm that the Docker client would talk to. Returns its JSON too, to detect changes.
fn read_swarm() -> Result<(String, Before), String> {
    let message = |error: engine::Error| error.to_string();
    let target = Target::find(None, None, &Surroundings::of_the_process()).map_err(message)?;
    let snapshot = engine::read(&target).map_err(message)?.snapshot.without_secrets();
    let text = serde_json::to_string(&snapshot).map_err(|it| it.to_string())?;
    let cluster = inventory::read(SourceId::default(), &text).0;
    let Some(running) = cluster.running.as_deref().cloned() else {
        return Err(format!("{target} does not show its services"));
    };
    Ok((text, Before::Swarm(Box::new(cluster), OldState::swarm(running))))
}

/// The stack as the last commit has it; `None` without a commit.
fn committed(snapshot: &Snapshot, around: &Around) -> Option<OldState> {
    let root = root_of(&snapshot.working_dir, &Disk);
    let mut earlier = EarlierProject::open(&root, "HEAD", around.settings.clone()).ok()?;
    let Some(deploy) = earlier.version_of(&snapshot.deploy, &snapshot.name, true).ok()? else {
        return Some(OldState::absent("HEAD"));
    };
    let inputs = deploy.read_from(&around.workspace.with_files(earlier.texts())).ok()?;
    Some(OldState::revision(inputs, "HEAD"))
}
