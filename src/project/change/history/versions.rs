//! Keeps the committed versions of a stack for all questions about a running swarm, so that a run reads each only once.

use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::iter::once_with;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

use rustc_hash::FxHashSet;
use swarm_plan_core::private::pieces;
use swarm_plan_core::secret::is_distinctive;
use swarm_plan_core::stack::committed_text::committed_pieces;
use swarm_plan_core::stack::running_text::WrittenTexts;
use swarm_plan_core::stack::{VariableUse, exposure};
use swarm_plan_lint::analysis::running_values::{texts_with_unknown, written_texts};
use swarm_plan_lint::analysis::{DeployContext, PreparationDepth, prepare};
use swarm_plan_lint::behavior::running_commit::{CommitLabel, HistoryGap};

use crate::change::history::commits::deploy_files;
use crate::change::history::comparison::{ComparedSwarm, Comparisons, compare, literal_values};
use crate::change::history::head::HeadCommit;
use crate::change::history::recent::{MAX_REVISIONS, RecentVersions, SearchedRepository, WalkEnd};
use crate::deploy::footprint::LoadedStack;
use crate::deploy::outside_values::text_at;
use crate::deploy::{DeployInputs, StackDeploy, full_path};
use crate::repository::disk::history::{
    CommitRange, EditedLines, commits_changing, ever_had, recent_edits, stashed_commits,
};

/// The number of commits of other branches that are listed. Those of bots can outnumber the ones that are opened.
const MAX_UNMERGED: usize = 1_000;

/// A stack as one commit deploys it.
pub(super) struct CommittedVersion {
    pub loaded: LoadedStack,
    /// How it compares with each swarm so far, by [`ComparedSwarm::key`].
    comparisons: Mutex<BTreeMap<u64, Arc<Comparisons>>>,
    texts: OnceLock<WrittenTexts>,
    pieces: OnceLock<FxHashSet<String>>,
    written_secrets: OnceLock<Vec<String>>,
}

impl CommittedVersion {
    fn new(loaded: LoadedStack) -> Arc<Self> {
        Arc::new(Self {
            loaded,
            comparisons: Mutex::default(),
            texts: OnceLock::new(),
            pieces: OnceLock::new(),
            written_secrets: OnceLock::new(),
        })
    }

    /// Compares the services and configs of a swarm with this version.
    pub(super) fn compare(&self, swarm: &ComparedSwarm) -> Arc<Comparisons> {
        let mut known = locked(&self.comparisons);
        let result = known.entry(swarm.key);
        Arc::clone(result.or_insert_with(|| compare(self.loaded.clone(), swarm.cluster).into()))
    }

    /// Returns the strings of this version's specs as patterns to match running text with, such as `join ${TOKEN}`.
    /// All variables are left unknown, because a deploy can override a default or a committed value.
    pub(super) fn texts(&self) -> &WrittenTexts {
        self.texts.get_or_init(|| {
            let LoadedStack { inputs, sources, stack } = &self.loaded;
            let has_value =
                |it: &&VariableUse| it.has_default || inputs.environment.contains_key(&it.name);
            let known = stack.variables.iter().filter(has_value).map(|it| it.name.clone());

            // `texts_with_unknown` returns `None` if no variable has a value. The loaded stack can then be used as it
            // is.
            texts_with_unknown(&known.collect(), &inputs.sources, &inputs.context()).unwrap_or_else(
                || {
                    let loaded = Mutex::new(Some(stack.clone()));
                    let depth = PreparationDepth::Specs;
                    let context =
                        DeployContext { loaded: Some(&loaded), depth, ..inputs.context() };
                    written_texts(&prepare(&mut sources.clone(), context))
                },
            )
        })
    }

    /// Returns the pieces of text that this version proves to be public.
    pub(super) fn pieces(&self) -> &FxHashSet<String> {
        self.pieces.get_or_init(|| {
            let LoadedStack { inputs, sources, stack } = &self.loaded;
            let mut found = committed_pieces(stack, &inputs.environment);
            // Docker rewrites some text, such as a date or a command with quotes.
            found
                .extend(self.texts().outside_environment().flat_map(pieces::of).map(str::to_owned));
            // The values of a service's `env_file` are in no stack file.
            for service in &stack.services {
                let values = literal_values(service, stack, inputs, sources);
                found.extend(values.iter().flat_map(|it| pieces::of(it)).map(str::to_owned));
            }
            found
        })
    }

