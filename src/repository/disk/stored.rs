//! The tree that a commit or a push stores. In a hook, [`Disk`](super::Disk) shows it in place of the work tree, so
//! that no reader has to know. Files that Git does not track can still be read by name, but are not listed.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use swarm_plan_core::source::Files;

use crate::repository::disk::revision::Revision;
use crate::repository::disk::{absolute, git, walk};

static TREE: OnceLock<Revision> = OnceLock::new();

/// The root of the repository whose files are listed from its index, and read from its work tree.
static INDEXED: OnceLock<PathBuf> = OnceLock::new();

/// Saves the walk through a work tree whose untracked files do not matter, for the rest of the process.
pub(crate) fn list_from_index(root: &Path) {
    if !git::is_sparse(root) && !root.join(".gitmodules").exists() {
        INDEXED.get_or_init(|| root.to_owned());
    }
}

/// Shows the `pushed` commit, or else the index, for the rest of the process.
///
/// # Errors
///
/// If Git cannot list it.
pub(crate) fn show(root: &Path, pushed: Option<&str>) -> io::Result<()> {
    let name = pushed.map(str::to_owned).or_else(|| git::answer(root, &["write-tree"]));
    let name = name.ok_or_else(|| io::Error::other("`git write-tree` fails"))?;
    let tree = Revision::as_work_tree(root, name)?;
    TREE.get_or_init(|| tree);
    Ok(())
}

/// Returns the tree that is shown for the repository at `root`.
pub(crate) fn tree_of(root: &Path) -> Option<&'static Revision> {
    TREE.get().filter(|it| it.root == root)
}

/// Returns the tree, if it decides the content of a file, and the absolute path of that file.
pub(super) fn holder(path: &Path) -> Option<(&'static Revision, PathBuf)> {
    let (tree, path) = (TREE.get()?, absolute(path).ok()?);
    (tree.is_tracked(&path) || tree.removes(&path)).then_some((tree, path))
}

/// Whether the tree has the file at an absolute path. Without a tree, whether the path exists.
pub(crate) fn has(path: &Path) -> bool {
    TREE.get().map_or_else(|| path.exists(), |it| it.is_tracked(path) || path.is_dir())
}

/// Like [`walk::files`], for what is shown.
pub(crate) fn files(root: &Path) -> (Vec<String>, Vec<String>) {
    let mut files = match tree_of(root).map(Revision::files_with_submodules) {
        None if INDEXED.get().is_some_and(|it| it == root) => git::regular_files(root),
        None => return walk::files(root),
        Some(Err(error)) => return (Vec::new(), vec![error.to_string()]),
        Some(Ok(files)) => files,
    };
    if root.join(".ignore").exists() || files.iter().any(|it| it.ends_with("/.ignore")) {
        let (wanted, _) = walk::files(root);
        files.retain(|it| wanted.binary_search(it).is_ok() || !root.join(it).exists());
    }
    (files, Vec::new())
}
