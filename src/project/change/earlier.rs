//! The deploys of a repository as they were at a Git revision.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use rustc_hash::FxHashMap;
use swarm_plan_core::stack::neighborhood::Neighborhood;

use crate::change::read;
use crate::deploy::{InputError, SharedFileSource, StackDeploy, Workspace, neighbors};
use crate::repository::discovery::base::path;
use crate::repository::discovery::{
    DeployEvidence, Inventories, Project, SettingsCache, StackDefinition, Tree, deployed_by,
    name_of,
};
use crate::repository::discovery::{Origin, Reason};
use crate::repository::disk::remove_hidden;
use crate::repository::disk::revision::{Revision, TreeSource};
use crate::repository::disk::{Checkout, history};

/// A repository at a revision. Each of its stacks is matched with at most one of today's.
pub struct EarlierProject {
    revision: Arc<Revision>,
    project: Project,
    inventories: Inventories,
    /// The indices of the stacks that are not matched yet.
    unmatched: BTreeSet<usize>,
}

/// The properties that identify a stack across revisions.
struct Identity {
    name: String,
    is_guess: bool,
    /// Whether the name only comes from an example in a document.
    is_example: bool,
    /// The paths from the root of the repository.
    files: Vec<String>,
    label: String,
    env_files: Vec<String>,
    /// The scripts, CI jobs and Make targets that deploy it.
    runs: BTreeSet<String>,
}

/// A reason to take two stacks for versions of each other.
#[derive(Clone, Copy)]
enum Likeness {
    LabelAndFiles,
    /// Like [`Self::Inputs`], and the same script or job deploys them.
    InputsAndRun,
    /// They have the same name, files and env files.
    Inputs,
    NameAndFiles,
    /// Both deploys give the same name.
    KnownName,
    /// Like [`Self::Files`], and the same script or job deploys them.
    FilesAndRun,
    /// They have the same files, and one of the names is a guess.
    Files,
    /// They have the same name, of which one is a guess.
    Name,
}

impl Likeness {
    const STRONGEST_FIRST: [Self; 8] = [
        Self::LabelAndFiles,
        Self::InputsAndRun,
        Self::Inputs,
        Self::NameAndFiles,
        Self::KnownName,
        Self::FilesAndRun,
        Self::Files,
        Self::Name,
    ];

    /// The parts that must be equal.
    fn key(self, stack: &Identity) -> (&str, &[String]) {
        match self {
            Self::LabelAndFiles => (&stack.label, &stack.files),
            Self::InputsAndRun | Self::Inputs | Self::NameAndFiles => (&stack.name, &stack.files),
            Self::KnownName | Self::Name => (&stack.name, &[]),
            Self::FilesAndRun | Self::Files => ("", &stack.files),
        }
    }

    /// Whether two stacks with the same [`Self::key`] also meet the other conditions.
    fn applies(self, old: &Identity, new: &Identity) -> bool {
        match self {
            Self::LabelAndFiles | Self::NameAndFiles => true,
            Self::Inputs => old.env_files == new.env_files,
            Self::InputsAndRun => {
                Self::Inputs.applies(old, new) && !old.runs.is_disjoint(&new.runs)
            }
            Self::KnownName => !old.is_guess && !new.is_guess,
            Self::FilesAndRun => Self::Files.applies(old, new) && !old.runs.is_disjoint(&new.runs),
            Self::Files => old.is_guess || new.is_guess || old.is_example || new.is_example,
            Self::Name => old.is_guess || new.is_guess,
        }
    }
}

fn git_failed(error: &std::io::Error) -> InputError {
    InputError::Git(format!("cannot run git: {error}"))
}

