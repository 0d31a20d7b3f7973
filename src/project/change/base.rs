//! The stacks of a commit that a change starts from, with the settings, inventories and baselines of that commit.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::source::Files;
use swarm_plan_lint::analysis::gaps::FileGapReason;

use crate::change::earlier::EarlierProject;
use crate::change::paths::ChangedPaths;
use crate::change::read::{self, OrLog};
use crate::change::unused_inputs::StackText;
use crate::change::{ChangeProximity, ChangeRequest, destination};
use crate::deploy::report::{Baseline, StacksToCheck};
use crate::deploy::{
    InputError, ParseCache, SharedFileSource, StackDeploy, Workspace, full_path, relativize_path,
};
use crate::repository::discovery::{Inventories, Origin, Project, Reason};

/// One base of a change.
pub(super) struct ChangeBase {
    /// The stacks of the commit. The chosen ones precede one of today's chosen stacks, or are missing today.
    pub stacks: StacksToCheck,
    /// The predecessor of each of today's chosen stacks.
    pub predecessors: Vec<Predecessor>,
    /// The stacks that are gone today.
    pub removed: Vec<Removed>,
}

/// A stack that only the base has.
pub(super) struct Removed {
    /// Its index among the chosen stacks of the base.
    pub index: usize,
    /// Whether one of today's deploys may still have its name.
    pub may_keep_name: bool,
}

/// Where the earlier findings of a stack are. Holds an index into the chosen stacks of the base.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Predecessor {
    SameStack(usize),
    /// The stack is new, but this one had one of its files.
    SharedFile(usize),
    None,
}

impl Predecessor {
    pub(super) fn index(self) -> Option<usize> {
        match self {
            Self::SameStack(index) | Self::SharedFile(index) => Some(index),
            Self::None => None,
        }
    }
}

/// How the file names, variables and flags of a deploy compare with those in the base.
#[derive(Clone, Copy, PartialEq, Eq)]
enum InputComparison {
    Identical,
    /// For example, a shared script exports a new `BLOG_TAG`, which the stack `shop` never uses.
    OnlyUnusedDiffer,
    Different,
}

impl ChangeBase {
    /// Pairs the stacks of an `earlier` commit with those of `today`.
    ///
    /// For the first or only parent, pass today's project as `project_if_first_parent`. This adds two steps: stacks that
    /// a new typo hides from discovery are put back into `today`, and stacks that are really gone are recorded as removed.
    ///
    /// # Errors
    ///
    /// If the settings of the commit cannot be read.
    pub(super) fn new(
        mut earlier: EarlierProject,
        request: &ChangeRequest,
        today: &mut StacksToCheck,
        project_if_first_parent: Option<&mut Project>,
    ) -> Result<Self, InputError> {
        let mut old_deploys = earlier.deploys()?;
        let mut predecessors =
            find_predecessors(&mut earlier, &mut old_deploys, &mut today.chosen, request)?;
        // Pairing marks old stacks as matched. Without this call, the stacks that the user did not select would look removed.
        earlier.pair(&today.others);

        let mut missing =
            missing_stacks(&earlier, &old_deploys, &predecessors, &today.chosen, request);

        let mut removed = Vec::new();
        if let Some(project) = project_if_first_parent {
            // A stack is not gone just because a typo keeps discovery from recognizing it. If its files still exist,
            // check it as one of today's stacks, so that the typo gets reported.
            let mut still_missing = Vec::new();
            for index in missing {
                if let Some(mut deploy) = hidden_stack(&old_deploys[index], today, project) {
                    (request.apply_options)(&mut deploy);
                    today.chosen.push(deploy);
                    predecessors.push(Predecessor::SameStack(index));
                } else {
                    still_missing.push(index);
                }
            }
            missing = still_missing;
            removed = removed_stacks(&missing, &old_deploys, &predecessors, today, project);
        }

        // Missing stacks are checked too, because their findings can have moved to another stack and are then not new.
        let to_check: BTreeSet<_> =
            predecessors.iter().filter_map(|it| it.index()).chain(missing).collect();
        let stacks = stacks_of_commit(old_deploys, &to_check, earlier.texts(), request);
        let mut base = Self { stacks, predecessors, removed };
        // So far, the indexes refer to `old_deploys`. Make them refer to the shorter list `stacks.chosen`.
        base.renumber(&to_check);
        Ok(base)
    }

