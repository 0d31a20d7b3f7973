//! Tells from the variables of Git and of pre-commit what a hook has to judge.

use std::collections::BTreeSet;
use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::Files;

use crate::cli::check::arguments::Arguments;
use crate::cli::check::pre_commit::{self, Batch, Run};
use crate::cli::error::Error;
use crate::deploy::change::prose;
use crate::deploy::{self, full_path};
use crate::repository::disk::history::{self, Staged};
use crate::repository::disk::{Disk, ask_git, has_many_files, stored, touched};
use crate::repository::project::root_of;

fn variable(name: &str) -> Option<String> {
    env::var(name).ok().filter(|it| !it.is_empty())
}

fn is_run_by_pre_commit() -> bool {
    variable("PRE_COMMIT").is_some()
}

/// Returns the revision at the end of a push, or of the range of `pre-commit run`.
fn pushed() -> Option<String> {
    variable("PRE_COMMIT_TO_REF").or_else(|| variable("PRE_COMMIT_LOCAL_BRANCH"))
}

/// Keeps the names of changed files from being read as options. pre-commit appends them without `--`.
pub(in crate::cli) fn protect_file_names(words: &mut [OsString]) {
    for word in words.iter_mut().skip_while(|it| *it != "--changed").skip(1) {
        if word.as_encoded_bytes().starts_with(b"-") && word != "--" && Path::new(word).is_file() {
            *word = Path::new(".").join(&*word).into();
        }
    }
}

/// During a commit or a push, reads files from Git instead of the work tree. Returns the arguments to use,
/// or `None` if another run checks these files.
///
/// # Errors
///
/// If Git cannot give that tree.
pub(in crate::cli) fn enter(mut args: Arguments) -> Result<Option<Arguments>, Error> {
    if !args.changed && args.new.is_none() {
        return Ok(Some(args));
    }
    let root = root_of(&deploy::directory_of(None)?, &Disk);
    if !root.join(".git").exists() {
        return Ok(Some(args));
    }
    let run = (args.changed && is_run_by_pre_commit()).then(Run::of_parent).flatten();
    match run.and_then(|it| it.batch(&root, &args.paths)) {
        Some(Batch::First(all)) => args.paths = all,
        Some(Batch::Later) => return Ok(None),
        None => {}
    }
    let pushed = if args.changed { pushed() } else { None };
    let is_commit = variable("GIT_INDEX_FILE").is_some();
    // Fixes are for the files that the user edits.
    if (is_commit || pushed.is_some()) && !args.fix && !args.diff {
        let commit = pushed.map(|name| {
            history::commit_of(&root, &name).ok_or_else(|| history::why_unknown(&root, &name))
        });
        stored::show(&root, commit.transpose().map_err(Error::usage)?.as_deref())
            .map_err(|it| Error::usage(format!("cannot read the files of the commit: {it}")))?;
    }
    let has_change = is_commit || variable("PRE_COMMIT_FROM_REF").is_some();
    if args.changed && args.new == Some(None) && is_run_by_pre_commit() && !has_change {
        // Only `--all-files` and `--files` pass a file that is not staged.
        let staged = changed_since(&root, "HEAD");
        if run == Some(Run::AllFiles)
            || args.paths.iter().any(|it| !staged.contains(&full_path(it)))
        {
            args.new = None;
        }
    }
    if args.changed
        && !has_change
        && let Some(documents) = only_prose(&args, &root)
    {
        args.paths = documents;
        stored::list_from_index(&root);
    }
    Ok(Some(args))
}

/// Returns the changed paths of a large work tree, if only the prose of documents differs from the last commit.
fn only_prose(args: &Arguments, root: &Path) -> Option<Vec<PathBuf>> {
    /// Each document costs a run of Git.
    const MAX_DOCUMENTS: usize = 10;
    if matches!(args.new, Some(Some(_))) || stored::tree_of(root).is_some() || !has_many_files(root)
    {
        return None;
    }
    let paths: Vec<_> = if has_names(args, root) {
        args.paths.iter().map(|it| in_repository(it, root)).collect()
    } else {
        touched::since_head(root)?.iter().map(|it| root.join(it)).collect()
    };
    let is_prose = |path: &PathBuf| {
        let name = path.strip_prefix(root).ok().filter(|it| prose::is_document(it))?;
        let object = format!("HEAD:{}", name.to_str()?.replace('\\', "/"));
        let old = ask_git(root, &["cat-file", "blob", &object])?;
        Some(prose::has_same_commands(old.as_bytes(), &Disk.read(path).ok()?))
    };
    let is_few = (1..=MAX_DOCUMENTS).contains(&paths.len());
    (is_few && paths.iter().all(|it| is_prose(it) == Some(true))).then_some(paths)
}

