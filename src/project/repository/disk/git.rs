//! Runs Git, and knows which files it tracks.

use std::ffi::OsString;
use std::io::Read;
use std::path::{Component, Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::{Arc, LazyLock, Mutex, PoisonError};
use std::time::SystemTime;
use std::{env, fs};

use rustc_hash::FxHashMap;

use crate::repository::disk::{absolute, git_process, normalize_path, read_regular};

/// A part of the files that a repository tracks.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Part {
    All,
    /// Those with a filter other than Git LFS, which does not encrypt.
    Filtered,
    /// Those that Git does not expect in the work tree.
    Skipped,
}

/// The files of one [`Part`].
struct Tracked {
    /// The modification time and size of the index when the list was made.
    stamp: Stamp,
    /// Sorted paths relative to the root, with `/` as the separator.
    paths: Vec<Vec<u8>>,
    /// What Git has printed, unless it has failed.
    output: Option<Arc<Vec<u8>>>,
}

type Stamp = Option<(SystemTime, u64)>;

/// Git runs once per repository, and again only if the index changes, as it does under a language server.
static TRACKED: LazyLock<Mutex<FxHashMap<(OsString, Part), Tracked>>> =
    LazyLock::new(Mutex::default);

/// Returns whether Git stores a tracked file through a filter other than Git LFS.
pub(super) fn may_be_encrypted(path: &Path) -> bool {
    let path = normalize_path(path);
    path.ancestors().skip(1).any(has_filter) && lists(&path, Part::Filtered)
}

/// Returns the root of the repository that contains a directory.
pub(super) fn root_of(directory: &Path) -> Option<&Path> {
    directory.ancestors().find(|it| is_repository(it))
}

/// Whether a directory is the root of a repository.
pub fn is_repository(directory: &Path) -> bool {
    directory.join(".git").exists()
}

/// Returns the Git directory of a repository: `.git`, or the directory that a `.git` file points to.
pub(super) fn folder(root: &Path) -> Option<PathBuf> {
    let git = root.join(".git");
    if git.metadata().ok()?.is_dir() {
        return Some(git);
    }
    let text = String::from_utf8(read_regular(&git).ok()?).ok()?;
    Some(root.join(text.trim_end().strip_prefix("gitdir: ")?))
}

/// Returns the directory that all work trees of a repository share, given the Git directory of one.
pub(super) fn common_folder(git: &Path) -> PathBuf {
    let common = read_regular(&git.join("commondir")).unwrap_or_default();
    git.join(String::from_utf8_lossy(&common).trim_end())
}

/// Returns whether the `.gitattributes` of a directory sets a filter. Git LFS does not encrypt.
fn has_filter(directory: &Path) -> bool {
    let bytes = read_regular(&directory.join(".gitattributes")).unwrap_or_default();
    let text = String::from_utf8_lossy(&bytes);
    text.split_whitespace().any(|it| it.starts_with("filter=") && it != "filter=lfs")
}

/// Returns whether the repository around an absolute path has it in this `part`.
fn lists(path: &Path, part: Part) -> bool {
    let Some(root) = path.parent().and_then(root_of) else { return false };
    let Some(name) = path.strip_prefix(root).ok().and_then(slashed) else { return false };
    let name = name.into_bytes();
    with_part(root, part, |paths| {
        let has_other_case = || paths.iter().any(|it| it.eq_ignore_ascii_case(&name));
        paths.binary_search(&name).is_ok()
            || (path.is_file() && has_other_case() && ignores_case(root))
    })
}

/// Returns whether Git has found that the disk ignores the letter case of names.
pub(super) fn ignores_case(root: &Path) -> bool {
    answer(root, &["config", "--bool", "core.ignorecase"]).is_some_and(|it| it == "true")
}

/// Calls `read` with the sorted paths that a repository tracks. Returns the default if `root` is not
/// the root of a repository.
pub(super) fn with_tracked<T: Default>(root: &Path, read: impl FnOnce(&[Vec<u8>]) -> T) -> T {
    with_part(root, Part::All, read)
}

