//! Recognizes the edited files that seem to be for Compose, so that they don't cast doubt on a change to a stack.

use crate::analysis::not_checked::{GapKind, GapWeight};
use crate::change::{ChangeProximity, ChangeRequest, RepositoryChange, read};
use crate::deploy::relativize_path;
use crate::repository::discovery::{Project, SkippedFile};

impl RepositoryChange {
    /// Moves the skipped files without a `deploy` key from the unchecked changes to `local_files`.
    ///
    /// They stay if the change touches no stack, because their edits are then all there is to report. They also stay if
    /// a command deploys unknown files, since one of them might be meant.
    pub(super) fn set_aside_local_files(&mut self, request: &ChangeRequest, project: &Project) {
        let touches_stack = self.relations.iter().any(|it| *it >= ChangeProximity::Touched);
        if !touches_stack || !project.given_up.is_empty() {
            return;
        }

        let seems_local = |file: &SkippedFile| {
            let text = read::text(&request.searched.checkout, &project.path(&file.path));
            file.weight != GapWeight::Stack
                && !file.has_swarm_keys
                && text.is_some_and(|it| it.contains("services:") && !it.contains("deploy:"))
        };
        for file in project.skipped() {
            let path = relativize_path(project.path(&file.path));
            let name = path.display().to_string();
            if self.gaps.has(GapKind::ChangedFiles, &name.clone().into()) && seems_local(&file) {
                self.gaps.remove_files(|it| it == path);
                self.local_files.push(name);
            }
        }
    }
}
