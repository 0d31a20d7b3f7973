//! For `--changed` and `--new`: narrows the stacks to those that a change touches, and finds their earlier versions.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::parallel::in_parallel;

use crate::analysis::not_checked::NotChecked;
use crate::cli::args::Global;
use crate::cli::check::arguments::Arguments;
use crate::cli::error::Error;
use crate::cli::project::{Projects, Reach};
use crate::cli::terminal;
use crate::deploy::change::{Change, Reads};
use crate::deploy::{Memory, StackDeploy, Workspace};
use crate::repository::disk::history::{self, Staged};
use crate::repository::disk::{self, Disk};
use crate::repository::project::{LeftOut, Origin, root_of};

/// The change, and its relation to each selected stack.
#[derive(Default)]
pub(super) struct Touched {
    /// `None` if there is no base commit. All findings then count as new.
    pub change: Option<Change>,
    /// The earlier version of each selected stack, in the same order.
    pub pasts: Vec<Past>,
    /// Whether the change can take something away that other stacks rely on, or edits an inventory.
    pub moves_neighbors: bool,
    /// The needed files that are untracked, and the removed files that a script still deploys.
    pub gaps: NotChecked,
    /// The stacks that were loaded to see what they read.
    pub memory: Arc<Memory>,
    /// The files of the base, with the earlier versions that were loaded. `None` if `change` is.
    pub base: Option<Workspace>,
}

/// The earlier version of a stack.
pub(super) struct Past {
    /// `None` if no stack of the base had any of its files.
    pub old: Option<StackDeploy>,
    pub relation: Relation,
}

/// How a change affects a stack.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Relation {
    Touched,
    /// The stack is new. Its earlier version is another stack with one of its files.
    Added,
    /// It is untouched, but can rely on something that another stack no longer has.
    Bystander,
    /// The hook got one of its stack files although that is unchanged, so all its findings count.
    Named,
}

/// Returns the commit that the change starts from, or `None` if the repository has none.
fn base(args: &Arguments, root: &Path) -> Result<Option<String>, Error> {
    let of_hook = std::env::var("PRE_COMMIT_FROM_REF").ok().filter(|_| args.changed);
    match args.new.iter().cloned().chain(of_hook).find(|it| !it.is_empty()) {
        Some(name) => history::merge_base(root, &name).map(Some).map_err(Error::usage),
        None => Ok(root.join(".git").exists().then(|| "HEAD".to_owned())),
    }
}

/// Returns the absolute paths of the arguments, and of the changes that pre-commit does not pass.
fn given_paths(
    args: &Arguments,
    root: &Path,
    base: Option<&str>,
) -> Result<BTreeSet<PathBuf>, Error> {
    let unpassed = base.into_iter().flat_map(|it| Staged::since(root, it).unpassed);
    let mut paths: BTreeSet<_> = unpassed.map(|it| root.join(it)).collect();
    for path in &args.paths {
        paths.insert(disk::clean(&disk::absolute(path)?));
    }
    Ok(paths)
}

/// Removes the `deploys` and the skipped files that the change does not affect.
///
/// # Errors
///
/// If the user names a revision that cannot be read.
pub(super) fn narrow(
    deploys: &mut Vec<StackDeploy>,
    left_out: &mut Vec<LeftOut>,
    args: &Arguments,
    global: &Global,
    projects: &mut Projects,
) -> Result<Touched, Error> {
    let first = deploys.first().filter(|_| !args.changed).and_then(|it| it.directory().ok());
    let directory = first.unwrap_or_else(|| projects.here.clone());
    let root = root_of(&directory, &Disk);
    let base = base(args, &root)?;
    let given = args.changed.then(|| given_paths(args, &root, base.as_deref())).transpose()?;
    // The deploy commands are the same unless the search for stacks has read a changed file.
    let may_deploy_differ = given
        .as_ref()
        .is_none_or(|it| it.iter().any(|it| projects.texts.has_read(it) || !it.is_file()));
    let workspace = Workspace::of(projects.texts.clone());
    let memory = Arc::new(Memory::of_whole_stacks());
    let remembering = Workspace { memory: Arc::clone(&memory), ..workspace.clone() };
    // A stack that comes from the memory would not record its reads.
    let mut seen = BTreeSet::new();
    let jobs = deploys
        .iter()
        .map(|it| (it, if seen.insert((&it.files, &it.name)) { &remembering } else { &workspace }));
    let reads =
        in_parallel(jobs.collect(), |(it, workspace): (&StackDeploy, _)| Reads::of(it, workspace));
    let uses_given = |it: &Reads| given.as_ref().is_some_and(|given| it.has_any(given));
    let base = base.filter(|_| may_deploy_differ || reads.iter().any(uses_given));
    let names_stacks = !(args.changed || args.paths.is_empty() && args.stack.files.is_empty());
    let open = |base: String| {
        let mut change = Change::since(&root, &base, projects.named_settings.clone())?;
        let olds = change.versions_of(deploys, names_stacks, &args.stack.env_files)?;
        Ok::<_, Error>((change, olds))
    };
    let (change, olds) = match base.map(open).transpose() {
        Ok(opened) => opened.unzip(),
        Err(error) if args.new.as_ref().is_some_and(|it| !it.is_empty()) => return Err(error),
        Err(error) => {
            if args.new.is_some() && !global.quiet && !history::is_unborn(&root) {
                terminal::complain(&format!(
                    "cannot compare with the last commit, so all findings count: {error}"
                ));
            }
            (None, None)
        }
    };
    let olds = olds.unwrap_or_else(|| vec![None; reads.len()]);
    let base = change.as_ref().map(|change| Workspace {
        inventories: change.files(),
        memory: Arc::new(Memory::of_whole_stacks()),
        ..workspace.with_files(change.files())
    });
    let mut touched = Touched { change, memory, base, ..Touched::default() };
    let judge = Judge { args, global, given: given.as_ref(), may_deploy_differ };
    let mut stacks = Vec::new();
    for ((new, old), reads) in std::mem::take(deploys).into_iter().zip(olds).zip(&reads) {
        let past = judge.past(&new, old, reads, &mut touched);
        stacks.push((new, past));
    }
    if let Some(change) = touched.change.as_mut() {
        let reach = if names_stacks { Reach::Near } else { Reach::Whole };
        touched.gaps.extend(&change.removed_files(projects.around(&directory, reach)?));
        touched.moves_neighbors |=
            !names_stacks && change.removed(&root).is_ok_and(|it| !it.is_empty());
    }
    let has_bystanders = touched.moves_neighbors && args.new.is_some();
    stacks.retain(|(_, past)| {
        past.relation != Relation::Bystander || has_bystanders && past.old.is_some()
    });
    (*deploys, touched.pasts) = stacks.into_iter().unzip();
    let is_changed = |path: &Path| {
        given
            .as_ref()
            .is_none_or(|all| disk::absolute(path).is_ok_and(|it| all.contains(&disk::clean(&it))))
            && touched.change.as_ref().is_none_or(|it| it.has(path))
    };
    left_out.retain(|it| !super::left_out::is_minor(it) && is_changed(Path::new(&it.path)));
    Ok(touched)
}

