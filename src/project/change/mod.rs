//! Analyzes a change: compares today's files with a *base*, such as the last commit, or with a running swarm.
//!
//! The hook, `check --new` and `diff` all get their answers here, in three steps:
//!
//! 1. [`RepositoryChange::open`] finds the changed paths, and pairs each stack with its version in the base.
//! 2. [`RepositoryChange::compare`] checks the base too, so that [`age`] can decide which findings are new.
//! 3. [`compare::judge_after`] simulates the deploy of each affected stack after its earlier version.
//!
//! Start with this file, and follow those steps through the others:
//!
//! - Step 1: `paths`, `earlier` and `base`. `indirect_inputs` finds the changes that only affect a deploy through its
//!   scripts.
//! - Step 2: `difference`, which also compares `routes` and finds `lost_inputs`.
//! - Step 3: `old_state`, `compare` and `stack_version`. `history` searches Git if the base might never have been
//!   deployed. Reports get the result through `reportable`, which hides the values of a running swarm.
//!
//! `unfollowed_files`, `unshown_edits` and `outside_git` cover what the specs do not show, and `assess_problems` lists
//! the problems for the verdict.

pub mod age;
pub mod assess_problems;
mod base;
pub mod compare;
pub mod config_edit;
mod consequences;
mod context;
mod debug_log;
mod departed_services;
mod destination;
pub mod difference;
mod disputed_ports;
pub mod documentation_edits;
pub mod earlier;
pub(crate) mod existing_failures;
pub mod first_deploy;
pub mod gaps;
pub mod history;
mod indirect_inputs;
mod local_files;
mod loose_findings;
pub mod lost_inputs;
mod moved_directories;
pub mod old_state;
pub mod old_values;
mod outside_git;
mod paths;
mod read;
mod rebuilt_images;
mod renamed_images;
mod renamed_stack;
mod repair;
pub mod reportable;
mod routes;
pub mod settings;
mod stack_version;
pub mod swarm_values;
mod unfollowed_files;
mod unread_base;
mod unshown_edits;
mod unused_inputs;
pub mod withdrawn_assumptions;
mod yaml_text_diff;

pub use consequences::{Consequences, consequences};
pub use difference::StackImpact;
pub use loose_findings::LooseFinding;
pub use unshown_edits::skipped_stack;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::parallel::in_parallel;
use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};
use swarm_plan_lint::rules::framework::changed_file_gap_reason::ChangedFileGapReason;

use crate::change::base::ChangeBase;
use crate::change::context::ChangeContext;
use crate::change::departed_services::DepartedServices;
use crate::change::earlier::EarlierProject;
use crate::change::history::{BaseBranch, StackHistory};
use crate::change::lost_inputs::BrokenCommand;
use crate::change::paths::ChangedPaths;
use crate::deploy::report::{InSavedForm, StacksToCheck};
use crate::deploy::{InputError, ParseCache, SharedFileSource, StackDeploy, relativize_path};
use crate::repository::discovery::Project;
use crate::repository::disk::ReadAhead;
use crate::repository::disk::revision::{Revision, TreeSource};

/// The options for a comparison. All paths are absolute, unless they are as the user typed them.
pub struct ChangeRequest<'a> {
    /// The trees that the change starts from: none without Git, and several in a merge.
    pub bases: Vec<TreeSource>,
    /// With `--changed PATH…`, the paths that count as changed. Otherwise Git decides.
    pub given: Option<BTreeSet<PathBuf>>,
    /// Whether the change is a commit, of which untracked files are no part.
    pub is_commit: bool,
    /// Whether any edit of the script that deploys a stack touches it.
    pub counts_scripts: bool,
    /// The directory whose stacks are compared; `None` if the user names the stacks.
    pub directory: Option<PathBuf>,
    /// The files of `--settings`, `--nodes` and `--baseline`.
    pub settings: Option<PathBuf>,
    pub nodes: Option<PathBuf>,
    pub baseline: Option<PathBuf>,
    /// Converts findings to their saved form, so that the base commit's baselines can match their fingerprints.
    pub in_saved_form: InSavedForm,
    /// The files through which today's stacks were found.
    pub searched: Arc<ReadAhead>,
    /// Applies the other options of the command line to a stack.
    pub apply_options: &'a dyn Fn(&mut StackDeploy),
}

