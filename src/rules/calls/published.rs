//! Finds what calls a port on the nodes, and so needs it to be published.

use std::collections::BTreeSet;
use std::net::Ipv4Addr;

use swarm_plan_core::cluster::Node;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::calls::address::{Expect, addresses};
use crate::rules::calls::dns::Member;
use crate::rules::calls::networks::networks;
use crate::rules::calls::{Call, Role, ServiceId, settings};

/// The names and addresses under which a container reaches its own node.
const GATEWAYS: [&str; 3] = ["172.17.0.1", "172.18.0.1", "host.docker.internal"];

/// Where the `fluentd` driver sends logs by default.
const FLUENTD: &str = "localhost:24224";

/// A service that needs a published port.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PortUser {
    pub purpose: Purpose,
    pub service: ServiceId,
}

/// Why a service needs a port.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Purpose {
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

impl PublishedPort<'_> {
    /// Returns its users in a stack with these `calls`, and in the other stacks of the swarm. This visits every
    /// stack of the run.
    pub(crate) fn users(self, stack: &Stack, calls: &[Call]) -> BTreeSet<PortUser> {
        let neighbors = stack.neighborhood().all();
        let others = neighbors.0.iter().flat_map(|other| {
            other.stack.services.iter().map(|it| Member::neighbor(&other.stack, it))
        });
        let (mut users, mut outside) = (BTreeSet::new(), Vec::new());
        others.clone().for_each(|it| settings::read(it, None, &mut outside));
        for member in stack.services.iter().map(|it| Member::own(it, stack)).chain(others) {
            let purpose = self.use_by_engine(member.service);
            users.extend(purpose.map(|purpose| PortUser { purpose, service: member.id() }));
        }
        for call in calls.iter().chain(&outside).filter(|it| it.role == Role::Connect) {
            let is_on_node =
                || call.caller.find(stack).is_some_and(|it| networks(it).contains(&"host"));
            if call.target().is_none() && self.is_at(&call.host, call.port, is_on_node) {
                users.insert(PortUser { purpose: Purpose::Call, service: call.caller.clone() });
            }
        }
        users
    }

    /// Returns why the Engine calls the port for a service.
    fn use_by_engine(self, service: &Service) -> Option<Purpose> {
        let names = |value: &str| {
            let found = addresses(value, Expect::Address);
            found.into_iter().any(|it| self.is_at(&value[it.host], it.port, || true))
        };
        let logs = service.logging.as_ref().is_some_and(|logging| {
            let options = logging.options.iter().flatten();
            let mut targets = options
                .filter(|it| it.name.ends_with("-address") || it.name.ends_with("-url"))
                .peekable();
            targets.peek().is_none() && text(logging.driver.as_ref()) == "fluentd" && names(FLUENTD)
                || targets.any(|it| names(&it.value))
        });
        let pulls = text(service.image.as_ref())
            .split_once('/')
            .is_some_and(|(registry, _)| names(registry));
        logs.then_some(Purpose::Logs).or(pulls.then_some(Purpose::Image))
    }

    /// Whether an address probably means this port. A caller that `is_on_node` shares its loopback address.
    fn is_at(self, host: &str, port: Option<u16>, is_on_node: impl FnOnce() -> bool) -> bool {
        if port.map(u32::from) != Some(self.published) {
            return false;
        }
        let address = host.parse::<Ipv4Addr>().ok();
        if host == "localhost" || address.is_some_and(|it| it.is_loopback() || it.is_unspecified())
        {
            return is_on_node();
        }
        let is_node = |it: &Named<Node>| {
            it.address.value == host
                || [host.split('.').next(), Some(host)].contains(&Some(&it.hostname.value))
        };
        let knows_addresses = self.nodes.iter().any(|it| !it.address.is_empty());
        // Any server can have the usual port of its program, but hardly the number that this stack has chosen.
        let is_chosen = self.published != self.target && ![80, 443].contains(&self.published);
        GATEWAYS.contains(&host)
            || self.nodes.iter().any(is_node)
            || match address {
                Some(address) => !knows_addresses && (address.is_private() || is_chosen),
                None => is_chosen && host.contains('.'),
            }
    }
}