fn with_part<T: Default>(root: &Path, part: Part, read: impl FnOnce(&[Vec<u8>]) -> T) -> T {
    let Some(index) = index(root) else { return T::default() };
    let stamp = stamp_of(&index);
    let list = || ls_files(root, part, stamp);

    let mut repositories = TRACKED.lock().unwrap_or_else(PoisonError::into_inner);
    let tracked = repositories.entry((root.into(), part)).or_insert_with(list);
    if tracked.stamp != stamp {
        *tracked = list();
    }
    read(&tracked.paths)
}

/// Returns the output of `git ls-files --stage -z`, if that has already run for the present index.
pub(super) fn listed_index(root: &Path) -> Option<Arc<Vec<u8>>> {
    let stamp = stamp_of(&index(root)?);
    let repositories = TRACKED.lock().unwrap_or_else(PoisonError::into_inner);
    let tracked = repositories.get(&(root.into(), Part::All))?;
    if tracked.stamp == stamp { tracked.output.clone() } else { None }
}

fn stamp_of(index: &Path) -> Stamp {
    fs::metadata(index).and_then(|it| Ok((it.modified()?, it.len()))).ok()
}

/// Returns the path of the index. In a hook of `git commit -a`, that is a temporary file which
/// `GIT_INDEX_FILE` names. The variable does not apply to other repositories, such as submodules.
fn index(root: &Path) -> Option<PathBuf> {
    let git = normalize_path(&folder(root)?);
    let named = env::var_os("GIT_INDEX_FILE").map(|it| root.join(it));
    Some(named.filter(|it| is_index_of(it, root, &git)).unwrap_or_else(|| git.join("index")))
}

/// Returns whether an index belongs to the repository with this `root` and this `git` directory.
fn is_index_of(index: &Path, root: &Path, git: &Path) -> bool {
    let Some(directory) = index.parent() else { return false };
    if directory.join("HEAD").is_file() {
        // Git builds the path from `$PWD`, which can lead through a link.
        return directory == git || directory.canonicalize().ok() == git.canonicalize().ok();
    }

    // An index outside any Git directory is that of the repository in which Git runs the hook.
    index.is_file() && absolute(Path::new(".")).is_ok_and(|here| root_of(&here) == Some(root))
}

/// Returns the paths of `git add --intent-to-add`. The index lists them as empty files, but no commit gets them.
pub(super) fn only_announced(root: &Path) -> Vec<String> {
    const INTENT_TO_ADD: u32 = 1 << 29;

    // The usual version of the index, 2, has no room for that flag.
    if index(root).is_none_or(|it| !it.is_file() || starts_with(&it, b"DIRC\0\0\0\x02")) {
        return Vec::new();
    }

    let listing = answer(root, &["ls-files", "--debug", "-z"]).unwrap_or_default();
    let announced = cached_facts(&listing).filter_map(|(path, facts)| {
        let (_, flags) = facts.trim_end().rsplit_once("flags: ")?;
        (u32::from_str_radix(flags, 16).ok()? & INTENT_TO_ADD != 0).then(|| path.to_owned())
    });
    announced.collect()
}

/// Splits the output of `git ls-files --debug -z` into paths, each with the five lines that follow it.
pub(super) fn cached_facts(mut listing: &str) -> impl Iterator<Item = (&str, &str)> {
    std::iter::from_fn(move || {
        let (path, after) = listing.split_once('\0')?;
        listing = after.splitn(6, '\n').nth(5).unwrap_or_default();
        Some((path, &after[..after.len() - listing.len()]))
    })
}

/// Returns whether a regular file starts with these bytes.
fn starts_with(path: &Path, expected: &[u8]) -> bool {
    let mut start = vec![0; expected.len()];
    fs::File::open(path).and_then(|mut it| it.read_exact(&mut start)).is_ok() && start == expected
}

