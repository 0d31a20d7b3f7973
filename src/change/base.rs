//! The stacks of a commit that a change starts from, with the settings, inventories and baselines of that commit.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::source::Files;
use swarm_plan_core::stack::unknown::Doubt;

use crate::change::earlier::EarlierProject;
use crate::change::read::OrLog;
use crate::change::unused_inputs::StackText;
use crate::change::{Relation, Request, destination};
use crate::deploy::report::{Baseline, Stacks};
use crate::deploy::{Error, Memory, StackDeploy, Texts, Workspace, full_path, relative};
use crate::repository::discovery::{Evidence, Inventories, Project, Reason};

/// One base of a change.
pub(super) struct Base {
    /// Those are chosen that are the past of one of today's chosen stacks, or that are missing today.
    pub stacks: Stacks,
    /// The past of each of today's chosen stacks.
    pub predecessors: Vec<Past>,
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
pub(super) enum Past {
    SameStack(usize),
    /// The stack is new, but this one had one of its files.
    SharedFile(usize),
    None,
}

impl Past {
    pub(super) fn index(self) -> Option<usize> {
        match self {
            Self::SameStack(index) | Self::SharedFile(index) => Some(index),
            Self::None => None,
        }
    }
}

impl Base {
    /// Pairs the stacks of a commit with those of `today`. With today's `project`, also adds the stacks to `today`
    /// that its search no longer finds.
    ///
    /// # Errors
    ///
    /// If the settings of the commit cannot be read.
    pub(super) fn new(
        mut earlier: EarlierProject,
        request: &Request,
        today: &mut Stacks,
        mut project: Option<&mut Project>,
    ) -> Result<Self, Error> {
        let mut olds = earlier.deploys()?;
        let mut predecessors =
            find_predecessors(&mut earlier, &mut olds, &mut today.chosen, request)?;
        // A stack that exists today must not count as missing, even if it is not chosen.
        earlier.pair(&today.others);

        // A stack without a match is either hidden from today's search, or gone.
        let mut missing = Vec::new();
        for index in request.directory.iter().flat_map(|it| earlier.unmatched_below(it)) {
            if let Some(mut kept) = project.as_mut().and_then(|it| kept(&olds[index], today, it)) {
                (request.apply_options)(&mut kept);
                today.chosen.push(kept);
                predecessors.push(Past::SameStack(index));
            } else {
                missing.push(index);
            }
        }

        // A missing stack counts as removed unless another certainly takes its place.
        let mut removed = Vec::new();
        if let Some(project) = project {
            for &index in &missing {
                if let Some(may_keep_name) =
                    may_keep_name(&olds[index], today, &predecessors, project)
                {
                    removed.push(Removed { index, may_keep_name });
                }
            }
        }

        let chosen: BTreeSet<_> =
            predecessors.iter().filter_map(|it| it.index()).chain(missing).collect();
        let stacks = stacks_of_commit(olds, &chosen, earlier.texts(), request);
        let mut base = Self { stacks, predecessors, removed };
        base.renumber(&chosen);
        Ok(base)
    }

    /// Turns the indexes among all stacks of the commit into indexes among the `chosen` ones.
    fn renumber(&mut self, chosen: &BTreeSet<usize>) {
        let new_indexes: BTreeMap<usize, usize> = chosen.iter().copied().zip(0..).collect();
        for past in &mut self.predecessors {
            if let Past::SameStack(index) | Past::SharedFile(index) = past {
                *index = new_indexes[index];
            }
        }
        for removed in &mut self.removed {
            removed.index = new_indexes[&removed.index];
        }
    }

    /// Returns the earlier version of today's stack with this index.
    pub(super) fn version(&self, index: usize) -> Option<&StackDeploy> {
        let Past::SameStack(own) = self.predecessors[index] else { return None };
        Some(&self.stacks.chosen[own])
    }

    /// Like [`Self::version`], for comparing its specs with those of `new`.
    pub(super) fn before(&self, index: usize, new: &StackDeploy) -> Option<StackDeploy> {
        Some(self.version(index)?.clone().described_like(new).before(new, &new.stack_name()))
    }

    /// Returns the relation that follows from how the stack `new` with this index is deployed and judged.
    pub(super) fn relation(&self, index: usize, new: &StackDeploy, tree: &dyn Files) -> Relation {
        let Some(old) = self.version(index) else { return Relation::Touched };
        let is_same = old.has_same_inputs(new)
            || self.before(index, new).is_some_and(|it| it.has_same_inputs(new));
        let uses_same = is_same
            || self.before(index, new).is_some_and(|before| {
                let stack = StackText::of(new, tree);
                stack.used_part(&before).has_same_inputs(&stack.used_part(new))
            });
        let loses_script = old.script().is_some() && new.script().is_none();

        if !uses_same
            || old.other_inferred_name(new).is_some()
            || loses_script
            || destination::between(old, new).is_some()
        {
            Relation::Touched
        } else if old.script() != new.script()
            || !old.configuration_files().eq(new.configuration_files())
        {
            Relation::Reconfigured
        } else if is_same && old.unknown == new.unknown {
            Relation::Unaffected
        } else {
            Relation::Bystander
        }
    }

