//! Finds what calls a port on the nodes, and so needs it to be published.

use std::collections::BTreeSet;
use std::net::Ipv4Addr;

use swarm_plan_core::cluster::Node;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::neighborhood::NeighborKey;
use swarm_plan_core::stack::neighbors::{NeighborService, NeighborStack};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::address::{ExpectedValue, addresses};
use crate::behavior::calls::dns::DnsMember;
use crate::behavior::calls::networks::attached_network_keys;
use crate::behavior::calls::{AddressRole, ServiceCall, ServiceId, settings};

/// The names and addresses under which a container reaches its own node.
const GATEWAYS: [&str; 3] = ["172.17.0.1", "172.18.0.1", "host.docker.internal"];

/// Where the `fluentd` driver sends logs by default.
const FLUENTD: &str = "localhost:24224";

/// The ports that logging drivers use if the address in these options has none.
const DEFAULT_LOG_PORTS: [(&str, u16); 2] = [("fluentd-address", 24224), ("syslog-address", 514)];

/// A service that needs a published port.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PortUser {
    pub purpose: PortNeed,
    pub service: ServiceId,
}

/// Why a service needs a port.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum PortNeed {
    /// The Engine sends its logs there.
    Logs,
    /// The Engine pulls its image from there.
    Image,
    /// Its program connects to it.
    Call,
}

/// A port that a service publishes.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PublishedPort<'a> {
    pub published: u32,
    /// The port in the container.
    pub target: u32,
    /// The nodes, as far as they are known.
    pub nodes: &'a [Named<Node>],
}

/// A port that a service names, or that the Engine calls for it.
#[derive(PartialEq, Eq, Hash)]
struct CalledPort {
    number: u32,
    /// Whether the host is an IP address, `localhost`, or has a domain.
    has_domain: bool,
}

impl NeighborKey for CalledPort {
    /// Returns the ports of the addresses in the settings of another stack's service, and those that the Docker daemon
    /// calls for its logs or its image. They are the keys for finding the users of a published port.
    fn of_service(stack: &NeighborStack, service: &NeighborService) -> Vec<Self> {
        let key = |host: &str, port: Option<u16>| {
            Some(Self {
                number: port?.into(),
                // A host without a domain, such as `db`, is rarely a node, so its calls are indexed separately.
                has_domain: host.contains('.') || host == "localhost",
            })
        };
        let mut calls = Vec::new();
        settings::read(DnsMember::neighbor(stack, service), None, &mut calls);
        // `localhost` is the container itself. It only means the node on the network `host`.
        calls.retain(|it| {
            !it.is_loopback() || attached_network_keys(&service.service).contains(&"host")
        });
        let of_engine =
            engine_calls(&service.service).filter_map(|(_, host, port)| key(host, port));
        calls.iter().filter_map(|it| key(&it.host, it.port)).chain(of_engine).collect()
    }
}

/// Returns the hosts and ports to which the Docker daemon connects for a service: its log server and its registry.
fn engine_calls(service: &Service) -> impl Iterator<Item = (PortNeed, &str, Option<u16>)> {
    let options = service.logging.iter().flat_map(|it| it.options.iter().flatten());
    // Such options include `syslog-address` and `loki-url`.
    let targets = options.filter(|it| it.name.ends_with("-address") || it.name.ends_with("-url"));
    let default_port = |option: &str| {
        DEFAULT_LOG_PORTS.iter().find(|(name, _)| *name == option).map(|(_, port)| *port)
    };
    let mut values: Vec<_> = targets
        .map(|it| (PortNeed::Logs, it.value.as_str(), default_port(it.name.as_str())))
        .collect();
    // Without an address, the `fluentd` driver uses a default one.
    if values.is_empty()
        && service.logging.as_ref().is_some_and(|it| text(it.driver.as_ref()) == "fluentd")
    {
        values.push((PortNeed::Logs, FLUENTD, None));
    }
    // In `localhost:5000/shop`, the part before the slash is the registry.
    if let Some((registry, _)) = text(service.image.as_ref()).split_once('/') {
        values.push((PortNeed::Image, registry, None));
    }

    values.into_iter().flat_map(|(purpose, value, fallback)| {
        addresses(value, ExpectedValue::Address)
            .into_iter()
            .map(move |it| (purpose, &value[it.host], it.port.or(fallback)))
    })
}

