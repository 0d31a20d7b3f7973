//! The files that Git tracks, according to `git ls-files`.

use std::ffi::OsString;
use std::path::{Component, Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::{LazyLock, Mutex, PoisonError};
use std::time::SystemTime;
use std::{env, fs};

use rustc_hash::FxHashMap;

use crate::repository::disk::{clean, read_regular};

/// The tracked files of one repository.
struct Tracked {
    /// The modification time and size of the index when the list was made.
    stamp: Stamp,
    /// Sorted paths relative to the root, with `/` as the separator.
    paths: Vec<Vec<u8>>,
}

type Stamp = Option<(SystemTime, u64)>;

/// Git runs once per repository, and again only if the index changes, as it does under a language server.
static TRACKED: LazyLock<Mutex<FxHashMap<OsString, Tracked>>> = LazyLock::new(Mutex::default);

/// Returns whether the repository around a file tracks it. A file that a Git filter may encrypt does not
/// count. Returns false if Git is not installed or refuses the repository.
pub(super) fn is_tracked(path: &Path) -> bool {
    let path = clean(path);
    let Some(root) = path.parent().and_then(root_of) else { return false };
    let Some(name) = path.strip_prefix(root).ok().and_then(slashed) else { return false };
    let mut directories = path.ancestors().skip(1).take_while(|it| it.starts_with(root));
    lists(root, name.as_bytes()) && !directories.any(has_filter)
}

/// Returns the root of the repository that contains a directory.
pub(super) fn root_of(directory: &Path) -> Option<&Path> {
    directory.ancestors().find(|it| it.join(".git").exists())
}

/// Returns the Git directory of a repository: `.git`, or the directory that a `.git` file points to.
pub(super) fn folder(root: &Path) -> Option<PathBuf> {
    let git = root.join(".git");
    if git.is_dir() {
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

fn lists(root: &Path, name: &[u8]) -> bool {
    with_tracked(root, |paths| paths.binary_search_by(|it| it.as_slice().cmp(name)).is_ok())
}

/// Calls `read` with the sorted paths that a repository tracks. Returns the default if `root` is not
/// the root of a repository.
pub(super) fn with_tracked<T: Default>(root: &Path, read: impl FnOnce(&[Vec<u8>]) -> T) -> T {
    let Some(index) = index(root) else { return T::default() };
    let stamp = fs::metadata(&index).and_then(|it| Ok((it.modified()?, it.len()))).ok();
    let list = || Tracked { stamp, paths: ls_files(root, &index) };
    let mut repositories = TRACKED.lock().unwrap_or_else(PoisonError::into_inner);
    let tracked = repositories.entry(root.into()).or_insert_with(list);
    if tracked.stamp != stamp {
        *tracked = list();
    }
    read(&tracked.paths)
}

/// Returns the path of the index. In a hook of `git commit -a`, that is a temporary file which
/// `GIT_INDEX_FILE` names. The variable does not apply to other repositories, such as submodules.
fn index(root: &Path) -> Option<PathBuf> {
    let git = clean(&folder(root)?);
    let of_hook = env::var_os("GIT_INDEX_FILE").map(PathBuf::from);
    Some(of_hook.filter(|it| it.parent() == Some(&git)).unwrap_or_else(|| git.join("index")))
}

fn ls_files(root: &Path, index: &Path) -> Vec<Vec<u8>> {
    let mut git = Command::new("git");
    // A file system monitor is a program that the repository's configuration names.
    git.arg("-C").arg(root).args(["-c", "core.fsmonitor=", "ls-files", "-z"]);
    git.env("GIT_INDEX_FILE", index).env_remove("GIT_DIR").env_remove("GIT_WORK_TREE");
    let Ok(output) = git.stdin(Stdio::null()).stderr(Stdio::null()).output() else {
        return Vec::new();
    };
    let mut paths: Vec<_> = output.stdout.split(|it| *it == 0).map(<[u8]>::to_vec).collect();
    paths.sort_unstable();
    paths
}

/// Returns a relative path as Git prints it.
fn slashed(path: &Path) -> Option<String> {
    let parts = path.components().map(|part| match part {
        Component::Normal(name) => name.to_str(),
        _ => None,
    });
    Some(parts.collect::<Option<Vec<_>>>()?.join("/"))
}
