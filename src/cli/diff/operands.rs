//! Tells what the arguments of `diff` name. Each side can be a file, a directory or a revision.

use std::path::{Path, PathBuf};

use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::value::shell;
use swarm_plan_project::change::earlier;
use swarm_plan_project::deploy::{self, full_path};
use swarm_plan_project::repository::discovery::{is_repository, root_of};
use swarm_plan_project::repository::disk::revision::{Revision, TreeSource};
use swarm_plan_project::repository::disk::{Checkout, DirectoryOverlay, Disk, history};

use crate::cli::args::GlobalArgs;
use crate::cli::choose;
use crate::cli::diff::arguments::{Arguments, PathSide};
use crate::cli::error::Error;
use crate::cli::project::{OpenProjects, SearchDepth};
use crate::cli::terminal::complain;

/// What one argument names. Paths are as the user typed them.
enum Word {
    /// A revision or a range.
    Revision(String),
    Directory(PathBuf),
    File(PathBuf),
    /// A stack, or nothing.
    Name(PathBuf),
}

/// Interprets the positional arguments of `diff`, which can be revisions, files, directories or stack names. Those that
/// name the old or the new *side* move to other fields of `args`, so that `args.sides` keeps the words that choose
/// stacks.
///
/// For example, `diff main shop` becomes `diff --git main shop`. Returns the repositories as the new side has them: for
/// `diff v1 v2`, the result reads the files of `v2` instead of the work tree.
///
/// # Errors
///
/// If an argument names nothing, or if `--changed` or `--new` lacks the old side that it needs.
pub(super) fn resolve<'a>(
    args: &mut Arguments,
    global: &'a GlobalArgs,
) -> Result<OpenProjects<'a>, Error> {
    let mut projects = OpenProjects::new(global)?;
    let root = root_of(&projects.current_dir, &Disk);

    let has_old = args.git.is_some() || args.snapshot.is_some() || args.live.live;

    let mut new_tree = None;
    // If an option names the old side, the arguments only choose stacks.
    if !has_old && names_sides(args, &root, &mut projects, global)? {
        new_tree = take_sides(args, &root, &mut projects)?;
    }

    if args.changed && !args.has_old_tree() {
        return Err(Error::usage("`--changed` needs `--git REVISION`"));
    }
    if args.new && !has_old && !args.has_old_tree() {
        return Err(Error::usage("`--new` needs `--git REVISION`, `--live` or `--snapshot FILE`"));
    }

    // A range such as `v1..v2` names the new side too.
    match new_tree.or_else(|| end_of_range(&root, args.git.as_ref()?)) {
        // Today's `[[stacks]]` and `exclude` settings also apply to a commit, which may be older than they are.
        Some(source @ TreeSource::Commit(_)) => {
            Ok(open(&root, &source, args, global)?.described_by(projects.declarations(&root)))
        }
        Some(source) => open(&root, &source, args, global),
        None => Ok(projects),
    }
}

/// Whether the positional arguments of `diff` can name a side to compare with, such as a revision. As in
/// `docker stack deploy`, a single word after `-c` is usually the stack's name instead.
///
/// `diff -c stack.yml prod` is ambiguous if `prod` is also a branch. The word is then a revision only if it cannot be
/// the name, as with `HEAD~1`, or if `--changed` or `--new` needs an old side.
fn names_sides(
    args: &Arguments,
    root: &Path,
    projects: &mut OpenProjects,
    global: &GlobalArgs,
) -> Result<bool, Error> {
    // Only a single word together with `-c` is ambiguous.
    let ([word], [_, ..]) = (&args.sides[..], &args.stack.files[..]) else { return Ok(true) };
    // `split_words` handles an old file, as in `diff old.yml -c new.yml`.
    if word.exists() {
        return Ok(false);
    }
    let Word::Revision(revision) = Word::classify(word, root, projects)? else { return Ok(false) };

    let is_valid_name = revision != "HEAD"
        && revision.chars().all(|it| it.is_ascii_alphanumeric() || "-_".contains(it));
    // With `-s`, the stack already has a name.
    let has_other_name = args.stack.name.as_ref().is_some_and(|name| *name != revision);
    if !is_valid_name || has_other_name || args.changed || args.new {
        return Ok(true);
    }

    if !global.quiet {
        complain(&format!(
            "using `{revision}` as the name of the stack; to compare with the Git revision, use `--git {revision}`"
        ));
    }
    Ok(false)
}

