//! Finds the old and the new side of each stack that the command line names.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::cluster::running::Running;
use swarm_plan_core::cluster::snapshot::Snapshot;

use crate::analysis::not_checked::NotChecked;
use crate::cli::args::Global;
use crate::cli::check;
use crate::cli::diff::arguments::Arguments;
use crate::cli::error::Error;
use crate::cli::project::{Projects, Reach};
use crate::cli::{choose, live};
use crate::deploy::change::Change;
use crate::deploy::footprint::Loaded;
use crate::deploy::lookups;
use crate::deploy::{self, LiveSwarm, StackDeploy, Texts, Workspace, neighbors};
use crate::repository::disk::Disk;
use crate::repository::disk::history;
use crate::repository::disk::shown;
use crate::repository::project::root_of;

/// One stack, before and after.
pub(super) struct Pair {
    pub old: Old,
    /// `None` if the stack is gone.
    pub new: Option<StackDeploy>,
    /// The new side, if it has been loaded for its neighbors.
    pub loaded: Option<Box<Loaded>>,
    /// Whether the change to another stack adds a finding to it.
    pub is_affected: bool,
}

/// The source of the old side.
#[derive(Clone)]
pub(super) enum Old {
    /// A stack file on the disk.
    File(PathBuf),
    /// The revision `name`; `deploy` is `None` if it does not have the stack.
    Revision {
        deploy: Option<Box<StackDeploy>>,
        files: Texts,
        name: String,
    },
    /// A saved swarm and its file.
    Snapshot(Arc<Snapshot>, PathBuf),
    Live(Arc<Snapshot>),
}

/// The stacks to compare.
pub(super) struct Sides {
    pub pairs: Vec<Pair>,
    /// Whether the report is about one stack, and not an overview.
    pub one: bool,
    /// The changed files that belong to no stack, and the removed ones that a script still deploys.
    pub gaps: NotChecked,
}

/// Moves the first argument to `--git` if it names a revision, and no file or stack.
///
/// # Errors
///
/// If the only argument names nothing at all, or if `--changed` has no revision.
pub(super) fn take_revision(args: &mut Arguments, projects: &mut Projects) -> Result<(), Error> {
    let has_old = args.git.is_some()
        || args.snapshot.is_some()
        || args.live.live
        || !args.stack.files.is_empty();
    if let Some(word) =
        args.sides.first().filter(|it| !has_old && !it.exists() && !deploy::is_stdin(it))
    {
        let (name, root) = (word.to_string_lossy().into_owned(), root_of(&projects.here, &Disk));
        let is_known = |it: &str| history::commit_of(&root, it).is_some();
        let is_revision = name.starts_with("HEAD")
            || is_known(&name)
            || is_known(&format!("refs/remotes/origin/{name}"));
        let is_alone = args.sides.len() == 1 && !choose::is_file(word);
        if (is_revision || is_alone) && choose::named(word, projects)?.is_empty() {
            if is_revision {
                args.git = Some(name);
                args.sides.remove(0);
            } else if is_known("HEAD") {
                return Err(Error::usage(format!(
                    "no stack `{name}` found, and Git has no such revision; pass the files of a \
                     stack with `-c FILE`"
                )));
            }
        }
    }
    if args.changed && args.git.is_none() {
        return Err(Error::usage("`--changed` needs `--git REVISION`"));
    }
    Ok(())
}

/// Finds the sides. Without a stack on the command line, all stacks below the current directory
/// are compared.
pub(super) fn sides(
    args: &Arguments,
    projects: &mut Projects,
    global: &Global,
) -> Result<Sides, Error> {
    let (old_file, words) = split_words(args)?;
    let mut deploys = match old_file {
        Some(_) => vec![choose::one(words, &args.stack, projects)?],
        None => choose::all(words, &args.stack, projects)?,
    };
    for deploy in &mut deploys {
        deploy.requested_flags = args.deploy.flags(args.prune);
    }
    args.rules.apply(&mut deploys)?;
    lookups::enable(&mut deploys, args.deploy.images, None, global.quiet);
    if let Some(path) = old_file {
        let pair = Pair {
            old: Old::File(path.to_owned()),
            new: deploys.pop(),
            loaded: None,
            is_affected: false,
        };
        return Ok(Sides { pairs: vec![pair], one: true, gaps: NotChecked::default() });
    }
    let others = projects.others(&deploys, args.stack.nodes.as_ref());
    let workspace = Workspace::of(projects.texts.clone());
    let is_named = !(words.is_empty() && args.stack.files.is_empty() && args.stack.name.is_none());
    if let Some(revision) = &args.git {
        let loaded = neighbors::link(&mut deploys, &others, &workspace);
        let (mut pairs, gaps) = at_revision(revision, deploys, is_named, args, projects)?;
        for (at, mut loaded) in loaded {
            // A stack can have got its name from the revision.
            if let Some(new) =
                pairs[at].new.as_ref().filter(|it| it.name == loaded.inputs.deploy.name)
            {
                loaded.inputs.deploy.departed.clone_from(&new.departed);
                pairs[at].loaded = Some(Box::new(loaded));
            }
        }
        if pairs.is_empty() {
            return Err(choose::none(&args.stack));
        }
        return Ok(Sides { one: is_named && pairs.len() == 1, pairs, gaps });
    }
    if deploys.is_empty() {
        return Err(choose::none(&args.stack));
    }
    let old = swarm(&mut deploys, args, global)?;
    if let Old::Live(snapshot) = &old {
        let manager = (args.live.engine.target()?, Running::of_snapshot(snapshot));
        lookups::enable(&mut deploys, args.deploy.images, Some(manager), global.quiet);
    }
    neighbors::link(&mut deploys, &others, &workspace);
    let is_overview = args.is_whole() && args.is_for_people();
    let one = deploys.len() == 1 && !is_overview;
    let pair = |new| Pair { old: old.clone(), new: Some(new), loaded: None, is_affected: false };
    Ok(Sides { pairs: deploys.into_iter().map(pair).collect(), one, gaps: NotChecked::default() })
}

