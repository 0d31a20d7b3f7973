//! Finds the objects and volumes that a deploy leaves behind.

use rustc_hash::FxHashSet;
use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::running::belongs_to_stack;
use crate::plan::diff::steps::DiffContext;
use crate::plan::diff::users::used;
use crate::plan::diff::{KeptVolume, Left, Object, Request, objects};
use crate::swarm::spec::{ServiceSpec, Specs};
use crate::value::keyword::MountType;

/// Returns the stack's existing services, networks, secrets and configs that the file no longer
/// defines or uses and that the deploy does not remove.
///
/// `--prune` removes only services, so the other objects stay with or without it.
pub(super) fn objects(context: &DiffContext) -> Vec<Left> {
    let request = &context.request;
    let mut left = Vec::new();
    if !request.prune {
        for &service in &context.removed_services {
            left.push(Left { object: Object::Service, name: service.to_owned() });
        }
    }

    // An object whose file is unreadable is missing from the specs, although the stack still defines it.
    let unread = objects::unreadable(request);
    // The file can still use an object from an earlier deploy by declaring it external.
    let used: FxHashSet<_> = request.specs.services.values().flat_map(used).collect();
    for object in [Object::Network, Object::Secret, Object::Config] {
        let defined = defined_names(request.specs, object);
        for name in existing_names(request, object) {
            if defined.contains(name) {
                continue;
            }

            let is_unread = unread.contains(&(object, name.clone()));
            if !is_unread && !used.contains(&(object, name.as_str())) {
                left.push(Left { object, name: name.clone() });
            }
        }
    }
    left
}

/// Returns the names of the networks, secrets or configs that the deploy sends.
fn defined_names(specs: &Specs, object: Object) -> BTreeSet<&String> {
    match object {
        Object::Network => specs.networks.keys().collect(),
        Object::Secret => specs.secrets.iter().map(|it| &it.name).collect(),
        _ => specs.configs.iter().map(|it| &it.name).collect(),
    }
}

/// Returns the names of the networks, secrets or configs that earlier deploys of the stack have created.
fn existing_names<'a>(request: &Request<'a>, object: Object) -> Vec<&'a String> {
    let Request { name: stack, running, .. } = *request;
    match object {
        Object::Network => running.networks.of_stack(stack).map(|(name, _)| name).collect(),
        Object::Secret => running.secrets.of_stack(stack).map(|(name, _)| name).collect(),
        _ => running.configs.of_stack(stack).map(|(name, _)| name).collect(),
    }
}

/// Returns the named volumes that become unused when the deploy removes or changes their services.
pub(super) fn volumes(context: &DiffContext) -> Vec<KeptVolume> {
    let Request { name, running, specs, prune, .. } = context.request;
    let of_stack = running.services_of(name).map(|(_, service)| &service.spec);
    // Without `--prune`, a running service that the file omits stays as it is, and keeps its volumes in use.
    let (removed_or_updated, untouched): (Vec<_>, Vec<_>) =
        of_stack.partition(|it| prune || context.keys.contains_key(it.name.as_str()));

    let after_deploy = specs.services.values().chain(untouched);
    let still_used: FxHashSet<&str> = after_deploy.flat_map(named_volumes).collect();

    // Each unused volume, with the first service that mounted it.
    let mut kept: BTreeMap<&str, &str> = BTreeMap::new();
    for service in removed_or_updated {
        for volume in named_volumes(service).filter(|volume| !still_used.contains(volume)) {
            kept.entry(volume).or_insert(&service.name);
        }
    }

    // Another stack may mount the volume too. That search comes last, because few deploys give up a volume.
    if !kept.is_empty() {
        let others = running.services.values().map(|it| &it.spec);
        for volume in
            others.filter(|it| !belongs_to_stack(&it.labels, name)).flat_map(named_volumes)
        {
            kept.remove(volume);
        }
    }

    let volume = |(name, service): (&str, &str)| KeptVolume {
        name: name.to_owned(),
        service: service.to_owned(),
    };
    kept.into_iter().map(volume).collect()
}

fn named_volumes(spec: &ServiceSpec) -> impl Iterator<Item = &str> {
    let mounts = spec.task_template.container_spec.mounts.iter();
    let named = mounts.filter(|it| it.has_type(MountType::Volume) && !it.source.is_empty());
    named.map(|it| it.source.as_str())
}