/// Returns the repositories with another tree instead of the work tree at `root`. The files that options name stay
/// readable. Fails if the tree cannot be read.
pub(super) fn open<'a>(
    root: &Path,
    source: &TreeSource,
    args: &Arguments,
    global: &'a GlobalArgs,
) -> Result<OpenProjects<'a>, Error> {
    show(earlier::revision(&Checkout::WorkTree, root, source)?, args, global)
}

/// Like [`open`], for a `revision` that is already open.
pub(super) fn show<'a>(
    revision: Revision,
    args: &Arguments,
    global: &'a GlobalArgs,
) -> Result<OpenProjects<'a>, Error> {
    let named = global.settings.iter().chain(&args.stack.nodes).chain(&args.stack.env_files);
    let tree = revision
        .with_unversioned(named.map(|it| full_path(it)).collect())
        .into_shown()
        .map_err(|it| Error::usage(it.to_string()))?;
    OpenProjects::of(Checkout::Side(tree), global)
}

/// Works out which positional arguments of `diff` are the old side, the new side and the choice of a stack.
///
/// An old revision goes to `args.git`, and an old file or directory to `args.path_side`. Words that choose a stack stay
/// in `args.sides`. For example, `diff main shop` leaves `shop` there.
///
/// Returns the tree that replaces the work tree as the new side, such as `v2` for `diff v1 v2`, or `None` if the new
/// side is read from the disk.
fn take_sides(
    args: &mut Arguments,
    root: &Path,
    projects: &mut OpenProjects,
) -> Result<Option<TreeSource>, Error> {
    let typed = std::mem::take(&mut args.sides);
    let words =
        typed.iter().map(|it| Word::classify(it, root, projects)).collect::<Result<Vec<_>, _>>()?;
    let here = projects.current_dir.clone();

    match &words[..] {
        [Word::Revision(old)] => args.git = Some(old.clone()),
        [Word::Revision(old), Word::Revision(new)] => {
            if old.contains("..") || new.contains("..") {
                return Err(Error::usage(
                    "a range already has 2 sides; pass 2 revisions, or 1 range",
                ));
            }
            args.git = Some(old.clone());
            return Ok(Some(TreeSource::Commit(new.clone())));
        }

        // A path next to a revision normally chooses a stack, as in `diff main stack.yml`. But a path outside Git has
        // no revisions, so in `diff main /tmp/new.yml` it is the other side. The first word is the old one. These four
        // arms must come before the general one below.
        [Word::Revision(old), Word::Directory(new)] if is_outside_git(new) => {
            args.git = Some(old.clone());
            return Ok(Some(TreeSource::Directory(DirectoryOverlay::new(&full_path(new), &here))));
        }
        [Word::Revision(old), Word::File(new)] if is_outside_git(new) => {
            args.git = Some(old.clone());
            args.path_side = Some(PathSide::NewFile(new.clone()));
        }
        [Word::Directory(old), Word::Revision(new)] if is_outside_git(old) => {
            args.path_side = Some(old_directory(old, &here));
            return Ok(Some(TreeSource::Commit(new.clone())));
        }
        [Word::File(old), Word::Revision(new)] if is_outside_git(old) => {
            args.path_side = Some(PathSide::OldFile(old.clone()));
            return Ok(Some(TreeSource::Commit(new.clone())));
        }

        // In `diff v1..v2 shop`, the stack need not exist in the work tree. So this comes before the next arm, which
        // rejects a name that the work tree lacks.
        [Word::Revision(range), Word::Name(stack)] | [Word::Name(stack), Word::Revision(range)]
            if range.contains("..") =>
        {
            args.git = Some(range.clone());
            args.sides.push(stack.clone());
        }
        // A word that names no stack can be a mistyped revision, and the error says so. In a repository without commits
        // it cannot be one, so the word goes on to the later arms.
        [Word::Name(name)]
        | [Word::Revision(_), Word::Name(name)]
        | [Word::Name(name), Word::Revision(_)]
            if choose::named(name, projects)?.is_empty()
                && history::commit_of(root, "HEAD").is_some() =>
        {
            return Err(unknown_name(&name.to_string_lossy(), root, projects));
        }
        // The general case of a revision and a word that chooses a stack, in either order.
        [Word::Revision(old), Word::Directory(stack) | Word::File(stack) | Word::Name(stack)]
        | [Word::Directory(stack) | Word::File(stack) | Word::Name(stack), Word::Revision(old)] => {
            args.git = Some(old.clone());
            args.sides.push(stack.clone());
        }

        // Without a revision, a directory that comes first is the old side, as in `diff old/ new/`.
        [Word::Directory(old), Word::Directory(new)] => {
            projects.current_dir = full_path(new);
            args.path_side = Some(old_directory(old, &projects.current_dir));
        }
        [Word::Directory(old), Word::File(new)] if !deploy::is_stdin(new) => {
            let file = full_path(new);
            let directory = deploy::directory_of(Some(&file))?;
            // The old side is searched as a whole, so the new one must be too.
            projects.project_containing(&directory, SearchDepth::Whole)?;
            args.path_side = Some(old_directory(old, &directory));
            args.sides.push(deploy::relativize_path(file));
        }
        [Word::Directory(old), Word::Name(stack)] => {
            args.path_side = Some(old_directory(old, &here));
            args.sides.push(stack.clone());
        }
        // Other forms, such as `diff old.yml new.yml`, are left to `split_words`.
        _ => args.sides = typed,
    }
    Ok(None)
}

