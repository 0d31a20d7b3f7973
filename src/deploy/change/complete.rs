//! Finds the untracked files that a changed stack needs, and the commands that deploy a removed file.

use swarm_plan_core::source::Files;

use crate::analysis::not_checked::{Kind, NotChecked};
use crate::deploy::change::{Change, Reads};
use crate::deploy::relative;
use crate::repository::disk::{self, Disk};
use crate::repository::project::Project;

impl Change {
    /// Returns the files that a stack needs, and that Git neither has nor ignores. No clone can deploy it.
    pub(crate) fn untracked_files(&self, reads: &Reads) -> NotChecked {
        let is_added = disk::is_in_index;
        let files = reads.needed.iter().filter(|it| it.starts_with(&self.root) && it.is_file());
        let (added, others): (Vec<_>, Vec<_>) =
            files.partition(|it| is_added(it) || it.canonicalize().is_ok_and(|it| is_added(&it)));
        let mut gaps = NotChecked::default();
        // If none of its files is tracked, the stack is not part of the commit.
        let others = others.into_iter().filter(|it| !added.is_empty() && !Disk.is_ignored(it));
        gaps.add(Kind::UntrackedFiles, others.map(|it| relative(it.clone()).display().to_string()));
        gaps
    }

    /// Returns the stack files that the change removes, although a command of today's `project` still deploys them.
    pub(crate) fn removed_files(&self, project: &Project) -> NotChecked {
        let removed = self.base.stack_files().filter(|it| {
            let path = self.root.join(it);
            !path.exists() && !Disk.is_ignored(&path)
        });
        let shown = |path: &str| relative(self.root.join(path)).display().to_string();
        let deployed = removed.filter_map(|file| {
            let command = project.absent.iter().find(|it| it.is(file))?;
            Some(format!("{} ({}:{})", shown(file), shown(&command.script), command.line))
        });
        let mut gaps = NotChecked::default();
        gaps.add(Kind::RemovedFiles, deployed);
        gaps
    }
}
