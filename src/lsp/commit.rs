//! Compares stacks with the last commit, which is read once for all stacks of a repository.

use std::collections::BTreeMap;
use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock};

use swarm_plan_core::source::Files;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::stack::neighborhood::Neighborhood;
use swarm_plan_lint::analysis::PreparationDepth;
use swarm_plan_lint::behavior::traefik::route_change::OtherStacks;
use swarm_plan_lint::rules::framework::finding::{Finding, FindingOrigin};
use swarm_plan_project::change::consequences;
use swarm_plan_project::change::earlier::EarlierProject;
use swarm_plan_project::change::old_state::{OldFiles, OldState};
use swarm_plan_project::change::withdrawn_assumptions::rejections_without_assumptions;
use swarm_plan_project::deploy::footprint::LoadedStack;
use swarm_plan_project::deploy::{InputError, SharedFileSource, StackDeploy};
use swarm_plan_project::repository::discovery::{Project, is_repository, root_of};
use swarm_plan_project::repository::disk::{AccessRecord, Disk, FileAccess, Head, RecordingFiles};

use crate::lsp::check::CheckSnapshot;
use crate::lsp::lock;
use crate::lsp::project::{CheckJobKey, ProjectCache};

/// How a stack relates to the last commit.
#[derive(Debug)]
pub(super) enum SinceLastCommit {
    /// There is no commit, it cannot be read, or a saved swarm is the better evidence.
    Unknown,
    /// It is deployed in the same way, and reads the same.
    Same,
    /// Holds the state that the commit deploys, and the findings about the change.
    Different(Arc<OldState>, Vec<Finding>),
}

/// The stacks of a commit, paired with today's.
struct Commit {
    earlier: EarlierProject,
    /// The neighbors of each of its stacks.
    neighbors: Vec<Neighborhood>,
    /// The index of the earlier version of each stack.
    pairs: BTreeMap<CheckJobKey, Option<usize>>,
}

/// A commit that is read on first use, with what it takes from the disk. Holds `None` if that fails.
type LazyCommit = Arc<OnceLock<Option<(Mutex<Commit>, AccessRecord)>>>;

/// The last commit of each repository, by its root.
#[derive(Default)]
pub(super) struct LastCommits(Mutex<BTreeMap<PathBuf, (Head, LazyCommit)>>);

impl fmt::Debug for LastCommits {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Commits")
    }
}

impl LastCommits {
    /// Whether a stack can be compared without searching a commit for stacks, which is slow.
    pub(super) fn is_ready_for(&self, snapshot: &CheckSnapshot) -> bool {
        repository(snapshot).is_none_or(|it| self.last(&it).get().is_some())
    }

    /// Forgets the commits whose stacks were found with ignored files that have changed since.
    pub(super) fn forget_outdated(&self) {
        lock(&self.0).retain(|_, (_, commit)| {
            commit.get().and_then(Option::as_ref).is_none_or(|(_, record)| record.holds_in(&Disk))
        });
    }

    /// Forgets the commit of a repository, unless its stacks were found with `today`'s settings.
    fn forget_if_corrected(&self, root: &Path, today: &Project) {
        let last = self.last(root);
        let Some(Some((commit, _))) = last.get() else { return };
        if !lock(commit).earlier.project().declarations.precede(&today.declarations) {
            lock(&self.0).remove(root);
        }
    }

    fn last(&self, root: &Path) -> LazyCommit {
        let mut all = lock(&self.0);
        let head = Head::of(root);
        let (known_head, commit) = all.entry(root.to_owned()).or_default();
        if *known_head != head {
            *known_head = head;
            *commit = Arc::default();
        }
        Arc::clone(commit)
    }
}

/// What the last commit deploys for the stacks that differ from it.
#[derive(Debug, Default)]
pub(super) struct OldStates(Mutex<BTreeMap<CheckJobKey, KeptState>>);

#[derive(Clone, Debug)]
struct KeptState {
    head: Head,
    deploy: StackDeploy,
    state: Arc<OldState>,
}

impl OldStates {
    /// Returns the state of a stack, if it was kept for the same commit and inputs.
    fn get(&self, key: &CheckJobKey, head: &Head, deploy: &StackDeploy) -> Option<Arc<OldState>> {
        let all = lock(&self.0);
        let kept = all.get(key)?;
        (kept.head == *head && kept.deploy.has_same_inputs(deploy)).then(|| Arc::clone(&kept.state))
    }