    /// Turns the indexes among all stacks of the commit into indexes among the `chosen` ones.
    fn renumber(&mut self, chosen: &BTreeSet<usize>) {
        let new_indexes: BTreeMap<usize, usize> = chosen.iter().copied().zip(0..).collect();
        for past in &mut self.predecessors {
            if let Predecessor::SameStack(index) | Predecessor::SharedFile(index) = past {
                *index = new_indexes[index];
            }
        }
        for removed in &mut self.removed {
            removed.index = new_indexes[&removed.index];
        }
    }

    /// Returns the earlier version of today's stack with this index.
    pub(super) fn version(&self, index: usize) -> Option<&StackDeploy> {
        let Predecessor::SameStack(own) = self.predecessors[index] else { return None };
        Some(&self.stacks.chosen[own])
    }

    /// Like [`Self::version`], for comparing its specs with those of `new`.
    pub(super) fn before(&self, index: usize, new: &StackDeploy) -> Option<StackDeploy> {
        Some(self.version(index)?.clone().described_like(new).before(new, &new.stack_name()))
    }

    /// Returns the [`Self::relation`] of each of `today`'s chosen stacks.
    pub(super) fn relations(
        &self,
        today: &StacksToCheck,
        paths: &ChangedPaths,
    ) -> Vec<ChangeProximity> {
        let mut scripts = [&self.stacks, today].map(|it| DeployScripts::new(&*it.workspace.files));
        let stacks = today.chosen.iter().enumerate();
        stacks.map(|(index, new)| self.relation(index, new, &mut scripts, paths)).collect()
    }

    /// Decides how the change affects today's stack `new` with this index, by comparing how the two versions are
    /// deployed: their file names, variables, flags and scripts. Edits inside the files are detected elsewhere.
    ///
    /// The result decides how much is checked again:
    ///
    /// - `Touched`: the specs can differ.
    /// - `Reconfigured`: the specs are the same, but the settings or the script differ.
    /// - `Bystander`: only the findings can differ.
    fn relation(
        &self,
        index: usize,
        new: &StackDeploy,
        [old_scripts, new_scripts]: &mut [DeployScripts; 2],
        paths: &ChangedPaths,
    ) -> ChangeProximity {
        // The base does not have this stack.
        let Some(old) = self.version(index) else { return ChangeProximity::Touched };

        let inputs = self.compare_inputs(index, old, new, new_scripts.files);
        let is_renamed = old.other_inferred_name(new).is_some();
        let loses_script = old.script().is_some() && new.script().is_none();
        let changes_swarm = destination::between(old, new).is_some();
        // Even with the same inputs, the deploy can now reach another stack or swarm, or no longer be run by a script.
        if inputs == InputComparison::Different || is_renamed || loses_script || changes_swarm {
            return ChangeProximity::Touched;
        }

        let may_change_command = old.source.origin != new.source.origin
            || new.script().is_some_and(|it| paths.differs(&new.source.root.join(it)));
        let changes_script = old.script() != new.script()
            || (may_change_command
                && old_scripts.command_line(old) != new_scripts.command_line(new));
        if changes_script || old.configuration_files().ne(new.configuration_files()) {
            return ChangeProximity::Reconfigured;
        }

        // The specs are the same. The findings can still differ if a shared script has changed for another stack, or if
        // other inputs are unknown now. A bystander is checked again for that, and an unaffected stack is not.
        let findings_can_differ =
            inputs == InputComparison::OnlyUnusedDiffer || old.source.unknown != new.source.unknown;
        if findings_can_differ { ChangeProximity::Bystander } else { ChangeProximity::Unaffected }
    }

