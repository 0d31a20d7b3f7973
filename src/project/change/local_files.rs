//! Recognizes the edited files that seem to be for Compose, so that they don't cast doubt on a change to a stack.

use swarm_plan_lint::analysis::gaps::{GapKind, GapWeight};

use crate::change::{ChangeProximity, ChangeRequest, RepositoryChange, read};
use crate::deploy::relativize_path;
use crate::repository::discovery::{Project, Reason, SkippedFile};

impl RepositoryChange {
    /// Finds the edited files that seem to be only for local use with Compose, so that they don't cast doubt on a
    /// change to a stack. Lists them in `self.local_files`, and takes them out of the report's "Not checked" section.
    ///
    /// Such a file has no `deploy` key, or is the *local twin* of a stack: it runs the same services for development.
    pub(super) fn set_aside_local_files(&mut self, request: &ChangeRequest, project: &Project) {
        // There is no directory if the user asks only about specific stacks.
        let Some(directory) = &request.directory else { return };
        // A file that might be deployed stays unchecked if the change touches no stack, so that there is nothing else
        // to report. It also does if a command deploys unknown files, which might include this one.
        let touches_stack = self.relations.iter().any(|it| *it >= ChangeProximity::Touched);
        let has_unfollowed_deploy = !project.given_up.is_empty();
        let may_clear_unchecked = touches_stack && !has_unfollowed_deploy;

        let seems_local = |file: &SkippedFile| {
            let text = read::text(&request.searched.checkout, &project.path(&file.path));
            let has_services_without_deploy =
                text.is_some_and(|it| it.contains("services:") && !it.contains("deploy:"));
            let looks_like_stack = file.weight == GapWeight::Stack || file.has_swarm_keys;
            has_services_without_deploy && !looks_like_stack
        };
        // The skipped files resemble a stack file, but belong to no stack.
        for file in project.skipped().filter(|it| project.path(&it.path).starts_with(directory)) {
            let path = relativize_path(project.path(&file.path));
            let name = path.display().to_string();
            let is_listed_as_unchecked = self.gaps.has(GapKind::ChangedFiles, &name.clone().into());
            let is_local = if is_listed_as_unchecked {
                may_clear_unchecked && seems_local(&file)
            } else if self.edits(&path) {
                // A sample, or a file that is named for development, needs no mention. So apart from a twin, a file is
                // only listed if it was skipped for having too few Swarm features.
                let lacks_swarm_features = file.reason == Reason::NoSign;
                file.is_local_twin || (lacks_swarm_features && seems_local(&file))
            } else {
                false
            };
            if is_local {
                self.gaps.remove_files(|it| it == path);
                self.local_files.push(name);
            }
        }
    }
}
