//! Lists the recently committed versions of a stack, including those on merged branches.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use swarm_plan_core::source::Files;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_lint::behavior::running_commit::CommitLabel;

use crate::change::history::commits::{OpenCommit, OpenCommits, deploy_files, input_files};
use crate::change::read::{self, OrLog};
use crate::deploy::footprint::LoadedStack;
use crate::deploy::{DeployInputs, SharedFileSource, StackDeploy, Workspace, full_path};
use crate::repository::discovery;
use crate::repository::disk::Disk;
use crate::repository::disk::history::{CommitRange, commits_changing};
use crate::repository::disk::revision::Revision;

/// The maximum number of commits to open for one stack.
pub(super) const MAX_REVISIONS: usize = 30;

/// The number of commits to list at first. The swarm usually runs one of them, and listing more can make Git read the
/// whole history.
const FIRST_REVISIONS: usize = 2;

/// A repository whose commits all share the Git processes of `head`.
pub(super) struct SearchedRepository {
    head: Revision,
    commits: OpenCommits,
    /// The next commit to open is usually its neighbor, and differs far less from it than from `head`.
    last_opened: Mutex<Option<Arc<OpenCommit>>>,
}

impl SearchedRepository {
    /// Opens the repository of a deploy, once per process. Returns `None` if it has no commits.
    fn of(deploy: &StackDeploy) -> Option<Arc<Self>> {
        type RootAndSettings = (PathBuf, Option<PathBuf>);
        static OPEN: Mutex<BTreeMap<RootAndSettings, Option<Arc<SearchedRepository>>>> =
            Mutex::new(BTreeMap::new());

        let directory =
            deploy.directory().or_log("the history is not searched for the running version")?;
        let key = (discovery::root_of(&directory, &Disk), named_settings(deploy, &directory));

        let mut open = OPEN.lock().unwrap_or_else(PoisonError::into_inner);
        let repository = open.entry(key).or_insert_with_key(|(root, settings)| {
            let head = Revision::open(root, "HEAD")
                .or_log("the history is not searched for the running version")??;
            let commits = OpenCommits::new(root, settings.clone());
            Some(Arc::new(Self { head, commits, last_opened: Mutex::default() }))
        });
        repository.clone()
    }

    /// The absolute path of the repository.
    pub(super) fn root(&self) -> &Path {
        &self.commits.root
    }

    /// Whether the file at an absolute path differs from its version in `HEAD`.
    pub(super) fn is_edited(&self, path: &Path) -> bool {
        self.head.differs(path)
    }

    /// Whether Git has failed to give a file or a commit.
    pub(super) fn has_met_failure(&self) -> bool {
        self.head.has_met_failure()
    }

    /// Opens the commit `id`, if it exists.
    pub(super) fn open(&self, id: &str) -> Option<Arc<OpenCommit>> {
        let mut last = self.last_opened.lock().unwrap_or_else(PoisonError::into_inner);
        let neighbor = last.as_ref().map_or(&self.head, |it| &it.tree);
        let open = || Some(self.head.other_commit(id)?.with_listing_from(neighbor));
        let commit = self.commits.get(id, open)?;
        *last = Some(Arc::clone(&commit));
        Some(commit)
    }

    /// Reads a stack as a `commit` deploys it, with its own scripts, variables and settings. `similar` is another
    /// version of the stack, which is probably deployed in the same way.
    pub(super) fn read(&self, commit: &OpenCommit, similar: &DeployInputs) -> Option<LoadedStack> {
        // Discovery is slow, so it only runs if the commit can have deployed the stack in another way.
        let differs = |it: &PathBuf| read::differs(&*commit.tree, similar.tree(), it);
        let deploy = if deploy_files(&similar.deploy).iter().any(differs) {
            self.commits.discover(commit, similar)
        } else {
            similar.deploy.clone()
        };
        read_committed_values(&deploy, commit.tree.clone())
    }
}