/// Whether the caller provides the list of changed files. The list may be empty.
fn has_names(args: &Arguments, root: &Path) -> bool {
    !args.paths.is_empty() || is_run_by_pre_commit() && pre_commit::passes_file_names(root)
}

fn changed_since(root: &Path, commit: &str) -> BTreeSet<PathBuf> {
    Staged::since(root, commit).changed.iter().map(|it| root.join(it)).collect()
}

/// Returns the commits that the change starts from.
///
/// # Errors
///
/// If a revision is unknown, or shares no commit with the change.
pub(super) fn bases(args: &Arguments, root: &Path) -> Result<Vec<String>, Error> {
    let name = match (args.new.clone().flatten(), variable("PRE_COMMIT_FROM_REF")) {
        (Some(name), _) => name,
        (None, Some(old_tip)) if args.changed => match bases_of_push(root, &old_tip) {
            Some(bases) => return Ok(bases),
            None => old_tip,
        },
        _ if root.join(".git").exists() => return Ok(history::parents(root)),
        _ => return Ok(Vec::new()),
    };
    history::merge_bases(root, &name).map_err(Error::usage)
}

/// Returns the last commits of a push that the remote has: in the old tip of the branch, or in its default branch,
/// whose findings a merge or a rebase only takes over.
fn bases_of_push(root: &Path, old_tip: &str) -> Option<Vec<String>> {
    let tip = history::commit_of(root, pushed().as_deref().unwrap_or("HEAD"))?;
    let old_tip = history::commit_of(root, old_tip)?;
    let remote = variable("PRE_COMMIT_REMOTE_NAME");
    let default = ["HEAD", "main", "master", "trunk"].iter().find_map(|branch| {
        let remote = remote.as_deref().unwrap_or("origin");
        history::commit_of(root, &format!("refs/remotes/{remote}/{branch}"))
    });
    let has = |branch: &str, commit: &String| {
        history::shared_commits(root, &[branch, commit]).is_some_and(|it| it.contains(commit))
    };
    // A range of the default branch itself is meant as it is.
    let default = default.filter(|it| !has(it, if remote.is_some() { &tip } else { &old_tip }));
    history::shared_commits(root, &[&tip, &old_tip, default.as_ref().unwrap_or(&old_tip)])
}

/// Returns the absolute paths that count as changed, or `None` if the work tree has to be compared with the `bases`.
pub(super) fn given(args: &Arguments, root: &Path, bases: &[String]) -> Option<BTreeSet<PathBuf>> {
    if !args.changed {
        return None;
    }
    let mut named: BTreeSet<_> = args.paths.iter().map(|it| in_repository(it, root)).collect();
    let has_names = has_names(args, root);
    let changed = match (stored::tree_of(root), bases.first()) {
        (Some(_), Some(base)) => changed_since(root, base),
        _ => BTreeSet::new(),
    };
    if changed.is_empty() {
        return has_names.then_some(named);
    }
    if !has_names {
        return Some(changed);
    }
    // After a rebase, pre-commit also passes what the default branch has changed.
    if pushed().is_some() {
        named.retain(|it| changed.contains(it));
    }
    Some(named)
}

/// Returns the absolute form of a path, which starts with `root` also if it leads there through a link.
fn in_repository(path: &Path, root: &Path) -> PathBuf {
    let path = full_path(path);
    if path.starts_with(root) {
        return path;
    }
    let inside = path.ancestors().filter_map(|start| {
        let real = start.canonicalize().ok().filter(|it| it.starts_with(root))?;
        Some(full_path(&real.join(path.strip_prefix(start).ok()?)))
    });
    inside.last().unwrap_or(path)
}