/// Returns the absolute paths of the stack files of a deploy.
fn stack_files(deploy: &StackDeploy) -> impl Iterator<Item = PathBuf> {
    deploy.files.iter().filter_map(|it| disk::absolute(it).ok()).map(|it| disk::clean(&it))
}

/// Decides how a change affects each stack.
struct Judge<'a> {
    args: &'a Arguments,
    global: &'a Global,
    /// With `--changed`, the absolute paths that count as changed.
    given: Option<&'a BTreeSet<PathBuf>>,
    may_deploy_differ: bool,
}

impl Judge<'_> {
    /// Returns the earlier version of a stack and its relation to the change. Also updates the gaps and
    /// `moves_neighbors` of `touched`.
    fn past(
        &self,
        new: &StackDeploy,
        old: Option<StackDeploy>,
        reads: &Reads,
        touched: &mut Touched,
    ) -> Past {
        let uses_given = self.given.is_some_and(|it| reads.has_any(it));
        let Some((change, base)) = touched.change.as_mut().zip(touched.base.as_ref()) else {
            let is_used = self.given.is_none() || uses_given || self.is_script_given(new);
            return Past {
                old: None,
                relation: if is_used { Relation::Named } else { Relation::Bystander },
            };
        };
        let old = old.map(|it| self.with_options(it, new, change));
        let is_other_deploy = || old.as_ref().is_none_or(|it| !it.has_same_inputs(new));
        let is_touched = uses_given
            || self.args.new.is_none() && self.is_script_given(new)
            || self.may_deploy_differ && is_other_deploy() && self.is_part_of_change(new, change)
            || self.given.is_none() && reads.paths().any(|it| change.has(it));
        if !is_touched {
            return Past { old, relation: Relation::Bystander };
        }
        if self.given.is_some() {
            touched.gaps.extend(&change.untracked_files(reads));
        }
        let Some(old) = old else {
            touched.moves_neighbors |= Reads::default().affects_others(reads);
            let old = change.sharing_a_file(new).map(|it| self.with_options(it, new, change));
            return Past { old, relation: Relation::Added };
        };
        touched.moves_neighbors = touched.moves_neighbors
            || new.nodes.as_ref().is_some_and(|it| change.has(it))
            || Reads::of(&old, base).affects_others(reads);
        let is_named = self.given.is_some_and(|given| {
            stack_files(new)
                .any(|it| given.contains(&it) && !change.has(&it) && !change.has_staged(&it))
        });
        Past {
            old: Some(old),
            relation: if is_named { Relation::Named } else { Relation::Touched },
        }
    }

    /// Returns `false` for a stack that no script deploys and whose files have only unstaged changes.
    fn is_part_of_change(&self, new: &StackDeploy, change: &Change) -> bool {
        self.given.is_none()
            || new.script().is_some()
            || stack_files(new).any(|it| !change.has(&it) || change.has_staged(&it))
    }

    /// Whether the file that deploys or lists a stack is among the given paths.
    fn is_script_given(&self, deploy: &StackDeploy) -> bool {
        let Some(Origin::Deployed { path, .. } | Origin::Settings { path, .. }) = &deploy.from
        else {
            return false;
        };
        self.given.is_some_and(|it| it.contains(&deploy.root.join(path)))
    }

    /// Gives an earlier version the options of the command line. It keeps its own rules if the settings have changed.
    fn with_options(
        &self,
        mut old: StackDeploy,
        new: &StackDeploy,
        change: &Change,
    ) -> StackDeploy {
        let has_own = change.has_other_settings(&old, new)
            && self.args.rules.apply(std::slice::from_mut(&mut old)).is_ok();
        let (levels, strict) = (old.levels.clone(), old.strict);
        let mut old = old.before(new, &new.stack_name());
        old.requested_flags = new.requested_flags;
        if has_own {
            old.levels = self.global.docker.map_or(levels.clone(), |it| levels.with_docker(it));
            old.levels.engine = new.levels.engine;
            old.strict = strict || self.global.strict;
        }
        old
    }
}
