//! Finds the stack that keeps running under its old name when a deploy command gets a new one.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use swarm_plan_core::plan::data_mounts;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::rules::framework::change::FormerStack;

use crate::change::base::{ChangeBase, Predecessor};
use crate::change::{destination, loose_findings};
use crate::deploy::StackDeploy;

impl ChangeBase {
    /// Returns the stack that was deployed from the same files as `today`'s new stack with this index.
    /// Returns `None` unless that stack will still be running on the same swarm.
    ///
    /// For example, `docker stack deploy -c stack.yml shop` becomes `docker stack deploy -c stack.yml store`. Docker
    /// then creates `store`, and leaves `shop` running.
    pub(super) fn former_stack(
        &self,
        index: usize,
        today: &[StackDeploy],
    ) -> Option<Arc<FormerStack>> {
        let Predecessor::SharedFile(old_index) = self.predecessors[index] else { return None };
        let files = &self.stacks.chosen[old_index].source.files;
        let new = &today[index];

        // If one of today's deploys may still use the old name, that stack might not be left behind.
        let removed = self.removed.iter().filter(|it| !it.may_keep_name);
        // Several stacks can be deployed from the same files, each to its own swarm. One that the new deploy first
        // removes with `docker stack rm` doesn't keep running.
        let old = removed.map(|it| &self.stacks.chosen[it.index]).find(|old| {
            old.source.files == *files && shares_swarm(old, new) && !is_removed_by(old, new)
        })?;

        let mut specs = loose_findings::specs(old, &self.stacks);
        // Use full names such as `shop_web` as keys, because the new stack has a `web` too.
        specs.services = specs.services.into_values().map(|it| (it.name.clone(), it)).collect();
        Some(Arc::new(FormerStack { name: old.stack_name(), specs }))
    }
}

/// Returns the name of the running stack that a `new` one replaces, if the rename is already committed. It has the same
/// services and volumes, and the repository no longer deploys it.
///
/// For example, the swarm runs `shop`, but the repository now deploys the same services as `store`.
pub(super) fn abandoned_stack(new: &StackDeploy, diff: &Diff) -> Option<String> {
    let swarm = diff.running;
    let is_already_deployed = || swarm.services_of(diff.name).next().is_some();
    if !swarm.is_real_swarm() || is_already_deployed() {
        return None;
    }

    let new_data = data_by_service(diff.name, diff.specs.services.values());
    let running_stacks: BTreeSet<_> =
        swarm.services.values().filter_map(|it| it.spec.labels.get(NAMESPACE_LABEL)).collect();
    let repository_names = &new.source.repository_names;
    for old_name in running_stacks {
        if !repository_names.may_have_renamed(old_name, diff.name) {
            continue;
        }
        let old_specs = swarm.services_of(old_name).map(|(_, service)| &service.spec);
        if data_by_service(old_name, old_specs) == new_data {
            return Some(old_name.clone());
        }
    }
    None
}

/// Returns the sources and targets of the mounts with data for each service, all without the name of their stack.
fn data_by_service<'a>(
    stack: &'a str,
    services: impl Iterator<Item = &'a ServiceSpec>,
) -> BTreeMap<&'a str, BTreeSet<(&'a str, &'a str)>> {
    let key = |name: &'a str| Namespace(stack).strip(name);
    let data = |spec: &'a ServiceSpec| {
        data_mounts(spec).map(|it| (key(&it.source), it.target.as_str())).collect()
    };
    services.map(|it| (key(&it.name), data(it))).collect()
}

/// Whether the deploy of `new` first runs `docker stack rm` for the stack `old`.
pub(super) fn is_removed_by(old: &StackDeploy, new: &StackDeploy) -> bool {
    new.source.method.removed_stacks.contains(&old.stack_name()) && shares_swarm(old, new)
}

fn shares_swarm(old: &StackDeploy, new: &StackDeploy) -> bool {
    !new.site().is_apart_from(old.site()) && destination::between(old, new).is_none()
}
