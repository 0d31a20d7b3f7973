//! Finds the objects and volumes that a deploy leaves behind.

use rustc_hash::FxHashSet;
use std::collections::{BTreeMap, BTreeSet};

use crate::cluster::running::is_of;
use crate::plan::diff::steps::DiffContext;
use crate::plan::diff::users::used;
use crate::plan::diff::{KeptVolume, Left, Object, Request, objects};
use crate::swarm::spec::ServiceSpec;

/// Returns the stack's existing services, networks, secrets and configs that the file no longer
/// defines or uses and that the deploy does not remove.
pub(super) fn objects(context: &DiffContext) -> Vec<Left> {
    let Request { name, running, specs, prune, .. } = context.request;
    let mut left = Vec::new();
    for service in context.removed_services.iter().filter(|_| !prune) {
        let name = (*service).to_owned();
        left.push(Left { object: Object::Service, name });
    }
    let names = |them: &mut dyn Iterator<Item = &String>| them.cloned().collect::<BTreeSet<_>>();
    let made = [
        (Object::Network, names(&mut specs.networks.keys())),
        (Object::Secret, names(&mut specs.secrets.iter().map(|it| &it.name))),
        (Object::Config, names(&mut specs.configs.iter().map(|it| &it.name))),
    ];
    let unread = objects::unreadable(&context.request);
    // The file can still use an object from an earlier deploy by declaring it external.
    let used: FxHashSet<_> = specs.services.values().flat_map(used).collect();
    for (object, made) in made {
        let all: Vec<(&String, bool)> = match object {
            Object::Network => {
                let all = running.networks.iter();
                all.map(|(key, it)| (key, is_of(&it.spec.labels, name))).collect()
            }
            Object::Secret => {
                running.secrets.iter().map(|(key, it)| (key, is_of(&it.labels, name))).collect()
            }
            _ => running.configs.iter().map(|(key, it)| (key, is_of(&it.labels, name))).collect(),
        };
        for (name, _) in all.into_iter().filter(|it| it.1 && !made.contains(it.0)) {
            let is_unread = unread.contains(&(object, name.clone()));
            if !is_unread && !used.contains(&(object, name.as_str())) {
                left.push(Left { object, name: name.clone() });
            }
        }
    }
    left
}

/// Returns the named volumes that become unused when the deploy removes or changes their services.
pub(super) fn volumes(context: &DiffContext) -> Vec<KeptVolume> {
    let Request { name, running, specs, prune, .. } = context.request;
    let own = running.services_of(name).map(|it| &it.1.spec);
    let (before, stays): (Vec<_>, Vec<_>) =
        own.partition(|it| prune || context.keys.contains_key(it.name.as_str()));
    let others = running.services.values().map(|it| &it.spec);
    let others = others.filter(|it| !is_of(&it.labels, name));
    let after = specs.services.values().chain(stays).chain(others);
    let used: FxHashSet<&str> = after.flat_map(named).collect();
    let mut kept: BTreeMap<&str, &str> = BTreeMap::new();
    for it in before {
        for volume in named(it).filter(|it| !used.contains(it)) {
            kept.entry(volume).or_insert(&it.name);
        }
    }
    let volume = |(name, service): (&str, &str)| KeptVolume {
        name: name.to_owned(),
        service: service.to_owned(),
    };
    kept.into_iter().map(volume).collect()
}

fn named(spec: &ServiceSpec) -> impl Iterator<Item = &str> {
    let mounts = spec.task_template.container_spec.mounts.iter();
    let named = mounts.filter(|it| it.kind == "volume" && !it.source.is_empty());
    named.map(|it| it.source.as_str())
}
