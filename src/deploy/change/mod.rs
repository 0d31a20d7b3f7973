//! A change to a repository: the report of today's files, minus the report of its base.
//!
//! The hook, `check --new` and `diff --git` all get their answers here. If an input of a stack
//! has changed, the whole swarm is judged, and the base is judged as far as they have findings to show.

mod base;
mod consequences;
mod destination;
mod difference;
mod excuses;
mod loose;
mod lost;
mod outside_git;
mod paths;
pub(crate) mod prose;
mod routes;

pub(crate) use consequences::{Consequences, consequences};
pub(crate) use difference::Effect;
pub(crate) use loose::LooseFinding;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::parallel::in_parallel;

use crate::analysis::not_checked::{Kind, NotChecked};
use crate::deploy::change::base::Base;
use crate::deploy::change::lost::BrokenCommand;
use crate::deploy::change::paths::ChangedPaths;
use crate::deploy::earlier::{self, EarlierProject};
use crate::deploy::report::Stacks;
use crate::deploy::revert::History;
use crate::deploy::{Error, Memory, StackDeploy, Texts, relative};
use crate::repository::discovery::Project;
use crate::repository::disk::ReadAhead;
use crate::repository::disk::revision::TreeSource;

/// What a command wants to compare. All paths are absolute, unless they are as the user typed them.
pub(crate) struct Request<'a> {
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
    /// The files through which today's stacks were found.
    pub searched: Arc<ReadAhead>,
    /// Applies the other options of the command line to a stack.
    pub apply_options: &'a dyn Fn(&mut StackDeploy),
}

/// How close a change comes to a stack.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Relation {
    /// Its findings are those of the base, or it is no part of the commit.
    Apart,
    /// It reads the same, but the rest of the repository has changed.
    Bystander,
    /// It deploys the same, but with other settings, policies or nodes, or from another script.
    Reconfigured,
    /// It is new, it is deployed in another way, or a path that it reads has changed.
    Touched,
    /// There is no base, or the hook got one of its stack files although that is unchanged. All its findings count.
    Named,
}

/// The difference between the bases and today's tree.
pub(crate) struct Change {
    paths: ChangedPaths,
    /// Empty if there is no base, or nothing to compare.
    bases: Vec<Base>,
    /// The relation to each of today's chosen stacks.
    pub relations: Vec<Relation>,
    /// Whether a bystander differs from its earlier version only in its neighbors.
    is_local: bool,
    /// The inputs that the change loses, and that belong to none of these stacks.
    pub gaps: NotChecked,
    broken: Vec<BrokenCommand>,
    /// The file of `--settings`.
    settings: Option<PathBuf>,
    /// The findings that belong to none of these stacks. Empty if the user names the stacks.
    pub loose: Vec<LooseFinding>,
}

impl Change {
    /// Relates `today`'s stacks, which were found in `project`, to the bases. Stacks get the names that only a base
    /// knows, and those of a base are added if their files still exist.
    ///
    /// # Errors
    ///
    /// If Git cannot read a base, or its settings cannot be read.
    pub(crate) fn open(
        request: &Request,
        today: &mut Stacks,
        project: &mut Project,
    ) -> Result<Self, Error> {
        let mut change = Self::with_bases(request, today, project)?;
        // A stack of the base is still checked if today's search skips its file.
        change
            .gaps
            .remove_files(|file| today.chosen.iter().flat_map(|it| &it.files).any(|it| it == file));
        change.gaps.add_commands(&change.broken);
        if request.directory.is_some() {
            change.loose = change.loose_findings(request, today, project);
        } else {
            change.broken.clear();
        }
        Ok(change)
    }

