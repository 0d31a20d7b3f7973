//! A change to a repository: its base, the stacks that it touches, and the findings that it adds, keeps or repairs.
//!
//! The hook, `check --new`, `diff --git` and the editor all get their answers here. Git says which paths have
//! changed, and the record of what a stack reads says whether that touches it.

mod complete;
mod findings;
mod reads;

pub(crate) use findings::{Earlier, consequences};
pub(crate) use reads::Reads;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::stack::Stack;

use crate::deploy::earlier::EarlierProject;
use crate::deploy::footprint::Loaded;
use crate::deploy::{Error, Inputs, StackDeploy, Texts, Workspace, neighbors, relative};
use crate::repository::disk::revision::Revision;
use crate::repository::disk::{self, Recorded};
use crate::rules::framework::diagnostic::Severity;

/// The difference between a commit and the work tree.
pub(crate) struct Change {
    /// The absolute path of the repository.
    root: PathBuf,
    base: EarlierProject,
}

impl Change {
    /// Opens the change since a revision. `settings` replaces the nearest settings file.
    ///
    /// # Errors
    ///
    /// If Git cannot read the revision, or its settings cannot be read.
    pub(crate) fn since(
        root: &Path,
        revision: &str,
        settings: Option<PathBuf>,
    ) -> Result<Self, Error> {
        Ok(Self { root: root.to_owned(), base: EarlierProject::open(root, revision, settings)? })
    }

    /// The files of the base.
    pub(crate) fn files(&self) -> Texts {
        self.base.texts()
    }

    fn revision(&self) -> &Revision {
        self.base.revision()
    }

    /// Returns each deploy as the base has it, or `None` if it is new. If the user `names_stacks`, their files count
    /// even if nothing deployed them then. `env_files` are those of the command line.
    ///
    /// # Errors
    ///
    /// If the settings of the base cannot be read.
    pub(crate) fn versions_of(
        &mut self,
        deploys: &mut [StackDeploy],
        names_stacks: bool,
        env_files: &[PathBuf],
    ) -> Result<Vec<Option<StackDeploy>>, Error> {
        let complete = |mut old: StackDeploy| {
            let missing: Vec<_> =
                env_files.iter().filter(|it| !old.env_files.contains(it)).collect();
            old.env_files.extend(missing.into_iter().cloned());
            old.map_paths(relative)
        };
        let olds = self.base.as_they_were(deploys, names_stacks)?;
        Ok(olds.into_iter().map(|it| it.map(complete)).collect())
    }

    /// Returns the stacks below an absolute directory that [`Self::versions_of`] has not matched.
    ///
    /// # Errors
    ///
    /// If the settings of the base cannot be read.
    pub(crate) fn removed(&mut self, directory: &Path) -> Result<Vec<StackDeploy>, Error> {
        Ok(self.base.removed(directory)?.into_iter().map(|it| it.map_paths(relative)).collect())
    }

    /// Returns the deploy of a stack of the base that has a file of `new`, and so the findings in that file.
    pub(crate) fn sharing_a_file(&mut self, new: &StackDeploy) -> Option<StackDeploy> {
        Some(self.base.sharing_a_file(new)?.map_paths(relative))
    }

    /// Whether the change adds, edits or removes a file, or a file below a directory.
    pub(crate) fn has(&self, path: &Path) -> bool {
        let Ok(path) = disk::absolute(path).map(|it| disk::clean(&it)) else { return false };
        if path.is_dir() {
            return super::unfollowed::first_change(&path, self.revision()).is_some();
        }
        self.revision().differs(&path)
    }

    /// Whether the index has another content, name or mode for a file than the base.
    pub(crate) fn has_staged(&self, path: &Path) -> bool {
        let inside =
            path.strip_prefix(&self.root).unwrap_or(path).to_string_lossy().replace('\\', "/");
        self.revision().staged().changed.contains(&inside)
    }

    /// Whether the settings of a deploy differ from those of its earlier version.
    pub(crate) fn has_other_settings(&self, old: &StackDeploy, new: &StackDeploy) -> bool {
        old.settings.iter().chain(&new.settings).any(|it| self.has(&it.path))
    }