impl ChangeRequest<'_> {
    /// Opens the tree of each base in the repository at `root`.
    fn open_revisions(
        &self,
        today: &StacksToCheck,
        root: &Path,
    ) -> Result<Vec<Arc<Revision>>, InputError> {
        let unversioned = paths::unversioned(self, today);
        let mut revisions = Vec::new();
        for source in &self.bases {
            let revision = earlier::revision(&self.searched.checkout, root, source)?;
            revisions.push(Arc::new(revision.with_unversioned(unversioned.clone())));
        }
        Ok(revisions)
    }
}

/// How a change affects a stack, from least to most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ChangeProximity {
    /// Its findings cannot differ from those in the base, or it is not part of the commit.
    Unaffected,
    /// It is unchanged, but the rest of the change can give it a new finding, as when another stack takes its port.
    Bystander,
    /// It deploys the same specs, but with other settings, policies or nodes, or with another script or command.
    Reconfigured,
    /// It is new, it is deployed in another way, or a file that it reads has changed.
    Touched,
    /// All its findings count as new. Either there is no base, or the hook was given one of its stack files although
    /// that is unchanged, as with `pre-commit run --all-files`.
    CountsInFull,
}

/// The difference between the bases and today's tree.
pub struct RepositoryChange {
    paths: ChangedPaths,
    /// Empty if there is no base, or nothing to compare.
    bases: Vec<ChangeBase>,
    /// Whether there is no base only because Git has failed to give it.
    pub is_base_unreadable: bool,
    /// The relation to each of today's chosen stacks.
    pub relations: Vec<ChangeProximity>,
    /// Whether a bystander differs from its earlier version only in its neighbors.
    only_neighbors_differ: bool,
    /// The inputs that the change loses, and that belong to none of these stacks.
    pub gaps: Gaps,
    broken: Vec<BrokenCommand>,
    /// For each of today's chosen stacks, the services that leave the other stacks of its swarm. Set by [`Self::compare`].
    departed: Vec<Vec<Arc<DepartedServices>>>,
    /// Why each changed file among the `gaps` might affect a deploy, by its path as the user sees it.
    reasons: BTreeMap<String, ChangedFileGapReason>,
    /// The commits that lead to the first base.
    base_history: Option<Arc<BaseBranch>>,
    /// The findings that belong to none of these stacks. If the user names the stacks, only those about their commands.
    pub loose: Vec<LooseFinding>,
    /// The edited files that seem to be for Compose, and that leave the verdict alone.
    pub local_files: Vec<String>,
}

impl RepositoryChange {
    /// Works out how the change affects each of `today`'s stacks, which discovery found in `project`. Also collects
    /// the findings and the entries under "Not checked" that belong to no stack.
    ///
    /// This also updates `today`. A stack without a known name gets the one that it had in the base, and a stack that
    /// discovery no longer finds is added if its files still exist.
    ///
    /// # Errors
    ///
    /// If Git cannot read a base, or its settings cannot be read.
    pub fn open(
        request: &ChangeRequest,
        today: &mut StacksToCheck,
        project: &mut Project,
    ) -> Result<Self, InputError> {
        let revisions = request.open_revisions(today, &project.root)?;
        debug_log::bases(&revisions);
        let mut change = Self::of_paths(request, revisions.first().cloned(), today, project);
        // The following steps load each stack several times, so keep the parsed stacks in the cache.
        today.workspace.parse_cache = Arc::new(ParseCache::of_whole_stacks());
        change.relate_by_paths(today);

        // Searching a base is costly, and needless if the change can reach no stack.
        if change.reaches_a_stack() || change.paths.may_alter_search() {
            change.add_bases(revisions, request, today, project)?;
            // Repeat this for the stacks that discovery missed, which `add_bases` has added to `today`.
            change.relate_by_paths(today);
            change.relate_to_first_base(today);
        }

        change.record_problems_outside_stacks(request, today, project);
        debug_log::relations(&change, &today.chosen);
        Ok(change)
    }

