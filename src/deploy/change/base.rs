//! The stacks of a commit that a change starts from, with the settings, inventories and baselines of that commit.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::stack::unknown::Doubt;

use crate::deploy::change::{Relation, Request, destination};
use crate::deploy::earlier::EarlierProject;
use crate::deploy::report::{Baseline, Stacks};
use crate::deploy::{Error, Memory, StackDeploy, Workspace, full_path, relative};
use crate::repository::discovery::{Evidence, Inventories, Project, Reason};

/// One base of a change.
pub(super) struct Base {
    /// Those are chosen that are the past of one of today's chosen stacks, or that are missing today.
    pub stacks: Stacks,
    /// The past of each of today's chosen stacks.
    pub pasts: Vec<Past>,
    /// The indexes of the stacks that are gone, each with whether a deploy may still have its name.
    pub removed: Vec<(usize, bool)>,
}

/// Where the earlier findings of a stack are. Holds an index into the chosen stacks of the base.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Past {
    Own(usize),
    /// The stack is new, but this one had one of its files.
    OfFile(usize),
    None,
}

impl Past {
    pub(super) fn index(self) -> Option<usize> {
        match self {
            Self::Own(index) | Self::OfFile(index) => Some(index),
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
        let mut pasts = Vec::new();
        for (own, new) in earlier.pair(&today.chosen).into_iter().zip(&mut today.chosen) {
            let loose = (own.is_none() && request.directory.is_none()).then(|| earlier.loose(new));
            let own = own.or(loose.transpose()?.flatten().map(|it| {
                olds.push(it);
                olds.len() - 1
            }));
            if let Some(old) = own.map(|it| &mut olds[it]) {
                new.name = new.name.take().or_else(|| old.name.clone());
                old.choose_like(new);
            }
            let of_file = || earlier.sharing_a_file(new).map_or(Past::None, Past::OfFile);
            pasts.push(own.map_or_else(of_file, Past::Own));
        }
        earlier.pair(&today.others);
        let mut missing = Vec::new();
        let mut removed = Vec::new();
        for index in request.directory.iter().flat_map(|it| earlier.unmatched_below(it)) {
            if let Some(mut kept) = project.as_mut().and_then(|it| kept(&olds[index], today, it)) {
                (request.apply_options)(&mut kept);
                today.chosen.push(kept);
                pasts.push(Past::Own(index));
            } else {
                missing.push(index);
            }
        }
        if let Some(project) = project {
            let fate = |at: &usize| Some((*at, may_keep_name(&olds[*at], today, &pasts, project)?));
            removed.extend(missing.iter().filter_map(fate));
        }

        let wanted: BTreeSet<_> = pasts.iter().filter_map(|it| it.index()).chain(missing).collect();
        let mut chosen = Vec::new();
        let mut others = Vec::new();
        let mut indexes = BTreeMap::new();
        for (at, old) in olds.into_iter().enumerate() {
            let mut old = shown(old);
            old.nodes = request.nodes.clone().or(old.nodes);
            if wanted.contains(&at) {
                (request.apply_options)(&mut old);
                indexes.insert(at, chosen.len());
                chosen.push(old);
            } else {
                others.push(old);
            }
        }
        let of_pasts = pasts.iter_mut().filter_map(|it| match it {
            Past::Own(index) | Past::OfFile(index) => Some(index),
            Past::None => None,
        });
        of_pasts.chain(removed.iter_mut().map(|it| &mut it.0)).for_each(|it| *it = indexes[it]);

        let memory = Arc::new(Memory::of_whole_stacks());
        let workspace = Workspace { memory, ..Workspace::of(earlier.texts()) };
        // A commit can add the file that its base has named in vain.
        let is_absent = |it: &PathBuf| workspace.files.size(&full_path(it)).is_err();
        for deploy in chosen.iter_mut().chain(&mut others).filter(|it| it.can_load_ahead()) {
            deploy.nodes.take_if(|it| is_absent(it));
        }
        let baselines = Baseline::all(request.baseline.as_deref(), &chosen, &*workspace.files);
        let baselines = baselines.unwrap_or_default();
        Ok(Self { stacks: Stacks { chosen, others, baselines, workspace }, pasts, removed })
    }

    /// Returns the earlier version of today's stack with this index.
    pub(super) fn version(&self, index: usize) -> Option<&StackDeploy> {
        let Past::Own(own) = self.pasts[index] else { return None };
        Some(&self.stacks.chosen[own])
    }

    /// Like [`Self::version`], for comparing its specs with those of `new`.
    pub(super) fn before(&self, index: usize, new: &StackDeploy) -> Option<StackDeploy> {
        Some(self.version(index)?.clone().described_like(new).before(new, &new.stack_name()))
    }

    /// Returns the relation that follows from how the stack `new` with this index is deployed and judged.
    pub(super) fn relation(&self, index: usize, new: &StackDeploy) -> Relation {
        let Some(old) = self.version(index) else { return Relation::Touched };
        let is_same = old.has_same_inputs(new)
            || self.before(index, new).is_some_and(|it| it.has_same_inputs(new));
        if !is_same
            || old.script().is_some() && new.script().is_none()
            || destination::between(old, new).is_some()
        {
            Relation::Touched
        } else if old.script() != new.script()
            || !old.configuration_files().eq(new.configuration_files())
        {
            Relation::Reconfigured
        } else if old.unknown == new.unknown {
            Relation::Apart
        } else {
            Relation::Bystander
        }
    }

    /// Takes over today's loaded stacks for those that read the same.
    pub(super) fn reuse(&self, today: &Stacks, is_same: impl Fn(usize) -> bool) {
        let same = today.chosen.iter().enumerate().filter(|it| is_same(it.0));
        self.stacks.workspace.memory.copy_from(&today.workspace.memory, same.map(|it| it.1));
    }
}

/// Returns a deploy with its paths as the user sees them.
fn shown(mut deploy: StackDeploy) -> StackDeploy {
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
    kept.configured_in(project, &mut Inventories::default(), files).ok().map(shown)
}

/// Returns whether one of today's deploys may have the name of a removed stack, or `None` if one certainly takes its
/// place.
fn may_keep_name(
    old: &StackDeploy,
    today: &Stacks,
    pasts: &[Past],
    project: &Project,
) -> Option<bool> {
    let is_guess = |it: &StackDeploy| it.name.is_none() || it.unknown.name;
    let (old, name) = (shown(old.clone()), old.stack_name());
    let mut may_keep = is_guess(&old) || !project.given_up.is_empty();
    for (at, new) in today.chosen.iter().chain(&today.others).enumerate() {
        let has_name = new.stack_name() == name;
        if has_name && !is_guess(new) && !is_guess(&old) && !new.site().is_apart_from(old.site()) {
            return None;
        }
        let is_new = pasts.get(at).is_some_and(|it| !matches!(it, Past::Own(_)));
        may_keep |= has_name || is_guess(new) && (is_new || new.script().is_some());
    }
    Some(may_keep)
}

impl StackDeploy {
    /// Gives this earlier version what follows from the way in which the user has chosen `new`.
    fn choose_like(&mut self, new: &Self) {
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