    /// Compares the file names, variables and flags of the `old` and `new` versions of today's stack with this index.
    ///
    /// Variables that the stack never uses are told apart, so that adding `BLOG_TAG` to a shared script does not count
    /// as an edit of `shop`. `tree` has today's files.
    fn compare_inputs(
        &self,
        index: usize,
        old: &StackDeploy,
        new: &StackDeploy,
        tree: &dyn Files,
    ) -> InputComparison {
        if old.has_same_inputs(new) {
            return InputComparison::Identical;
        }

        // Try again without the differences that only describe the deploy, such as a new entry for an existing stack in
        // `swarm-plan.toml`. `before` copies those from `new` to the old version. It is `None` if the base lacks the
        // stack.
        let Some(old_with_new_settings) = self.before(index, new) else {
            return InputComparison::Different;
        };
        if old_with_new_settings.has_same_inputs(new) {
            return InputComparison::Identical;
        }

        // Try a third time, without the variables and objects whose names the stack files do not mention.
        let stack = StackText::of(new, tree);
        let used_part = |deploy: StackDeploy| deploy.used_part(|name| stack.may_use(name));
        if used_part(old_with_new_settings).has_same_inputs(&used_part(new.clone())) {
            InputComparison::OnlyUnusedDiffer
        } else {
            InputComparison::Different
        }
    }

    /// Takes over today's loaded stacks for those that read the same.
    pub(super) fn reuse(&self, today: &StacksToCheck, is_same: impl Fn(usize) -> bool) {
        let same = (0..today.chosen.len()).filter(|at| is_same(*at)).map(|at| &today.chosen[at]);
        self.stacks.workspace.parse_cache.copy_from(&today.workspace.parse_cache, same);
    }
}

/// The scripts of one tree. One script can deploy hundreds of stacks, so each is read only once.
struct DeployScripts<'a> {
    files: &'a dyn Files,
    lines_by_script: BTreeMap<PathBuf, Vec<String>>,
}

impl<'a> DeployScripts<'a> {
    fn new(files: &'a dyn Files) -> Self {
        Self { files, lines_by_script: BTreeMap::new() }
    }

    /// Returns the line of a script that has the deploy command of a stack, as it is written.
    fn command_line(&mut self, deploy: &StackDeploy) -> Option<&str> {
        let Some(Origin::Deployed { line, .. }) = &deploy.source.origin else { return None };
        let script = deploy.source.root.join(deploy.script()?);
        let lines = self.lines_by_script.entry(script).or_insert_with_key(|script| {
            read::text(self.files, script).unwrap_or_default().lines().map(str::to_owned).collect()
        });
        lines.get(line.checked_sub(1)?).map(|it| it.trim())
    }
}

/// Finds the stack among `old_deploys` whose findings each of today's `chosen` stacks is compared with.
///
/// Also aligns the two versions of a stack, so that only the edits make them differ: an unnamed stack gets its old name,
/// and the old version gets today's selection options. Old versions that discovery missed are added to `old_deploys`.
fn find_predecessors(
    earlier: &mut EarlierProject,
    old_deploys: &mut Vec<StackDeploy>,
    chosen: &mut [StackDeploy],
    request: &ChangeRequest,
) -> Result<Vec<Predecessor>, InputError> {
    let mut predecessors = Vec::new();
    let pairs = earlier.pair(chosen);
    let are_further_commands = further_commands(chosen, &pairs);

    for (new_index, new) in chosen.iter_mut().enumerate() {
        let mut old_index = pairs[new_index];
        // A stack without a match is not always new. A second script can deploy an existing stack, or discovery may not
        // have taken the old files for a stack.
        let may_have_old_version = old_index.is_none()
            && (are_further_commands[new_index]
                || may_be_undiscovered_in_base(new, earlier, old_deploys, request));
        if may_have_old_version && let Some(old) = earlier.deploy_of_same_files(new)? {
            old_index = Some(old_deploys.len());
            old_deploys.push(old);
        }

        if let Some(index) = old_index {
            let old = &mut old_deploys[index];
            *new = new.clone().or_name_of(old);
            *old = std::mem::take(old).selected_like(new);
            predecessors.push(Predecessor::SameStack(index));
        } else {
            // A new `staging` deploy of an existing stack file does not make the findings in that file new.
            predecessors.push(
                earlier.sharing_a_file(new).map_or(Predecessor::None, Predecessor::SharedFile),
            );
        }
    }
    Ok(predecessors)
}