    fn keep(&self, key: CheckJobKey, state: KeptState) {
        lock(&self.0).insert(key, state);
    }

    /// Returns those that outlast an edit of `path`. A state includes today's nodes and neighbors, so only that of
    /// the edited stack does.
    pub(super) fn of_stacks_with(&self, path: &Path) -> Self {
        let mut all = lock(&self.0).clone();
        all.retain(|key, _| key.files.iter().any(|it| it == path));
        Self(Mutex::new(all))
    }
}

impl Commit {
    fn other_stacks(&self, snapshot: &CheckSnapshot) -> Option<OtherStacks> {
        let earlier = self.neighbors.get((*self.pairs.get(&snapshot.job.key)?)?)?.clone();
        let pruned = snapshot.related.deploys.values().filter(|it| it.removes_left_services());
        Some(OtherStacks { earlier, pruned: pruned.map(StackDeploy::stack_name).collect() })
    }

    /// Returns the files of the commit, and how the commit deploys the stack of `snapshot`. The latter is `None` for a
    /// new stack.
    fn version(
        &mut self,
        snapshot: &CheckSnapshot,
    ) -> Result<(SharedFileSource, Option<StackDeploy>), InputError> {
        let key = &snapshot.job.key;
        let today = &snapshot.related;
        // `pairs` caches which stack of the commit each current stack matches. Renew it if stacks were added or
        // removed.
        if !self.pairs.contains_key(key) || self.pairs.len() != today.deploys.len() {
            let deploys: Vec<_> = today.keys.iter().map(|it| today.deploys[it].clone()).collect();
            self.pairs =
                today.keys.iter().cloned().zip(self.earlier.pair_again(&deploys)).collect();
        }

        let mut new = snapshot.deploy.clone().with_name(snapshot.name.clone());
        // Without a match, compare with the old version of the same files, even if nothing deployed them then.
        let has_explicit_files = true;
        let index = self.pairs.get(key).copied().flatten();
        let old = self.earlier.version(index, &mut new, has_explicit_files)?;
        Ok((self.earlier.texts(), old))
    }
}

/// Returns the root of the repository whose last commit a stack is compared with.
fn repository(snapshot: &CheckSnapshot) -> Option<PathBuf> {
    let has_saved_swarm = snapshot.cluster.as_ref().is_some_and(|it| it.running.is_some());
    if has_saved_swarm || snapshot.files.is_empty() {
        return None;
    }
    let folders = [&snapshot.deploy.source.root, &snapshot.working_dir].into_iter();
    folders.map(|it| root_of(it, &Disk)).find(|it| it.is_absolute() && is_repository(it, &Disk))
}

/// Compares a stack with its version in the last Git commit, so that the editor can warn about the effects of the
/// user's edits, such as a removed route. The result is `Unknown` if that version cannot be read.
///
/// The commit is read once for all stacks of the repository. The old state of each stack is cached too, so that an
/// edit only repeats the comparison.
pub(super) fn compare(
    snapshot: &CheckSnapshot,
    projects: &ProjectCache,
    variables: &Environment,
) -> SinceLastCommit {
    let Some(root) = repository(snapshot) else { return SinceLastCommit::Unknown };
    // The current settings help to find the stacks of the commit, so a cached commit is dropped if they have changed.
    let today = projects.project_at(&root, &snapshot.tree);
    projects.commits.forget_if_corrected(&root, &today);

    let head = Head::of(&root);
    let commit = projects.commits.last(&root);
    let commit = commit.get_or_init(|| read_commit(&root, &today, snapshot, projects, variables));
    let Some((commit, _)) = commit else { return SinceLastCommit::Unknown };

    // `files` are those of the commit, and `old` is the deploy of this stack in it.
    let Ok((files, old)) = lock(commit).version(snapshot) else {
        return SinceLastCommit::Unknown;
    };
    // The commit lacks this stack, so all of its services are new.
    let Some(deploy) = old else {
        return different(snapshot, Arc::new(OldFiles::absent("HEAD").into()));
    };
    if deploy.has_same_inputs(&snapshot.deploy) && reads_the_same(snapshot, &*files) {
        return SinceLastCommit::Same;
    }

    let key = &snapshot.job.key;
    if let Some(state) = projects.old_states.get(key, &head, &deploy) {
        return different(snapshot, state);
    }

    let workspace = projects.workspace(&snapshot.tree, variables).with_files(files);
    let Ok(loaded) = LoadedStack::read(deploy.clone(), &workspace) else {
        return SinceLastCommit::Unknown;
    };
    let mut state = OldFiles::revision(loaded, "HEAD", PreparationDepth::Secrets);
    state.others = lock(commit).other_stacks(snapshot);

    let state = Arc::new(OldState::from(state));
    projects.old_states.keep(key.clone(), KeptState { head, deploy, state: Arc::clone(&state) });
    different(snapshot, state)
}

