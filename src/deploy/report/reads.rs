//! The record of what the report of a stack reads.

use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use swarm_plan_core::stack::Stack;

use crate::analysis::{Context, Depth, prepare};
use crate::deploy::footprint::Loaded;
use crate::deploy::lookups::Lookups;
use crate::deploy::{Inputs, StackDeploy, Workspace};
use crate::repository::disk::{Record, Recorded};

/// What preparing a stack asks of its tree. Rules read no files, so its findings depend on no others, except
/// through its settings, its inventory and its neighbors.
pub(crate) struct Reads {
    pub record: Record,
    /// `None` if the stack cannot be read.
    pub stack: Option<(Inputs, Stack)>,
}

impl Reads {
    /// Prepares a stack as its report does. The memory of the workspace must not have it yet.
    pub(crate) fn of(deploy: &StackDeploy, workspace: &Workspace) -> Self {
        let files = Arc::new(Recorded::new(Arc::clone(&workspace.files), Record::default()));
        let deploy = StackDeploy { lookups: Lookups::default(), ..deploy.clone() };
        let loaded = Loaded::read(deploy, &workspace.with_files(files.clone()))
            .inspect_err(|error| error.log("the list of a stack's inputs is incomplete"))
            .ok();
        let stack = loaded.map(|Loaded { inputs, mut sources, stack }| {
            let stack = Mutex::new(Some(stack));
            let depth = Depth::Surroundings;
            let context = Context { loaded: Some(&stack), depth, ..inputs.context() };
            let stack = prepare(&mut sources, context).stack;
            (inputs, stack)
        });
        Self { record: files.take_record(), stack }
    }
}

impl StackDeploy {
    /// Returns the files that say how the stack is judged: its settings, policies, inventory and baseline.
    pub(crate) fn configuration_files(&self) -> impl Iterator<Item = PathBuf> {
        let settings = self.settings.iter();
        let read = settings.flat_map(|it| it.sources.all().map(|(_, file)| it.path(&file.name)));
        read.chain(self.nodes.clone()).chain(self.baseline.clone())
    }
}