    /// Returns the secrets that its files have in plain text, except those that are also ordinary words.
    pub(super) fn written_secrets(&self) -> &[String] {
        self.written_secrets.get_or_init(|| {
            let LoadedStack { inputs, sources, stack } = &self.loaded;
            let mut sources = sources.clone();
            let exposures = exposure::find(stack, &mut sources, inputs.tree());
            let texts = exposures.iter().filter_map(|it| text_at(&sources, it.span));
            texts.filter(|it| is_distinctive(it)).map(str::to_owned).collect()
        })
    }
}

/// The versions of one stack. Git is asked for each on first use.
pub(super) struct StackVersions {
    repository: Arc<SearchedRepository>,
    pub head: Arc<HeadCommit>,
    today: DeployInputs,
    /// The absolute paths of today's inputs in the repository.
    inputs: Vec<PathBuf>,
    ancestors: Mutex<Ancestors>,
    /// Like `other_branches`, it is `None` if Git fails.
    descendants: OnceLock<Option<Vec<CommitLabel>>>,
    other_branches: OnceLock<Option<Vec<CommitLabel>>>,
    /// The recent edits of the files that give the stack its text, newest first.
    edits: OnceLock<Vec<EditedLines>>,
    /// The versions that were asked for by the hash of their commit.
    by_commit: Mutex<BTreeMap<String, Option<Arc<CommittedVersion>>>>,
}

/// The walk back from `HEAD`, and the versions that it has read.
struct Ancestors {
    walk: RecentVersions,
    read: Vec<(CommitLabel, Arc<CommittedVersion>)>,
}

impl StackVersions {
    /// Returns the versions of the stack of a deploy, or `None` if its files have no history in Git.
    pub(super) fn of(deploy: &StackDeploy) -> Option<Arc<Self>> {
        type LabelAndFiles = (String, Vec<PathBuf>);
        static KNOWN: Mutex<BTreeMap<LabelAndFiles, Option<Arc<StackVersions>>>> =
            Mutex::new(BTreeMap::new());

        let files = deploy.source.files.iter().chain(deploy.all_env_files());
        let key = (deploy.label(), files.map(|it| full_path(it)).collect());
        if let Some(known) = locked(&KNOWN).get(&key) {
            return known.clone();
        }

        // This reads today's files, which other stacks need not wait for.
        let versions = RecentVersions::of(deploy).map(|it| Arc::new(Self::new(it)));
        locked(&KNOWN).entry(key).or_insert(versions).clone()
    }

    fn new(walk: RecentVersions) -> Self {
        Self {
            repository: Arc::clone(walk.repository()),
            head: HeadCommit::of(walk.repository().root()),
            today: walk.last_read().clone(),
            inputs: walk.tracked_inputs(),
            ancestors: Mutex::new(Ancestors { walk, read: Vec::new() }),
            other_branches: OnceLock::new(),
            descendants: OnceLock::new(),
            edits: OnceLock::new(),
            by_commit: Mutex::default(),
        }
    }

    /// The absolute path of the repository.
    pub(super) fn root(&self) -> &Path {
        self.repository.root()
    }

    /// Returns the version of `HEAD`, and then the earlier ones, each with the commit that has made it.
    pub(super) fn ancestors(&self) -> impl Iterator<Item = (CommitLabel, Arc<CommittedVersion>)> {
        (0..).map_while(|index| {
            let mut ancestors = locked(&self.ancestors);
            if index == ancestors.read.len() {
                let (commit, loaded) = ancestors.walk.next()?;
                let mut known = locked(&self.by_commit);
                let version = known.entry(commit.id.clone()).or_default();
                let version = version.get_or_insert_with(|| CommittedVersion::new(loaded));
                ancestors.read.push((commit, Arc::clone(version)));
            }
            Some(ancestors.read[index].clone())
        })
    }

    /// Returns the version of `HEAD`.
    pub(super) fn of_head(&self) -> Option<Arc<CommittedVersion>> {
        self.ancestors().next().map(|(_, version)| version)
    }

    /// Returns the commits after `HEAD` that change the stack, newest first, or `None` if Git fails.
    pub(super) fn descendants(&self) -> Option<&[CommitLabel]> {
        let list = || {
            if !self.head.has_descendants()? {
                return Some(Vec::new());
            }
            let mut commits = self.commits_in(CommitRange::Descendants)?;
            let stashed = LazyCell::new(|| stashed_commits(self.root()));
            commits.retain(|it| !stashed.contains(&it.id));
            Some(commits)
        };
        self.descendants.get_or_init(list).as_deref()
    }

