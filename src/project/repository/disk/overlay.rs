//! Reads a directory as another version of a second one.

use std::path::{Path, PathBuf};

use crate::repository::disk::{git, walk};

/// The files of one directory under the paths of another. Both sides of a comparison then have the same paths, and so
/// the same guessed names and sources of bind mounts.
#[derive(Clone, Debug)]
pub struct DirectoryOverlay {
    /// The absolute path of the directory that has the files.
    source: PathBuf,
    /// The absolute path at which they appear.
    target: PathBuf,
}

impl DirectoryOverlay {
    /// Puts `source` at `target`. For `old/shop` and `new/shop`, all of `old` replaces `new`, because a stack can
    /// read the files above it.
    pub fn new(mut source: &Path, mut target: &Path) -> Self {
        while source.file_name() == target.file_name()
            && !source.join(".git").exists()
            && !target.join(".git").exists()
            && let Some((above_source, above_target)) = source.parent().zip(target.parent())
            && !above_source.starts_with(above_target)
            && !above_target.starts_with(above_source)
        {
            source = above_source;
            target = above_target;
        }
        Self { source: source.to_owned(), target: target.to_owned() }
    }

    /// Returns where the disk has the file that appears at an absolute path, or `None` if it is not replaced.
    pub(super) fn source_of(&self, path: &Path) -> Option<PathBuf> {
        // In `diff old .`, both sides have `old` itself.
        if self.source.starts_with(&self.target) && path.starts_with(&self.source) {
            return None;
        }
        Some(self.source.join(path.strip_prefix(&self.target).ok()?))
    }

    /// Lists the files below `root` as they appear with the directory `source` in place of `target`. Returns their
    /// unsorted relative paths, and a message for each entry of `source` that cannot be read.
    pub(super) fn files(&self, root: &Path) -> (Vec<String>, Vec<String>) {
        // Start with the files on the disk that the overlay does not replace.
        let (mut files, _) = walk::files(root);
        files.retain(|it| self.source_of(&root.join(it)).is_none());

        // Add the files that replace the others. `top` is the directory in which they appear, and `source` has them.
        let top = if root.starts_with(&self.target) { root } else { &self.target };
        let Some(source) = self.source_of(top) else { return (files, Vec::new()) };
        let (names, unreadable) = walk::files(&source);
        for name in names {
            // In `diff . new`, the source contains the target, which must not appear inside itself as `new/new`.
            if top.starts_with(&source) && source.join(&name).starts_with(top) {
                continue;
            }
            files.extend(top.join(name).strip_prefix(root).ok().and_then(git::slashed));
        }
        (files, unreadable)
    }
}
