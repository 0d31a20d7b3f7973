//! The boundary between the repository and the rest of the machine.
//!
//! A pull request can name any file: in `env_file`, in the settings, or through a link. Such a file is read,
//! because Docker would read it, but its content is not printed and `--fix` does not change it. Every read
//! passes through [`observe`], so no command has to remember the rule. Only the command-line program sets a
//! boundary.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, OnceLock, PoisonError};
use std::{env, fs};

use rustc_hash::FxHashMap;

use swarm_plan_core::source::decode_lossy;
use swarm_plan_lint::masking::mask::stream;

use crate::repository::disk::{absolute, git, normalize_path};

/// The paths on the command line.
#[derive(Debug, Default)]
pub struct NamedPaths {
    /// Stack files, directories and settings. The files around them are trusted too.
    pub projects: Vec<PathBuf>,
    /// Other files, such as inventories and env files.
    pub files: Vec<PathBuf>,
}

struct Boundary {
    /// The canonical root of the repository.
    root: PathBuf,
    named: fn() -> NamedPaths,
    /// The canonical files and directories that the command line allows in addition.
    allowed: OnceLock<Vec<PathBuf>>,
    /// Whether a directory is in the repository, by its path as it was given.
    directories: Mutex<FxHashMap<OsString, bool>>,
}

static BOUNDARY: OnceLock<Boundary> = OnceLock::new();

/// Sets the *boundary*: the directory outside of which files are still read, but are masked and not fixed, because a
/// pull request can name any file. `named` supplies the paths on the command line, which are exempt unless they lead
/// through a link in the repository.
///
/// That directory is the repository around the current one. Without a repository, it is the checkout of a CI job, or
/// the repository of the first named project. If there is none of these, no file is outside.
pub fn enforce(named: fn() -> NamedPaths) {
    let repository =
        |path: &Path| Some(git::root_of(&normalize_path(&absolute(path).ok()?))?.to_owned());
    let checkout = || ["GITHUB_WORKSPACE", "CI_PROJECT_DIR"].into_iter().find_map(env::var_os);
    let root = repository(Path::new("."))
        .or_else(|| checkout().map(PathBuf::from))
        .or_else(|| repository(named().projects.first()?));

    if let Some(root) = root.and_then(|it| fs::canonicalize(it).ok()) {
        BOUNDARY.get_or_init(|| Boundary {
            root,
            named,
            allowed: OnceLock::new(),
            directories: Mutex::default(),
        });
    }
}

/// Returns whether an existing file is outside the repository and not named on the command line. Links are
/// followed. `.git` counts as outside, because CI systems store their token there.
pub fn is_outside(path: &Path) -> bool {
    let Some(boundary) = BOUNDARY.get() else { return false };
    if boundary.has_entry(path) && fs::symlink_metadata(path).is_ok_and(|it| it.is_file()) {
        return false;
    }
    let Ok(path) = fs::canonicalize(path) else { return false };
    !contains(&boundary.root, &path) && !boundary.allowed().iter().any(|it| contains(it, &path))
}

/// Keeps the content of a file out of the output if the file is outside the repository.
/// It `is_regular` if it is known to be no link.
pub(super) fn observe(path: &Path, is_regular: bool, content: &[u8]) {
    let is_inside = is_regular && BOUNDARY.get().is_some_and(|it| it.has_entry(path));
    if !is_inside && is_outside(path) {
        stream::add_outside_file(path, &decode_lossy(content));
    }
}

/// Returns whether `path` is `top`, or is below it and not in a Git directory.
fn contains(top: &Path, path: &Path) -> bool {
    path.strip_prefix(top).is_ok_and(|relative| {
        !relative.iter().any(|component| component.eq_ignore_ascii_case(".git"))
    })
}

impl Boundary {
    /// Returns whether a path is an entry of a directory of the repository. It can still be a link to elsewhere.
    fn has_entry(&self, path: &Path) -> bool {
        let (Some(directory), Some(name)) = (path.parent(), path.file_name()) else { return false };
        !name.eq_ignore_ascii_case(".git") && self.has_directory(directory)
    }

    /// Whether a directory is in the repository once its links are resolved, and is not in `.git`. The answer is
    /// cached, because resolving a path takes a system call for each of its components.
    fn has_directory(&self, directory: &Path) -> bool {
        let directories = || self.directories.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = directories().get(directory.as_os_str()) {
            return *known;
        }

        // As a shortcut, a directory that is no link is inside if its parent is, which can't apply to the root. That is
        // safe only on Linux, because other systems have further names for `.git`, such as `GIT~1`.
        let is_plain_subdirectory = cfg!(target_os = "linux")
            && directory != self.root
            && fs::symlink_metadata(directory).is_ok_and(|it| it.is_dir())
            && self.has_entry(directory);
        let is_inside = is_plain_subdirectory
            || fs::canonicalize(directory).is_ok_and(|it| contains(&self.root, &it));
        directories().insert(directory.into(), is_inside);
        is_inside
    }

    fn allowed(&self) -> &[PathBuf] {
        self.allowed.get_or_init(|| {
            let NamedPaths { projects, files } = (self.named)();
            let projects = projects.iter().filter_map(|it| self.resolve(it)).map(surroundings);
            let mut allowed: Vec<_> =
                projects.chain(files.iter().filter_map(|it| self.resolve(it))).collect();
            allowed.sort_unstable();
            allowed.dedup();
            allowed
        })
    }

    /// Returns the canonical form of a named path, or `None` if the path leads through a link in the
    /// repository. The repository chooses the target of such a link, not the user.
    fn resolve(&self, named: &Path) -> Option<PathBuf> {
        let path = absolute(named).ok()?;
        let is_link_in_repository = |part: &Path| {
            let directory = part.parent().and_then(|it| fs::canonicalize(it).ok());
            part.is_symlink() && directory.is_some_and(|it| it.starts_with(&self.root))
        };
        if path.ancestors().any(is_link_in_repository) { None } else { fs::canonicalize(path).ok() }
    }
}

/// Returns the repository that contains a path, or else the directory of a file or the directory itself.
fn surroundings(mut path: PathBuf) -> PathBuf {
    if !path.is_dir() {
        path.pop();
    }
    git::root_of(&path).unwrap_or(&path).to_owned()
}
