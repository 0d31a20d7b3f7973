//! Opens earlier commits once for all stacks, and reads a stack's version from them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use swarm_plan_core::source::Files;

use crate::change::earlier::EarlierProject;
use crate::change::read::OrLog;
use crate::deploy::footprint::LoadedStack;
use crate::deploy::{DeployInputs, RunOptions, StackDeploy, full_path};
use crate::repository::disk::revision::Revision;

/// The commits of one repository that have been opened so far.
pub(super) struct OpenCommits {
    /// The absolute path of the repository.
    pub root: PathBuf,
    /// The file of `--settings`.
    settings: Option<PathBuf>,
    by_hash: Mutex<BTreeMap<String, Option<Arc<OpenCommit>>>>,
}

/// The files of a commit, and its stacks.
pub(super) struct OpenCommit {
    pub tree: Arc<Revision>,
    /// The result of discovery, which runs on first use.
    project: OnceLock<Option<Mutex<EarlierProject>>>,
}

impl OpenCommits {
    pub(super) fn new(root: &Path, settings: Option<PathBuf>) -> Self {
        Self { root: root.to_owned(), settings, by_hash: Mutex::default() }
    }

    /// Returns the commit with this hash. Calls `open` unless another search has already opened it.
    pub(super) fn get(
        &self,
        hash: &str,
        open: impl FnOnce() -> Option<Revision>,
    ) -> Option<Arc<OpenCommit>> {
        let mut opened = self.by_hash.lock().unwrap_or_else(PoisonError::into_inner);
        let commit = opened.entry(hash.to_owned()).or_insert_with(|| {
            log::debug!("opening commit {hash:.8}");
            let Some(tree) = open() else {
                log::debug!("cannot open commit {hash:.8}");
                return None;
            };
            Some(Arc::new(OpenCommit { tree: Arc::new(tree), project: OnceLock::new() }))
        });
        commit.clone()
    }

    /// Runs discovery to learn how a commit deploys the stack of a `later` version, and makes the result [`comparable`]
    /// with that version. Returns the later deploy if the commit has no such stack.
    ///
    /// This is slow, so use it only if one of the [`deploy_files`] differs, or a stack file is missing.
    pub(super) fn discover(&self, commit: &OpenCommit, later: &DeployInputs) -> StackDeploy {
        let Some(mut deploy) = self.find_same_stack(commit, &later.deploy) else {
            return later.deploy.clone();
        };

        // Discovery does not see our command line, such as `--prune` or `--env-file prod.env`.
        deploy.options.requested_flags = later.deploy.options.requested_flags;
        let is_in_commit = |path: &Path| commit.tree.size(path).is_ok();
        for path in later.deploy.source.env_files.iter().map(|it| full_path(it)) {
            if !deploy.source.env_files.contains(&path) && is_in_commit(&path) {
                deploy = deploy.with_env_files(&[path]);
            }
        }

        let with_later_settings = deploy.described_like(&later.deploy);
        comparable(with_later_settings, later)
    }

    /// Returns the deploy that a commit has for the stack of `later`. Discovery runs only once for each commit.
    fn find_same_stack(&self, commit: &OpenCommit, later: &StackDeploy) -> Option<StackDeploy> {
        let project = commit.project.get_or_init(|| {
            let tree = Arc::clone(&commit.tree);
            EarlierProject::of(&self.root, tree, self.settings.clone(), None)
                .or_log("an earlier commit is assumed to deploy its stacks as the next one does")
                .map(Mutex::new)
        });
        let mut project = project.as_ref()?.lock().unwrap_or_else(PoisonError::into_inner);

        // Unlike `pair`, `pair_again` also considers the stacks that a previous search has matched.
        let stack_index = project.pair_again(std::slice::from_ref(later))[0]?;
        project
            .deploy(stack_index)
            .or_log("an earlier commit is assumed to have the settings of the next one")
    }
}

impl OpenCommit {
    /// Counts the stack files of a deploy that this commit does not have.
    pub(super) fn missing_stack_files(&self, deploy: &StackDeploy) -> usize {
        deploy.source.files.iter().filter(|it| self.tree.size(&full_path(it)).is_err()).count()
    }
}

/// Makes a deploy the old side of a `later` one. It keeps its own rule levels, which decided whether it passed CI.
pub(super) fn comparable(deploy: StackDeploy, later: &DeployInputs) -> StackDeploy {
    let levels = deploy.options.levels.clone();
    let old = deploy.before(&later.deploy, &later.name);
    StackDeploy { options: RunOptions { levels, ..old.options }, ..old }
}

/// Returns the absolute paths of the files that say how a stack is deployed and checked: its scripts, the files that
/// they read or source, and our settings, policies, inventory and baseline. If a commit differs in one of them, the
/// slow search for stacks and deploy commands has to run on that commit.
pub(super) fn deploy_files(deploy: &StackDeploy) -> BTreeSet<PathBuf> {
    // A *run* is one way to start the deploy, such as `deploy.sh` or `Makefile release`.
    let of_runs = deploy
        .source
        .routes
        .iter()
        .flat_map(|it| deploy.source.overview.script_reads.of_run(&it.run));
    let of_scripts =
        of_runs.chain(deploy.script()).chain(deploy.source.method.values_file.as_deref());
    let env_and_settings_files =
        deploy.source.sourced_env_files.iter().cloned().chain(deploy.configuration_files());

    let mut files: BTreeSet<_> = of_scripts.map(|it| deploy.source.root.join(it)).collect();
    files.extend(env_and_settings_files.map(|it| full_path(&it)));
    // A script can read the stack files too, but an edit of those alone should not start that search.
    for stack_file in &deploy.source.files {
        files.remove(&full_path(stack_file));
    }
    files
}

/// Returns the absolute paths of all files that determine what a deploy sends to the swarm.
pub(super) fn input_files(loaded: &LoadedStack) -> BTreeSet<PathBuf> {
    let mut files = deploy_files(&loaded.inputs.deploy);
    files.extend(loaded.inputs.needed_files(&loaded.stack));
    files
}
