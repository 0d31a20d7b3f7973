//! Finds conflicts between the objects of one stack.

use crate::stack::Object;
use crate::swarm::spec::{ServiceSpec, Specs};
use crate::swarm::validate::refusal::{Field, Refused, SpecRefusal};
use rustc_hash::FxHashMap;
use std::collections::BTreeMap;
use std::collections::hash_map::Entry;

/// An object of the stack.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// A service, by its name in the stack file.
    Service(String),
    /// A network, by its name in the swarm.
    Network(String),
    /// A secret, by its name in the swarm.
    Secret(String),
    /// A config, by its name in the swarm.
    Config(String),
}

/// Two objects that cannot both exist. Docker sends them in random order, while this model refuses
/// the one whose name sorts later.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Clash {
    /// The object that is refused.
    pub subject: Subject,
    /// The object that it conflicts with. [`SpecRefusal::other`] is a field of this object.
    pub with: Subject,
    /// The refusal. Its message has `<service-id>` for the other service's ID, which is not known.
    pub refusal: SpecRefusal,
}

/// Finds ports that two services publish, and names that differ only in case.
pub fn stack(specs: &Specs) -> Vec<Clash> {
    let mut clashes = ports(&specs.services);
    let services = specs.services.iter();
    clashes.extend(same_names(
        services.map(|(key, it)| (Subject::Service(key.clone()), it.name.as_str())),
        None,
    ));
    clashes.extend(same_names(
        specs.networks.values().map(|it| (Subject::Network(it.name.clone()), it.name.as_str())),
        Some(Object::Network),
    ));
    clashes.extend(same_names(
        specs.secrets.iter().map(|it| (Subject::Secret(it.name.clone()), it.name.as_str())),
        Some(Object::Secret),
    ));
    clashes.extend(same_names(
        specs.configs.iter().map(|it| (Subject::Config(it.name.clone()), it.name.as_str())),
        Some(Object::Config),
    ));
    clashes
}

/// Finds the `objects` whose names differ only in case, such as `web` and `WEB`, which Swarm takes for the same name.
/// `object` is their kind, or `None` for services.
fn same_names<'a>(
    objects: impl Iterator<Item = (Subject, &'a str)>,
    object: Option<Object>,
) -> Vec<Clash> {
    let mut taken = FxHashMap::default();
    let mut clashes = Vec::new();
    for (subject, name) in objects {
        match taken.entry(name.to_lowercase()) {
            Entry::Vacant(free) => _ = free.insert((subject, name)),
            Entry::Occupied(first) => {
                let (with, same) = first.get();
                // The client updates an object of the same name instead of creating another.
                if *same == name {
                    continue;
                }

                let reason = Refused::NameTaken { object, name: name.to_owned() };
                let refusal =
                    SpecRefusal::new(Field::of("Name"), reason).because_of(Field::of("Name"));
                clashes.push(Clash { subject, with: with.clone(), refusal });
            }
        }
    }
    clashes
}

/// The first service that published a port.
#[derive(Clone, Copy)]
struct PortOwner<'a> {
    key: &'a str,
    name: &'a str,
    index: usize,
}

/// The first service to publish one port in each mode.
#[derive(Default)]
struct PortOwners<'a> {
    ingress: Option<PortOwner<'a>>,
    host: Option<PortOwner<'a>>,
}

impl<'a> PortOwners<'a> {
    /// Returns the first owner that another use of the port conflicts with, and whether it uses the routing mesh.
    fn first_in_conflict(&self, is_ingress: bool) -> Option<(PortOwner<'a>, bool)> {
        let ingress = self.ingress.map(|owner| (owner, true));
        if !is_ingress {
            return ingress;
        }

        // Services are visited by name, so the smaller key came first.
        let host = self.host.map(|owner| (owner, false));
        ingress.into_iter().chain(host).min_by_key(|(owner, _)| owner.key)
    }
}

/// Finds port conflicts. Two services can share a port only if both publish it in host mode.
fn ports(services: &BTreeMap<String, ServiceSpec>) -> Vec<Clash> {
    let mut taken: FxHashMap<_, PortOwners> = FxHashMap::default();
    let mut clashes = Vec::new();
    for (key, spec) in services {
        let ports = spec.endpoint_spec.iter().flat_map(|it| &it.ports).enumerate();
        // For 0, a free port is picked, so it can't conflict.
        for (index, port) in ports.filter(|(_, it)| it.published_port != 0) {
            let users = taken.entry((port.published_port, port.transport())).or_default();
            // A port that one service repeats is reported by the validation of that service instead.
            if let Some((user, is_mesh)) = users.first_in_conflict(port.is_ingress())
                && user.key != key
            {
                clashes.push(clash(key, index, port.published_port, user, is_mesh));
            }

            let slot = if port.is_ingress() { &mut users.ingress } else { &mut users.host };
            slot.get_or_insert(PortOwner { key, name: &spec.name, index });
        }
    }
    clashes
}

fn clash(key: &str, index: usize, port: u32, user: PortOwner, is_mesh: bool) -> Clash {
    let reason = Refused::PortTaken { port, by: user.name.to_owned(), is_mesh };
    let other = Field::item("EndpointSpec.Ports[]", user.index);
    let field = Field::item("EndpointSpec.Ports[]", index);
    Clash {
        subject: Subject::Service(key.to_owned()),
        with: Subject::Service(user.key.to_owned()),
        refusal: SpecRefusal::new(field, reason).because_of(other),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::swarm::spec::{EndpointSpec, PortConfig};

    fn published(key: &str, mode: &str) -> (String, ServiceSpec) {
        let port = |published_port| PortConfig {
            published_port,
            publish_mode: mode.to_owned(),
            ..PortConfig::default()
        };
        // Swarm chooses a free port for 0, so it never conflicts.
        let ports = EndpointSpec { ports: vec![port(0), port(80)], ..EndpointSpec::default() };
        let name = format!("stk_{key}");
        let spec = ServiceSpec { name, endpoint_spec: Some(ports), ..ServiceSpec::default() };
        (key.to_owned(), spec)
    }

    fn messages(specs: &Specs) -> Vec<String> {
        stack(specs).iter().map(|it| format!("{}: {}", it.refusal.field, it.refusal)).collect()
    }

    #[test]
    fn two_services_share_a_port_only_if_both_publish_it_on_the_nodes() {
        let in_use = "EndpointSpec.Ports[1]: rpc error: code = InvalidArgument desc = \
                      port '80' is already in use by service 'stk_a' (<service-id>) as";
        for (first, second, how) in [
            ("ingress", "ingress", Some("an ingress port")),
            ("ingress", "host", Some("an ingress port")),
            ("host", "ingress", Some("a host-published port")),
            ("host", "host", None),
        ] {
            let services = [published("a", first), published("b", second)].into();
            let expected: Vec<_> = how.map(|it| format!("{in_use} {it}")).into_iter().collect();
            assert_eq!(messages(&Specs::of_services(services)), expected);
        }
    }

    #[test]
    fn names_that_differ_in_case_only_are_the_same() {
        let (_, lower) = published("web", "host");
        let upper = ServiceSpec { name: "stk_WEB".to_owned(), ..ServiceSpec::default() };
        let services = [("WEB".to_owned(), upper), ("web".to_owned(), lower)].into();
        let expected = "Name: rpc error: code = AlreadyExists desc = \
                        name conflicts with an existing object: service stk_web already exists";
        assert_eq!(messages(&Specs::of_services(services)), [expected]);
    }
}
