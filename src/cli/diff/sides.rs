//! Finds the old and the new side of each stack that the command line names.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::cluster::running::Running;
use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::value::shell;

use crate::cli::args::Global;
use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::pair::{Old, Pair, Remainder};
use crate::cli::diff::revision;
use crate::cli::error::Error;
use crate::cli::project::Projects;
use crate::cli::{check, choose, live};
use crate::deploy::lookups;
use crate::deploy::report::{Baseline, Stacks};
use crate::deploy::{self, LiveSwarm, StackDeploy, Workspace, neighbors};
use crate::repository::disk::Disk;
use crate::repository::disk::history;
use crate::repository::disk::shown;
use crate::repository::project::root_of;

/// The stacks to compare.
pub(super) struct Sides {
    pub pairs: Vec<Pair>,
    /// Whether the report is about one stack, and not an overview.
    pub one: bool,
    pub rest: Remainder,
}

/// Moves an argument to `--git` if it names a revision, and no file or stack.
///
/// # Errors
///
/// If the only argument names nothing at all, or if `--changed` has no revision.
pub(super) fn take_revision(args: &mut Arguments, projects: &mut Projects) -> Result<(), Error> {
    let has_old = args.git.is_some()
        || args.snapshot.is_some()
        || args.live.live
        || !args.stack.files.is_empty();
    let root = root_of(&projects.here, &Disk);
    let is_known = |it: &str| history::commit_of(&root, it).is_some();
    if !has_old && let Some(message) = misplaced_side(&args.sides, &root, projects)? {
        return Err(Error::usage(message));
    }
    let words = args.sides.clone().into_iter().enumerate();
    for (index, word) in words.filter(|it| !has_old && !it.1.exists() && !deploy::is_stdin(&it.1)) {
        let name = word.to_string_lossy().into_owned();
        let [start, _] = history::split_range(&name);
        let is_revision = name.starts_with("HEAD")
            || start != name && !name.contains("../")
            || is_known(&name)
            || is_known(&format!("refs/remotes/origin/{name}"));
        let is_alone = args.sides.len() == 1 && !choose::is_file(&word);
        if !(is_revision || is_alone) || !choose::named(&word, projects)?.is_empty() {
            continue;
        }
        if is_revision {
            args.git = Some(name);
            args.sides.remove(index);
            break;
        } else if is_known("HEAD") {
            let help = history::similar_branch(&root, &name).map_or_else(
                || "pass the files of a stack with `-c FILE`".to_owned(),
                |it| format!("did you mean `{it}`?"),
            );
            return Err(Error::usage(format!(
                "no stack `{name}` found, and Git has no such revision; {help}"
            )));
        }
    }
    if (args.changed || args.new) && args.git.is_none() {
        let option = if args.changed { "--changed" } else { "--new" };
        return Err(Error::usage(format!("`{option}` needs `--git REVISION`")));
    }
    Ok(())
}

/// Explains arguments that name a side in a way that `diff` does not take: a snapshot, `REVISION:FILE`, or two revisions.
fn misplaced_side(
    words: &[PathBuf],
    root: &Path,
    projects: &mut Projects,
) -> Result<Option<String>, Error> {
    let is_known = |it: &str| history::commit_of(root, it).is_some();
    let mut absent = Vec::new();
    for word in words {
        let name = word.to_string_lossy();
        if word.exists() {
            let is_json = word.is_file() && word.extension().is_some_and(|it| it == "json");
            if is_json && deploy::read_text(word).is_ok_and(|it| Snapshot::read(&it).is_ok()) {
                return Ok(Some(format!(
                    "{name} is a snapshot; compare with it by `--snapshot {}`",
                    shell::word(&name)
                )));
            }
        } else if let Some((revision, _)) = name.split_once(':')
            && is_known(revision)
        {
            let revision = shell::word(revision);
            return Ok(Some(format!(
                "there is no file `{name}`; name only the revision, as in `swarm-plan diff {revision}`"
            )));
        } else {
            absent.push(name);
        }
    }
    if let [old, new] = &absent[..]
        && is_known(old)
        && is_known(new)
    {
        for word in words {
            if !choose::named(word, projects)?.is_empty() {
                return Ok(None);
            }
        }
        let old = shell::word(old);
        return Ok(Some(format!(
            "the new side is always the work tree, so check out `{new}`, and run `swarm-plan diff {old}`"
        )));
    }
    Ok(None)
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
        deploy.levels.engine = args.engine;
    }
    args.rules.apply(&mut deploys)?;
    lookups::enable(&mut deploys, args.deploy.images, None, global.quiet);
    if let Some(path) = old_file {
        let pair = Pair::new(Old::File(path.to_owned()), deploys.pop());
        return Ok(Sides { pairs: vec![pair], one: true, rest: Remainder::default() });
    }
    let others = projects.others(&deploys, args.stack.nodes.as_ref());
    let workspace = Workspace::of(projects.texts.clone());
    let is_named = !(words.is_empty() && args.stack.files.is_empty() && args.stack.name.is_none());
    if let Some(revision) = &args.git {
        // `check` reports a baseline that cannot be read.
        let baselines =
            Baseline::all(args.baseline.as_deref(), &deploys, &Disk).unwrap_or_default();
        let today = Stacks { chosen: deploys, others, baselines, workspace };
        let (pairs, rest) = revision::pairs(revision, today, is_named, (args, global), projects)?;
        if pairs.is_empty() {
            return Err(check::no_stacks(&args.stack, projects));
        }
        return Ok(Sides { one: is_named && pairs.len() == 1, pairs, rest });
    }
    if deploys.is_empty() {
        return Err(check::no_stacks(&args.stack, projects));
    }
    let old = swarm(&mut deploys, args, global)?;
    if let Old::Live(snapshot) = &old {
        let manager = (args.live.engine.target()?, Running::of_snapshot(snapshot));
        lookups::enable(&mut deploys, args.deploy.images, Some(manager), global.quiet);
    }
    neighbors::link(&mut deploys, &others, &workspace);
    let is_overview = args.is_whole() && args.is_for_people();
    let one = deploys.len() == 1 && !is_overview;
    let pair = |new| Pair::new(old.clone(), Some(new));
    Ok(Sides { pairs: deploys.into_iter().map(pair).collect(), one, rest: Remainder::default() })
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
        (words, true) if args.git.is_some() && args.changed => Ok((None, words)),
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
