//! Compares a part of a tree with a commit.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::Files;

/// Returns the files at or below an absolute path that the `new` tree changes or removes since the commit `old`, and
/// then those that it adds. Links and ignored files are not added. If the commit has nothing there, `new` is not searched.
pub(crate) fn changes_below(
    path: &Path,
    old: &dyn Files,
    new: &dyn Files,
) -> impl Iterator<Item = PathBuf> {
    let files = old.committed(path);
    let committed: BTreeSet<PathBuf> = files.iter().cloned().collect();
    let mut pending = if files.is_empty() { Vec::new() } else { vec![path.to_owned()] };

    let added = std::iter::from_fn(move || {
        loop {
            let next = pending.pop()?;
            if committed.contains(&next)
                || next.ends_with(".git")
                || next.is_symlink()
                || new.is_ignored(&next)
            {
                continue;
            }
            if new.size(&next).is_ok() {
                return Some(next);
            }
            let names = new.file_names(&next);
            let entries = names.iter().rev().map(|name| next.join(name.trim_end_matches('/')));
            pending.extend(entries.filter(|it| !it.join(".git").exists()));
        }
    });

    let edited = files.into_iter().filter(|file| match (old.read(file), new.read_hint(file)) {
        (Err(_), Err(_)) => old.hides_change(file),
        (before, after) => before.ok() != after.ok(),
    });
    edited.chain(added)
}