/// Opens a tree of the repository at `root`, to compare it with the `later` one.
///
/// # Errors
///
/// If Git cannot run, or does not know the revision.
pub fn revision(
    later: &Checkout,
    root: &Path,
    source: &TreeSource,
) -> Result<Revision, InputError> {
    let opened = Revision::before(later, root, source.clone()).map_err(|it| git_failed(&it))?;
    let name = if let TreeSource::Commit(name) = source { name } else { "HEAD" };
    opened.ok_or_else(|| InputError::Git(history::why_unknown(root, name)))
}

impl EarlierProject {
    /// Finds the stacks of the repository at `root` in a revision. `settings` replaces the nearest
    /// settings file. The corrections in the settings of a `later` project apply to the revision too.
    ///
    /// # Errors
    ///
    /// If Git cannot run, does not know the revision, or the settings cannot be read.
    pub fn open(
        root: &Path,
        name: &str,
        settings: Option<PathBuf>,
        later: Option<&Project>,
    ) -> Result<Self, InputError> {
        let revision = revision(&Checkout::WorkTree, root, &TreeSource::Commit(name.to_owned()))?;
        Self::of(root, Arc::new(revision), settings, later)
    }

    /// Finds the stacks of the repository at `root` in a `revision` that is already open. `settings` replaces the
    /// nearest settings file.
    ///
    /// `later` is the project that the revision is compared with. What its settings declare about the stacks applies to
    /// the revision too, so that adding a `[[stacks]]` entry for an existing stack does not look like a change.
    pub(super) fn of(
        root: &Path,
        revision: Arc<Revision>,
        settings: Option<PathBuf>,
        later: Option<&Project>,
    ) -> Result<Self, InputError> {
        let mut files =
            revision.files_with_submodules().map_err(|it| InputError::Git(it.to_string()))?;
        // Apply today's `.ignore` files here too. Otherwise, a script that they hide would look deleted.
        remove_hidden(root, &mut files);
        let tree = Tree::new(root.to_owned(), files, &*revision);
        let project = Project::open_before(&tree, SettingsCache::new(settings), later)?;
        // If Git could not supply a file, the search may have missed a stack, which would then look new.
        if let Some(path) = revision.lost.get() {
            return Err(InputError::Git(revision.lacks(path).to_string()));
        }
        let unmatched = (0..project.stacks.len()).collect();
        Ok(Self { revision, project, inventories: Inventories::default(), unmatched })
    }

    /// The files of the revision.
    pub fn texts(&self) -> SharedFileSource {
        self.revision.clone()
    }

    /// The result of the search for stacks.
    pub fn project(&self) -> &Project {
        &self.project
    }

    /// The deploys of all stacks of the revision, with absolute paths. Fails if their settings cannot be read.
    pub(super) fn deploys(&mut self) -> Result<Vec<StackDeploy>, InputError> {
        (0..self.project.stacks.len()).map(|it| self.deploy(it)).collect()
    }

    /// The neighbors of each stack of the revision. Fails if their settings cannot be read.
    pub fn neighbors(&mut self, today: &Workspace) -> Result<Vec<Neighborhood>, InputError> {
        let workspace = Workspace { parse_cache: Arc::default(), ..today.with_files(self.texts()) };
        let mut deploys = self.deploys()?;
        neighbors::swarms(&mut deploys, &[], &workspace);
        Ok(deploys.into_iter().map(|it| it.swarm.neighbors).collect())
    }

    /// The index of the stack that had most of the files of `new`, if any had one.
    pub(super) fn sharing_a_file(&self, new: &StackDeploy) -> Option<usize> {
        let files = self.old_paths(new);
        let shared = |stack: &StackDefinition| {
            stack.files.iter().filter(|file| files.contains(file)).count()
        };
        let counts = self.project.stacks.iter().map(shared).enumerate();
        let (index, count) = counts.max_by_key(|(_, count)| *count)?;
        (count > 0).then_some(index)
    }

