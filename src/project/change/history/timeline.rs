//! Walks back from the base of a change through the versions of a stack, and decides which could have been deployed.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::ops::Index;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

use swarm_plan_core::plan::diff::{Change, Diff, Object, Stage};
use swarm_plan_lint::analysis::PreparationDepth;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::{Finding, FindingOrigin};
use swarm_plan_lint::rules::framework::rule::Subjects;

use crate::change::compare::judge_versions;
use crate::change::history::commits::{OpenCommits, comparable, deploy_files, input_files};
use crate::change::history::rejected::Acceptance;
use crate::change::old_state::{OldFiles, OldState};
use crate::change::read::OrLog;
use crate::deploy::footprint::LoadedStack;
use crate::deploy::{DeployInputs, SharedFileSource, StackDeploy, Workspace};
use crate::repository::disk::history::{self, CommitChanges};
use crate::repository::disk::revision::Revision;

/// The maximum number of versions that one search goes back.
pub(super) const MAX_VERSIONS: usize = 20;

/// The version at which the search for a revert checks whether it is worth continuing.
const LAST_LIKELY_REVERT: Position = Position(4);

/// The two sides of the change.
pub(super) const NEW: Position = Position(0);
pub(super) const BASE: Position = Position(1);

/// The place of a version in a [`VersionTimeline`], which counts backwards from the new version.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Position(usize);

impl Position {
    /// Returns the position of the version that this one has replaced.
    pub(super) fn older(self) -> Self {
        Self(self.0 + 1)
    }

    /// Whether a search that starts at `start` may go back as far as this.
    pub(super) fn is_within_reach_of(self, start: Self) -> bool {
        self.0 <= start.0 + MAX_VERSIONS
    }
}

/// The commits that lead to the base of a change. All stacks share them.
pub struct BaseBranch {
    base: Arc<Revision>,
    /// Newest first, listed on first use.
    steps: OnceLock<Vec<CommitChanges>>,
    commits: OpenCommits,
}

impl BaseBranch {
    /// `root` is the absolute path of the repository, and `settings` the file of `--settings`.
    pub fn new(root: &Path, base: Arc<Revision>, settings: Option<PathBuf>) -> Self {
        Self { base, steps: OnceLock::new(), commits: OpenCommits::new(root, settings) }
    }

    fn steps(&self) -> &[CommitChanges] {
        let list = |tip| history::steps_to(&self.commits.root, tip);
        self.steps.get_or_init(|| self.base.commit().map_or_default(list))
    }
}

/// The version of a stack that a change is compared with, from which the earlier ones can be read.
pub struct StackHistory {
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
    pub fn new(branch: Arc<BaseBranch>, deploy: StackDeploy, is_edited: bool) -> Self {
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
    pub(super) fn of(finding: &Finding, diff: &Diff) -> Self {
        let object = changed_object(finding, diff).map(|it| vec![it.name.clone()]);
        Self {
            rule: finding.rule,
            subject: object.unwrap_or_else(|| finding.acceptance.keys().to_vec()),
        }
    }
}

/// Returns the change of the object that a finding is about.
pub(super) fn changed_object<'a>(finding: &Finding, diff: &'a Diff) -> Option<&'a Change> {
    diff.changes().find(|change| match &finding.service {
        Some(_) => change.object == Object::Service && change.key == finding.service,
        None => change.span == Some(finding.span),
    })
}

/// The result of deploying one version after another.
#[derive(Default)]
pub(super) struct Transition {
    pub failures: Vec<(FailureKey, Finding)>,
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
        let state = OldFiles::revision(loaded.clone(), "", depth).into();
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
    versions: Vec<StackVersion>,
    /// The absolute paths of the inputs of the base and of the older versions so far.
    files: BTreeSet<PathBuf>,
    is_exhausted: bool,
    /// By the positions of the old and the new version.
    transitions: BTreeMap<(Position, Position), Transition>,
    /// The deploys of the new version and of the base after the oldest version within reach, if there is one.
    after_oldest: OnceCell<Option<[Transition; 2]>>,
}

