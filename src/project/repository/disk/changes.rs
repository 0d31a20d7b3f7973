//! Compares a part of a tree with a commit.

use std::collections::BTreeSet;
use std::ops::Bound;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::Files;

/// Returns the files at or below an absolute `path`, such as the source of a bind mount, that differ between the commit
/// `old` and the tree `new`.
///
/// Changed and removed files come first, and then added ones, except for links, ignored files and nested repositories.
/// If the commit has no file there, the result is empty.
pub(crate) fn changes_below(
    path: &Path,
    old: &dyn Files,
    new: &dyn Files,
) -> impl Iterator<Item = PathBuf> {
    let committed: BTreeSet<PathBuf> = old.committed(path).into_iter().collect();
    let start = if committed.is_empty() { Vec::new() } else { vec![path.to_owned()] };

    let candidates = old.possibly_changed(path).into_iter();
    let edited = candidates.filter(|file| match (old.read(file), new.read_hint(file)) {
        // Neither version can be read, as for a very large file. Git may still know that it has changed.
        (Err(_), Err(_)) => old.hides_change(file),
        (before, after) => before.ok() != after.ok(),
    });
    edited.chain(AddedFiles { tree: new, committed, pending: start })
}

/// A depth-first search for the files of a tree that are not committed.
struct AddedFiles<'a> {
    tree: &'a dyn Files,
    committed: BTreeSet<PathBuf>,
    /// The paths that are still to visit, the next one last.
    pending: Vec<PathBuf>,
}

impl AddedFiles<'_> {
    fn skips(&self, path: &Path) -> bool {
        let is_ignored = || !self.has_committed_file_below(path) && self.tree.is_ignored(path);
        self.committed.contains(path) || path.ends_with(".git") || path.is_symlink() || is_ignored()
    }

    /// Whether a path is a directory of the commit. Git seldom ignores one, so only its new entries are worth asking about.
    fn has_committed_file_below(&self, path: &Path) -> bool {
        let mut later = self.committed.range::<Path, _>((Bound::Excluded(path), Bound::Unbounded));
        later.next().is_some_and(|it| it.starts_with(path))
    }
}

impl Iterator for AddedFiles<'_> {
    type Item = PathBuf;

    /// Searches depth-first for the next file that the commit lacks. `skips` leaves out committed files, links, `.git`
    /// and ignored paths.
    fn next(&mut self) -> Option<PathBuf> {
        while let Some(path) = self.pending.pop() {
            if self.skips(&path) {
                continue;
            }
            let is_file = self.tree.size(&path).is_ok();
            if is_file {
                return Some(path);
            }

            // `pending` is a stack, so reversing the entries visits them in sorted order.
            let names = self.tree.file_names(&path);
            let entries = names.iter().rev().map(|name| path.join(name.trim_end_matches('/')));
            let uncommitted = entries.filter(|entry| !self.committed.contains(entry));
            // A directory with its own `.git` is another repository.
            self.pending.extend(uncommitted.filter(|entry| !entry.join(".git").exists()));
        }
        None
    }
}
