//! Finds the untracked files that a changed stack needs, and the commands that deploy a removed file.

use std::path::Path;

use swarm_plan_core::source::Files;

use crate::analysis::not_checked::{Gap, Kind, NotChecked};
use crate::deploy::change::{Change, Reads};
use crate::deploy::{StackDeploy, relative};
use crate::repository::disk::{self, Disk};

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

    /// Returns the stack files that the change removes, although the script that deployed them still names them.
    pub(crate) fn removed_files(&mut self) -> NotChecked {
        let mut gaps = NotChecked::default();
        for old in self.base.deploys() {
            let removed = old.files.iter().filter(|it| !it.exists() && !Disk.is_ignored(it));
            gaps.add(Kind::RemovedFiles, removed.filter_map(|it| self.still_deployed(&old, it)));
        }
        gaps
    }

    fn still_deployed(&self, old: &StackDeploy, file: &Path) -> Option<Gap> {
        let script = self.root.join(old.script()?);
        let text = String::from_utf8(Disk.read(&script).ok()?).ok()?;
        let paths = [script.parent()?, &self.root].map(|it| file.strip_prefix(it).ok()?.to_str());
        let names_it = |line: &str| {
            let mut words = line.split(|it: char| it.is_whitespace() || "\"'=;()".contains(it));
            !line.trim_start().starts_with('#')
                && words.any(|it| paths.contains(&Some(it.trim_start_matches("./"))))
        };
        let line = text.lines().position(names_it)? + 1;
        let (file, script) = (relative(file.to_owned()), relative(script.clone()));
        Some(format!("{} ({}:{line})", file.display(), script.display()).into())
    }
}