    /// Takes over today's loaded stacks for those that read the same.
    pub(super) fn reuse(&self, today: &Stacks, is_same: impl Fn(usize) -> bool) {
        let same = (0..today.chosen.len()).filter(|at| is_same(*at)).map(|at| &today.chosen[at]);
        self.stacks.workspace.memory.copy_from(&today.workspace.memory, same);
    }
}

/// Returns the past of each of today's `chosen` stacks, with indexes into `olds`. If the user names a stack that the
/// search of the commit did not find, its earlier version is added to `olds`.
fn find_predecessors(
    earlier: &mut EarlierProject,
    olds: &mut Vec<StackDeploy>,
    chosen: &mut [StackDeploy],
    request: &Request,
) -> Result<Vec<Past>, Error> {
    let are_named = request.directory.is_none();
    let mut predecessors = Vec::new();
    for (mut own, new) in earlier.pair(chosen).into_iter().zip(chosen) {
        if own.is_none()
            && are_named
            && let Some(loose) = earlier.deploy_of_same_files(new)?
        {
            own = Some(olds.len());
            olds.push(loose);
        }

        if let Some(index) = own {
            let old = &mut olds[index];
            new.name = new.name.take().or_else(|| old.name.clone());
            old.copy_selection_from(new);
            predecessors.push(Past::SameStack(index));
        } else {
            predecessors.push(earlier.sharing_a_file(new).map_or(Past::None, Past::SharedFile));
        }
    }
    Ok(predecessors)
}

/// Prepares the `deploys` of a commit for a report on those with the `wanted` indexes.
fn stacks_of_commit(
    deploys: Vec<StackDeploy>,
    wanted: &BTreeSet<usize>,
    files: Texts,
    request: &Request,
) -> Stacks {
    let mut chosen = Vec::new();
    let mut others = Vec::new();
    for (index, deploy) in deploys.into_iter().enumerate() {
        let mut deploy = with_relative_paths(deploy);
        deploy.nodes = request.nodes.clone().or(deploy.nodes);
        if wanted.contains(&index) {
            (request.apply_options)(&mut deploy);
            chosen.push(deploy);
        } else {
            others.push(deploy);
        }
    }

    // A file of nodes that this commit names but lacks is no error: the change may add it.
    for deploy in chosen.iter_mut().chain(&mut others).filter(|it| it.can_load_ahead()) {
        deploy.nodes.take_if(|path| files.size(&full_path(path)).is_err());
    }

    let baselines = Baseline::all(request.baseline.as_deref(), &chosen, &*files)
        .or_log("the base is checked without its baseline")
        .unwrap_or_default();
    let memory = Arc::new(Memory::of_whole_stacks());
    let workspace = Workspace { memory, ..Workspace::of(files) };
    Stacks { chosen, others, baselines, workspace }
}

/// Returns a deploy with its paths as the user sees them.
fn with_relative_paths(mut deploy: StackDeploy) -> StackDeploy {
    deploy.nodes = deploy.nodes.map(relative);
    deploy.skipped_nodes = deploy.skipped_nodes.map(|it| it.map(relative));
    deploy.map_paths(relative)
}

/// Returns today's version of a stack that the search no longer finds, although its files exist and belong to no
/// other. A mistake in the file or in its script can have hidden it.
fn kept(old: &StackDeploy, today: &Stacks, project: &mut Project) -> Option<StackDeploy> {
    let files = &*today.workspace.files;
    let exists = |it: &PathBuf| files.size(it).is_ok();
    let mut excluded = project.left_out.iter().filter(|it| it.reason == Reason::Excluded);
    if !old.files.iter().all(exists)
        || old.files.iter().all(|it| project.stacks_with(it).next().is_some())
        || excluded.any(|it| old.files.contains(&project.path(&it.path)))
    {
        return None;
    }

    let mut kept = StackDeploy { evidence: Evidence::Resembles, routes: Vec::new(), ..old.clone() };
    kept.sourced.retain(exists);
    kept.env_files.retain(exists);
    kept.listed_nodes = None;
    if kept.files.len() > 1 {
        kept.unknown.doubt = Some(Doubt::GuessedMerge);
    }

    kept.configured_in(project, &mut Inventories::default(), files)
        .or_log("a stack that discovery no longer finds counts as removed")
        .map(with_relative_paths)
}

/// Returns whether one of today's deploys may have the name of a removed stack, or `None` if one certainly takes its
/// place.
fn may_keep_name(
    old: &StackDeploy,
    today: &Stacks,
    predecessors: &[Past],
    project: &Project,
) -> Option<bool> {
    let is_guess = |it: &StackDeploy| it.name.is_none() || it.unknown.name;
    let name = old.stack_name();
    let old = with_relative_paths(old.clone());

    let mut may_keep = is_guess(&old) || !project.given_up.is_empty();
    for (at, new) in today.chosen.iter().chain(&today.others).enumerate() {
        let has_name = new.stack_name() == name;
        if has_name && !is_guess(new) && !is_guess(&old) && !new.site().is_apart_from(old.site()) {
            return None;
        }

        let is_new = predecessors.get(at).is_some_and(|it| !matches!(it, Past::SameStack(_)));
        may_keep |= has_name || is_guess(new) && (is_new || new.script().is_some());
    }
    Some(may_keep)
}

impl StackDeploy {
    /// Returns the name of this earlier version if `new` has another. Two such stacks are paired only if one name is inferred.
    pub(super) fn other_inferred_name(&self, new: &Self) -> Option<&String> {
        self.name.as_ref().filter(|name| new.name.as_ref().is_some_and(|it| it != *name))
    }

    /// Gives this earlier version what follows from the way in which the user has chosen `new`.
    fn copy_selection_from(&mut self, new: &Self) {
        if new.has_known_inputs {
            *self = std::mem::take(self).with_known_inputs();
            self.strict |= new.strict;
        }
        self.is_named = new.is_named;
        self.is_stray = new.is_stray;

        // No command deploys either version, so an edit to some script must not make old faults look new.
        let stays_guessed =
            self.evidence == Evidence::Resembles && new.evidence == Evidence::Resembles;
        if stays_guessed && new.unknown.doubt.is_none() {
            self.unknown.doubt.take_if(|it| matches!(it, Doubt::UnfollowedDeploy(_)));
        }
    }
}