/// Finds the stacks of the last commit, and records what they take from the disk.
fn read_commit(
    root: &Path,
    today: &Project,
    snapshot: &CheckSnapshot,
    projects: &ProjectCache,
    variables: &Environment,
) -> Option<(Mutex<Commit>, AccessRecord)> {
    let mut earlier =
        EarlierProject::open(root, "HEAD", projects.settings.clone(), Some(today)).ok()?;
    let neighbors =
        earlier.neighbors(&projects.workspace(&snapshot.tree, variables)).unwrap_or_default();
    let record = unversioned(&*earlier.texts(), snapshot, projects);
    Some((Mutex::new(Commit { earlier, neighbors, pairs: BTreeMap::new() }), record))
}

/// Records the files outside Git on which the stacks of a commit can depend, so that the cached commit can be dropped
/// when one of them changes or appears.
///
/// These are the ignored files whose content is read from the disk, such as `.env`, and the files that were looked for
/// but don't exist.
fn unversioned(
    commit: &dyn Files,
    snapshot: &CheckSnapshot,
    projects: &ProjectCache,
) -> AccessRecord {
    let env_files = snapshot.related.deploys.values().flat_map(StackDeploy::all_env_files);
    let mut accessed: Vec<_> = env_files.map(|it| (FileAccess::Content, it.clone())).collect();
    // Add the accesses to the disk that `projects` has on record, such as reading a file or listing a directory.
    projects.for_each_question(|access, path| accessed.push((access, path.to_owned())));

    let disk = RecordingFiles::new(&Disk);
    for (access, path) in accessed.iter().filter(|(_, path)| !commit.is_tracked(path)) {
        if (access == &FileAccess::Content && commit.is_ignored(path)) || !path.exists() {
            // The read only serves to record the file's state, and a failure is recorded too.
            let _ = disk.read(path);
        }
    }
    disk.take_record()
}

fn reads_the_same(snapshot: &CheckSnapshot, commit: &dyn Files) -> bool {
    // A check can be content with the size of a config, but a deploy sends its content.
    snapshot.report.files.iter().all(|it| commit.read(it).ok() == snapshot.tree.read(it).ok())
        && snapshot
            .record
            .holds_where(commit, |it, _| matches!(it, FileAccess::Content | FileAccess::Names))
}

/// Returns the result for a stack that differs from `old`, its state in the last commit. It has the findings about the
/// change, such as a removed route, that the ordinary check of the `snapshot` does not show.
fn different(snapshot: &CheckSnapshot, old: Arc<OldState>) -> SinceLastCommit {
    // The deploy runs elsewhere, so it may set variables that the editor lacks.
    let inputs = snapshot.with_unknown_variables();
    let places_tasks = false;
    let mut found = consequences(&inputs, None, &old, places_tasks).findings;
    let checked = &snapshot.report.findings;

    found.retain(|new| {
        new.origin == FindingOrigin::Change
            && !is_removed_route_explained(new, checked)
            && !checked.iter().any(|it| it.is_at_place_of(new))
    });

    // The ordinary check can excuse an error with a guess, such as that another file declares a missing network. Add
    // the errors for which the old version disproves that guess.
    if let Some(before) = old.stack().and_then(|it| it.written_inputs()) {
        found.extend(rejections_without_assumptions(before, snapshot, &snapshot.analysis.stack));
    }
    SinceLastCommit::Different(old, found)
}

/// Whether `new` reports a removed route, and one of the `checked` findings is already an error about the fault that
/// takes that route down.
fn is_removed_route_explained(new: &Finding, checked: &[Finding]) -> bool {
    let is_cause = |known: &Finding| {
        known.stage.is_certain
            && known.route_faults().any(|fault| new.route_faults().any(|it| it == fault))
    };
    new.rule == swarm_plan_lint::rules::id::ROUTE_REMOVED && checked.iter().any(is_cause)
}