impl Index<Position> for VersionTimeline<'_> {
    type Output = StackVersion;

    fn index(&self, position: Position) -> &StackVersion {
        &self.versions[position.0]
    }
}

impl<'a> VersionTimeline<'a> {
    /// Starts a list of a stack's versions with the two sides of a change: `new`, and the base from `history`. Older
    /// versions are read on demand. `filter` says which findings count as failures between two versions.
    ///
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

    /// Returns the newest version of the stack before `version` with which Docker gets at least as far as `least`, such
    /// as partway through the deploy. Returns `None` if the history ends first, or after [`MAX_VERSIONS`] versions.
    pub(super) fn deployable_before(
        &mut self,
        version: Position,
        least: Acceptance,
    ) -> Option<Position> {
        let mut candidate = version.older();
        while candidate.is_within_reach_of(version) {
            // A position is an index into `self.versions`, which are read from Git on demand.
            if candidate.0 == self.versions.len() {
                self.read_older()?;
            }
            if self[candidate].acceptance() >= least {
                return Some(candidate);
            }
            candidate = candidate.older();
        }
        None
    }

    /// Returns the newest version before `version` that could have updated a service.
    pub(super) fn previous(&mut self, version: Position) -> Option<Position> {
        self.deployable_before(version, Acceptance::Partial)
    }

    /// Returns the version that `version` goes back to, if it reverts commits that all have this `failure`.
    ///
    /// ```text
    /// position   2             1 (BASE)      0 (NEW)
    /// image      postgres:16   postgres:17   postgres:16
    /// ```
    ///
    /// Deploying 0 after 1 looks like a downgrade. But 1 fails in the same way after 2, so it probably never ran, and
    /// the answer is 2.
    pub(super) fn revert_target(
        &mut self,
        version: Position,
        failure: &FailureKey,
    ) -> Option<Position> {
        // Go back to the first version that `version` can follow without the failure.
        let mut target = self.previous(version)?;
        let mut oldest_reverted = None;
        while self.transition(target, version).has(failure) {
            // Reading versions is slow. After a few, give up if even the oldest version within reach is like the base.
            // For example, after many patch releases of PostgreSQL 16, a change to 17 is not a revert.
            let is_long_search = version == NEW && target == LAST_LIKELY_REVERT;
            if is_long_search && self.is_base_established(failure) {
                return None;
            }
            oldest_reverted = Some(target);
            target = self.previous(target).filter(|it| it.is_within_reach_of(version.older()))?;
        }
        // If `version` can directly follow its predecessor, there is no failure to excuse.
        let oldest_reverted = oldest_reverted?;

        // A version in between that passes after `target` has probably been deployed.
        if !self.all_fail_after(target, version.older(), failure) {
            return None;
        }
        // In 16, 17, 16, 17, the last commit retries the failed upgrade, so it is not a revert.
        let is_retry = self.revert_target(oldest_reverted, failure).is_some();
        (!is_retry).then_some(target)
    }

    /// Returns the version whose specs `version` restores, if Docker might have stopped the deploy of the one between
    /// them. Unlike in [`Self::revert_target`], the two deploys need not fail in the same way.
    pub(super) fn exact_revert_target(&mut self, version: Position) -> Option<Position> {
        let reverted = self.previous(version)?;
        let target = self.previous(reverted).filter(|it| it.is_within_reach_of(NEW))?;
        let is_revert = self[version].state.specs() == self[target].state.specs()
            && self.transition(target, reverted).may_stop
            // A commit that undoes a revert retries the failed change.
            && self.exact_revert_target(reverted).is_none();
        is_revert.then_some(target)
    }

    /// Whether the oldest version within reach is like the base: the base can follow it, and the new version cannot.
    /// After twenty patch releases of PostgreSQL 16, this shows that 17 is no revert without reading them all.
    fn is_base_established(&self, failure: &FailureKey) -> bool {
        let transitions = self.after_oldest.get_or_init(|| {
            let oldest = self.before(&self[BASE], MAX_VERSIONS)?;
            Some([NEW, BASE].map(|it| judge(&oldest.state, &self[it].loaded, &self.filter)))
        });
        transitions.as_ref().is_some_and(|[new, base]| new.has(failure) && !base.has(failure))
    }

