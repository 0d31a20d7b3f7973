//! Tells whether a file has features that only Compose can run.

use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::environment::{DeployTimeVariables, Environment};
use swarm_plan_core::stack::{self, Input};
use swarm_plan_lint::rules;

use crate::repository::discovery::base::path;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;

/// Whether `docker stack deploy` refuses a file, and only for features that Compose accepts, such as `mem_limit`. The
/// file is then probably written for Compose.
pub(crate) fn needs_compose(world: &DiscoveryFiles, file: &str) -> bool {
    let text = world.stack_text(file);
    // A search of the text rules out most files much faster than loading them.
    if !rules::may_need_compose(&text) {
        return false;
    }

    let mut sources = Sources::default();
    let input = Input {
        files: &[sources.add(file, &*text)],
        working_dir: &world.tree.path(path::folder(file)),
        // Assume that the deploy may set any variable, so that an unset one causes no refusal.
        environment: &Environment::default()
            .with(DeployTimeVariables { others: true, ..DeployTimeVariables::default() }),
        interpolate: true,
        disk: world.tree.texts,
    };
    rules::needs_compose(&stack::load(&mut sources, &input))
}
