//! Finds the services that a change takes out of their stacks. Their data stays, and another stack may want it.

use std::sync::Arc;

use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::source::Files;
use swarm_plan_core::stack::Stack;

use crate::analysis::contents::running;
use crate::analysis::prepare;
use crate::deploy::{StackDeploy, Texts, Workspace};
use crate::repository::disk::Disk;

/// Returns the services with mounts that `old`, a deploy of the revision with these `files`, has and that
/// today's files of the stack lack.
pub(super) fn services(old: &StackDeploy, files: &Texts) -> Vec<Arc<RunningService>> {
    if old.files.iter().all(|it| files.read(it).ok() == Disk.read(it).ok()) {
        return Vec::new();
    }
    let (deploy, today) = (old.without_nodes(), Workspace::disk());
    let Ok(inputs) = deploy.clone().read_from(&today.with_files(files.clone())) else {
        return Vec::new();
    };
    let mut specs = prepare(&mut inputs.sources.clone(), inputs.context()).specs;
    let today = deploy.read_from(&today).ok().map(|mut it| it.load());
    // A stack that cannot be read has not lost its services, unless its files are gone.
    let is_gone = || old.files.iter().any(|it| Disk.size(it).is_err());
    if today.as_ref().map_or_else(|| !is_gone(), Stack::is_broken) {
        return Vec::new();
    }
    specs.services.retain(|key, spec| {
        // Whether its ports are still taken depends on how and when its stack is deployed.
        spec.endpoint_spec = None;
        !spec.task_template.container_spec.mounts.is_empty()
            && today.as_ref().is_none_or(|it| it.service(key).is_none())
    });
    running("", &specs).services.into_values().map(Arc::new).collect()
}