    /// Whether each version since `old`, up to `newest`, has a failure if it is deployed after `old`. A version that
    /// accepts the failure with a comment does not, so it counts as deployed.
    pub(super) fn all_fail_after(
        &mut self,
        old: Position,
        newest: Position,
        failure: &FailureKey,
    ) -> bool {
        (newest.0..old.0).map(Position).all(|new| {
            self[new].acceptance() == Acceptance::Rejected || self.transition(old, new).has(failure)
        })
    }

    /// Whether Docker stops before it updates any service, if one version is deployed after another.
    pub(super) fn stops_early(&mut self, old: Position, new: Position) -> bool {
        self.transition(old, new).stops_early
    }

    /// Judges one version after another. No report may quote the findings, because their secrets are not located.
    pub(super) fn transition(&mut self, old: Position, new: Position) -> &Transition {
        let judge =
            || judge(&self.versions[old.0].state, &self.versions[new.0].loaded, &self.filter);
        self.transitions.entry((old, new)).or_insert_with(judge)
    }

    /// Judges the new version after an older one, for a report.
    pub(super) fn reportable_transition(&self, old: Position) -> Transition {
        let old =
            OldFiles::revision(self[old].loaded.clone(), "", PreparationDepth::Secrets).into();
        let new = &self[NEW].loaded;

        let mut transition = judge(&old, new, &self.filter);
        // The versions are read without an inventory, so only the stack files have the same IDs as in the report.
        transition.failures.retain(|(_, it)| new.inputs.files.contains(&it.span.source));
        transition
    }

    /// Returns the commit that replaced a version before the base.
    pub(super) fn commit_replacing(&self, version: Position) -> &'a CommitChanges {
        &self.branch.steps()[self[version].age - 1]
    }

    /// Returns the hash of the last commit that has a version before the base.
    pub(super) fn last_commit_with(&self, version: Position) -> &'a str {
        &self.commit_replacing(version).parent
    }

    /// Returns the history that starts at a version.
    pub(super) fn history_from(&self, version: Position) -> StackHistory {
        let StackVersion { loaded: LoadedStack { inputs, .. }, age, .. } = &self[version];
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

    /// Reads the version that is `distance` versions older than a `later` one, or else the oldest. Only a commit that
    /// touches an input of the stack makes a new version. Returns `None` if the stack did not exist before.
    fn before(&self, later: &StackVersion, distance: usize) -> Option<StackVersion> {
        let BaseBranch { base, commits, .. } = &**self.branch;
        // The steps are the commits that lead to the base, newest first. Undoing `age` of them gives a version.
        let steps = self.branch.steps();
        let touching = (later.age..steps.len()).filter(|it| steps[*it].touches(&self.files));
        let age = touching.take(distance).last()? + 1;
        let undone = &steps[later.age..age];
        let oldest_undone = undone.last()?;
        let commit = commits.get(&oldest_undone.parent, || base.before_steps(&steps[..age]))?;

        let later = &later.loaded.inputs;
        let missing_files = commit.missing_stack_files(&later.deploy);
        let lacks_all_files = missing_files == later.deploy.source.files.len();
        // The undone commit has added the stack, unless it has only renamed its files.
        if lacks_all_files && !oldest_undone.may_rename() {
            return None;
        }

        // The search for stacks and deploy commands is slow, so it only runs if the commit can have deployed the stack
        // in another way: from other files, or with other scripts or settings.
        let deploy_files = deploy_files(&later.deploy);
        let deploy = if missing_files > 0 || undone.iter().any(|it| it.touches(&deploy_files)) {
            commits.discover(&commit, later)
        } else {
            later.deploy.clone()
        };
        StackVersion::read(deploy, commit.tree.clone(), age, self.filter.depth)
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
