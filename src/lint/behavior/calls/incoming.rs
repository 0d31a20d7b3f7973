//! The calls that the services of other stacks make to a stack. Their places are not valid in its sources.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::neighborhood::NeighborKey;
use swarm_plan_core::stack::neighbors::{NeighborService, NeighborStack};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::dns::{Dns, DnsMember, DnsName, DnsQuery};
use crate::behavior::calls::{ServiceCall, hide, settings};

/// A name that a service looks up.
#[derive(PartialEq, Eq, Hash)]
struct Wanted(DnsName);

impl Wanted {
    /// Returns the names that can answer a call.
    fn by(stack: &NeighborStack, caller: DnsMember, call: &ServiceCall) -> Vec<Self> {
        let host = call.host.to_ascii_lowercase();
        let name = DnsQuery::parse(&host, &caller.networks(None)).name;
        let networks = caller.asked_networks(stack, &host);
        let networks = networks.iter().filter_map(|it| it.name.as_deref());
        let names = networks.map(|it| DnsName::On(it.to_owned(), name.to_owned()));
        let anywhere = [DnsName::Full, DnsName::Anywhere].map(|it| it(name.to_owned()));
        names.chain(anywhere).map(Self).collect()
    }
}

impl NeighborKey for Wanted {
    fn of_service(stack: &NeighborStack, service: &NeighborService) -> Vec<Self> {
        let caller = DnsMember::neighbor(stack, service);
        unresolved(caller).iter().flat_map(|it| Self::by(stack, caller, it)).collect()
    }
}

fn unresolved(caller: DnsMember) -> Vec<ServiceCall> {
    let mut calls = Vec::new();
    settings::read(caller, None, &mut calls);
    // These never reach another stack, and most health checks have one.
    calls.retain(|it| !it.is_loopback());
    calls
}

/// Returns the resolved calls that look up a name. This includes listeners, public names and guesses.
fn to_name(stack: &Stack, name: DnsName) -> impl Iterator<Item = ServiceCall> {
    let dns = Dns::new(stack);
    let callers = stack.neighborhood().services(Wanted(name.clone()));
    let wanted = Wanted(name);
    callers.flat_map(move |resident| {
        let caller = DnsMember::from(resident);
        let mut calls = unresolved(caller);
        calls.retain(|it| Wanted::by(resident.stack, caller, it).contains(&wanted));
        // The variables of another stack are not known, so each may be secret.
        calls.iter_mut().filter(|it| it.place.is_interpolated()).for_each(hide::reduce);
        dns.resolve_all(caller, &mut calls);
        calls
    })
}

/// Returns the connections that can lead to a service of `stack`. One can occur several times.
pub fn to_service<'a>(
    stack: &'a Stack,
    service: &'a Named<Service>,
) -> impl Iterator<Item = ServiceCall> {
    let is_alone = stack.neighborhood().is_alone();
    let names = if is_alone { Vec::new() } else { DnsMember::own(service, stack).dns_names() };
    let names = names.into_iter().filter(|it| !matches!(it, DnsName::Anywhere(_)));
    names.flat_map(|it| to_name(stack, it)).filter(ServiceCall::is_connection)
}

/// Returns the connections to a name from the services on a network.
pub(crate) fn on_network<'a>(
    stack: &'a Stack,
    network: &str,
    name: &str,
) -> impl Iterator<Item = ServiceCall> + use<'a> {
    let name = DnsName::On(network.to_owned(), name.to_ascii_lowercase());
    to_name(stack, name).filter(ServiceCall::is_connection)
}

/// Returns the calls of a name, from any network and in any role.
pub(crate) fn anywhere<'a>(
    stack: &'a Stack,
    name: &str,
) -> impl Iterator<Item = ServiceCall> + use<'a> {
    to_name(stack, DnsName::Anywhere(name.to_ascii_lowercase()))
}