    /// Completes the entries under "Not checked" and the findings that belong to none of `today`'s stacks, such as
    /// those about a removed stack or a *broken* command: one that deploys a missing file.
    fn record_problems_outside_stacks(
        &mut self,
        request: &ChangeRequest,
        today: &StacksToCheck,
        project: &mut Project,
    ) {
        // A file that is listed as not checked can belong to a stack that `add_bases` has added since.
        let checked_files = || today.chosen.iter().flat_map(|it| &it.source.files);
        self.gaps.remove_files(|file| checked_files().any(|it| it == file));
        lost_inputs::add_broken_commands(&mut self.gaps, &self.broken);

        // If the user names the stacks, as in `diff -c shop.yml`, the commands of other stacks get no finding.
        let compares_whole_directory = request.directory.is_some();
        if !compares_whole_directory {
            self.broken.retain(|command| today.chosen.iter().any(|it| command.is_of(it)));
        }
        // A changed file under "Not checked" can get a finding, so first take out those that seem to be for Compose.
        self.set_aside_local_files(request, project);
        self.loose = self.loose_findings(request, today, project);
    }

    /// Starts the analysis of a change by finding the paths that differ from `base`. The fields about stacks stay empty
    /// until `open` fills them.
    ///
    /// A changed file can affect a deploy whose stack file discovery did not find, as in
    /// `render | docker stack deploy -c - shop`. Such files go into `gaps`, which reports list under "Not checked", and
    /// `reasons` says why each might matter.
    fn of_paths(
        request: &ChangeRequest,
        base: Option<Arc<Revision>>,
        today: &StacksToCheck,
        project: &Project,
    ) -> Self {
        let base_history = base
            .clone()
            .map(|it| Arc::new(BaseBranch::new(&project.root, it, request.settings.clone())));
        let mut paths = ChangedPaths::new(request, &project.root, base);
        let files_without_stack = paths.record_changed_files(project, &today.chosen);

        let mut reasons = BTreeMap::new();
        // There is no directory if the user asks only about specific stacks, as in `diff -c shop.yml`.
        if let Some(directory) = &request.directory {
            for (file, reason) in files_without_stack {
                if file.starts_with(directory) {
                    reasons.insert(relativize_path(file).display().to_string(), reason);
                }
            }
        }
        let mut gaps = Gaps::default();
        gaps.add(GapKind::ChangedFiles, reasons.keys());

        Self {
            paths,
            bases: Vec::new(),
            is_base_unreadable: false,
            relations: Vec::new(),
            only_neighbors_differ: false,
            gaps,
            broken: Vec::new(),
            departed: Vec::new(),
            reasons,
            base_history,
            loose: Vec::new(),
            local_files: Vec::new(),
        }
    }

    /// Searches each revision for its stacks, and pairs them with those of `today`.
    ///
    /// A merge has one revision for each parent. Only the first decides which deploy commands the change breaks and
    /// which stacks it removes, and adds to `today` the stacks that discovery no longer finds.
    fn add_bases(
        &mut self,
        revisions: Vec<Arc<Revision>>,
        request: &ChangeRequest,
        today: &mut StacksToCheck,
        project: &mut Project,
    ) -> Result<(), InputError> {
        for revision in revisions {
            // Today's `project` is passed because its settings correct the discovery in the revision too.
            let earlier = EarlierProject::of(
                &project.root,
                Arc::clone(&revision),
                request.settings.clone(),
                Some(project),
            )?;

            let is_first_parent = self.bases.is_empty();
            if is_first_parent {
                // If both sides have the same deploys, an unedited stack is only affected through other stacks, as
                // when a neighbor takes its port.
                self.only_neighbors_differ = earlier.project().has_deploys_of(project);
                self.broken = lost_inputs::broken_commands(&earlier, &revision, project);
            }
            let project_if_first_parent = is_first_parent.then_some(&mut *project);
            self.bases.push(ChangeBase::new(earlier, request, today, project_if_first_parent)?);
        }
        Ok(())
    }

