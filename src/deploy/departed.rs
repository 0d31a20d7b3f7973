//! Finds the services that a change takes out of their stacks. Their data stays, and another stack may want it.

use std::sync::OnceLock;

use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::source::Files;
use swarm_plan_core::stack::Stack;

use crate::analysis::contents::running;
use crate::analysis::{Context, Depth, prepare};
use crate::deploy::inputs::SharedFiles;
use crate::deploy::{StackDeploy, Texts, Workspace};
use crate::repository::disk::Disk;

/// The services with mounts that a stack had in a revision, and that today's files of it lack.
#[derive(Debug)]
pub(crate) struct Departed {
    old: StackDeploy,
    files: SharedFiles,
    services: OnceLock<Vec<RunningService>>,
}

impl Departed {
    /// Takes the deploy of the stack in the revision with these `files`.
    pub(super) fn new(old: StackDeploy, files: Texts) -> Self {
        Self { old, files: SharedFiles(files), services: OnceLock::new() }
    }

    /// The first call loads both versions of the stack.
    pub(super) fn services(&self) -> &[RunningService] {
        self.services.get_or_init(|| services(&self.old, &self.files.0))
    }
}

fn services(old: &StackDeploy, files: &Texts) -> Vec<RunningService> {
    if old.files.iter().all(|it| files.read(it).ok() == Disk.read(it).ok()) {
        return Vec::new();
    }
    let (deploy, today) = (old.without_nodes(), Workspace::disk());
    let Ok(inputs) = deploy.clone().read_from(&today.with_files(files.clone())) else {
        return Vec::new();
    };
    let today = deploy.read_from(&today).ok().map(|mut it| it.load());
    // A stack that cannot be read has not lost its services, unless its files are gone.
    let is_gone = || old.files.iter().any(|it| Disk.size(it).is_err());
    if today.as_ref().map_or_else(|| !is_gone(), Stack::is_broken) {
        return Vec::new();
    }
    let context = Context { depth: Depth::Specs, ..inputs.context() };
    let mut specs = prepare(&mut inputs.sources.clone(), context).specs;
    specs.services.retain(|key, spec| {
        // Whether its ports are still taken depends on how and when its stack is deployed.
        spec.endpoint_spec = None;
        !spec.task_template.container_spec.mounts.is_empty()
            && today.as_ref().is_none_or(|it| it.service(key).is_none())
    });
    running("", &specs).services.into_values().collect()
}
