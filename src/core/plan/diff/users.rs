//! Finds the services that use a network, secret or config.

use std::collections::BTreeSet;

use crate::plan::diff::{Diff, Left, Object, Outcome};
use crate::swarm::spec::ServiceSpec;

/// Returns the kind and name of each object that a service uses. A network can be given by its ID.
pub(super) fn used(spec: &ServiceSpec) -> impl Iterator<Item = (Object, &str)> {
    let task = &spec.task_template;
    let container = &spec.task_template.container_spec;
    let networks = task.networks.iter().map(|it| (Object::Network, it.target.as_str()));
    let secrets = container.secrets.iter().map(|it| (Object::Secret, it.name.as_str()));
    let configs = container.configs.iter().map(|it| (Object::Config, it.name.as_str()));
    // Collect first, so that the chained iterators are not monomorphized again for every caller.
    networks.chain(secrets).chain(configs).collect::<Vec<_>>().into_iter()
}

/// Returns the sorted names of the services that use an object under any of `names`.
pub(super) fn users<'a>(
    services: impl Iterator<Item = &'a ServiceSpec>,
    object: Object,
    names: &[&str],
) -> Vec<String> {
    let uses = |service: &&ServiceSpec| {
        used(service).any(|(kind, name)| kind == object && names.contains(&name))
    };
    let found: BTreeSet<&str> = services.filter(uses).map(|it| it.name.as_str()).collect();
    found.into_iter().map(str::to_owned).collect()
}

impl Diff<'_> {
    /// Returns the services that still use a network, secret or config that the deploy has `left` in the swarm. Returns
    /// `None` if the object is a service, or if not all services of the swarm are known.
    pub fn users(&self, left: &Left) -> Option<Vec<String>> {
        let running = self.running;
        if left.object == Object::Service
            || !running.is_real_swarm()
            || running.unreadable_lists.services
        {
            return None;
        }

        // The running spec of a service that the deploy removes or updates doesn't count.
        let is_replaced = |name: &str| {
            let removed = self.changes().any(|it| it.outcome == Outcome::Delete && it.name == name);
            removed || self.specs.services.values().any(|it| it.name == name)
        };
        // If the deploy fails, any service may keep its old spec.
        let stays = |(name, _): &(&String, _)| self.halt.is_some() || !is_replaced(name);
        let others = running.services.iter().filter(stays).map(|(_, service)| &service.spec);

        // A service can refer to a network by its ID instead of its name.
        let network =
            if left.object == Object::Network { running.networks.get(&left.name) } else { None };
        let id = network.map(|it| it.id.as_str()).filter(|it| !it.is_empty());
        let names: Vec<&str> = id.into_iter().chain([left.name.as_str()]).collect();
        Some(users(self.specs.services.values().chain(others), left.object, &names))
    }
}

impl Diff<'_> {
    /// Returns the services that stop using an object in this deploy. A rollback of one of them needs
    /// the object.
    #[doc(hidden)]
    pub fn former_users(&self, left: &Left) -> Vec<String> {
        let kept =
            self.specs.services.values().filter_map(|it| self.running.services.get(&it.name));
        users(kept.map(|it| &it.spec), left.object, &[&left.name])
    }
}