    /// A deploy like `new` of the files that it had in the revision, if all existed. Fails if their settings cannot
    /// be read.
    pub(super) fn deploy_of_same_files(
        &mut self,
        new: &StackDeploy,
    ) -> Result<Option<StackDeploy>, InputError> {
        let files = self.old_paths(new);
        if !files.iter().all(|it| self.has_file(it)) {
            return Ok(None);
        }
        let files = files.iter().map(|it| self.project.path(it)).collect();
        let old = new.clone().with_files(files);
        old.configured_in(&mut self.project, &mut self.inventories, &*self.revision).map(Some)
    }

    /// Whether `new` is a guessed stack whose files are unchanged, and were skipped by another guess. For example, a
    /// Compose file stops being the local twin of a stack once the pipeline of that stack is removed.
    pub(super) fn was_skipped_by_guess(&self, new: &StackDeploy) -> bool {
        let was_skipped = |path: &String| {
            let mut left_out = self.project.left_out.iter();
            left_out.any(|it| {
                it.path == *path && matches!(it.reason, Reason::Development | Reason::NoSign)
            })
        };
        let is_unchanged = |path: &String| !self.revision.differs(&self.project.path(path));
        new.is_guessed() && self.old_paths(new).iter().all(|it| was_skipped(it) && is_unchanged(it))
    }

    /// The paths from the root that the stack files of a deploy had in the revision.
    #[expect(clippy::disallowed_methods, reason = "paths are relative to where the user is")]
    fn old_paths(&self, deploy: &StackDeploy) -> Vec<String> {
        let absolute = deploy.source.files.iter().filter_map(|it| std::path::absolute(it).ok());
        absolute.map(|it| self.old_path(self.project.relative(&it))).collect()
    }

    /// Whether the revision has a file with this path from the root.
    fn has_file(&self, path: &String) -> bool {
        self.project.overview.files.binary_search(path).is_ok()
    }

    /// Returns the path that one of today's files had in the revision. It only differs if the file has moved.
    fn old_path(&self, path: String) -> String {
        if self.has_file(&path) {
            return path;
        }
        let before_staged_move = self.revision.staged().renamed().get(&path);
        before_staged_move.or_else(|| self.moved_from(&path)).cloned().unwrap_or(path)
    }

    /// Returns the removed stack file that had the same name and content as a new one. Git only knows staged moves.
    fn moved_from(&self, new: &str) -> Option<&String> {
        let today = self.revision.later();
        let files = self.project.stacks.iter().flat_map(|stack| &stack.files);
        let mut removed = files.filter(|old| {
            path::name(old) == path::name(new) && !today.has(&self.project.path(old))
        });
        removed.find(|old| {
            read::bytes(&*self.revision, &self.project.path(old))
                == read::bytes(today, &self.project.path(new))
        })
    }

    /// Returns the earlier version of today's deploy `new`, ready to be compared with it, or `None` if the stack is
    /// new. `index` is its match from [`Self::pair`]. Without a match, the old files still count if
    /// `has_explicit_files`, which means that the user chose them, even if nothing deployed them then.
    ///
    /// A deploy whose name is unknown gets the name that its files were deployed with.
    ///
    /// # Errors
    ///
    /// If the settings of the revision cannot be read.
    pub fn version(
        &mut self,
        index: Option<usize>,
        new: &mut StackDeploy,
        has_explicit_files: bool,
    ) -> Result<Option<StackDeploy>, InputError> {
        let old = match index {
            Some(index) => Some(self.deploy(index)?),
            None if has_explicit_files => self.deploy_of_same_files(new)?,
            None => None,
        };
        if let Some(old) = &old {
            *new = new.clone().or_name_of(old);
        }
        // Give the old version today's name, settings and nodes, so that only the edits make the two differ.
        Ok(old.map(|it| it.described_like(new).before(new, &new.stack_name())))
    }

    /// Like [`Self::pair`], but first forgets all matches.
    pub fn pair_again(&mut self, deploys: &[StackDeploy]) -> Vec<Option<usize>> {
        self.unmatched = (0..self.project.stacks.len()).collect();
        self.pair(deploys)
    }