    /// Returns, for each stack whose files are unchanged, its earlier version among its old neighbors if the change to
    /// the others adds an error or a warning to it. `versions` has the old and the new deploy of each stack.
    pub(crate) fn bystanders(
        &mut self,
        versions: &[(Option<StackDeploy>, Option<StackDeploy>)],
        today: &Workspace,
    ) -> BTreeMap<usize, StackDeploy> {
        let base = today.with_files(self.files());
        let base = Workspace { memory: Arc::default(), ..base };
        let (mut same, mut edited) = (Vec::new(), Vec::new());
        for (at, version) in versions.iter().enumerate().filter(|_| versions.len() > 1) {
            match version {
                (Some(old), Some(new)) if !new.files.iter().any(|it| self.has(it)) => {
                    same.extend((!new.neighbors.is_alone()).then_some((at, old, new)));
                }
                _ => edited.push(version),
            }
        }
        let reads = |it: &Option<StackDeploy>, workspace| {
            it.as_ref().map(|it| Reads::of(it, workspace)).unwrap_or_default()
        };
        if same.is_empty()
            || !edited.iter().any(|(old, new)| reads(old, &base).affects_others(&reads(new, today)))
        {
            return BTreeMap::new();
        }
        let mut olds: Vec<_> = same.iter().map(|it| it.1.clone()).collect();
        let news: Vec<_> = same.iter().map(|it| it.2.clone()).collect();
        self.put_among_old_neighbors(&mut olds, &news, &base);
        let gains = |((at, _, new), old): ((usize, _, &StackDeploy), StackDeploy)| {
            let inputs = new.clone().read_from(today).ok()?;
            let mut sources = inputs.sources.clone();
            let mut findings = inputs.findings(&mut sources).report.findings;
            findings.retain(|it| it.severity >= Severity::Warning);
            findings.first()?;
            Earlier::of(Loaded::read(old.clone(), &base).ok()?).findings.mark_new(
                &mut findings,
                |_| true,
                &sources,
            );
            findings.iter().any(|it| it.is_new).then_some((at, old))
        };
        in_parallel(same.into_iter().zip(olds).collect(), gains).into_iter().flatten().collect()
    }

    /// Gives earlier versions the inventory and the neighbors that they had in the base. `workspace` reads the base.
    pub(crate) fn put_among_old_neighbors(
        &mut self,
        olds: &mut [StackDeploy],
        nodes: &[StackDeploy],
        workspace: &Workspace,
    ) {
        let key = |it: &StackDeploy| (it.files.clone(), it.about().from);
        let known: BTreeSet<_> = olds.iter().map(key).collect();
        let mut others: Vec<_> =
            self.base.deploys().into_iter().map(|it| it.map_paths(relative)).collect();
        others.retain(|it| !known.contains(&key(it)));
        let by_files: BTreeMap<_, _> = nodes.iter().rev().map(|it| (&it.files, it)).collect();
        for other in &mut others {
            let today = by_files.get(&other.files).copied().or(nodes.first());
            other.nodes = today.and_then(|it| it.nodes.clone());
        }
        let mut inventories: BTreeSet<_> =
            olds.iter().chain(&others).filter_map(|it| it.nodes.clone()).collect();
        inventories.retain(|it| {
            disk::absolute(it).is_ok_and(|it| workspace.inventories.size(&it).is_ok())
        });
        for deploy in olds.iter_mut().chain(&mut others) {
            deploy.nodes.take_if(|it| !inventories.contains(it));
            (deploy.neighbors, deploy.in_swarm, deploy.created_earlier) = Default::default();
        }
        neighbors::link(olds, &others, workspace);
    }
}

/// Whether a loaded stack deploys the same as `old`, its version in a revision with these `files`. `recorded` has
/// what the stack has read.
pub(crate) fn is_untouched(
    inputs: &Inputs,
    stack: &Stack,
    recorded: &Recorded,
    (old, files): (&StackDeploy, &Texts),
) -> bool {
    old.has_same_inputs(&inputs.deploy)
        && recorded.are_same_in(&**files)
        && inputs.unfollowed_changes(stack, &**files, &|_| false).is_empty()
        && inputs.large_mounts(stack, &**files, &|_| false).is_empty()
}
