//! Recognizes the edited files that seem to be for Compose, so that they don't cast doubt on a change to a stack.

use crate::analysis::not_checked::{GapKind, GapWeight};
use crate::change::{ChangeProximity, ChangeRequest, RepositoryChange, read};
use crate::deploy::relativize_path;
use crate::repository::discovery::{Project, Reason, SkippedFile};

impl RepositoryChange {
    /// Lists the edited files that have no `deploy` key, or are the local twin of a stack, in `local_files`.
    ///
    /// A file that might be deployed is still reported as unchecked in two cases: if the change touches no stack, so
    /// that there is nothing else to report, and if a command deploys unknown files, which might include this one.
    pub(super) fn set_aside_local_files(&mut self, request: &ChangeRequest, project: &Project) {
        let Some(directory) = &request.directory else { return };
        let touches_stack = self.relations.iter().any(|it| *it >= ChangeProximity::Touched);
        let lifts_doubts = touches_stack && project.given_up.is_empty();

        let seems_local = |file: &SkippedFile| {
            let text = read::text(&request.searched.checkout, &project.path(&file.path));
            file.weight != GapWeight::Stack
                && !file.has_swarm_keys
                && text.is_some_and(|it| it.contains("services:") && !it.contains("deploy:"))
        };
        for file in project.skipped().filter(|it| project.path(&it.path).starts_with(directory)) {
            let path = relativize_path(project.path(&file.path));
            let name = path.display().to_string();
            let is_local = if self.gaps.has(GapKind::ChangedFiles, &name.clone().into()) {
                lifts_doubts && seems_local(&file)
            } else {
                // Samples, and files that are named for development, are not worth a line.
                self.edits(&path)
                    && (file.is_local_twin || file.reason == Reason::NoSign && seems_local(&file))
            };
            if is_local {
                self.gaps.remove_files(|it| it == path);
                self.local_files.push(name);
            }
        }
    }
}
