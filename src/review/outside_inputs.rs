//! The inputs of a changed stack that come from outside its repository: variables and external objects.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use rustc_hash::FxHashSet;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::is_true;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::analysis::gaps::GapKind;

use crate::review::objects::ExternalObject;
use crate::review::objects::ExternalObjects;

/// Returns the networks, secrets and configs of a stack, with whether a service used each before the deploy.
///
/// This lets a report tell an external secret that is newly needed from one that was already in use. The map is keyed
/// by the kind of gap and the key in the stack file, and also has the objects that are not external.
pub(super) fn external_objects(stack: &Stack, diff: &Diff) -> ExternalObjects {
    let used_in_stack: FxHashSet<_> =
        diff.running.services_of(diff.name).flat_map(|(_, it)| used_names(&it.spec)).collect();
    let used_in_swarm: LazyCell<FxHashSet<_>, _> = LazyCell::new(|| {
        diff.running.services.values().flat_map(|it| used_names(&it.spec)).collect()
    });
    let used_after: FxHashSet<_> = diff.specs.services.values().flat_map(used_names).collect();
    // Without old services, as when Docker rejected the previous version, nothing shows what was in use. No object
    // counts as newly used then.
    let knows_past = !diff.running.services.is_empty();

    let networks = stack
        .networks
        .iter()
        .map(|it| (GapKind::ExternalNetworks, &it.name, &it.value.name, is_true(&it.external)));
    let secrets = stack
        .secrets
        .iter()
        .map(|it| (GapKind::ExternalSecrets, &it.name, &it.value.name, is_true(&it.external)));
    let configs = stack
        .configs
        .iter()
        .map(|it| (GapKind::ExternalConfigs, &it.name, &it.value.name, is_true(&it.external)));

    let mut objects = BTreeMap::new();
    for (kind, key, name, is_external) in networks.chain(secrets).chain(configs) {
        let name = name.as_ref().unwrap_or(key).value.clone();
        // Only an external object can belong to other stacks, which take long to search.
        let was_used =
            used_in_stack.contains(&name) || (is_external && used_in_swarm.contains(&name));
        let is_newly_used = knows_past && used_after.contains(&name) && !was_used;
        objects.insert((kind, key.value.clone()), ExternalObject { name, is_newly_used, was_used });
    }
    objects
}

fn used_names(service: &ServiceSpec) -> impl Iterator<Item = &String> {
    let task = &service.task_template;
    let secrets = task.container_spec.secrets.iter().map(|it| &it.name);
    let configs = task.container_spec.configs.iter().map(|it| &it.name);
    task.networks.iter().map(|it| &it.target).chain(secrets).chain(configs)
}
