//! Keeps what a tool adds to a stack from appearing as a change.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::spec::{ContainerSpec, Map, ServiceSpec, Specs};

use crate::deploy_tools::DeployMethod;
use crate::deploy_tools::names::HASH_DIGITS;

impl DeployMethod {
    /// Copies into `specs` what the deploy tool added to the `running` stack, because the next deploy adds it again.
    /// The stack files lack these additions, so a comparison would otherwise show them as removed.
    ///
    /// That covers the tool's own labels and networks, and the variables of an env file that it writes, such as
    /// Dokploy's `.env`. Encrypted secrets also keep their running names. `behavior` describes the tool in general, and
    /// `self` has what is known about this deploy.
    pub(crate) fn keep_additions(
        &self,
        specs: &mut Specs,
        stack: &Stack,
        running: &DeployedState,
        stack_name: &str,
    ) {
        let behavior = self.tool().behavior();
        let is_added = |label: &str| (behavior.adds_label)(label, stack_name);
        // The name of the env file that the tool writes, but only if its content is unknown. A known content is already
        // in `specs`. Otherwise, only the running service shows those variables.
        let unknown_env_file =
            if self.generated_env_file.is_none() { behavior.generated_env_file } else { None };

        // A tool with an `object_name` function puts a hash of the content into the names of secrets, unless it is
        // configured not to. That hash can't be computed for an encrypted file.
        if behavior.object_name.is_some() && !self.keeps_names {
            keep_encrypted_names(specs, running);
        }

        for (key, service) in &mut specs.services {
            let Some(old) = running.services.get(&service.name) else { continue };
            let old = &old.spec;
            keep_service_labels(service, old, &is_added);

            // A tool attaches its networks together with its labels. On a service without such a label, the network is
            // taken to come from the stack file, so its removal is a real change.
            if old.labels.keys().any(|it| is_added(it)) {
                keep_networks(service, old, |it| (behavior.adds_network)(it, stack_name));
            }

            let mut env_files = stack.service(key).into_iter().flat_map(|it| &it.env_file);
            if env_files.any(|it| Some(it.value.trim_start_matches("./")) == unknown_env_file) {
                keep_variables(
                    &mut service.task_template.container_spec,
                    &old.task_template.container_spec,
                );
            }
        }

        for secret in &mut specs.secrets {
            if let Some(old) = running.secrets.get(&secret.name) {
                keep_labels(&mut secret.labels, &old.labels, &is_added);
            }
        }
        for config in &mut specs.configs {
            if let Some(old) = running.configs.get(&config.name) {
                keep_labels(&mut config.labels, &old.labels, &is_added);
            }
        }
    }
}

/// Copies the labels that a deploy tool has added to the running service `old` into its new spec, so that they don't
/// look removed. That includes the labels of its containers and volumes.
fn keep_service_labels(
    service: &mut ServiceSpec,
    old: &ServiceSpec,
    is_added: &dyn Fn(&str) -> bool,
) {
    keep_labels(&mut service.labels, &old.labels, is_added);

    let container = &mut service.task_template.container_spec;
    let old = &old.task_template.container_spec;
    keep_labels(&mut container.labels, &old.labels, is_added);

    for mount in &mut container.mounts {
        let same = old.mounts.iter().find(|it| it.target == mount.target);
        let old_options = same.and_then(|it| it.volume_options.as_ref());
        if let (Some(new), Some(old)) = (&mut mount.volume_options, old_options) {
            keep_labels(&mut new.labels, &old.labels, is_added);
        }
    }
}

fn keep_labels(new: &mut Map, old: &Map, is_added: &dyn Fn(&str) -> bool) {
    for (name, value) in old.iter().filter(|(name, _)| is_added(name)) {
        new.entry(name.clone()).or_insert_with(|| value.clone());
    }
}

fn keep_networks(service: &mut ServiceSpec, old: &ServiceSpec, is_added: impl Fn(&str) -> bool) {
    let networks = &mut service.task_template.networks;
    for network in old.task_template.networks.iter().filter(|it| is_added(&it.target)) {
        if networks.iter().all(|it| it.target != network.target) {
            networks.push(network.clone());
        }
    }
    networks.sort_by(|a, b| a.target.cmp(&b.target));
}

/// Keeps the variables that the stack file does not set. They come from an env file that only the tool has.
fn keep_variables(container: &mut ContainerSpec, old: &ContainerSpec) {
    let name = |variable: &str| variable.split('=').next().unwrap_or_default().to_owned();
    let set: BTreeSet<String> = container.env.iter().map(|it| name(it)).collect();
    container.env.extend(old.env.iter().filter(|it| !set.contains(&name(it))).cloned());
    container.env.sort();
}

/// Gives each secret that is encrypted with SOPS the name under which the `running` services use it.
///
/// Some tools append a hash of a secret's decrypted content to its name. We can only hash the encrypted file, so
/// without this the secret would look renamed in every comparison with a swarm.
fn keep_encrypted_names(specs: &mut Specs, running: &DeployedState) {
    // In an earlier Git revision, the name has a hash of the encrypted file too, so the names can be compared.
    if !running.is_real_swarm() {
        return;
    }

    for secret in &mut specs.secrets {
        let content = secret.data.bytes().unwrap_or_default();
        let has_sops_marker = memchr::memmem::find(&content, b"ENC[AES256_GCM,").is_some();
        if !has_sops_marker {
            continue;
        }

        // Look for a secret in use whose name differs only in the hash at its end.
        let Some(prefix) = secret.name.get(..secret.name.len().saturating_sub(HASH_DIGITS)) else {
            continue;
        };
        let services = specs.services.values().filter_map(|it| running.services.get(&it.name));
        let mut in_use = services.flat_map(|it| &it.spec.task_template.container_spec.secrets);
        let Some(old) =
            in_use.find(|it| it.name.starts_with(prefix) && it.name.len() == secret.name.len())
        else {
            continue;
        };

        let services = specs.services.values_mut();
        let references = services.flat_map(|it| &mut it.task_template.container_spec.secrets);
        for reference in references.filter(|it| it.name == secret.name) {
            reference.name.clone_from(&old.name);
            reference.id.clone_from(&old.id);
        }
        secret.name.clone_from(&old.name);
    }
}
