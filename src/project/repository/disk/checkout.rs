//! The tree of files that a command judges: the work tree, or one that Git stores.

use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::source::Files;

use crate::repository::disk::listing::TreeChanges;
use crate::repository::disk::revision::Revision;
use crate::repository::disk::{Disk, absolute, git, history, remove_hidden, walk};

/// The files that a command judges. Those outside the repository, and those that Git ignores, come from the disk.
#[derive(Clone, Debug, Default)]
pub enum Checkout {
    #[default]
    WorkTree,
    /// The work tree at this root, whose untracked files do not matter. Its index lists it, which saves a walk.
    Indexed(PathBuf),
    /// What a commit or a push stores. An untracked file can be read by name, so that a hook can report it.
    Hook(Arc<Revision>),
    /// The new side of a comparison. It has no untracked files.
    Side(Arc<Revision>),
}

impl Checkout {
    /// Returns the work tree at `root`, listed from its index if that has all its files.
    pub fn without_untracked(root: &Path) -> Self {
        if git::is_sparse(root) || root.join(".gitmodules").exists() {
            Self::WorkTree
        } else {
            Self::Indexed(root.to_owned())
        }
    }

    fn tree(&self) -> Option<&Revision> {
        match self {
            Self::WorkTree | Self::Indexed(_) => None,
            Self::Hook(tree) | Self::Side(tree) => Some(tree),
        }
    }

    /// Returns the tree that replaces the work tree of the repository at `root`.
    pub fn tree_of(&self, root: &Path) -> Option<&Revision> {
        self.tree().filter(|tree| tree.root == root)
    }

    /// Returns the tree of the repository that has a file, unless the file is in a submodule.
    fn tree_around(&self, path: &Path) -> Option<&Revision> {
        self.tree().filter(|tree| path.parent().and_then(git::root_of) == Some(&tree.root))
    }

    /// Returns the tree, if it decides the content of a file, and the absolute path of that file.
    fn holder(&self, path: &Path) -> Option<(&Revision, PathBuf)> {
        let tree = self.tree()?;
        let path = absolute(path).ok()?;
        let decides = match self {
            Self::Side(_) => tree.has_file(&path) || tree.is_on_disk(&path),
            _ => tree.has_file(&path) || tree.removes(&path),
        };
        decides.then_some((tree, path))
    }

    /// Whether there is a file or a directory at an absolute path. Only the work tree has untracked files.
    pub fn has(&self, path: &Path) -> bool {
        match self.tree() {
            Some(tree) => tree.has_file(path) || path.is_dir() || tree.has_directory(path),
            None => path.exists(),
        }
    }

    /// Whether Git has the file or link at an absolute path, also if a filter stores it.
    pub fn is_in_git(&self, path: &Path) -> bool {
        match self.tree_around(path) {
            Some(tree) => tree.lists(path),
            None => git::is_in_index(path),
        }
    }

    /// Returns the hash of the commit that a revision names, if there is one.
    pub fn commit_of(&self, root: &Path, revision: &str) -> Option<String> {
        match self.tree_of(root) {
            Some(tree) => tree.commit_of(revision),
            None => history::commit_of(root, revision),
        }
    }

    /// Returns the differences between a commit and this tree. The index stands for the work tree.
    pub fn since(&self, root: &Path, commit: &str) -> Arc<TreeChanges> {
        match self.tree_of(root) {
            Some(tree) => tree.since(commit),
            None => Arc::new(TreeChanges::of_git(root, &["diff-index", "--cached", commit])),
        }
    }

    /// Like [`walk::files`], for this tree.
    pub fn files(&self, root: &Path) -> (Vec<String>, Vec<String>) {
        let listed = match (self, self.tree_of(root)) {
            (_, Some(tree)) => tree.files_with_submodules(),
            (Self::Indexed(indexed), None) if indexed == root => Ok(git::regular_files(root)),
            _ => return walk::files(root),
        };
        let mut files = match listed {
            Ok(files) => files,
            Err(error) => return (Vec::new(), vec![error.to_string()]),
        };

        remove_hidden(root, &mut files);
        (files, Vec::new())
    }
}

impl Files for Checkout {
    fn file_names(&self, directory: &Path) -> Vec<String> {
        match self.tree() {
            Some(tree) if git::root_of(directory) == Some(&tree.root) => tree.file_names(directory),
            _ => Disk.file_names(directory),
        }
    }

    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        match self.holder(path) {
            Some((tree, path)) => tree.read(&path),
            None => Disk.read(path),
        }
    }

    fn size(&self, path: &Path) -> io::Result<u64> {
        if let Some((tree, path)) = self.holder(path) {
            tree.size(&path)
        } else if self.tree().is_some_and(|tree| tree.has_directory(path)) {
            Err(ErrorKind::IsADirectory.into())
        } else {
            Disk.size(path)
        }
    }

    fn is_executable(&self, path: &Path) -> Option<bool> {
        Disk.is_executable(path)
    }

    fn is_tracked(&self, path: &Path) -> bool {
        let Some(tree) = self.tree_around(path) else { return Disk.is_tracked(path) };
        tree.lists(path)
            && (!git::may_be_encrypted(path) || tree.adds_verbatim(path))
            && !git::is_withheld(path)
    }

    fn is_ignored(&self, path: &Path) -> bool {
        match self {
            Self::Side(tree) => {
                // An encrypted file is read from the work tree, which may no longer have it.
                let is_undecryptable =
                    || !path.exists() && tree.has_file(path) && tree.is_ignored(path);
                tree.has_pattern_for(path) || git::is_withheld(path) || is_undecryptable()
            }
            _ => Disk.is_ignored(path),
        }
    }
}