/// Returns a command that runs Git in the repository at `root`, without input or error output.
pub(super) fn command(root: &Path) -> Command {
    let mut git = Command::new("git");
    // Turn off the file system monitor, because it is a program that an untrusted repository's configuration can name.
    git.arg("-C")
        .arg(root)
        .args(["-c", "core.fsmonitor="])
        .stdin(Stdio::null())
        .stderr(Stdio::null());
    // These would change the meaning of our patterns, such as `*.yml`.
    for mode in ["GLOB", "ICASE", "LITERAL", "NOGLOB"] {
        git.env_remove(format!("GIT_{mode}_PATHSPECS"));
    }
    // A hook inherits these variables for its own repository, but `root` can be another one, such as a submodule.
    if let Some(index) = index(root) {
        git.env("GIT_INDEX_FILE", index).env_remove("GIT_DIR").env_remove("GIT_WORK_TREE");
    }
    git
}

/// Returns the output of a Git command without its last line break, or `None` if the command fails.
pub fn answer(root: &Path, args: &[&str]) -> Option<String> {
    answer_of(command(root).args(args))
}

/// Like [`answer`], for a command that would load the whole index without needing it.
pub(super) fn answer_without_index(root: &Path, args: &[&str]) -> Option<String> {
    // Git takes a missing index for an empty one.
    let missing = folder(root).map(|it| ("GIT_INDEX_FILE", it.join("swarm-plan-no-index")));
    answer_of(command(root).envs(missing).args(args))
}

fn answer_of(git: &mut Command) -> Option<String> {
    let output = git_process::output(git).ok().filter(|it| it.status.success())?;
    Some(String::from_utf8_lossy(&output.stdout).trim_end_matches('\n').to_owned())
}

/// Runs a Git command for its effect.
///
/// # Errors
///
/// If it fails. The message is Git's reason, on one line.
pub fn run(root: &Path, args: &[&str]) -> Result<(), String> {
    const MAX_REASONS: usize = 3;

    let mut git = command(root);
    // The errors are searched for English words below. `git fetch` must fail instead of asking for a password.
    git.args(args).env("LC_ALL", "C").env("GIT_TERMINAL_PROMPT", "0").stderr(Stdio::piped());
    let output =
        git_process::output(&mut git).map_err(|error| format!("cannot run git: {error}"))?;
    if output.status.success() {
        return Ok(());
    }

    let errors = String::from_utf8_lossy(&output.stderr);
    // For a checkout of another user, Git prints its remedy after an empty line.
    if let Some(remedy) = errors
        .lines()
        .map(str::trim)
        .find(|it| it.starts_with("git config") && it.contains("safe.directory"))
    {
        return Err(format!("another user owns the repository; if you trust it, run `{remedy}`"));
    }

    // Take the reasons from the first paragraph. What follows is usually general advice.
    let lines = errors.lines().take_while(|it| !it.is_empty()).take(MAX_REASONS);
    let reasons: Vec<_> =
        lines.map(|it| it.trim_start_matches("fatal: ").trim_end_matches('.')).collect();
    Err(reasons.join("; "))
}

/// Returns whether the index of the repository around a file has it, also if a filter stores it.
pub fn is_in_index(path: &Path) -> bool {
    lists(path, Part::All)
}

/// Returns the sorted paths of the index, without submodules, and without links other than to stacks.
pub fn regular_files(root: &Path) -> Vec<String> {
    let listing = answer(root, &["ls-files", "--stage", "-z"]).unwrap_or_default();
    let entries = listing.split('\0').filter_map(|it| it.split_once("0\t"));
    let files = entries.filter(|(mode, path)| {
        mode.starts_with("100")
            || (mode.starts_with("120") && super::walk::is_linked_stack(root, path))
    });
    files.map(|(_, path)| path.to_owned()).collect()
}

/// Returns whether `git diff` shows the edits of the file at an absolute `path`. It doesn't for the target of a link, or
/// after `--skip-worktree` or `--assume-unchanged`, with which people keep their real passwords out of commits.
pub(crate) fn shows_edits_of(root: &Path, path: &Path) -> bool {
    let is_linked = path.ancestors().take_while(|it| *it != root).any(Path::is_symlink);
    let name = path.to_string_lossy();
    let entry = answer(root, &["--literal-pathspecs", "ls-files", "-v", "--stage", "--", &name]);
    !is_linked && entry.is_some_and(|it| it.starts_with("H 100"))
}