/// Splits the arguments into the old stack file, if there is one, and the words for the new side.
fn split_words(args: &Arguments) -> Result<(Option<&Path>, &[PathBuf]), Error> {
    let has_old = args.git.is_some() || args.snapshot.is_some();
    if has_old && args.live.live {
        return Err(Error::usage("`--live` cannot be used together with `--git` or `--snapshot`"));
    }
    let has_old = has_old || args.live.live;
    match (args.sides.as_slice(), args.stack.files.is_empty()) {
        ([old], false) if !has_old && old.is_file() => Ok((Some(old), &[])),
        (words @ ([] | [_]), _) => Ok((None, words)),
        ([old, new @ ..], true) if !has_old => Ok((Some(old), new)),
        _ => Err(Error::usage(
            "pass 2 stack files, or 1 with `--git REVISION`, `--snapshot FILE` or `--live`",
        )),
    }
}

/// Reads the saved or the running swarm, whose nodes replace the inventory of each deploy.
fn swarm(deploys: &mut [StackDeploy], args: &Arguments, global: &Global) -> Result<Old, Error> {
    if let Some(path) = &args.snapshot {
        let snapshot = Snapshot::read(&deploy::read_text(path)?).map_err(|reason| {
            Error::usage(format!("{} is not a snapshot: {reason}", shown(path)))
        })?;
        for deploy in deploys {
            deploy.read_shared_paths(&deploy::Workspace::disk());
            deploy.nodes = Some(args.stack.nodes.as_ref().unwrap_or(path).clone());
        }
        return Ok(Old::Snapshot(Arc::new(snapshot), path.clone()));
    }
    let mut snapshot = match live::snapshot(&args.live.engine, global) {
        Err(Error::Engine(error)) if !args.live.live => {
            return Err(Error::usage(format!(
                "{error}\nTo compare with the last commit instead, add `--git HEAD`."
            )));
        }
        snapshot => snapshot?,
    };
    if !args.stack.show_secrets {
        snapshot = snapshot.without_secrets();
    }
    snapshot.sort();
    let swarm = Arc::new(LiveSwarm::as_snapshot(&snapshot, args.live.engine.selection()));
    for deploy in deploys {
        deploy.live = Some(Arc::clone(&swarm));
    }
    Ok(Old::Live(Arc::new(snapshot)))
}

/// Pairs each deploy with its version at a revision. Unless the user names the stacks, the stacks
/// that were removed since are added, and so are the gaps of the whole change.
fn at_revision(
    name: &str,
    mut deploys: Vec<StackDeploy>,
    is_named: bool,
    args: &Arguments,
    projects: &mut Projects,
) -> Result<(Vec<Pair>, NotChecked), Error> {
    let directory = match deploys.first().filter(|_| is_named) {
        Some(first) => first.directory()?,
        None => projects.here.clone(),
    };
    let root = projects.around(&directory, Reach::Near)?.root.clone();
    let mut change = Change::since(&root, name, projects.named_settings.clone())?;
    let olds = change.versions_of(&mut deploys, is_named, &args.stack.env_files)?;
    let version = |(old, new): (Option<StackDeploy>, StackDeploy)| {
        (old.map(|it| it.before(&new, &new.stack_name())), Some(new))
    };
    let mut versions: Vec<_> = olds.into_iter().zip(deploys).map(version).collect();
    let mut gaps = NotChecked::default();
    if !is_named {
        versions.extend(change.removed(&directory)?.into_iter().map(|old| (Some(old), None)));
        let mut skipped = projects.left_out(&directory)?;
        skipped.retain(|it| !check::is_minor_file(it) && change.has(Path::new(&it.path)));
        gaps = check::skipped_files(&skipped);
        gaps.extend(&change.removed_files(projects.around(&directory, Reach::Whole)?));
    }
    let mut affected = change.bystanders(&versions, &Workspace::of(projects.texts.clone()));
    let pair = |(at, (old, new)): (usize, (Option<StackDeploy>, _))| {
        let is_affected = affected.contains_key(&at);
        let deploy = affected.remove(&at).or(old).map(Box::new);
        Pair {
            old: Old::Revision { deploy, files: change.files(), name: name.to_owned() },
            new,
            loaded: None,
            is_affected,
        }
    };
    Ok((versions.into_iter().enumerate().map(pair).collect(), gaps))
}
