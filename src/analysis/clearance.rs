//! The services that are removed before a deploy creates any: by `docker stack rm`, or by `--prune`.

use std::borrow::Cow;
use std::collections::BTreeSet;

use rustc_hash::FxHashSet;

use crate::analysis::prepare::Context;
use crate::cluster::Cluster;
use crate::swarm::convert::NAMESPACE_LABEL;
use crate::swarm::spec::Specs;

/// Returns the names of the services that are gone when Docker starts to create and update those of `specs`.
pub(super) fn removed_services(specs: &Specs, context: &Context) -> BTreeSet<String> {
    let removes_all = context.method.removal.is_some() && !context.is_export;
    let Some(cluster) = context.request.cluster.filter(|_| removes_all || context.flags.prunes())
    else {
        return BTreeSet::new();
    };
    let kept: FxHashSet<&str> = specs.services.values().map(|it| it.name.as_str()).collect();
    let own = services_of(context.request.stack_name, cluster).into_iter();
    own.filter(|it| removes_all || !kept.contains(it)).map(str::to_owned).collect()
}

/// Returns the services of a stack. An inventory has no labels, so they are matched by name.
fn services_of<'a>(stack: &'a str, cluster: &'a Cluster) -> Vec<&'a str> {
    if let Some(running) = &cluster.running {
        return running.services_of(stack).map(|it| it.0).collect();
    }
    let prefix = format!("{stack}_");
    let own = cluster.services.iter().flatten().filter(|service| {
        let label = service.spec.labels.get(NAMESPACE_LABEL);
        label.map_or_else(|| service.name.value.starts_with(&prefix), |it| it == stack)
    });
    own.map(|it| it.name.value.as_str()).collect()
}

/// Returns the swarm without these services and their tasks.
pub(crate) fn without<'a>(cluster: &'a Cluster, removed: &BTreeSet<String>) -> Cow<'a, Cluster> {
    let mut cluster = Cow::Borrowed(cluster);
    if !removed.is_empty() {
        let Cluster { services, tasks, running, .. } = cluster.to_mut();
        if let Some(services) = services {
            services.retain(|it| !removed.contains(&it.name.value));
        }
        if let Some(tasks) = tasks {
            tasks.retain(|it| !removed.contains(&it.service.value));
        }
        if let Some(running) = running {
            running.services.retain(|name, _| !removed.contains(name));
        }
    }
    cluster
}
