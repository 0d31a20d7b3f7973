//! Converts the networks of the stack and the attachments of each service.

use std::collections::BTreeMap;

use crate::source::{Named, ValueLocation};
use crate::stack::field::FieldValue;
use crate::stack::model::{Attachment, Network, Service, Text, is_true, text};
use crate::stack::{Object, RefusingStep, Stack, StackProblem, StackProblemDetails};
use crate::swarm::convert::{SpecConverter, map, owned};
use crate::swarm::spec::{Ipam, IpamConfig, NetworkAttachment, NetworkSpec, Specs};
use crate::swarm::validate;
use crate::value::release::Release;

const DEFAULT: &str = "default";

impl SpecConverter<'_> {
    /// Adds the networks that services use to `specs`, and checks that the external ones exist.
    pub(super) fn networks(&mut self, specs: &mut Specs) {
        let empty = Network::default();
        for (name, place) in used_networks(self.stack) {
            let defined = self.names.networks.get(name).copied();
            // A network without a declaration, as `default` usually is, has no settings.
            let network = defined.map_or(&empty, |it| &it.value);

            if is_true(&network.external) {
                let real = owned(network.name.as_ref());
                let place = defined.map_or(place, |it| it.name.place);
                // With `external: ${SHARED}`, the stack may create the network, so it need not exist yet.
                if !FieldValue::of(network.external.as_ref()).is_unknown() {
                    self.look_up(&real, place);
                }
                specs.external_networks.push(real);
            } else {
                let real = self.full_name(name, network.name.as_ref());
                specs.networks.insert(real.clone(), self.network(network, real));
            }
        }

        specs.external_networks.sort();
        specs.external_networks.dedup();
    }

    /// Converts a network that the stack creates to its spec. `name` is its name in the swarm. The default driver for a
    /// stack is `overlay`.
    fn network(&self, network: &Network, name: String) -> NetworkSpec {
        let driver = match text(network.driver.as_ref()) {
            "" => "overlay",
            driver => driver,
        };
        let options = map(&network.driver_opts);

        NetworkSpec {
            name,
            driver: driver.to_owned(),
            ipam: self.ipam(network),
            internal: is_true(&network.internal),
            attachable: is_true(&network.attachable),
            options: (!options.is_empty()).then_some(options),
            labels: self.namespace_label(map(&network.labels)),
            ..NetworkSpec::default()
        }
    }

    /// Returns `None` if the network has neither an IPAM driver nor a subnet.
    fn ipam(&self, network: &Network) -> Option<Ipam> {
        let driver = owned(network.ipam_driver.as_ref());
        let has_subnets = !network.subnets.is_empty();
        if driver.is_empty() && !has_subnets {
            return None;
        }

        let pools = network.subnets.iter().map(|subnet| IpamConfig {
            subnet: self.subnet(subnet.as_ref()),
            ..IpamConfig::default()
        });
        Some(Ipam { driver, options: None, config: has_subnets.then(|| pools.collect()) })
    }

    /// Returns a subnet as the client sends it.
    fn subnet(&self, value: Option<&Text>) -> String {
        let written = owned(value);
        match self.stack.release {
            Release::V28 => written,
            Release::V29 if value.is_some_and(|it| self.stack.is_unknown(it.span())) => written,
            // Docker 29 silently drops an invalid subnet.
            Release::V29 => validate::subnet(&written).unwrap_or_default(),
        }
    }

    /// Reports the external network `name` if the swarm lacks it, or if its scope is not `swarm`.
    fn look_up(&mut self, name: &str, place: ValueLocation) {
        // The Engine's own networks, such as `host`, need no check.
        if !user_defined(name) {
            return;
        }

        // `scopes` overrides the list of all networks. An empty scope means that the network is missing.
        let all = self.existing.networks.as_ref();
        let scope = match (self.existing.scopes.get(name), all) {
            (Some(scope), _) => scope.clone(),
            (None, Some(all)) => all.get(name).cloned().unwrap_or_default(),
            // If the swarm's networks are not known, assume that it exists.
            (None, None) => return,
        };
        if scope == "swarm" {
            return;
        }

        let fact = StackProblemDetails::ExternalMissing {
            object: Object::Network,
            name: name.to_owned(),
            known: all.map_or_default(|it| it.keys().cloned().collect()),
            scope: (!scope.is_empty()).then_some(scope),
        };
        self.problems.push(
            StackProblem::new(fact, place).refused(self.stack.release, RefusingStep::Networks),
        );
    }

    /// Returns the networks that a service joins, sorted by their names in the swarm.
    ///
    /// A service without `networks` joins the stack's `default` network, which needs no declaration. Any other
    /// network that the top-level `networks` lacks is reported as Docker's error, and left out.
    pub(super) fn attachments(&mut self, service: &Named<Service>) -> Vec<NetworkAttachment> {
        let (defined, undefined): (Vec<_>, Vec<_>) = service.networks.iter().partition(|network| {
            network.name.value == DEFAULT
                || self.names.networks.contains_key(network.name.value.as_str())
        });
        for Named { name, .. } in undefined {
            let known = self.suggestions(&self.stack.networks);
            let fact = StackProblemDetails::Undefined {
                object: Object::Network,
                name: name.value.clone(),
                known,
            };
            self.refuse(fact, name.place);
        }

        let mut attachments = Vec::new();
        for network in defined {
            attachments.push(self.attachment(&service.name, &network.name, network.value.as_ref()));
        }
        if service.networks.is_empty() {
            attachments.push(self.attachment(&service.name, DEFAULT, None));
        }

        attachments.sort_by(|a, b| a.target.cmp(&b.target));
        attachments
    }

    /// Attaches a service to the network `key`. On a user-defined network, the service's name is an alias.
    fn attachment(
        &self,
        service: &Text,
        key: &str,
        settings: Option<&Attachment>,
    ) -> NetworkAttachment {
        let name = self.names.networks.get(key).and_then(|it| it.value.name.as_ref());
        let target = self.full_name(key, name);
        let own_alias = user_defined(&target).then_some(service);
        let aliases = settings.iter().flat_map(|it| &it.aliases).chain(own_alias);

        NetworkAttachment {
            target,
            aliases: aliases.map(|it| it.value.clone()).collect(),
            driver_opts: settings.map_or_default(|it| map(&it.driver_opts)),
        }
    }
}

/// Returns the known keys of the networks that services join, each with its first use.
fn used_networks(stack: &Stack) -> BTreeMap<&str, ValueLocation> {
    let mut used: BTreeMap<&str, ValueLocation> = BTreeMap::new();
    for service in &stack.services {
        if service.networks.is_empty() {
            used.entry(DEFAULT).or_insert(service.name.place);
        }
        for Named { name, .. } in &service.networks {
            if !stack.unknown_values.names.occur_in(&name.value) {
                used.entry(&name.value).or_insert(name.place);
            }
        }
    }
    used
}

/// Whether a network is user-defined rather than built into the Engine.
fn user_defined(name: &str) -> bool {
    !matches!(name, "default" | "bridge" | "host" | "none") && !name.starts_with("container:")
}
