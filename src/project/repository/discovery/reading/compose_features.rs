//! Tells whether a file has features that only Compose can run.

use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::environment::{DeployTimeVariables, Environment};
use swarm_plan_core::stack::{self, Input};
use swarm_plan_lint::rules;

use crate::repository::discovery::base::path;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;

/// Whether Docker refuses a file, and only for what Compose accepts.
pub(crate) fn needs_compose(world: &DiscoveryFiles, file: &str) -> bool {
    let text = world.stack_text(file);
    if !rules::may_need_compose(&text) {
        return false;
    }

    let mut sources = Sources::default();
    let input = Input {
        files: &[sources.add(file, &*text)],
        working_dir: &world.tree.path(path::folder(file)),
        environment: &Environment::default()
            .with(DeployTimeVariables { others: true, ..DeployTimeVariables::default() }),
        interpolate: true,
        disk: world.tree.texts,
    };
    rules::needs_compose(&stack::load(&mut sources, &input))
}