/// Returns the settings file of a deploy if discovery would not find it, as with `--settings ci/production.toml`.
fn named_settings(deploy: &StackDeploy, directory: &Path) -> Option<PathBuf> {
    let file = deploy.options.settings.as_ref()?;
    let is_found = file.path.ends_with("swarm-plan.toml") && directory.starts_with(&file.folder);
    (!is_found).then(|| file.path.clone())
}

/// Whether Git has to be asked for more commits.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Listing {
    /// Only the first commits have been listed, or an older version has revealed another input.
    Incomplete,
    /// All remaining commits that touch the known inputs are pending.
    Complete,
    /// Git cannot list them.
    Failed,
}

/// Why a walk through the ancestors has ended.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum WalkEnd {
    /// It has read all commits of the clone that touch the stack.
    FirstCommit,
    /// It has opened [`MAX_REVISIONS`] commits.
    Limit,
    /// No commit has the stack.
    NoVersion,
    GitFailed,
}

/// The versions of a stack in the commits that touch its inputs, newest first.
pub(super) struct RecentVersions {
    repository: Arc<SearchedRepository>,
    /// The version that was read last. The next one is probably deployed in the same way.
    last_read: DeployInputs,
    /// The commit of that version, until it has been checked for renamed files.
    last_read_commit: Option<Arc<OpenCommit>>,
    /// The absolute paths of the inputs of all versions so far.
    files: BTreeSet<PathBuf>,
    pending: VecDeque<CommitLabel>,
    listing: Listing,
    seen: BTreeSet<String>,
    has_version: bool,
}

impl RecentVersions {
    /// Sets up a walk through the recent versions of a stack, newest first, to search for the one that a running
    /// service was deployed from. Returns `None` if its files cannot be read, or have no history in Git.
    pub(super) fn of(deploy: &StackDeploy) -> Option<Self> {
        // Standard input and `<(envsubst < stack.yml)` can be read only once.
        let is_from_pipe = !deploy.is_repeatable();
        // A file that was exported from the swarm has no history.
        let is_from_running_swarm = deploy.source.exported.is_some();
        if is_from_pipe || is_from_running_swarm {
            return None;
        }

        let repository = SearchedRepository::of(deploy)?;
        // Every commit would seem to have today's content of an ignored file, or of one outside the repository.
        let is_outside_git =
            |it: &PathBuf| !it.starts_with(&repository.commits.root) || Disk.is_ignored(it);
        if deploy.source.files.iter().any(|it| is_outside_git(&full_path(it))) {
            return None;
        }

        let mut today = LoadedStack::read(deploy.without_nodes(), &Workspace::disk())
            .or_log("the history is not searched for the running version")?;
        // If `${MODE:-slow}` is overridden today, earlier deploys probably did not use the default either.
        distrust_defaults(&mut today);
        Some(Self {
            repository,
            files: input_files(&today),
            last_read: today.inputs,
            last_read_commit: None,
            pending: VecDeque::new(),
            listing: Listing::Incomplete,
            seen: BTreeSet::new(),
            has_version: false,
        })
    }

    /// The repository of the stack.
    pub(super) fn repository(&self) -> &Arc<SearchedRepository> {
        &self.repository
    }

    /// The version that was read last. Before the walk starts, it is today's.
    pub(super) fn last_read(&self) -> &DeployInputs {
        &self.last_read
    }

    /// Returns the absolute paths of the inputs so far that are in the repository.
    pub(super) fn tracked_inputs(&self) -> Vec<PathBuf> {
        self.files.iter().filter(|it| it.starts_with(self.repository.root())).cloned().collect()
    }

    /// Returns why the walk has ended, once all versions have been read.
    pub(super) fn end(&self) -> WalkEnd {
        if self.listing == Listing::Failed {
            WalkEnd::GitFailed
        } else if !self.has_version {
            WalkEnd::NoVersion
        } else if self.seen.len() >= MAX_REVISIONS {
            WalkEnd::Limit
        } else {
            WalkEnd::FirstCommit
        }
    }

