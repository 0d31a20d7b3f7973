//! Keeps the committed versions of a stack for all questions about a running swarm, so that a run reads each only once.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

use rustc_hash::FxHashSet;
use swarm_plan_core::private::pieces;
use swarm_plan_core::secret::is_distinctive;
use swarm_plan_core::stack::committed_text::committed_pieces;
use swarm_plan_core::stack::running_text::WrittenTexts;
use swarm_plan_core::stack::{VariableUse, exposure};

use crate::analysis::running_values::texts_with_unknown;
use crate::analysis::{DeployContext, PreparationDepth, prepare};
use crate::change::history::Origin;
use crate::change::history::commits::deploy_files;
use crate::change::history::comparison::{ComparedSwarm, Comparisons, committed_values, compare};
use crate::change::history::head::HeadCommit;
use crate::change::history::recent::{
    CommitLabel, MAX_REVISIONS, RecentVersions, SearchedRepository,
};
use crate::deploy::footprint::LoadedStack;
use crate::deploy::outside_values::text_at;
use crate::deploy::{DeployInputs, StackDeploy, full_path};
use crate::repository::disk::history::{
    EditedLines, LaterCommit, descendants_of_head, ever_had, is_shallow, recent_edits,
};

/// A stack as one commit deploys it.
pub(super) struct CommittedVersion {
    pub commit: CommitLabel,
    pub loaded: LoadedStack,
    /// How it compares with each swarm so far, by [`ComparedSwarm::key`].
    comparisons: Mutex<BTreeMap<u64, Arc<Comparisons>>>,
    texts: OnceLock<WrittenTexts>,
    pieces: OnceLock<FxHashSet<String>>,
    written_secrets: OnceLock<Vec<String>>,
}

impl CommittedVersion {
    fn new(commit: CommitLabel, loaded: LoadedStack) -> Arc<Self> {
        Arc::new(Self {
            commit,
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

    /// Returns the strings of this version's specs with all variables unknown, because a deploy can override a default
    /// or a committed value.
    pub(super) fn texts(&self) -> &WrittenTexts {
        self.texts.get_or_init(|| {
            let LoadedStack { inputs, sources, stack } = &self.loaded;
            let has_value =
                |it: &&VariableUse| it.has_default || inputs.environment.contains_key(&it.name);
            let known = stack.variables.iter().filter(has_value).map(|it| it.name.clone());

            texts_with_unknown(&known.collect(), &inputs.sources, &inputs.context()).unwrap_or_else(
                || {
                    let loaded = Mutex::new(Some(stack.clone()));
                    let depth = PreparationDepth::Specs;
                    let context =
                        DeployContext { loaded: Some(&loaded), depth, ..inputs.context() };
                    let prepared = prepare(&mut sources.clone(), context);
                    WrittenTexts::new(&prepared.specs, &prepared.stack.unknown_values.names)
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
                let values = committed_values(service, stack, inputs, sources);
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
    today: DeployInputs,
    /// The absolute paths of today's inputs in the repository.
    inputs: Vec<PathBuf>,
    ancestors: Mutex<Ancestors>,
    descendants: OnceLock<Vec<LaterCommit>>,
    /// The recent edits of the files that give the stack its text, newest first.
    edits: OnceLock<Vec<EditedLines>>,
    /// The versions that were asked for by the hash of their commit.
    by_commit: Mutex<BTreeMap<String, Option<Arc<CommittedVersion>>>>,
}

/// The walk back from `HEAD`, and the versions that it has read.
struct Ancestors {
    walk: RecentVersions,
    read: Vec<Arc<CommittedVersion>>,
    /// The origin of a service that matches none of them, once that was asked.
    unmatched: Option<Origin>,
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
            today: walk.last_read().clone(),
            inputs: walk.tracked_inputs(),
            ancestors: Mutex::new(Ancestors { walk, read: Vec::new(), unmatched: None }),
            descendants: OnceLock::new(),
            edits: OnceLock::new(),
            by_commit: Mutex::default(),
        }
    }

    /// Returns the version of `HEAD`, and then the earlier ones.
    pub(super) fn ancestors(&self) -> impl Iterator<Item = Arc<CommittedVersion>> {
        (0..).map_while(|index| {
            let mut ancestors = locked(&self.ancestors);
            if index == ancestors.read.len() {
                let (commit, loaded) = ancestors.walk.next()?;
                ancestors.read.push(CommittedVersion::new(commit, loaded));
            }
            Some(Arc::clone(&ancestors.read[index]))
        })
    }

    /// Returns the origin of a service that matches none of the [`Self::ancestors`], after all have been read.
    pub(super) fn origin_of_unmatched(&self) -> Origin {
        let Ancestors { walk, unmatched, .. } = &mut *locked(&self.ancestors);
        unmatched.get_or_insert_with(|| walk.origin_of_unmatched()).clone()
    }

    /// Returns the commits after `HEAD` that change the stack, newest first.
    pub(super) fn descendants(&self) -> &[LaterCommit] {
        self.descendants.get_or_init(|| {
            if HeadCommit::of(self.repository.root()).has_descendants() {
                descendants_of_head(self.repository.root(), &self.inputs, MAX_REVISIONS)
            } else {
                Vec::new()
            }
        })
    }

    /// Reads the version of one of the [`Self::descendants`].
    pub(super) fn later(&self, commit: &LaterCommit) -> Option<Arc<CommittedVersion>> {
        self.at(CommitLabel { id: commit.id.clone(), day: commit.day.clone() })
    }

    /// Returns the versions of all [`Self::descendants`]. Git is only asked once the first is needed.
    pub(super) fn all_later(&self) -> impl Iterator<Item = Arc<CommittedVersion>> {
        std::iter::once_with(|| self.descendants()).flatten().filter_map(|it| self.later(it))
    }

    /// Whether the clone has the whole history, and no version of today's input files contains the string `text`.
    pub(super) fn never_had(&self, text: &str) -> bool {
        let root = self.repository.root();
        !is_shallow(root) && ever_had(root, &self.inputs, text) == Some(false)
    }

    /// Returns the version before each recent edit of the stack files, scripts or env files that `is_wanted`, and that of `HEAD` if the files
    /// have uncommitted edits. This is much faster than reading all [`Self::ancestors`].
    pub(super) fn before_edits(
        &self,
        is_wanted: impl Fn(&EditedLines) -> bool,
    ) -> impl Iterator<Item = Arc<CommittedVersion>> {
        let deploy = &self.today.deploy;
        let files =
            deploy.source.files.iter().chain(deploy.all_env_files()).map(|it| full_path(it));
        let files = files.chain(deploy_files(deploy));
        let files: Vec<_> = files.filter(|it| it.starts_with(self.repository.root())).collect();
        let edits = self.edits.get_or_init(|| recent_edits(self.repository.root(), &files));
        let has_uncommitted_edits = files.iter().any(|it| self.repository.is_edited(it));

        let wanted = edits.iter().filter(move |it| is_wanted(it)).take(MAX_REVISIONS);
        let earlier = wanted.filter_map(|edit| {
            self.at(CommitLabel { id: edit.parent.clone(), day: edit.day.clone() })
        });
        self.ancestors().take(has_uncommitted_edits.into()).chain(earlier)
    }

    fn at(&self, commit: CommitLabel) -> Option<Arc<CommittedVersion>> {
        let mut known = locked(&self.by_commit);
        let version = known.entry(commit.id.clone()).or_insert_with(|| {
            let loaded = self.repository.read(&*self.repository.open(&commit.id)?, &self.today)?;
            Some(CommittedVersion::new(commit, loaded))
        });
        version.clone()
    }
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
