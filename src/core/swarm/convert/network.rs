//! Converts the networks of the stack and the attachments of each service.

use std::collections::BTreeMap;

use crate::source::{Named, Place};
use crate::stack::field::Field;
use crate::stack::model::{Network, Service, is_true, text};
use crate::stack::{Fact, Object, Problem, Step};
use crate::swarm::convert::{Converter, map, owned, plain};
use crate::swarm::spec::{Ipam, IpamConfig, NetworkAttachment, NetworkSpec, Specs};
use crate::swarm::validate;
use crate::value::release::Release;

const DEFAULT: &str = "default";

impl Converter<'_> {
    /// Adds the networks that services use to `specs`, and checks that the external ones exist.
    pub(super) fn networks(&mut self, specs: &mut Specs) {
        let stack = self.stack;
        let mut used: BTreeMap<&str, Place> = BTreeMap::new();
        for service in &stack.services {
            if service.networks.is_empty() {
                used.entry(DEFAULT).or_insert(service.name.place);
            }
            let is_known = |it: &&Named<_>| !stack.unknown_values.names.are_in(&it.name.value);
            for network in service.networks.iter().filter(is_known) {
                used.entry(&network.name.value).or_insert(network.name.place);
            }
        }
        let empty = Network::default();
        for (name, place) in used {
            let defined = self.names.networks.get(name).copied();
            let network = defined.map_or(&empty, |it| &it.value);
            if is_true(&network.external) {
                let real = owned(network.name.as_ref());
                let place = defined.map_or(place, |it| it.name.place);
                if !Field::of(network.external.as_ref()).is_unknown() {
                    self.look_up(&real, place);
                }
                specs.external_networks.push(real);
                continue;
            }
            let real = match text(network.name.as_ref()) {
                "" => self.scoped(name),
                real => real.to_owned(),
            };
            specs.networks.insert(real.clone(), self.network(network, real));
        }
        specs.external_networks.sort();
        specs.external_networks.dedup();
    }

    fn network(&self, network: &Network, name: String) -> NetworkSpec {
        let driver = match text(network.driver.as_ref()) {
            "" => "overlay",
            driver => driver,
        };
        let ipam_driver = text(network.ipam_driver.as_ref());
        let subnet = |value: &Option<crate::stack::model::Text>| {
            let written = owned(value.as_ref());
            let subnet = match self.stack.release {
                Release::V28 => written,
                Release::V29
                    if value.as_ref().is_some_and(|it| self.stack.is_unknown(it.span())) =>
                {
                    written
                }
                // Docker 29 silently drops an invalid subnet.
                Release::V29 => validate::subnet(&written).unwrap_or_default(),
            };
            IpamConfig { subnet, ..IpamConfig::default() }
        };
        let ipam = (!ipam_driver.is_empty() || !network.subnets.is_empty()).then(|| Ipam {
            driver: ipam_driver.to_owned(),
            options: None,
            config: (!network.subnets.is_empty())
                .then(|| network.subnets.iter().map(subnet).collect()),
        });
        let options = map(&network.driver_opts);
        NetworkSpec {
            name,
            driver: driver.to_owned(),
            ipam,
            internal: is_true(&network.internal),
            attachable: is_true(&network.attachable),
            options: (!options.is_empty()).then_some(options),
            labels: self.namespace_label(map(&network.labels)),
            ..NetworkSpec::default()
        }
    }

    /// Checks that an external network exists and has swarm scope.
    fn look_up(&mut self, name: &str, place: Place) {
        if !user_defined(name) {
            return;
        }
        let all = self.existing.networks.as_ref();
        let scope = match (self.existing.scopes.get(name), all) {
            (Some(scope), _) => scope.clone(),
            (None, Some(all)) => all.get(name).cloned().unwrap_or_default(),
            (None, None) => return,
        };
        if scope == "swarm" {
            return;
        }
        let fact = Fact::ExternalMissing {
            object: Object::Network,
            name: name.to_owned(),
            known: all.map(|it| it.keys().cloned().collect()).unwrap_or_default(),
            scope: (!scope.is_empty()).then_some(scope),
        };
        self.problems.push(Problem::new(fact, place).refused(self.stack.release, Step::Networks));
    }

    pub(super) fn attachments(&mut self, service: &Named<Service>) -> Vec<NetworkAttachment> {
        let stack = self.stack;
        let default = [Named {
            name: crate::source::Spanned::new(DEFAULT.to_owned(), service.name.place),
            value: None,
        }];
        let wanted = if service.networks.is_empty() { &default[..] } else { &service.networks[..] };
        let mut found = Vec::new();
        for it in wanted {
            let name = &it.name.value;
            let defined = self.names.networks.get(name.as_str()).copied();
            if defined.is_none() && name != DEFAULT {
                let known = self.suggestions(&stack.networks);
                let fact = Fact::Undefined { object: Object::Network, name: name.clone(), known };
                self.refuse(fact, it.name.place);
                continue;
            }
            let target = match defined.map_or("", |it| text(it.value.name.as_ref())) {
                "" => self.scoped(name),
                real => real.to_owned(),
            };
            let mut aliases = it.value.as_ref().map_or(Vec::new(), |it| plain(&it.aliases));
            if user_defined(&target) {
                aliases.push(service.name.value.clone());
            }
            let driver_opts = it.value.as_ref().map_or(BTreeMap::new(), |it| map(&it.driver_opts));
            found.push(NetworkAttachment { target, aliases, driver_opts });
        }
        found.sort_by(|a, b| a.target.cmp(&b.target));
        found
    }
}

/// Whether a network is user-defined rather than built into the Engine.
fn user_defined(name: &str) -> bool {
    !matches!(name, "default" | "bridge" | "host" | "none") && !name.starts_with("container:")
}
