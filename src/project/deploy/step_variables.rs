//! Where the steps of a release get the variables of their stack.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::shell::is_shell_identifier;
use swarm_plan_core::stack::Stack;

use crate::deploy::{DeployInputs, variables};

/// The variables of the steps of one release. Those of the named env files are left out, since each step reads the files.
#[derive(Debug, Default)]
pub struct StepVariables {
    /// The variables of the stack that this shell has.
    pub from_shell: BTreeMap<String, ShellValue>,
    /// The `variables` of the settings that nothing overrides. An env file can refer to one that the stack doesn't use.
    pub listed: BTreeMap<String, String>,
    /// The variables of the deployed services that have neither a value nor a default.
    pub missing: BTreeSet<String>,
    /// The variables of the deployed services that the repository's deploy sets or loads, or might.
    pub set_by_deploy: BTreeSet<String>,
}

/// The value of a variable in this shell.
#[derive(Debug)]
pub struct ShellValue {
    pub text: String,
    /// Whether it only fills images.
    pub is_tag: bool,
}

/// How a stack uses one variable.
#[derive(Clone, Copy)]
pub(super) struct VariableUsage {
    /// Whether it only fills images.
    pub is_tag: bool,
    /// Whether a deployed service or an object of the stack has it.
    is_sent: bool,
    /// Whether such a use has no default.
    is_needed: bool,
}

impl DeployInputs {
    /// Sorts the variables of a `stack` by where their values come from, so that the steps of a release, as in the
    /// script that `diff --script` writes, can set or require them. `keys` are the services that these steps deploy.
    pub fn step_variables(&self, stack: &Stack, keys: &BTreeSet<&str>) -> StepVariables {
        let shell = variables::of_process();
        let mut listed = self.deploy.source.listed_variables.clone();
        // The script assigns the `variables` of the settings itself. So it needs valid shell names, and must leave out
        // those that the shell or an env file overrides.
        listed.retain(|name, value| {
            is_shell_identifier(name)
                && !shell.contains_key(name)
                && self.environment.get(name) == Some(value)
        });

        let mut found = StepVariables { listed, ..StepVariables::default() };
        for (name, usage) in variable_usages(stack, |key| keys.contains(key)) {
            if let Some(text) = shell.get(name) {
                let value = ShellValue { text: text.clone(), is_tag: usage.is_tag };
                found.from_shell.insert(name.to_owned(), value);
            }
            // A deployed service or an object uses the variable without a default.
            if usage.is_needed && !self.environment.contains_key(name) {
                found.missing.insert(name.to_owned());
            }
            // The value reaches the swarm, and the repository's own deploy script or settings may set it.
            if usage.is_sent && self.is_set_by_deploy(name) {
                found.set_by_deploy.insert(name.to_owned());
            }
        }
        found
    }

    /// Whether a script, its env files or the settings give a variable a value, or might.
    fn is_set_by_deploy(&self, name: &str) -> bool {
        let source = &self.deploy.source;
        let loaded = &source.method.loaded_env_files;
        let is_sourced = || {
            let mut texts =
                source.sourced_env_files.iter().flat_map(|it| variables::text(it, self.tree()));
            texts.any(|it| it.contains(name))
        };
        source.deploy_time_variables.holds(name)
            || source.method.variables.contains_key(name)
            || loaded.sequence.absent_files().next().is_some()
            || is_sourced()
    }
}

/// Returns how a `stack` uses each variable that a shell can set, summed up over all its uses. `is_deployed` tells by
/// the key of a service whether that service is deployed.
pub(super) fn variable_usages(
    stack: &Stack,
    is_deployed: impl Fn(&str) -> bool,
) -> BTreeMap<&str, VariableUsage> {
    let mut uses = Vec::new();
    for used in &stack.variables {
        // A value is *sent* if it reaches the swarm. Swarm ignores `build`, so a use there does not count at all. A use
        // under a top-level `x-` key is not sent either, but still decides `is_tag`.
        let is_sent = match &used.path[..] {
            [section, _, setting, ..] if section == "services" && setting == "build" => continue,
            [section, key, ..] if section == "services" => is_deployed(key),
            path => !path.first().is_some_and(|it| it.starts_with("x-")),
        };
        // The variable is part of an image, under a key such as `image` or `x-app-image`. An environment variable or a
        // label of that name is no image.
        let is_tag = used.path.last().is_some_and(|it| it == "image" || it.ends_with("-image"))
            && !used.path.iter().any(|it| it == "environment" || it == "labels");
        uses.push((
            &used.name,
            VariableUsage { is_tag, is_sent, is_needed: is_sent && !used.has_default },
        ));
    }
    // Docker also fills in a name without a value, as in `environment: [LEVEL]`.
    for service in &stack.services {
        let usage = VariableUsage {
            is_tag: false,
            is_sent: is_deployed(&service.name.value),
            is_needed: false,
        };
        let bare = service.environment.iter().filter(|it| it.from_shell || it.value.is_none());
        uses.extend(bare.map(|it| (&it.name.value, usage)));
    }

    let mut usages = BTreeMap::new();
    for (name, usage) in uses.into_iter().filter(|(name, _)| is_shell_identifier(name)) {
        let all: &mut VariableUsage = usages.entry(name.as_str()).or_insert(usage);
        // A variable is a tag only if every use is in an image. For the other flags, one use is enough.
        all.is_tag &= usage.is_tag;
        all.is_sent |= usage.is_sent;
        all.is_needed |= usage.is_needed;
    }
    usages
}
