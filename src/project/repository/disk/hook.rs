//! Finds the place at which Git looks for a repository's `pre-commit` hook, and creates the hook there.

use std::path::{Path, PathBuf};
use std::{env, fs, io};

use swarm_plan_core::source::FileKind;

use crate::repository::disk::{git, normalize_path, read_regular, write};

/// The folder in which npm puts the programs of a project's packages.
const NPM_PROGRAMS: &str = "node_modules/.bin";

/// The `pre-commit` hook of a repository, which need not exist.
pub struct CommitHook {
    /// The root of the work tree.
    pub root: PathBuf,
    /// The absolute path of the hook.
    pub path: PathBuf,
    pub folder: HookFolder,
    /// Whether `core.hooksPath` is set.
    pub has_custom_folder: bool,
}

/// Who else is affected by a file in the folder of the hooks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum HookFolder {
    /// Only this clone has it.
    Private,
    /// It has committed files, so every clone would get the hook.
    Tracked,
    /// It is outside the repository, so other repositories can use it too.
    Outside,
    /// It cannot hold a hook. People turn hooks off with `core.hooksPath=/dev/null`.
    Unusable,
}

impl CommitHook {
    /// Finds the `pre-commit` hook of the repository around a `directory`. All its work trees share one hook, unless
    /// `core.hooksPath` is relative.
    ///
    /// # Errors
    ///
    /// If Git finds no work tree. The message is Git's reason.
    pub fn locate(directory: &Path) -> Result<Self, String> {
        const ROOT: [&str; 2] = ["rev-parse", "--show-toplevel"];
        // Unlike `answer` below, `run` reports why Git fails.
        git::run(directory, &ROOT)?;
        let ask_path = |place: &Path, args: &[&str]| {
            let answer = git::answer(place, args).filter(|it| !it.is_empty());
            answer.map(|it| normalize_path(&place.join(it))).ok_or("Git finds no work tree")
        };
        let root = ask_path(directory, &ROOT)?;
        let path = ask_path(&root, &["rev-parse", "--git-path", "hooks/pre-commit"])?;
        let git_folder = ask_path(&root, &["rev-parse", "--git-common-dir"])?;

        let setting = git::answer(&root, &["config", "--get", "core.hooksPath"]);
        // An empty `core.hooksPath` names no folder that could hold a hook.
        let folder = match path.parent() {
            Some(folder) if setting.as_deref() != Some("") => classify(folder, &root, &git_folder),
            _ => HookFolder::Unusable,
        };
        Ok(Self { root, path, folder, has_custom_folder: setting.is_some() })
    }

    /// Returns the text of the hook, or `None` if there is none. One that is no text, such as a broken link, is empty.
    pub fn text(&self) -> Option<String> {
        self.path.symlink_metadata().ok()?;
        Some(read_text(&self.path).unwrap_or_default())
    }

    /// Whether Git runs the hook.
    pub fn is_active(&self) -> bool {
        is_executable(&self.path)
    }

    /// Returns the text of a file of the work tree, given its path from the root.
    pub fn file(&self, path: impl AsRef<Path>) -> Option<String> {
        read_text(&self.root.join(path))
    }

    /// Returns the paths from the root of the committed files that match a `pathspec`.
    pub fn tracked(&self, pathspec: &str) -> Vec<PathBuf> {
        let listing =
            git::answer(&self.root, &["ls-files", "-z", "--", pathspec]).unwrap_or_default();
        listing.split_terminator('\0').map(PathBuf::from).collect()
    }

    /// Whether npm has installed a `program` in the root.
    pub fn has_npm_program(&self, program: &str) -> bool {
        is_executable(&self.root.join(NPM_PROGRAMS).join(program))
    }

    /// Creates the hook and its folder. Fails if the hook exists.
    pub fn create(&self, script: &str) -> io::Result<()> {
        fs::create_dir_all(self.path.parent().unwrap_or(&self.root))?;
        write::create_executable(&self.path, script)
    }
}

/// How a hook would find a program by its name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum PathEntry {
    /// In a directory that stays on `PATH`.
    Lasting,
    /// In a Python environment, which is on `PATH` only while it is activated, or while `uvx` or `pipx run` runs.
    PythonEnvironment,
    /// In the folder that npx adds for the duration of one command.
    Npm,
}

impl PathEntry {
    /// Returns the most lasting entry of `PATH` that has a `program`. Git runs hooks in the root, so a relative entry
    /// does not count.
    pub fn of(program: &str) -> Option<Self> {
        let name = format!("{program}{}", env::consts::EXE_SUFFIX);
        let path = env::var_os("PATH").unwrap_or_default();
        let entries =
            env::split_paths(&path).filter(|it| it.is_absolute() && is_executable(&it.join(&name)));
        entries.map(|it| Self::of_directory(&it)).min()
    }

    /// Links are not followed, because `uv tool install` and pipx link from a lasting directory into an environment.
    fn of_directory(directory: &Path) -> Self {
        let prefix = directory.parent().unwrap_or(directory);
        // Conda's base environment has `condabin`, and is active in every shell.
        let is_of_conda = prefix.join("conda-meta").is_dir() && !prefix.join("condabin").is_dir();
        if directory.ends_with(NPM_PROGRAMS) {
            Self::Npm
        } else if prefix.join("pyvenv.cfg").is_file() || is_of_conda {
            Self::PythonEnvironment
        } else {
            Self::Lasting
        }
    }
}

/// Decides whether `folder` can hold a hook, and who else would get it: nobody, every clone, or other repositories.
/// Links are followed, because some teams make `.git/hooks` a link to a committed folder.
fn classify(folder: &Path, root: &Path, git_folder: &Path) -> HookFolder {
    // The folder need not exist yet, so resolve its nearest existing ancestor. If that is no directory, as with
    // `core.hooksPath=/dev/null`, no hook can be created there.
    let existing = folder.ancestors().find(|it| it.symlink_metadata().is_ok());
    let Some(existing) = existing.filter(|it| it.is_dir()) else { return HookFolder::Unusable };

    let real = |path: &Path| fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
    let target = real(existing).join(folder.strip_prefix(existing).unwrap_or(folder));
    if target.starts_with(real(git_folder)) {
        return HookFolder::Private;
    }
    let Ok(inside) = target.strip_prefix(real(root)) else { return HookFolder::Outside };

    // A folder in the work tree is private only if Git confirms that it tracks nothing there.
    let pattern = format!(":(literal)./{}", inside.display());
    match git::answer(root, &["ls-files", "--", &pattern]).as_deref() {
        Some("") => HookFolder::Private,
        _ => HookFolder::Tracked,
    }
}

fn read_text(path: &Path) -> Option<String> {
    FileKind::Other.decode(&read_regular(path).ok()?).ok()
}

#[cfg(unix)]
fn is_executable(path: &Path) -> bool {
    use std::os::unix::fs::MetadataExt;

    path.metadata().is_ok_and(|it| it.is_file() && it.mode() & 0o111 != 0)
}

#[cfg(not(unix))]
fn is_executable(path: &Path) -> bool {
    path.is_file()
}