    fn with_bases(
        request: &Request,
        today: &mut Stacks,
        project: &mut Project,
    ) -> Result<Self, Error> {
        let unversioned = paths::unversioned(request, today);
        let mut revisions = Vec::new();
        for source in &request.bases {
            let revision = earlier::revision(&request.searched.checkout, &project.root, source)?;
            revisions.push(Arc::new(revision.with_unversioned(unversioned.clone())));
        }
        let mut paths = ChangedPaths::new(request, &project.root, revisions.first().cloned());
        let mut unread = paths.trace(project, &mut today.chosen);
        unread.retain(|file| request.directory.as_ref().is_some_and(|it| file.starts_with(it)));
        today.workspace.memory = Arc::new(Memory::of_whole_stacks());
        let mut change = Self {
            paths,
            bases: Vec::new(),
            relations: Vec::new(),
            is_local: false,
            gaps: NotChecked::default(),
            broken: Vec::new(),
            settings: request.settings.clone(),
            loose: Vec::new(),
        };
        change.gaps.add(
            Kind::ChangedFiles,
            unread.into_iter().map(|it| relative(it).display().to_string()),
        );
        change.relate(today);
        if !change.has_any() && !change.paths.may_alter_search() {
            return Ok(change);
        }
        for revision in revisions {
            let earlier = EarlierProject::of(
                &project.root,
                Arc::clone(&revision),
                request.settings.clone(),
                Some(project),
            )?;
            let is_first = change.bases.is_empty();
            if is_first {
                change.is_local = earlier.project().has_deploys_of(project);
                change.broken = lost::broken_commands(&earlier, &revision, project);
            }
            let project = Some(&mut *project).filter(|_| is_first);
            change.bases.push(Base::new(earlier, request, today, project)?);
        }
        change.relate(today);
        let Some(base) = change.bases.first_mut() else { return Ok(change) };
        for (at, relation) in change.relations.iter_mut().enumerate() {
            *relation = base.relation(at, &today.chosen[at]).max(*relation);
        }
        base.reuse(today, |at| change.relations[at] == Relation::Apart);
        excuses::keep_swarms(base, today, &change.relations);
        // The stacks that are not chosen were not asked what they read.
        change.is_local &=
            today.others.is_empty() && !change.relations.contains(&Relation::Bystander);
        change.add_bystanders(today);
        Ok(change)
    }

    /// Makes each stack a bystander whose swarm may have changed.
    fn add_bystanders(&mut self, today: &Stacks) {
        let changed = (0..today.chosen.len()).filter(|it| self.relations[*it] > Relation::Apart);
        let changed: Vec<_> = changed
            .flat_map(|it| self.bases[0].version(it).into_iter().chain([&today.chosen[it]]))
            .collect();
        for (relation, deploy) in self.relations.iter_mut().zip(&today.chosen) {
            if self.paths.leave_out(deploy) {
                *relation = Relation::Apart;
            } else if !self.is_local
                || !changed.iter().all(|it| it.site().is_apart_from(deploy.site()))
            {
                *relation = Relation::Bystander.max(*relation);
            }
        }
    }

    /// Adds the relations that follow from what the stacks read, for those that have none yet.
    fn relate(&mut self, today: &Stacks) {
        let open = today.chosen[self.relations.len()..].iter().collect();
        let paths = &self.paths;
        self.relations.extend(in_parallel(open, |it| paths.relation(it, &today.workspace)));
    }

    fn has_any(&self) -> bool {
        self.relations.iter().any(|it| *it > Relation::Apart)
    }

    /// Whether there is a commit to compare with.
    pub(crate) fn has_base(&self) -> bool {
        self.paths.base.is_some()
    }

    /// Whether the change adds, edits or removes a file.
    pub(crate) fn edits(&self, path: &Path) -> bool {
        self.paths.has(path) && self.paths.differs(path)
    }

    /// The files of the first base, if there is one.
    pub(crate) fn files(&self) -> Option<Texts> {
        self.paths.base.clone().map(|it| it as Texts)
    }

    /// Returns the deploy that the chosen stack `new` with this index follows, or `None` if the stack is new.
    pub(crate) fn before(&self, index: usize, new: &StackDeploy) -> Option<StackDeploy> {
        self.bases.first()?.before(index, new)
    }

    /// Returns the past of the chosen stack with this index in the first base, if the change touches that stack.
    pub(crate) fn history(&self, index: usize) -> Option<Arc<History>> {
        if self.relations[index] < Relation::Touched {
            return None;
        }
        Some(Arc::new(History {
            root: self.paths.root.clone(),
            base: self.paths.base.clone()?,
            deploy: self.bases.first()?.version(index)?.clone(),
            settings: self.settings.clone(),
        }))
    }

    /// Returns the stacks that the change removes, each with whether a deploy may still have its name.
    pub(crate) fn removed(&self) -> impl Iterator<Item = (&StackDeploy, bool)> {
        let base = self.bases.first().into_iter();
        base.flat_map(|base| base.removed.iter().map(|it| (&base.stacks.chosen[it.0], it.1)))
    }
}
