//! Finds the stack that keeps running under its old name when a deploy command gets a new one.

use std::sync::Arc;

use crate::change::base::{ChangeBase, Predecessor};
use crate::change::{destination, loose_findings};
use crate::deploy::StackDeploy;
use crate::rules::framework::change::FormerStack;

impl ChangeBase {
    /// Returns the stack that was deployed from the same files as `today`'s new stack with this index.
    /// Returns `None` unless that stack will still be running on the same swarm.
    pub(super) fn former_stack(
        &self,
        index: usize,
        today: &[StackDeploy],
    ) -> Option<Arc<FormerStack>> {
        let Predecessor::SharedFile(sharing) = self.predecessors[index] else { return None };
        let files = &self.stacks.chosen[sharing].source.files;
        let new = &today[index];

        // Several stacks can be deployed from the same files, each to its own swarm.
        let removed = self.removed.iter().filter(|it| !it.may_keep_name);
        let old = removed.map(|it| &self.stacks.chosen[it.index]).find(|old| {
            old.source.files == *files && shares_swarm(old, new) && !is_removed_by(old, new)
        })?;

        let mut specs = loose_findings::specs(old, &self.stacks);
        specs.services = specs.services.into_values().map(|it| (it.name.clone(), it)).collect();
        Some(Arc::new(FormerStack { name: old.stack_name(), specs }))
    }
}

/// Whether the deploy of `new` first runs `docker stack rm` for the stack `old`.
pub(super) fn is_removed_by(old: &StackDeploy, new: &StackDeploy) -> bool {
    new.source.method.removed_stacks.contains(&old.stack_name()) && shares_swarm(old, new)
}

fn shares_swarm(old: &StackDeploy, new: &StackDeploy) -> bool {
    !new.site().is_apart_from(old.site()) && destination::between(old, new).is_none()
}
