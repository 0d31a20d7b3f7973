//! Compares a part of the disk with a commit.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::Files;

use crate::repository::disk::{Disk, stored};

/// Returns the files at or below an absolute path that were changed or removed since the commit `old`, and then those
/// that were added. Links and ignored files are not added. If the commit has nothing there, the disk is not searched.
pub(crate) fn changes_below(path: &Path, old: &dyn Files) -> impl Iterator<Item = PathBuf> {
    let files = old.committed(path);
    let committed: BTreeSet<PathBuf> = files.iter().cloned().collect();
    let mut pending = if files.is_empty() { Vec::new() } else { vec![path.to_owned()] };
    let added = std::iter::from_fn(move || {
        loop {
            let next = pending.pop()?;
            if committed.contains(&next)
                || next.ends_with(".git")
                || next.is_symlink()
                || !stored::has(&next)
                || Disk.is_ignored(&next)
            {
                continue;
            }
            if next.is_file() {
                return Some(next);
            }
            let entries = std::fs::read_dir(&next).into_iter().flatten().flatten();
            let entries: BTreeSet<PathBuf> =
                entries.map(|it| it.path()).filter(|it| !it.join(".git").exists()).collect();
            pending.extend(entries.into_iter().rev());
        }
    });
    files.into_iter().filter(|it| Disk.read(it).ok() != old.read(it).ok()).chain(added)
}
