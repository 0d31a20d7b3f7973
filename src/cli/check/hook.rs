//! Tells from the variables of Git and of pre-commit what a hook has to judge.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::Files;
use swarm_plan_project::change::{documentation_edits, earlier};
use swarm_plan_project::deploy::{self, full_path};
use swarm_plan_project::repository::discovery::root_of;
use swarm_plan_project::repository::disk::revision::TreeSource;
use swarm_plan_project::repository::disk::{
    Checkout, Disk, ask_git, has_many_files, history, touched,
};

use crate::cli::check::arguments::{Arguments, NewSince};
use crate::cli::check::pre_commit::{self, BatchPosition, PreCommitRun};
use crate::cli::check::push::{Push, PushHook};
use crate::cli::ci_base::event::variable;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::terminal::Terminal;
use crate::output::CheckFormat;
use crate::output::escape_control_chars;
use crate::review::text::join_abbreviated;

/// Returns the width of the report. pre-commit captures the output and prints it to a terminal of unknown width.
pub(super) fn report_width(available: usize) -> usize {
    if available == usize::MAX && is_run_by_pre_commit() { crate::output::WIDTH } else { available }
}

fn is_run_by_pre_commit() -> bool {
    variable("PRE_COMMIT").is_some()
}

/// Keeps the names of changed files from being read as options. pre-commit appends them without `--`.
pub(in crate::cli) fn protect_file_names(words: &mut [OsString]) {
    for word in words.iter_mut().skip_while(|it| *it != "--changed").skip(1) {
        if word.as_encoded_bytes().starts_with(b"-") && word != "--" && Path::new(word).is_file() {
            *word = Path::new(".").join(&*word).into();
        }
    }
}

/// Calls `check` with the arguments of `check --changed` or `--new`, adapted to the Git hook that runs it, if there is
/// one.
///
/// A hook must judge what is being committed or pushed, which can differ from the work tree. So the files are then read
/// from the index or the pushed commit, through `args.judged`. `check` is called once for each pushed branch. It is not
/// called if another process checks these files, or a push has no commits.
///
/// # Errors
///
/// If Git cannot give that tree, or `check` fails.
pub(in crate::cli) fn run(
    mut args: Arguments,
    terminal: &mut Terminal,
    check: impl Fn(Arguments, &mut Terminal) -> Result<Outcome, Error>,
) -> Result<Outcome, Error> {
    if !args.is_about_change() {
        return check(args, terminal);
    }
    let root = root_of(&deploy::directory_of(None)?, &Disk);
    // Outside a Git repository, there is no hook to adapt to.
    if !root.join(".git").exists() {
        return check(args, terminal);
    }

    // pre-commit splits a long list of files among several processes. The first one checks all of the files.
    let pre_commit_run =
        if args.changed && is_run_by_pre_commit() { PreCommitRun::of_parent() } else { None };
    match pre_commit_run.and_then(|it| it.batch(&root, &args.paths)) {
        Some(BatchPosition::First(all_paths)) => args.paths = all_paths,
        Some(BatchPosition::Later) => return Ok(Outcome::Clean),
        None => {}
    }

    match Trigger::detect(&mut args, &root) {
        Trigger::Manual if args.changed => adapt_to_work_tree(&mut args, &root, pre_commit_run),
        Trigger::Manual => {}
        Trigger::Commit => adapt_to_stored_tree(&mut args, &root)?,
        Trigger::Push(pushes) => {
            return check_each(pushes, &args, terminal, |push, terminal| {
                check(for_push(args.clone(), push, &root, pre_commit_run)?, terminal)
            });
        }
    }
    check(args, terminal)
}

/// Checks each of the `pushes`. If there are several, each report in the human format gets a heading, and a last line
/// names those that fail.
fn check_each(
    pushes: Vec<Push>,
    args: &Arguments,
    terminal: &mut Terminal,
    check: impl Fn(Push, &mut Terminal) -> Result<Outcome, Error>,
) -> Result<Outcome, Error> {
    let names_branches = pushes.len() > 1 && matches!(args.format, CheckFormat::Human);
    let mut worst = Outcome::Clean;
    let mut failed = Vec::new();
    for push in pushes {
        let name = escape_control_chars(&push.name).into_owned();
        if names_branches {
            writeln!(terminal.text(), "Checking {name}")?;
        }
        let outcome = check(push, terminal)?;
        if outcome != Outcome::Clean {
            worst = outcome;
            failed.push(name);
        }
    }

    if names_branches && !failed.is_empty() {
        writeln!(terminal.text(), "\n✗ the check fails for {}", join_abbreviated(&failed))?;
    }
    Ok(worst)
}