/// Whether the files of `new`, which has no match in the base, count as its old version although discovery did not take
/// them for that stack. They do with `-c draft.yml`, and if only discovery's guess about the files has changed.
fn may_be_undiscovered_in_base(
    new: &StackDeploy,
    earlier: &EarlierProject,
    old_deploys: &[StackDeploy],
    request: &ChangeRequest,
) -> bool {
    let has_explicit_files = request.directory.is_none();
    let belonged_to_other_stack = || {
        let old_index = earlier.sharing_a_file(new);
        old_index.is_some_and(|index| scripts_name_both(&old_deploys[index], new, request))
    };
    (has_explicit_files || earlier.was_skipped_by_guess(new)) && !belonged_to_other_stack()
}

/// Returns for each of today's `chosen` stacks whether the base lacks it, but it is only another command for a stack
/// that the base has. `pairs` has the index of each stack's match in the base.
fn further_commands(chosen: &[StackDeploy], pairs: &[Option<usize>]) -> Vec<bool> {
    let stacks = || chosen.iter().zip(pairs);
    let repeats_matched_stack = |new: &StackDeploy| {
        stacks().any(|(other, old_index)| old_index.is_some() && is_further_command(new, other))
    };
    stacks().map(|(new, old_index)| old_index.is_none() && repeats_matched_stack(new)).collect()
}

/// Whether `new` is only another command for the stack that `other` deploys, as when a pipeline is added for a stack
/// that `deploy.sh` already deploys. Signs of another environment or swarm, such as another env file, make it a
/// separate stack.
fn is_further_command(new: &StackDeploy, other: &StackDeploy) -> bool {
    // Reports tell stacks of one name apart by a *qualifier*, such as `staging`. If both qualifiers only name the
    // commands, as in `deployed by deploy.sh:3`, discovery has found no other difference.
    let is_qualified_by_command =
        |deploy: &StackDeploy| deploy.source.qualifier.as_ref().is_some_and(|it| it.names_command);
    let has_same_name_and_files =
        || new.source.name == other.source.name && new.source.files == other.source.files;
    // Another env file, or another value such as `MODE=staging`, suggests another environment.
    let adds_env_file =
        || new.all_env_files().any(|file| !other.all_env_files().any(|it| it == file));
    let has_other_value = |(name, value): (&String, &String)| {
        other.source.method.variables.get(name).is_some_and(|it| it != value)
    };

    is_qualified_by_command(new)
        && is_qualified_by_command(other)
        && has_same_name_and_files()
        && !adds_env_file()
        && !new.source.method.variables.iter().any(has_other_value)
        && may_reach_same_swarm(new, other)
}

/// Whether two commands might deploy to the same swarm. Even if their targets look different, `ssh "$1"` can reach the
/// host that a pipeline has in a secret, unless their inventories differ too.
fn may_reach_same_swarm(new: &StackDeploy, other: &StackDeploy) -> bool {
    if !new.site().is_apart_from(other.site()) {
        return true;
    }
    let has_variable_target = |deploy: &StackDeploy| {
        deploy.source.routes.iter().any(|it| it.target.selects_swarm() && !it.target.is_fixed())
    };
    let has_same_inventory = new.swarm.nodes == other.swarm.nodes;
    has_same_inventory && (has_variable_target(new) || has_variable_target(other))
}

/// Returns the indexes of the `old_deploys` that the user asks about, and that have no counterpart today.
/// `predecessors` has an entry for each of today's `chosen` stacks.
fn missing_stacks(
    earlier: &EarlierProject,
    old_deploys: &[StackDeploy],
    predecessors: &[Predecessor],
    chosen: &[StackDeploy],
    request: &ChangeRequest,
) -> Vec<usize> {
    // The user asks about all stacks in a directory.
    if let Some(directory) = &request.directory {
        return earlier.unmatched_below(directory);
    }

    // With `-c shop.yml`, the user asks about that stack alone. An old stack then only counts if this one replaces it:
    // the two share a file, and their scripts give them different names, as when `shop` becomes `market`.
    let is_replaced = |old_index: usize| {
        predecessors.iter().zip(chosen).any(|(predecessor, new)| {
            *predecessor == Predecessor::SharedFile(old_index)
                && scripts_name_both(&old_deploys[old_index], new, request)
        })
    };
    let mut unmatched = earlier.unmatched_below(&earlier.project().root);
    unmatched.retain(|index| is_replaced(*index));
    unmatched
}

