//! The record of what the report of a stack reads.

use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use swarm_plan_core::stack::Stack;
use swarm_plan_lint::analysis::{DeployContext, PreparationDepth, prepare};

use crate::deploy::footprint::LoadedStack;
use crate::deploy::{DeployInputs, StackDeploy, Workspace};
use crate::repository::disk::{AccessRecord, RecordingFiles};

/// What preparing a stack and its rules ask of its tree. Its findings depend on no other files, except
/// through its settings, its inventory and its neighbors.
pub struct StackReads {
    pub record: AccessRecord,
    /// `None` if the stack cannot be read.
    pub stack: Option<(DeployInputs, Stack)>,
}

impl StackReads {
    /// Loads and prepares a stack, runs the rules that read files, and records which files that accesses. No findings
    /// are kept.
    ///
    /// The parse cache of the `workspace` must not have the stack yet, or the reads that loading makes would be missed.
    pub fn of(deploy: &StackDeploy, workspace: &Workspace) -> Self {
        let files = Arc::new(RecordingFiles::new(Arc::clone(&workspace.files)));

        let loaded =
            LoadedStack::read(deploy.without_lookups(), &workspace.with_files(files.clone()))
                .inspect_err(|error| error.log("the list of a stack's inputs is incomplete"))
                .ok();
        let stack = loaded.map(|LoadedStack { inputs, mut sources, stack }| {
            // `prepare` takes the stack out of the mutex instead of parsing it again.
            let stack = Mutex::new(Some(stack));
            let depth = PreparationDepth::Surroundings;
            let context = DeployContext { loaded: Some(&stack), depth, ..inputs.context() };
            let prepared = prepare(&mut sources, context);
            prepared.read_files_of_rules(&sources);
            let stack = prepared.stack;
            (inputs, stack)
        });
        Self { record: files.take_record(), stack }
    }
}

impl StackDeploy {
    /// Returns the files that say how the stack is judged: its settings, policies, inventory and baseline.
    pub(crate) fn configuration_files(&self) -> impl Iterator<Item = PathBuf> {
        let settings = self.options.settings.iter();
        let read = settings.flat_map(|it| it.sources.all().map(|(_, file)| it.path(&file.name)));
        read.chain(self.swarm.nodes.clone()).chain(self.options.baseline.clone())
    }
}
