//! The facts about a change that travel with each deploy, so that a stack can be compared on its own later.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

use crate::change::departed::DepartedServices;
use crate::change::reach::ChangeReach;
use crate::deploy::StackDeploy;

/// The changed files and removed services that might affect one stack.
#[derive(Clone, Default)]
pub(super) struct ChangeContext {
    /// The absolute paths of all files that Git lists as changed, if it was asked.
    pub changed_files: Option<Arc<BTreeSet<PathBuf>>>,
    /// The changed files that might affect a deploy through its scripts, if there are any.
    pub reach: Option<Arc<ChangeReach>>,
    /// The services that the change removes from the other stacks of the swarm.
    pub departed: Vec<Arc<DepartedServices>>,
}

impl StackDeploy {
    /// Returns the facts about the change. They are empty if no change is being analyzed.
    pub(super) fn change_context(&self) -> &ChangeContext {
        static EMPTY: ChangeContext =
            ChangeContext { changed_files: None, reach: None, departed: Vec::new() };
        self.change_context.as_deref().and_then(|it| it.downcast_ref()).unwrap_or(&EMPTY)
    }

    /// Edits the facts about the change, without affecting the clones of this deploy.
    pub(super) fn edit_change_context(&mut self, edit: impl FnOnce(&mut ChangeContext)) {
        let mut context = self.change_context().clone();
        edit(&mut context);
        self.change_context = Some(Arc::new(context));
    }
}
