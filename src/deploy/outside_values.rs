//! The services whose specs depend on a value that Git does not have.

use std::collections::BTreeSet;

use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Stack, VariableUse};

use crate::deploy::{Inputs, variables};

impl Inputs {
    /// Returns the keys of the services that take a variable from the shell, from `--env-file` or from the deploy.
    pub(crate) fn services_with_outside_values<'a>(&self, stack: &'a Stack) -> BTreeSet<&'a str> {
        let passed = Vec::new();
        let uses: Vec<&VariableUse> = stack.variables.iter().chain(&passed).collect();
        if uses.is_empty() {
            return BTreeSet::new();
        }

        let committed = self.environment.clone();
        let shell = variables::of_process();
        let is_outside = |name: &String| {
            shell.contains_key(name)
                || !committed.contains_key(name)
                || committed.get(name) != self.environment.get(name)
        };

        let mut keys = BTreeSet::new();
        for used in uses.into_iter().filter(|it| is_outside(&it.name)) {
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