    /// Completes `relations`, which say how closely the change affects each stack, by comparing how it is deployed in
    /// the first base and `today`. For example, a stack is affected if its script passes another variable. Also
    /// corrects the guesses of `check` in both versions, and marks the bystanders.
    fn relate_to_first_base(&mut self, today: &mut StacksToCheck) {
        let Some(base) = self.bases.first_mut() else { return };
        let relations_by_deploy = base.relations(today, &self.paths);
        for (relation, by_deploy) in self.relations.iter_mut().zip(relations_by_deploy) {
            *relation = by_deploy.max(*relation);
        }

        // An unaffected stack counts as the same in both trees, so the base need not parse it again.
        base.reuse(today, |index| self.relations[index] == ChangeProximity::Unaffected);
        // Correct the guesses of `check` that the other version disproves, such as that two stacks with the same port
        // are on different swarms.
        disputed_ports::mark_disputed_ports(base, today, &self.relations);
        renamed_images::share_with_base(base, today, &self.relations);
        withdrawn_assumptions::withdraw_from_edited(base, today, &self.relations);

        // `add_bystanders` may only skip other swarms if no input of their stacks has changed. One has for a stack that
        // is already a bystander, and the inputs of the stacks that are not chosen were not compared.
        self.only_neighbors_differ &=
            today.others.is_empty() && !self.relations.contains(&ChangeProximity::Bystander);
        self.add_bystanders(today);
    }

    /// Marks the *bystanders*: the unchanged stacks that must still be checked, because a changed stack can give them a
    /// new finding, as when it takes their port. A stack that is not part of the commit becomes unaffected instead.
    fn add_bystanders(&mut self, today: &StacksToCheck) {
        // Both versions count, because the change can move a stack to another swarm.
        let mut changed_deploys: Vec<&StackDeploy> = Vec::new();
        for (index, deploy) in today.chosen.iter().enumerate() {
            if self.relations[index] > ChangeProximity::Unaffected {
                changed_deploys.extend(self.bases[0].version(index));
                changed_deploys.push(deploy);
            }
        }

        for (relation, deploy) in self.relations.iter_mut().zip(&today.chosen) {
            // An untracked stack that no script deploys is not part of the commit, so its findings don't count.
            if self.paths.leave_out(deploy) {
                *relation = ChangeProximity::Unaffected;
                continue;
            }
            // A stack on another swarm than all changed ones needs no check, unless its own inputs may have changed.
            let is_out_of_reach = self.only_neighbors_differ
                && changed_deploys.iter().all(|it| it.site().is_apart_from(deploy.site()));
            if !is_out_of_reach {
                *relation = ChangeProximity::Bystander.max(*relation);
            }
        }
    }

    /// Adds the relations that follow from what the stacks read, for those that have none yet.
    fn relate_by_paths(&mut self, today: &StacksToCheck) {
        let open = (self.relations.len()..today.chosen.len()).collect();
        let paths = &self.paths;
        self.relations.extend(in_parallel(open, |index| {
            paths.relation(index, &today.chosen[index], &today.workspace)
        }));
    }

    fn reaches_a_stack(&self) -> bool {
        self.relations.iter().any(|it| *it > ChangeProximity::Unaffected)
    }

    /// Whether there is a commit to compare with.
    pub fn has_base(&self) -> bool {
        self.paths.base.is_some()
    }

    /// Whether the change adds, edits or removes a file.
    pub fn edits(&self, path: &Path) -> bool {
        self.paths.has(path) && self.paths.differs(path)
    }

    /// The files of the first base, if there is one.
    pub fn files(&self) -> Option<SharedFileSource> {
        self.paths.base.clone().map(|it| it as SharedFileSource)
    }

    /// Returns the deploy that the chosen stack `new` with this index follows, or `None` if the stack is new.
    pub fn before(&self, index: usize, new: &StackDeploy) -> Option<StackDeploy> {
        self.bases.first()?.before(index, new)
    }

    /// Returns the changed files and removed services that might affect the chosen stack with this index.
    pub fn context(&self, index: usize) -> ChangeContext {
        let departed = self.departed.get(index).cloned().unwrap_or_default();
        ChangeContext { departed, ..self.paths.context(index) }
    }

    /// Returns the history of the chosen stack with this index, if the first base has that stack.
    pub fn history(&self, index: usize) -> Option<Arc<StackHistory>> {
        let deploy = self.bases.first()?.version(index)?.clone();
        let is_edited = self.relations[index] >= ChangeProximity::Touched;
        Some(Arc::new(StackHistory::new(self.base_history.clone()?, deploy, is_edited)))
    }

    /// Returns the stacks that the change removes, each with whether a deploy may still have its name.
    pub fn removed(&self) -> impl Iterator<Item = (&StackDeploy, bool)> {
        let base = self.bases.first().into_iter();
        base.flat_map(|base| {
            base.removed.iter().map(|it| (&base.stacks.chosen[it.index], it.may_keep_name))
        })
    }
}