/// Adapts the arguments of `check` in a `pre-push` hook to one pushed branch or tag.
fn for_push(
    mut args: Arguments,
    push: Push,
    root: &Path,
    pre_commit_run: Option<PreCommitRun>,
) -> Result<Arguments, Error> {
    // Without an old tip to compare with, as in the first push to an empty remote, a push defines no change.
    let has_change = push.old_tip.is_some() || is_committing();
    // If several branches are pushed, pre-commit passes only the files of the first, which don't apply to the others.
    if args.changed && is_run_by_pre_commit() && !push.is_from_pre_commit {
        args.paths.clear();
    }
    args.judged.push = Some(push);

    adapt_to_stored_tree(&mut args, root)?;
    if args.changed && !has_change {
        adapt_to_work_tree(&mut args, root, pre_commit_run);
    }
    Ok(args)
}

/// Makes a hook read what is committed or pushed.
fn adapt_to_stored_tree(args: &mut Arguments, root: &Path) -> Result<(), Error> {
    // Fixes are written to the work tree, so they have to be computed from it too.
    if !args.makes_fixes() {
        args.judged.checkout = stored_tree(root, args.judged.push.as_ref())?;
    }
    Ok(())
}

/// The action that has started this run.
enum Trigger {
    /// A user or a script, also through `pre-commit run`.
    Manual,
    Commit,
    /// Has the branches and tags that get new commits, which can be none.
    Push(Vec<Push>),
}

impl Trigger {
    /// Reads the variables of pre-commit and of Git. Removes the arguments of a `pre-push` hook from `args.paths`.
    fn detect(args: &mut Arguments, root: &Path) -> Self {
        if args.changed
            && let Some(push) = Push::of_pre_commit()
        {
            return Self::Push(push.with_others(root));
        }
        if is_committing() {
            return Self::Commit;
        }

        // Without the pre-commit framework, this can still be a plain `pre-push` hook.
        let Some(hook) = PushHook::detect() else { return Self::Manual };
        // Git passes the name and the address of the remote to that hook. A script that forwards `"$@"` makes them look
        // like paths.
        if args.changed && matches!(&args.paths[..], [remote, _] if !remote.is_file()) {
            args.paths.clear();
        }
        Self::Push(hook.read(root))
    }
}

/// Whether this runs in a hook of `git commit`, for which Git names the index.
fn is_committing() -> bool {
    variable("GIT_INDEX_FILE").is_some()
}

/// Adapts the arguments of `check --changed` to a run in which neither a commit nor a push defines the change, such as
/// a manual `pre-commit run`.
fn adapt_to_work_tree(args: &mut Arguments, root: &Path, run: Option<PreCommitRun>) {
    // `pre-commit run --all-files` and `--files` ask about whole files, so their old findings must count too, although
    // the hook is configured with `--new`.
    if args.new_since == NewSince::LastCommit && is_run_by_pre_commit() {
        // Only `--all-files` and `--files` pass a file that is not staged.
        let staged = changed_since(&args.judged.checkout, root, "HEAD");
        let is_unstaged = |path: &PathBuf| !staged.contains(&full_path(path));
        if run == Some(PreCommitRun::AllFiles) || args.paths.iter().any(is_unstaged) {
            args.new_since = NewSince::Nothing;
        }
    }

    // With `pass_filenames: false`, only pre-commit's option says that all files are meant.
    if run == Some(PreCommitRun::AllFiles) && !has_names(args, root) {
        args.changed = false;
        return;
    }

    // An edit of only the prose in documents changes no deploy command, so skip the slow search for untracked files.
    if let Some(documents) = paths_of_prose_edit(args, root) {
        args.paths = documents;
        args.judged.checkout = Checkout::without_untracked(root);
    }
}

/// Opens the last commit of a push, or else the index.
fn stored_tree(root: &Path, push: Option<&Push>) -> Result<Checkout, Error> {
    let source = push.map_or(TreeSource::Index, |it| TreeSource::Commit(it.tip.clone()));
    let tree = earlier::revision(&Checkout::WorkTree, root, &source)?
        .into_shown()
        .map_err(|it| Error::usage(format!("cannot read the files of the commit: {it}")))?;
    Ok(Checkout::Hook(tree))
}