impl PublishedPort<'_> {
    /// Returns the services that need this port to be published, in a stack with these `calls` and in the other
    /// stacks of the swarm.
    ///
    /// A call to `10.0.0.5:5432`, the address of a node, needs the published port. A call to the service `db:5432`
    /// does not.
    pub(crate) fn users(self, stack: &Stack, calls: &[ServiceCall]) -> BTreeSet<PortUser> {
        // Look up the services of other stacks that name this port.
        let mut called_ports = vec![CalledPort { number: self.published, has_domain: true }];
        // A host without a domain, as in `node1:5432`, can only be recognized as a node if the nodes are known.
        if !self.nodes.is_empty() {
            called_ports.push(CalledPort { number: self.published, has_domain: false });
        }
        let others =
            stack.neighborhood().services_with_any(called_ports).into_iter().map(DnsMember::from);

        // `calls` only covers this stack, so find those of the other stacks' services that name this port.
        let mut calls_of_others = Vec::new();
        for member in others.clone() {
            settings::read(member, None, &mut calls_of_others);
        }

        // The Docker daemon can use the port on behalf of a service, to send its logs or to pull its image.
        let mut users = BTreeSet::new();
        for member in stack.services.iter().map(|it| DnsMember::own(it, stack)).chain(others) {
            let purpose = self.use_by_engine(member.service);
            users.extend(purpose.map(|purpose| PortUser { purpose, service: member.id() }));
        }

        // A call that reaches no service by its name can mean the port on a node.
        for call in
            calls.iter().chain(&calls_of_others).filter(|it| it.role == AddressRole::Connect)
        {
            let is_on_node = || {
                call.caller
                    .find(stack)
                    .is_some_and(|it| attached_network_keys(it).contains(&"host"))
            };
            if call.target().is_none() && self.is_at(&call.host, call.port, is_on_node) {
                users.insert(PortUser { purpose: PortNeed::Call, service: call.caller.clone() });
            }
        }
        users
    }

    /// Returns why the Engine calls the port for a service.
    fn use_by_engine(self, service: &Service) -> Option<PortNeed> {
        engine_calls(service)
            .find(|(_, host, port)| self.is_at(host, *port, || true))
            .map(|(purpose, ..)| purpose)
    }

    /// Whether a connection to `host` and `port` probably reaches this published port on a node, as `10.0.0.5:5432` or
    /// `host.docker.internal:5432` does.
    ///
    /// `is_on_node` says whether the caller uses the node's own network, as the Docker daemon does. Only then does
    /// `localhost` mean the node.
    fn is_at(self, host: &str, port: Option<u16>, is_on_node: impl FnOnce() -> bool) -> bool {
        if port.map(u32::from) != Some(self.published) {
            return false;
        }

        let address = host.parse::<Ipv4Addr>().ok();
        if host == "localhost" || address.is_some_and(|it| it.is_loopback() || it.is_unspecified())
        {
            return is_on_node();
        }

        // `node1.example.com` also means the node `node1`.
        let is_node = |it: &Named<Node>| {
            it.address.value == host
                || [host.split('.').next(), Some(host)].contains(&Some(&it.hostname.value))
        };
        if GATEWAYS.contains(&host) || self.nodes.iter().any(is_node) {
            return true;
        }

        let knows_addresses = self.nodes.iter().any(|it| !it.address.is_empty());
        // Any server can have the usual port of its program, but hardly the number that this stack has chosen.
        let is_custom_port = self.published != self.target && ![80, 443].contains(&self.published);
        match address {
            // The address is none of the known ones. If any node has a known address, assume that all do.
            Some(_) if knows_addresses => false,
            // A private address is probably a node. A public one needs the custom port as evidence.
            Some(address) => address.is_private() || is_custom_port,
            // So does a domain such as `db.example.com`, which may point at a node.
            None => is_custom_port && host.contains('.'),
        }
    }
}
