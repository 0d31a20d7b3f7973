//! The facts about a change that a stack needs to be compared on its own.

use std::collections::BTreeSet;
use std::ops::Deref;
use std::path::PathBuf;
use std::sync::Arc;

use crate::change::departed_services::DepartedServices;
use crate::change::indirect_inputs::ChangeReach;
use crate::deploy::DeployInputs;

/// The changed files and removed services that might affect one stack.
#[derive(Clone, Debug, Default)]
pub struct ChangeContext {
    /// The absolute paths of all files that Git lists as changed, if it was asked.
    pub changed_files: Option<Arc<BTreeSet<PathBuf>>>,
    /// The changed files that might affect a deploy through its scripts, if there are any.
    pub reach: Option<Arc<ChangeReach>>,
    /// The services that the change removes from the other stacks of the swarm.
    pub departed: Vec<Arc<DepartedServices>>,
}

/// Today's deploy of a stack, as a part of a change.
#[derive(Clone, Copy)]
pub(super) struct ChangedDeploy<'a> {
    pub inputs: &'a DeployInputs,
    pub context: &'a ChangeContext,
}

impl Deref for ChangedDeploy<'_> {
    type Target = DeployInputs;

    fn deref(&self) -> &DeployInputs {
        self.inputs
    }
}