    /// Returns the commits of other branches that change the stack, newest first, or `None` if Git fails.
    pub(super) fn other_branches(&self) -> Option<&[CommitLabel]> {
        let list = || {
            // In a shallow clone, a branch that was merged long ago seems to be unmerged.
            if self.head.is_shallow() {
                return Some(Vec::new());
            }
            let descendants = self.descendants()?;
            let mut unmerged =
                commits_changing(self.root(), CommitRange::Unmerged, &self.inputs, MAX_UNMERGED)?;
            unmerged.retain(|it| !descendants.contains(it));
            Some(unmerged)
        };
        self.other_branches.get_or_init(list).as_deref()
    }

    /// Returns the newest commits of a `range` that change the stack, or `None` if Git fails.
    pub(super) fn commits_in(&self, range: CommitRange) -> Option<Vec<CommitLabel>> {
        commits_changing(self.root(), range, &self.inputs, MAX_REVISIONS)
    }

    /// Returns the versions of `HEAD` and its ancestors, of its descendants, and of other branches.
    pub(super) fn all(&self) -> impl Iterator<Item = Arc<CommittedVersion>> {
        let others = once_with(|| self.other_branches()).flatten().flatten().take(MAX_REVISIONS);
        let ancestors = self.ancestors().map(|(_, version)| version);
        ancestors.chain(self.later()).chain(others.filter_map(|it| self.at(&it.id)))
    }

    /// Returns the versions of the [`Self::descendants`]. Git is only asked once the first is needed.
    pub(super) fn later(&self) -> impl Iterator<Item = Arc<CommittedVersion>> {
        once_with(|| self.descendants()).flatten().flatten().filter_map(|it| self.at(&it.id))
    }

    /// Returns why the search may have missed the commit that the swarm runs, or `None` if it has covered the whole
    /// history. Call it after reading the versions of [`Self::all`].
    pub(super) fn why_incomplete(&self) -> Option<HistoryGap> {
        let end = locked(&self.ancestors).walk.end();
        // Each list is `None` if Git fails to give it.
        let Some((descendants, other_branches)) = self.descendants().zip(self.other_branches())
        else {
            return Some(self.head.why_git_failed());
        };

        if end == WalkEnd::GitFailed || self.repository.has_met_failure() {
            Some(self.head.why_git_failed())
        } else if end == WalkEnd::NoVersion {
            Some(HistoryGap::OutsideGit)
        } else if end == WalkEnd::Limit || descendants.len() + other_branches.len() >= MAX_REVISIONS
        {
            // The ancestors and the commits beyond `HEAD` are each read only up to a limit.
            Some(HistoryGap::SearchCut(MAX_REVISIONS))
        } else {
            self.head.is_shallow().then_some(HistoryGap::ShallowClone)
        }
    }

    /// Whether the clone has the whole history, and no version of today's input files contains the string `text`.
    pub(super) fn never_had(&self, text: &str) -> bool {
        !self.head.is_shallow() && ever_had(self.root(), &self.inputs, text) == Some(false)
    }

    /// Whether one of the stack's inputs differs from its version in `HEAD`.
    pub(super) fn has_uncommitted_edits(&self) -> bool {
        self.inputs.iter().any(|it| self.repository.is_edited(it))
    }

    /// Returns the version of the stack before each recent commit for whose edited lines `is_wanted` returns true. It
    /// looks at the stack files, the env files and the [`deploy_files`]. This is much faster than reading all
    /// [`Self::ancestors`].
    pub(super) fn before_edits(
        &self,
        is_wanted: impl Fn(&EditedLines) -> bool,
    ) -> impl Iterator<Item = Arc<CommittedVersion>> {
        let deploy = &self.today.deploy;
        let files =
            deploy.source.files.iter().chain(deploy.all_env_files()).map(|it| full_path(it));
        let files = files.chain(deploy_files(deploy));
        let files: Vec<_> = files.filter(|it| it.starts_with(self.root())).collect();
        let edits = self.edits.get_or_init(|| recent_edits(self.root(), &files));
        let is_edited = files.iter().any(|it| self.repository.is_edited(it));

        let wanted = edits.iter().filter(move |it| is_wanted(it)).take(MAX_REVISIONS);
        // The version before an uncommitted edit is `HEAD`. Git's log lacks the lines of that edit, so it always
        // counts.
        let head = is_edited.then(|| self.of_head()).flatten();
        head.into_iter().chain(wanted.filter_map(|edit| self.at(&edit.parent)))
    }

    /// Returns the version of the commit with this short hash.
    pub(super) fn at(&self, id: &str) -> Option<Arc<CommittedVersion>> {
        let mut known = locked(&self.by_commit);
        let version = known.entry(id.to_owned()).or_insert_with(|| {
            let commit = self.repository.open(id)?;
            self.repository.read(&commit, &self.today).map(CommittedVersion::new)
        });
        version.clone()
    }
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