/// Returns the stacks that the change removes: the `missing` ones among `old_deploys`, unless one of `today`'s stacks
/// has taken over the name. If one only might have, `may_keep_name` keeps the report from suggesting `docker stack rm`.
fn removed_stacks(
    missing: &[usize],
    old_deploys: &[StackDeploy],
    predecessors: &[Predecessor],
    today: &StacksToCheck,
    project: &Project,
) -> Vec<Removed> {
    let mut removed = Vec::new();
    for &index in missing {
        // If the analysis of its script stopped at a limit, the command that deploys it may still be there.
        if may_be_beyond_limit(&old_deploys[index], &*today.workspace.files, project) {
            continue;
        }
        match name_reuse(&old_deploys[index], today, predecessors, project) {
            NameReuse::No => removed.push(Removed { index, may_keep_name: false }),
            NameReuse::Possible => removed.push(Removed { index, may_keep_name: true }),
            // The stack still exists, and is now deployed from other files.
            NameReuse::Certain => {}
        }
    }
    removed
}

/// Whether today's `project` might lack an `old` stack only because its script was not followed beyond a limit. That
/// is so unless one of the stack's own files is gone.
fn may_be_beyond_limit(old: &StackDeploy, files: &dyn Files, project: &Project) -> bool {
    let is_its_script = |path: &str| {
        old.script() == Some(path) || old.source.routes.iter().any(|it| it.run.starts_with(path))
    };
    let mut exceeded_limits =
        project.given_up.iter().filter(|it| matches!(it.reason, FileGapReason::Limit(_)));
    let mut own_files = old.source.files.iter().chain(old.all_env_files());
    exceeded_limits.any(|it| is_its_script(&it.path)) && own_files.all(|it| files.size(it).is_ok())
}

/// Prepares the `deploys` of a commit for a report on those with the `wanted` indexes. Applies the options of the
/// command line, drops the inventories that the commit lacks, and loads the commit's baselines.
///
/// `files` is the commit's tree. The wanted stacks become `chosen`, and the rest `others`, which can still conflict
/// with them. A *baseline* is a file of findings that the user has accepted.
fn stacks_of_commit(
    deploys: Vec<StackDeploy>,
    wanted: &BTreeSet<usize>,
    files: SharedFileSource,
    request: &ChangeRequest,
) -> StacksToCheck {
    let mut chosen = Vec::new();
    let mut others = Vec::new();
    for (index, deploy) in deploys.into_iter().enumerate() {
        let mut deploy = with_relative_paths(deploy);
        deploy.swarm.nodes = request.nodes.clone().or(deploy.swarm.nodes);
        if wanted.contains(&index) {
            (request.apply_options)(&mut deploy);
            chosen.push(deploy);
        } else {
            others.push(deploy);
        }
    }

    // If the change adds `nodes.yml`, the commit lacks that file and is checked without an inventory.
    for deploy in chosen.iter_mut().chain(&mut others) {
        // Nodes that come from a pipe are in no commit, but still apply. `can_load_ahead` is false for those.
        if deploy.can_load_ahead() {
            deploy.swarm.nodes.take_if(|inventory| files.size(&full_path(inventory)).is_err());
        }
    }

    let baselines =
        Baseline::all(request.baseline.as_deref(), &chosen, &*files, request.in_saved_form)
            .or_log("the base is checked without its baseline")
            .unwrap_or_default();
    let parse_cache = Arc::new(ParseCache::of_whole_stacks());
    let workspace = Workspace { parse_cache, ..Workspace::of(files) };
    StacksToCheck { chosen, others, baselines, workspace }
}

/// Returns a deploy with its paths as the user sees them.
fn with_relative_paths(mut deploy: StackDeploy) -> StackDeploy {
    deploy.swarm.make_paths_relative();
    deploy.map_paths(relativize_path)
}