    fn next_commit(&mut self) -> Option<CommitLabel> {
        while self.pending.is_empty() {
            if self.listing == Listing::Complete {
                self.follow_renames();
            }
            if self.listing != Listing::Incomplete {
                return None;
            }
            self.list_commits();
        }
        self.pending.pop_front()
    }

    fn list_commits(&mut self) {
        let limit = if self.seen.is_empty() { FIRST_REVISIONS } else { MAX_REVISIONS };
        let (root, inputs) = (self.repository.root(), self.tracked_inputs());
        let Some(commits) = commits_changing(root, CommitRange::Ancestors, &inputs, limit) else {
            self.listing = Listing::Failed;
            return;
        };

        if commits.len() < limit || limit == MAX_REVISIONS {
            self.listing = Listing::Complete;
        }
        self.pending = commits.into_iter().filter(|it| !self.seen.contains(&it.id)).collect();
    }

    fn add_input(&mut self, file: PathBuf) {
        if self.files.insert(file) {
            self.listing = Listing::Incomplete;
        }
    }

    /// Continues with the earlier names of the stack files, if the oldest commit so far has renamed them.
    fn follow_renames(&mut self) {
        let Some(commit) = self.last_read_commit.take() else { return };
        let renamed = commit.tree.renamed_files();
        let mut files = self.last_read.deploy.source.files.clone();
        for path in &mut files {
            if let Some(earlier) = renamed.get(&full_path(path)) {
                path.clone_from(earlier);
                self.add_input(earlier.clone());
            }
        }
        self.last_read.deploy = self.last_read.deploy.clone().with_files(files);
    }

    /// Reads the stack as the commit `id` deploys it, as the next step of a walk back through the history.
    fn read(&mut self, id: &str) -> Option<LoadedStack> {
        let commit = self.repository.open(id)?;
        // The newer commit that was read last may have renamed a stack file.
        if commit.missing_stack_files(&self.last_read.deploy) > 0 {
            self.follow_renames();
        }
        let version = self.repository.read(&commit, &self.last_read)?;

        // The walk only visits commits that touch a known input, and this version can read a file that newer ones
        // don't.
        for file in input_files(&version) {
            self.add_input(file);
        }
        self.last_read = version.inputs.clone();
        self.last_read_commit = Some(commit);
        self.has_version = true;
        Some(version)
    }
}

impl Iterator for RecentVersions {
    type Item = (CommitLabel, LoadedStack);

    fn next(&mut self) -> Option<Self::Item> {
        while self.seen.len() < MAX_REVISIONS {
            let commit = self.next_commit()?;
            self.seen.insert(commit.id.clone());
            if let Some(version) = self.read(&commit.id) {
                return Some((commit, version));
            }
        }
        None
    }
}

/// Makes variables unknown in commits that do not set them, if today's deploy does or might.
fn distrust_defaults(today: &mut LoadedStack) {
    let deploy = &mut today.inputs.deploy;
    let has_unread_env_file = deploy.source.method.absent_env_files().next().is_some();

    let variables = today.stack.variables.iter().filter(|it| it.is_set || has_unread_env_file);
    let mut given = deploy.source.deploy_time_variables.clone();
    given.names.extend(variables.map(|it| it.name.clone()));
    *deploy = deploy.clone().with_given(given);
}

/// Loads a deploy without today's shell and the env files that Git does not store, which say nothing about the values
/// of an earlier deploy.
fn read_committed_values(deploy: &StackDeploy, tree: SharedFileSource) -> Option<LoadedStack> {
    let old = deploy.without_nodes().with_unknown_variables().with_committed_values(&*tree);

    let workspace = Workspace { variables: Environment::default(), ..Workspace::of(tree) };
    LoadedStack::read(old, &workspace)
        .or_log("a commit is skipped in the search for the running version")
}