/// Returns the changed paths if they are a few documents, such as `README.md`, whose commands are the same as in the
/// last commit. The caller can then skip a search that is slow in a large repository. Returns `None` in a small one.
fn paths_of_prose_edit(args: &Arguments, root: &Path) -> Option<Vec<PathBuf>> {
    /// Each document costs a run of Git.
    const MAX_DOCUMENTS: usize = 10;

    // The documents are compared with `HEAD`, which need not be the base of `--new=REVISION` or of a push.
    let has_other_base = args.new_since.is_named() || args.judged.push.is_some();
    if has_other_base || !has_many_files(root) {
        return None;
    }

    let paths: Vec<_> = if has_names(args, root) {
        args.paths.iter().map(|it| in_repository(it, root)).collect()
    } else {
        touched::since_head(root)?.iter().map(|it| root.join(it)).collect()
    };

    let is_few = (1..=MAX_DOCUMENTS).contains(&paths.len());
    let is_prose = is_few && paths.iter().all(|it| keeps_commands(it, root) == Some(true));
    is_prose.then_some(paths)
}

/// Whether a document has the commands of the last commit; `None` if it is not a document, or cannot be read.
fn keeps_commands(path: &Path, root: &Path) -> Option<bool> {
    let name = path.strip_prefix(root).ok().filter(|it| documentation_edits::is_document(it))?;
    let object = format!("HEAD:{}", name.to_str()?.replace('\\', "/"));
    let old = ask_git(root, &["cat-file", "blob", &object])?;
    Some(documentation_edits::has_same_commands(old.as_bytes(), &Disk.read(path).ok()?))
}

/// Whether the caller provides the list of changed files. The list may be empty.
fn has_names(args: &Arguments, root: &Path) -> bool {
    let is_from_pre_commit =
        is_run_by_pre_commit() && args.judged.push.as_ref().is_none_or(|it| it.is_from_pre_commit);
    !args.paths.is_empty() || (is_from_pre_commit && pre_commit::passes_file_names(root))
}

fn changed_since(checkout: &Checkout, root: &Path, commit: &str) -> BTreeSet<PathBuf> {
    checkout.since(root, commit).changed.iter().map(|it| root.join(it)).collect()
}

/// Returns the commits that the change starts from.
///
/// # Errors
///
/// If a revision is unknown, or shares no commit with the change.
pub(super) fn bases(args: &Arguments, root: &Path) -> Result<Vec<String>, Error> {
    match &args.new_since {
        NewSince::CiBase(commit) => Ok(vec![commit.clone()]),
        NewSince::BranchPoint(revision) => {
            history::merge_bases(root, revision).map_err(Error::usage)
        }
        NewSince::LastCommit | NewSince::Nothing => bases_of_hook(args, root),
    }
}

/// Returns the commits that a new commit or a push builds on. A merge has several.
fn bases_of_hook(args: &Arguments, root: &Path) -> Result<Vec<String>, Error> {
    let Some(push) = &args.judged.push else {
        return Ok(if root.join(".git").exists() { history::parents(root) } else { Vec::new() });
    };

    match (push.bases(root), &push.old_tip) {
        (Some(bases), _) => Ok(bases),
        (None, Some(old_tip)) => history::merge_bases(root, old_tip).map_err(Error::usage),
        (None, None) => Ok(Vec::new()),
    }
}

/// Returns the absolute paths that `--changed` counts as changed, or `None` if the work tree has to be compared with
/// the `bases` to find them.
///
/// There are two sources: the file names that the caller passes, and the difference between the base and the index or
/// the pushed commit. The names win, because pre-commit's `exclude` can leave files out on purpose.
pub(super) fn changed_paths(
    args: &Arguments,
    root: &Path,
    bases: &[String],
) -> Option<BTreeSet<PathBuf>> {
    if !args.changed {
        return None;
    }

    let checkout = &args.judged.checkout;
    let changed_in_git = match (checkout.tree_of(root), bases.first()) {
        (Some(_), Some(base)) => changed_since(checkout, root, base),
        _ => BTreeSet::new(),
    };
    if !has_names(args, root) {
        return (!changed_in_git.is_empty()).then_some(changed_in_git);
    }

    let mut named: BTreeSet<_> = args.paths.iter().map(|it| in_repository(it, root)).collect();
    // After a rebase, pre-commit also passes what the default branch has changed.
    if args.judged.push.is_some() && !changed_in_git.is_empty() {
        named.retain(|it| changed_in_git.contains(it));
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