/// Rebuilds an `old` stack that today's search for stacks has not found, in case a typo in its file or script only
/// hides it. The result has today's settings, and no deploy command, because none is known today.
///
/// Returns `None` if the stack seems to be gone on purpose: one of its files is deleted or excluded, or all of its
/// files belong to other stacks. Also returns `None` if the settings cannot be read.
fn hidden_stack(
    old: &StackDeploy,
    today: &StacksToCheck,
    project: &mut Project,
) -> Option<StackDeploy> {
    let files = &*today.workspace.files;
    let exists = |it: &PathBuf| files.size(it).is_ok();
    let has_deleted_file = !old.source.files.iter().all(exists);
    let is_part_of_other_stacks =
        || old.source.files.iter().all(|it| project.stacks_with(it).next().is_some());
    let is_excluded_by_user = || {
        let mut excluded = project.left_out.iter().filter(|it| it.reason == Reason::Excluded);
        excluded.any(|it| old.source.files.contains(&project.path(&it.path)))
    };
    if has_deleted_file || is_part_of_other_stacks() || is_excluded_by_user() {
        return None;
    }

    old.clone()
        .without_command(files)
        .configured_in(project, &mut Inventories::default(), files)
        .or_log("a stack that discovery no longer finds counts as removed")
        .map(with_relative_paths)
}

/// Whether one of today's deploys uses the name of a stack that is gone.
#[derive(Clone, Copy, PartialEq, Eq)]
enum NameReuse {
    No,
    Possible,
    Certain,
}

/// Whether the stack's name is stated, instead of guessed from a directory or hidden in a variable such as `$NAME`.
fn has_known_name(deploy: &StackDeploy) -> bool {
    deploy.source.name.is_some() && !deploy.source.unknown.name
}

/// Whether scripts deploy two stacks under different names, so that neither is a version of the other.
fn scripts_name_both(old: &StackDeploy, new: &StackDeploy, request: &ChangeRequest) -> bool {
    // A name on the command line applies to both versions.
    let mut old = old.clone();
    (request.apply_options)(&mut old);

    [&old, new].iter().all(|it| it.script().is_some() && has_known_name(it))
        && old.stack_name() != new.stack_name()
}

/// Says whether one of `today`'s stacks has, or might have, the name of the `old` stack whose files are gone. We must
/// not suggest `docker stack rm` for a name that is in use.
///
/// `predecessors` has the counterpart in the base for each of today's chosen stacks.
fn name_reuse(
    old: &StackDeploy,
    today: &StacksToCheck,
    predecessors: &[Predecessor],
    project: &Project,
) -> NameReuse {
    let name = old.stack_name();
    let old = with_relative_paths(old.clone());

    // Reuse cannot be ruled out if a script that we could not follow might deploy any name, or if the old name is only
    // a guess or hidden in a variable.
    let has_unfollowed_script = !project.given_up.is_empty();
    let mut is_possible = has_unfollowed_script || !has_known_name(&old);
    for (index, new) in today.chosen.iter().chain(&today.others).enumerate() {
        let has_same_name = new.stack_name() == name;
        let are_names_known = has_known_name(new) && has_known_name(&old);
        let may_share_swarm = || !new.site().is_apart_from(old.site());
        // Equal names prove reuse only if both are stated, and the stacks are not known to go to different swarms.
        // Otherwise they just make it possible.
        if has_same_name && are_names_known && may_share_swarm() {
            return NameReuse::Certain;
        }

        // Only the chosen stacks, which come first, have an entry among the predecessors.
        let is_added =
            predecessors.get(index).is_some_and(|it| !matches!(it, Predecessor::SameStack(_)));
        // The old name might also be used by `docker stack deploy "$NAME"`, or for a stack file that was just added.
        let could_have_any_name = !has_known_name(new) && (is_added || new.script().is_some());
        is_possible |= has_same_name || could_have_any_name;
    }
    if is_possible { NameReuse::Possible } else { NameReuse::No }
}

impl StackDeploy {
    /// Returns the name of this earlier version if `new` has another. Two such stacks are paired only if one name is inferred.
    pub(super) fn other_inferred_name(&self, new: &Self) -> Option<&String> {
        self.source
            .name
            .as_ref()
            .filter(|name| new.source.name.as_ref().is_some_and(|it| it != *name))
    }
}