fn old_directory(old: &Path, new: &Path) -> PathSide {
    PathSide::OldDirectory {
        name: old.display().to_string(),
        overlay: DirectoryOverlay::new(&full_path(old), new),
    }
}

/// Whether no Git repository contains a path.
pub(in crate::cli) fn is_outside_git(path: &Path) -> bool {
    !is_repository(&root_of(&full_path(path), &Disk), &Disk)
}

/// Returns the commit at the end of a range. The work tree stands for the commit that is checked out.
fn end_of_range(root: &Path, range: &str) -> Option<TreeSource> {
    let [_, end] = history::split_range(range);
    if end == "HEAD" {
        return None;
    }
    let commit = history::commit_of(root, end)?;
    (history::commit_of(root, "HEAD").as_ref() != Some(&commit))
        .then_some(TreeSource::Commit(commit))
}

fn unknown_name(name: &str, root: &Path, projects: &mut OpenProjects) -> Error {
    let help = match history::similar_branch(root, name) {
        Some(branch) => format!("did you mean `{branch}`?"),
        None => match choose::advice_for_unknown_name(name, projects) {
            Ok(help) => help,
            Err(error) => return error,
        },
    };
    Error::usage(format!("no stack `{name}` found, and Git has no such revision; {help}"))
}

impl Word {
    /// Classifies one positional argument of `diff` as a directory, a file, a Git revision or the name of a stack. A
    /// path or a stack wins over a revision of the same name.
    ///
    /// Fails with advice for two likely mistakes: a snapshot without `--snapshot`, and Git's `REVISION:FILE`.
    fn classify(word: &Path, root: &Path, projects: &mut OpenProjects) -> Result<Self, Error> {
        let name = word.to_string_lossy();
        if word.is_dir() {
            return Ok(Self::Directory(word.to_owned()));
        }
        if is_snapshot(word) {
            let word = shell::word(&name);
            return Err(Error::usage(format!(
                "{name} is a snapshot; compare with it by `--snapshot {word}`"
            )));
        }
        if word.exists() || deploy::is_stdin(word) {
            return Ok(Self::File(word.to_owned()));
        }

        let is_known = |it: &str| history::commit_of(root, it).is_some();
        if let Some((revision, _)) = name.split_once(':')
            && is_known(revision)
        {
            let revision = shell::word(revision);
            return Err(Error::usage(format!(
                "there is no file `{name}`; name only the revision, as in `swarm-plan diff {revision}`"
            )));
        }

        // `main..topic` is a range, but `../shop` is a path.
        let is_range = name.contains("..") && !name.contains("../");
        // A word such as `HEAD~9` or a range counts even if Git cannot resolve it, so that the error is about the
        // revision. A clone may have a branch only under `origin`.
        let is_revision = name.starts_with("HEAD")
            || is_range
            || is_known(&name)
            || is_known(&format!("refs/remotes/origin/{name}"));
        if is_revision && choose::named(word, projects)?.is_empty() {
            Ok(Self::Revision(name.into_owned()))
        } else if choose::is_file(word) {
            Ok(Self::File(word.to_owned()))
        } else {
            Ok(Self::Name(word.to_owned()))
        }
    }
}

fn is_snapshot(path: &Path) -> bool {
    path.extension().is_some_and(|it| it == "json")
        && path.is_file()
        && deploy::read_text(path).is_ok_and(|it| Snapshot::read(&it).is_ok())
}
