//! Walks back from the base of a change through the versions of a stack, and decides which could have been deployed.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use swarm_plan_core::plan::diff::{Change, Diff, Object, Stage};

use crate::analysis::PreparationDepth;
use crate::change::compare::judge_versions;
use crate::change::history::commits::{OpenCommits, comparable, deploy_files, input_files};
use crate::change::history::rejected::Acceptance;
use crate::change::old_state::OldState;
use crate::change::read::OrLog;
use crate::deploy::footprint::LoadedStack;
use crate::deploy::{DeployInputs, SharedFileSource, StackDeploy, Workspace};
use crate::repository::disk::history::{self, CommitChanges};
use crate::repository::disk::revision::Revision;
use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{FindingOrigin, TrackedFinding};
use crate::rules::framework::rule::Subjects;

/// The maximum number of versions that one search goes back.
pub(super) const MAX_VERSIONS: usize = 20;

/// The index of the version after which the search for a revert checks whether it is worth continuing.
const LAST_LIKELY_REVERT: usize = 4;

/// The indexes of the two sides of the change in a [`VersionTimeline`].
pub(super) const NEW: usize = 0;
pub(super) const BASE: usize = 1;

/// The commits that lead to the base of a change. All stacks share them.
pub(crate) struct BaseBranch {
    base: Arc<Revision>,
    /// Newest first, listed on first use.
    steps: OnceLock<Vec<CommitChanges>>,
    commits: OpenCommits,
}

impl BaseBranch {
    /// `root` is the absolute path of the repository, and `settings` the file of `--settings`.
    pub(crate) fn new(root: &Path, base: Arc<Revision>, settings: Option<PathBuf>) -> Self {
        Self { base, steps: OnceLock::new(), commits: OpenCommits::new(root, settings) }
    }

    fn steps(&self) -> &[CommitChanges] {
        let list = |tip| history::steps_to(&self.commits.root, tip);
        self.steps.get_or_init(|| self.base.commit().map(list).unwrap_or_default())
    }
}

/// The version of a stack that a change is compared with, from which the earlier ones can be read.
pub(crate) struct StackHistory {
    branch: Arc<BaseBranch>,
    /// The deploy of that version, with its own settings.
    deploy: StackDeploy,
    files: SharedFileSource,
    /// The number of commits between that version and the base.
    age: usize,
    /// Whether the change touches an input of the stack.
    pub(super) is_edited: bool,
}

impl StackHistory {
    /// Starts at the `deploy` of the base.
    pub(crate) fn new(branch: Arc<BaseBranch>, deploy: StackDeploy, is_edited: bool) -> Self {
        Self { files: branch.base.clone(), branch, deploy, age: 0, is_edited }
    }
}

impl fmt::Debug for StackHistory {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "StackHistory({:?}~{})", self.branch.base, self.age)
    }
}

/// Identifies a finding about a change, in any pair of versions.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct FailureKey {
    rule: &'static str,
    /// The name of the affected object in the swarm, or else of the things that were removed.
    subject: Vec<String>,
}

impl FailureKey {
    pub(super) fn of(finding: &TrackedFinding, diff: &Diff) -> Self {
        let object = changed_object(finding, diff).map(|it| vec![it.name.clone()]);
        Self {
            rule: finding.rule,
            subject: object.unwrap_or_else(|| finding.acceptance_keys.clone()),
        }
    }
}

/// Returns the change of the object that a finding is about.
pub(super) fn changed_object<'a>(finding: &TrackedFinding, diff: &'a Diff) -> Option<&'a Change> {
    diff.changes().find(|change| match &finding.service {
        Some(_) => change.object == Object::Service && change.key == finding.service,
        None => change.span == Some(finding.span),
    })
}

/// The result of deploying one version after another.
#[derive(Default)]
pub(super) struct Transition {
    pub failures: Vec<(FailureKey, TrackedFinding)>,
    /// Whether Docker stops before it updates any service.
    stops_early: bool,
    /// Whether Docker stops, or might stop, at any step.
    may_stop: bool,
}

impl Transition {
    pub(super) fn has(&self, failure: &FailureKey) -> bool {
        self.failures.iter().any(|(key, _)| key == failure)
    }
}

/// The findings that count as failures in a search.
pub(super) struct FailureFilter {
    pub rules: BTreeSet<&'static str>,
    pub least: Severity,
    /// How much of each version these rules need.
    pub depth: PreparationDepth,
}

impl FailureFilter {
    /// Selects all findings about a change from the level `least` on.
    pub(super) fn from_level(least: Severity) -> Self {
        let rules = rules::checking(Subjects::CHANGES).map(|it| it.id);
        let rules = rules.filter(|it| !rules::definition(it).is_of_repository()).collect();
        Self { rules, least, depth: PreparationDepth::Surroundings }
    }
}

