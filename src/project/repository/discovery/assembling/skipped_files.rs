//! The files that a project does not check. `check`, `diff` and `init` share this list.

use swarm_plan_lint::analysis::gaps::GapWeight;

use crate::repository::discovery::base::stack_definition::{ExcludedStackFile, Reason};
use crate::repository::discovery::project::Project;

/// A file that resembles a stack file, but belongs to no stack.
#[derive(Clone, Debug)]
pub struct SkippedFile {
    pub path: String,
    pub reason: Reason,
    /// How likely a deploy is to use it.
    pub weight: GapWeight,
    /// Whether it looks like a stack, whatever its path suggests. This is false for an excluded file or a local twin.
    pub has_swarm_keys: bool,
    /// Whether it might be a stack that the list of `discover = false` lacks.
    pub is_unlisted: bool,
    /// Whether it builds and runs the services of the stack beside it, for development.
    pub is_local_twin: bool,
}

impl SkippedFile {
    /// Whether a deploy might use it, so that the effect of changing it is unknown.
    pub fn may_be_deployed(&self) -> bool {
        self.weight != GapWeight::Minor
    }
}

impl Project {
    /// Returns the files that resemble a stack file but are not checked, with paths relative to the root. The `weight`
    /// of each says how likely a deploy is to use it anyway.
    pub fn skipped(&self) -> impl Iterator<Item = SkippedFile> {
        // The only stack of a repository can have a misleading path, such as `tests/servers/reports.yml`.
        let has_no_stack = self.stacks.is_empty() && self.is_whole();

        self.left_out.iter().map(move |ExcludedStackFile { path, reason }| {
            // A *local twin* is a `compose.yml` that builds the services of the stack beside it, for development.
            let is_local_twin = self.local_twins.contains(path);
            let is_ruled_out = *reason == Reason::Excluded || is_local_twin;
            let has_swarm_keys = !is_ruled_out && self.with_swarm_keys.contains(path);
            // Unless it is ruled out, a file matters if a deploy might use it, or if it has Swarm's keys and the
            // repository has no stack.
            let weight = match self.possibly_deployed.get(path) {
                Some(weight) if !is_ruled_out => *weight,
                _ if has_swarm_keys && has_no_stack => GapWeight::Usual,
                _ => GapWeight::Minor,
            };
            // With `discover = false`, the settings should list every stack, so this one may have been forgotten.
            let is_unlisted = weight != GapWeight::Minor && self.declarations.are_complete_at(path);
            SkippedFile {
                path: path.clone(),
                reason: reason.clone(),
                weight,
                has_swarm_keys,
                is_unlisted,
                is_local_twin,
            }
        })
    }
}
