//! The files that the next commit deletes. pre-commit does not pass them to a hook.

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// Returns the absolute paths of the staged deletions under `root`, including the old names of renamed
/// files. The list is empty if Git is not installed, or if `root` is not in a repository.
pub(super) fn staged_deletions(root: &Path) -> Vec<PathBuf> {
    let mut git = Command::new("git");
    // A file system monitor is a program that the repository's configuration names.
    git.arg("-C").arg(root).args(["-c", "core.fsmonitor=", "diff-index", "--cached", "--relative"]);
    git.args(["--name-only", "--no-renames", "--diff-filter=D", "-z", "HEAD", "--"]);
    let Ok(output) = git.stdin(Stdio::null()).stderr(Stdio::null()).output() else {
        return Vec::new();
    };
    let paths = String::from_utf8_lossy(&output.stdout);
    paths.split_terminator('\0').map(|path| root.join(path)).collect()
}
