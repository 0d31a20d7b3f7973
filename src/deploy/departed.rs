//! Finds the services that a change takes out of their stacks. Their data stays, and another stack may want it.

use std::sync::Arc;

use crate::analysis::contents::running;
use crate::analysis::prepare;
use crate::cluster::running::RunningService;
use crate::deploy::{StackDeploy, Texts, Workspace};
use crate::disk::Disk;
use crate::source::Files;
use crate::stack::Stack;

/// A service with mounts that an earlier revision of another stack has, and today's does not.
#[derive(Clone, Debug)]
pub(crate) struct Departed(pub Arc<RunningService>);

/// Returns such services of `old`, a deploy of the revision with these `files`.
pub(super) fn services(old: &StackDeploy, files: &Texts) -> Vec<Departed> {
    if old.files.iter().all(|it| files.read(it).ok() == Disk.read(it).ok()) {
        return Vec::new();
    }
    let (deploy, today) = (old.without_nodes(), Workspace::disk());
    let Ok(inputs) = deploy.clone().read_from(&today.with_files(files.clone())) else {
        return Vec::new();
    };
    let mut specs = prepare(&mut inputs.sources.clone(), inputs.context()).specs;
    let today = deploy.read_from(&today).ok().map(|mut it| it.load());
    if today.as_ref().is_some_and(Stack::is_broken) {
        return Vec::new();
    }
    specs.services.retain(|key, spec| {
        // Whether its ports are still taken depends on how and when its stack is deployed.
        spec.endpoint_spec = None;
        !spec.task_template.container_spec.mounts.is_empty()
            && today.as_ref().is_none_or(|it| it.service(key).is_none())
    });
    running("", &specs).services.into_values().map(|it| Departed(Arc::new(it))).collect()
}