/// A stack as one commit has it.
pub(super) struct StackVersion {
    pub loaded: LoadedStack,
    /// The result of deploying it.
    pub state: OldState,

    /// The number of commits between the last one that has it and the base.
    pub age: usize,
}

impl StackVersion {
    fn read(
        deploy: StackDeploy,
        files: SharedFileSource,
        age: usize,
        depth: PreparationDepth,
    ) -> Option<Self> {
        let loaded = LoadedStack::read(deploy, &Workspace::of(files))
            .or_log("the search of the history stops")?;
        let state = OldState::revision(loaded.clone(), "", depth);
        Some(Self { loaded, state, age })
    }

    /// Returns how far Docker gets with this version.
    pub(super) fn acceptance(&self) -> Acceptance {
        Acceptance::of(&self.state)
    }
}

/// The versions of a stack, newest first: the new one, the base, and those before it. They are read on demand.
pub(super) struct VersionTimeline<'a> {
    branch: &'a Arc<BaseBranch>,
    filter: FailureFilter,
    pub versions: Vec<StackVersion>,
    /// The absolute paths of the inputs of the base and of the older versions so far.
    files: BTreeSet<PathBuf>,
    is_exhausted: bool,
    /// By the indexes of the old and the new version.
    transitions: BTreeMap<(usize, usize), Transition>,
    /// The deploys of the new version and of the base after the oldest version within reach, if there is one.
    after_oldest: OnceCell<Option<[Transition; 2]>>,
}

impl<'a> VersionTimeline<'a> {
    /// Returns `None` if a side of the change cannot be read.
    pub(super) fn new(
        new: &DeployInputs,
        history: &'a StackHistory,
        filter: FailureFilter,
    ) -> Option<Self> {
        let read = |deploy: &StackDeploy, files: &SharedFileSource| {
            StackVersion::read(deploy.without_nodes(), Arc::clone(files), history.age, filter.depth)
        };
        let base = read(&comparable(history.deploy.clone(), new), &history.files)?;

        Some(Self {
            branch: &history.branch,
            files: input_files(&base.loaded),
            versions: vec![read(&new.deploy, &new.disk.0)?, base],
            filter,
            is_exhausted: false,
            transitions: BTreeMap::new(),
            after_oldest: OnceCell::new(),
        })
    }

    /// Returns the index of the newest version before `index` that Docker accepts to at least this degree.
    pub(super) fn deployable_before(&mut self, index: usize, least: Acceptance) -> Option<usize> {
        for older in index + 1..=index + MAX_VERSIONS {
            if older == self.versions.len() {
                self.read_older()?;
            }
            if self.versions[older].acceptance() >= least {
                return Some(older);
            }
        }
        None
    }

    /// Returns the index of the newest version before `index` that could have updated a service.
    pub(super) fn previous(&mut self, index: usize) -> Option<usize> {
        self.deployable_before(index, Acceptance::Partial)
    }

    /// Returns the index of the version to which the one at `index` returns, if all between them have this `failure`.
    pub(super) fn restored_by(&mut self, index: usize, failure: &FailureKey) -> Option<usize> {
        let mut oldest_skipped = None;
        let mut restored = self.previous(index)?;
        while self.transition(restored, index).has(failure) {
            if index == NEW && restored == LAST_LIKELY_REVERT && self.is_base_established(failure) {
                return None;
            }
            oldest_skipped = Some(restored);
            restored = self.previous(restored).filter(|it| *it <= index + 1 + MAX_VERSIONS)?;
        }

        let oldest_skipped = oldest_skipped?;
        // To revert a revert is to try the failed change again.
        let is_revert = self.all_fail_after(restored, index + 1, failure)
            && self.restored_by(oldest_skipped, failure).is_none();
        is_revert.then_some(restored)
    }

    /// Returns the index of the version whose specs the one at `index` restores, if Docker might have stopped the deploy
    /// of the version between them. Unlike [`Self::restored_by`], the two deploys need not fail in the same way.
    pub(super) fn restored_exactly_by(&mut self, index: usize) -> Option<usize> {
        let skipped = self.previous(index)?;
        let restored = self.previous(skipped).filter(|it| *it <= MAX_VERSIONS)?;
        let is_revert = self.versions[index].state.specs() == self.versions[restored].state.specs()
            && self.transition(restored, skipped).may_stop
            // To revert a revert is to try the failed change again.
            && self.restored_exactly_by(skipped).is_none();
        is_revert.then_some(restored)
    }

    /// Whether the oldest version within reach is like the base: the base can follow it, and the new version cannot.
    /// After twenty patch releases of PostgreSQL 16, this shows that 17 is no revert without reading them all.
    fn is_base_established(&self, failure: &FailureKey) -> bool {
        let transitions = self.after_oldest.get_or_init(|| {
            let oldest = self.before(&self.versions[BASE], MAX_VERSIONS)?;
            Some(
                [NEW, BASE].map(|it| judge(&oldest.state, &self.versions[it].loaded, &self.filter)),
            )
        });
        transitions.as_ref().is_some_and(|[new, base]| new.has(failure) && !base.has(failure))
    }

