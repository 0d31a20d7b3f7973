//! The services whose specs depend on a value that Git does not have.

use std::collections::BTreeSet;

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::Text;

use crate::deploy::Inputs;

impl Inputs {
    /// Returns the keys of the services that take a variable from the shell, from `--env-file` or from the deploy.
    pub(crate) fn services_with_outside_values<'a>(&self, stack: &'a Stack) -> BTreeSet<&'a str> {
        let given = self.outside_values(stack);
        let committed = (!self.deploy.env_files.is_empty()).then(|| self.committed_variables());
        let is_outside = |name: &String| {
            given.contains(name)
                || committed.as_ref().is_some_and(|it| it.get(name) != self.environment.get(name))
        };

        let mut keys = BTreeSet::new();
        for service in &stack.services {
            let mut bare =
                service.environment.iter().filter(|it| it.from_shell || it.value.is_none());
            if bare.any(|it| is_outside(&it.name.value)) {
                keys.insert(service.name.value.as_str());
            }
        }
        for used in stack.variables.iter().filter(|it| is_outside(&it.name)) {
            let [section, key, ..] = &used.path[..] else { continue };
            keys.extend(users(section, key, stack));
        }
        keys
    }
}

/// Returns the keys of the services that depend on an entry of a top-level section.
fn users<'a>(section: &str, key: &str, stack: &'a Stack) -> Vec<&'a str> {
    let is_key = |source: &Option<Text>| source.as_ref().is_some_and(|it| it.value == key);
    let services = stack.services.iter().filter(|service| match section {
        "services" => service.name.value == key,
        "configs" => service.configs.iter().any(|it| is_key(&it.source)),
        "secrets" => service.secrets.iter().any(|it| is_key(&it.source)),
        "volumes" => service.volumes.iter().any(|it| is_key(&it.source)),
        "networks" if service.networks.is_empty() => key == "default",
        "networks" => service.networks.iter().any(|it| it.name.value == key),
        _ => false,
    });
    services.map(|it| it.name.value.as_str()).collect()
}