    /// Returns the index of the earlier stack for each of today's, and marks these stacks as matched.
    ///
    /// There is one round for each [`Likeness`], the strongest first, so that a new stack cannot take the past of
    /// another one. If `prod` and a new `staging` both use `stack.yml`, the old `prod` is matched by its name and files
    /// before the files alone are tried.
    pub(super) fn pair(&mut self, deploys: &[StackDeploy]) -> Vec<Option<usize>> {
        let today: Vec<_> = deploys.iter().map(|it| self.identity_today(it)).collect();
        let earlier: Vec<_> =
            (0..self.project.stacks.len()).map(|it| self.identity_at(it)).collect();

        let mut matches: Vec<Option<usize>> = vec![None; today.len()];
        for likeness in Likeness::STRONGEST_FIRST {
            let mut unmatched_by_key: FxHashMap<_, Vec<usize>> = FxHashMap::default();
            for &index in &self.unmatched {
                unmatched_by_key.entry(likeness.key(&earlier[index])).or_default().push(index);
            }

            for (new, old_index) in today.iter().zip(&mut matches) {
                if old_index.is_none()
                    && let Some(candidates) = unmatched_by_key.get_mut(&likeness.key(new))
                    && let Some(position) =
                        candidates.iter().position(|it| likeness.applies(&earlier[*it], new))
                {
                    *old_index = Some(candidates.remove(position));
                }
            }
            self.unmatched = unmatched_by_key.into_values().flatten().collect();
        }
        matches
    }

    /// The identity of one of today's deploys, with the paths that its stack files had in the revision.
    #[expect(clippy::disallowed_methods, reason = "paths are relative to where the user is")]
    fn identity_today(&self, deploy: &StackDeploy) -> Identity {
        let env_files = deploy.all_env_files().filter_map(|it| std::path::absolute(it).ok());
        Identity {
            name: deploy.stack_name(),
            is_guess: deploy.source.name.is_none(),
            is_example: deploy.source.evidence == DeployEvidence::Described,
            files: self.old_paths(deploy),
            label: deploy.label(),
            runs: deploy.source.routes.iter().map(|it| it.run.clone()).collect(),
            env_files: env_files.map(|it| self.project.relative(&it)).collect(),
        }
    }

    /// The identity of the revision's stack at an index.
    fn identity_at(&self, index: usize) -> Identity {
        let stack = &self.project.stacks[index];
        Identity {
            name: name_of(&self.project.root, stack).unwrap_or_default(),
            is_guess: stack.name.is_none(),
            is_example: matches!(stack.from, Origin::Deployed { .. })
                && deployed_by(&stack.from).is_none(),
            files: stack.files.clone(),
            label: self.project.label(index),
            runs: self.project.routes(index).iter().map(|it| it.run.clone()).collect(),
            env_files: stack.env_files.clone(),
        }
    }

    /// The indexes of the unmatched stacks that have a file below an absolute directory.
    pub(super) fn unmatched_below(&self, directory: &Path) -> Vec<usize> {
        let is_below = |it: &String| self.project.path(it).starts_with(directory);
        self.unmatched
            .iter()
            .copied()
            .filter(|it| self.project.stacks[*it].files.iter().any(is_below))
            .collect()
    }

    /// The deploy of the stack at an index. Fails if its settings cannot be read.
    pub(super) fn deploy(&mut self, index: usize) -> Result<StackDeploy, InputError> {
        let directory = self.project.folder(&self.project.stacks[index]);
        let configuration = self.project.configuration(&directory, &*self.revision)?;
        let mut deploy = StackDeploy::found(
            &self.project,
            &self.project.stacks[index],
            configuration.as_deref(),
        );
        deploy.find_nodes(&directory, &mut self.inventories, &*self.revision);
        Ok(deploy)
    }
}
