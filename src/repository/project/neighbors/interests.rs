//! Finds the stacks that can affect each other, without comparing all pairs.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;

use crate::stack::model::text;
use crate::stack::neighbors::NeighborStack;

/// The most stacks that are compared with a stack for one thing that they use.
const MAX_USERS: usize = 4;

/// Returns the stacks on each network that at least one of them declares as external.
pub(super) fn by_network<'a>(
    stacks: impl Iterator<Item = (usize, &'a NeighborStack)>,
) -> impl Iterator<Item = (&'a str, Vec<usize>)> {
    let mut networks: BTreeMap<&str, (bool, Vec<usize>)> = BTreeMap::new();
    for (at, stack) in stacks {
        let names = stack.services.iter().flat_map(|it| &it.names).map(|it| it.0.as_str());
        let is_shared = |it: &&str| !["", "host", "bridge", "none"].contains(it);
        for name in names.filter(is_shared).collect::<BTreeSet<_>>() {
            let (is_external, all) = networks.entry(name).or_default();
            *is_external |= !stack.creates(name);
            all.push(at);
        }
    }
    networks.into_iter().filter(|it| it.1.0).map(|(name, it)| (name, it.1))
}

/// Adds to the candidates of each stack the first others that use something that it uses or names.
pub(super) fn add_pairs(stacks: &[(usize, &NeighborStack)], candidates: &mut [BTreeSet<usize>]) {
    let mut users: FxHashMap<String, Vec<usize>> = FxHashMap::default();
    for (at, stack) in stacks {
        for key in used(stack) {
            let all = users.entry(key).or_default();
            all.extend((all.len() < MAX_USERS).then_some(*at));
        }
    }
    for (at, stack) in stacks {
        let Some(own) = candidates.get_mut(*at) else { continue };
        let keys = used(stack).into_iter().chain(named(stack));
        own.extend(keys.filter_map(|it| users.get(&it)).flatten());
    }
}

/// Returns the ports, subnets, networks, names and routes of a stack, and the names of its images.
fn used(stack: &NeighborStack) -> BTreeSet<String> {
    let start = |subnet: &str| subnet.split('.').take(3).collect::<Vec<_>>().join(".");
    let mut keys: BTreeSet<String> = stack.subnets.iter().map(|it| start(&it.1)).collect();
    keys.extend(stack.networks.iter().cloned());
    for it in &stack.services {
        let ports = it.service.ports.iter().filter_map(|it| it.published.as_ref());
        keys.extend(ports.map(|it| format!("port {}", it.value)));
        keys.extend(it.names.iter().flat_map(|it| [it.0.clone(), it.1.clone()]));
        keys.insert(format!("{}_{}", stack.name, it.service.name.value));
        let image = crate::image::repository(text(it.service.image.as_ref()));
        keys.extend(image.rsplit('/').next().map(str::to_owned));
        for label in it.service.deploy.iter().flat_map(|it| &it.labels) {
            // The name in `traefik.http.routers.NAME.rule`, and the rule.
            keys.extend(label.name.split('.').nth(3).map(str::to_owned));
            keys.extend(label.name.ends_with(".rule").then(|| label.value.value.clone()));
        }
    }
    keys
}

/// Returns the words in the variables and labels of a stack, which may name what another one has.
fn named(stack: &NeighborStack) -> impl Iterator<Item = String> {
    let texts = stack.services.iter().map(|it| &it.service).flat_map(|service| {
        let labels = service.deploy.iter().flat_map(|it| &it.labels);
        let variables = service.environment.iter().map(|it| text(it.value.as_ref()));
        labels.flat_map(|it| [it.name.as_str(), it.value.as_str()]).chain(variables)
    });
    let is_separator = |it: char| !it.is_alphanumeric() && !matches!(it, '-' | '_');
    texts.flat_map(move |it| it.split(is_separator)).map(str::to_owned)
}