    /// Whether each version since `old`, up to `newest`, has a failure if it is deployed after `old`. A version that
    /// accepts the failure with a comment does not, so it counts as deployed.
    pub(super) fn all_fail_after(
        &mut self,
        old: usize,
        newest: usize,
        failure: &FailureKey,
    ) -> bool {
        (newest..old).all(|new| {
            self.versions[new].acceptance() == Acceptance::Rejected
                || self.transition(old, new).has(failure)
        })
    }

    /// Whether Docker stops before it updates any service, if one version is deployed after another.
    pub(super) fn stops_early(&mut self, old: usize, new: usize) -> bool {
        self.transition(old, new).stops_early
    }

    /// Judges one version after another. No report may quote the findings, because their secrets are not located.
    pub(super) fn transition(&mut self, old: usize, new: usize) -> &Transition {
        let judge = || judge(&self.versions[old].state, &self.versions[new].loaded, &self.filter);
        self.transitions.entry((old, new)).or_insert_with(judge)
    }

    /// Judges the new version after an older one, for a report.
    pub(super) fn reportable_transition(&self, old: usize) -> Transition {
        let old =
            OldState::revision(self.versions[old].loaded.clone(), "", PreparationDepth::Secrets);
        let new = &self.versions[NEW].loaded;

        let mut transition = judge(&old, new, &self.filter);
        // The versions are read without an inventory, so only the stack files have the same IDs as in the report.
        transition.failures.retain(|(_, it)| new.inputs.files.contains(&it.span.source));
        transition
    }

    /// Returns the commit that replaced a version before the base.
    pub(super) fn commit_replacing(&self, index: usize) -> &'a CommitChanges {
        &self.branch.steps()[self.versions[index].age - 1]
    }

    /// Returns the hash of the last commit that has a version before the base.
    pub(super) fn last_commit_with(&self, index: usize) -> &'a str {
        &self.commit_replacing(index).parent
    }

    /// Returns the history that starts at a version.
    pub(super) fn history_from(&self, index: usize) -> StackHistory {
        let StackVersion { loaded: LoadedStack { inputs, .. }, age, .. } = &self.versions[index];
        StackHistory {
            branch: Arc::clone(self.branch),
            deploy: inputs.deploy.clone(),
            files: Arc::clone(&inputs.disk.0),
            age: *age,
            is_edited: true,
        }
    }

    /// Adds the next older version, or returns `None` if there is none.
    fn read_older(&mut self) -> Option<()> {
        let version = if self.is_exhausted { None } else { self.before(self.versions.last()?, 1) };
        self.is_exhausted = version.is_none();

        let version = version?;
        self.files.extend(input_files(&version.loaded));
        self.versions.push(version);
        Some(())
    }

    /// Reads the version that is `distance` versions older than a `later` one, or else the oldest.
    fn before(&self, later: &StackVersion, distance: usize) -> Option<StackVersion> {
        let BaseBranch { base, commits, .. } = &**self.branch;
        let steps = self.branch.steps();
        let touching = (later.age..steps.len()).filter(|it| steps[*it].touches(&self.files));
        let index = touching.take(distance).last()?;
        let undone = &steps[later.age..=index];
        let step = &steps[index];
        let commit = commits.get(&step.parent, || base.before_steps(&steps[..=index]))?;

        let later = &later.loaded.inputs;
        let missing = commit.missing_stack_files(&later.deploy);
        let creates_stack = missing == later.deploy.source.files.len() && !step.may_rename();
        if creates_stack {
            return None;
        }

        let deploy_files = deploy_files(&later.deploy);
        let deploy = if missing > 0 || undone.iter().any(|it| it.touches(&deploy_files)) {
            commits.discover(&commit, later)
        } else {
            later.deploy.clone()
        };
        StackVersion::read(deploy, commit.tree.clone(), index + 1, self.filter.depth)
    }
}

fn judge(old: &OldState, new: &LoadedStack, filter: &FailureFilter) -> Transition {
    let judged = judge_versions(old, new, &filter.rules, |diff, mut findings| {
        findings.retain(|it| it.origin == FindingOrigin::Change && it.severity >= filter.least);
        Transition {
            failures: findings.into_iter().map(|it| (FailureKey::of(&it, diff), it)).collect(),
            stops_early: diff.halt.is_some_and(|it| it.stage < Stage::Services || it.before),
            may_stop: !diff.succeeds() || diff.may_stop().next().is_some(),
        }
    });
    judged.unwrap_or_default()
}