/// Returns whether the index has more than about a thousand files.
pub fn has_many_files(root: &Path) -> bool {
    index(root).and_then(|it| it.metadata().ok()).is_some_and(|it| it.len() > 100_000)
}

/// Returns whether Git stores LF for CRLF in files without attributes.
pub(super) fn converts_line_ends(root: &Path) -> bool {
    answer(root, &["config", "core.autocrlf"]).is_some_and(|it| it != "false")
}

/// Returns whether Git keeps the CRLF of a tracked file, so that not only this checkout has it.
pub fn is_stored_with_cr(root: &Path, name: &str) -> bool {
    let line = answer(root, &["--literal-pathspecs", "ls-files", "--eol", "--", name]);
    match line.unwrap_or_default().split_whitespace().collect::<Vec<_>>()[..] {
        ["i/crlf" | "i/mixed", ..] | [_, _, "attr/-text", ..] => true,
        [_, _, "attr/", ..] => !converts_line_ends(root),
        _ => false,
    }
}

/// The first bytes of a file that git-crypt has not unlocked.
pub(super) const LOCKED: &[u8] = b"\0GITCRYPT\0";

/// Returns whether this checkout lacks the content of a committed file: it is locked, or outside a sparse checkout.
pub(super) fn is_withheld(path: &Path) -> bool {
    if path.is_file() { starts_with(path, LOCKED) } else { is_left_out(path) }
}

/// Returns whether a sparse checkout leaves out the file at an absolute path.
pub fn is_left_out(path: &Path) -> bool {
    path.parent().and_then(root_of).is_some_and(is_sparse) && lists(path, Part::Skipped)
}

/// Returns whether the repository at `root` may have a sparse checkout.
pub(super) fn is_sparse(root: &Path) -> bool {
    folder(root).is_some_and(|it| it.join("info/sparse-checkout").exists())
}

/// Returns whether a Git directory is that of a further work tree, as `git worktree add` creates it.
pub(super) fn is_of_linked_work_tree(git: &Path) -> bool {
    git.join("commondir").exists()
}

/// Asks Git for one `part` of the files that the repository at `root` tracks. `stamp` is stored with the list, to tell
/// later whether the index has changed.
fn ls_files(root: &Path, part: Part, stamp: Stamp) -> Tracked {
    // These pathspecs exclude the files without a `filter` attribute, and those of Git LFS, which does not encrypt.
    const ONLY_FILTERED: [&str; 3] =
        [":(exclude,attr:!filter)", ":(exclude,attr:-filter)", ":(exclude,attr:filter=lfs)"];
    let args: &[&str] = match part {
        Part::All => &["--stage"],
        Part::Filtered => &ONLY_FILTERED,
        Part::Skipped => &["-t"],
    };
    let output = git_process::output(command(root).args(["ls-files", "-z"]).args(args)).ok();

    let lines = output.iter().flat_map(|listing| listing.stdout.split(|byte| *byte == 0));
    let paths = lines.filter_map(|line| match part {
        // `--stage` prints the mode, the hash and the stage, and then the path after a tab.
        Part::All => line.splitn(2, |it| *it == b'\t').nth(1),
        Part::Filtered => Some(line),
        // `-t` gives the tag `S` to a file with `skip-worktree`, such as one outside a sparse checkout.
        Part::Skipped => line.strip_prefix(b"S "),
    });
    let mut paths: Vec<_> = paths.map(<[u8]>::to_vec).collect();
    paths.sort_unstable();

    let output = output.filter(|it| it.status.success()).map(|it| Arc::new(it.stdout));
    Tracked { stamp, paths, output }
}

/// Returns a relative path as Git prints it.
pub(super) fn slashed(path: &Path) -> Option<String> {
    let parts = path.components().map(|part| match part {
        Component::Normal(name) => name.to_str(),
        _ => None,
    });
    Some(parts.collect::<Option<Vec<_>>>()?.join("/"))
}
