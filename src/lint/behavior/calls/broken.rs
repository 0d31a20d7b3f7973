//! Finds the calls that work before a deploy, and reach nothing after it.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::behavior::calls::call::{AddressRole, HostResolution, ServiceCall, ServiceId};
use crate::behavior::calls::dns::{Dns, DnsMember, DnsQuery, JoinedNetwork};

/// A name that a service has on a network before a deploy, but not in the new stack file.
pub(crate) struct LostName<'a> {
    /// The full name of the service.
    pub service: &'a str,
    pub network: &'a str,
    pub name: &'a str,
}

/// Returns each name of a service with the network on which it has the name.
pub(super) fn names(spec: &ServiceSpec) -> impl Iterator<Item = (&str, &str)> {
    spec.task_template.networks.iter().flat_map(|network| {
        let all =
            network.aliases.iter().chain([&spec.name, &spec.task_template.container_spec.hostname]);
        all.filter(|it| !it.is_empty()).map(|it| (network.target.as_str(), it.as_str()))
    })
}

/// Returns the names that the services of the stack lose.
pub(crate) fn lost_names<'a>(diff: &Diff<'a>) -> Vec<LostName<'a>> {
    let kept: BTreeSet<_> = diff.specs.services.values().flat_map(names).collect();
    let before = diff.running.services_of(diff.name).flat_map(|(service, it)| {
        names(&it.spec).map(move |(network, name)| LostName { service, network, name })
    });
    before.filter(|it| !kept.contains(&(it.network, it.name))).collect()
}

impl LostName<'_> {
    /// Whether a `call` stops working because the deploy removes this name of a service from a network, as `DB_HOST=db`
    /// does when `db` is renamed.
    pub(crate) fn breaks(
        &self,
        call: &ServiceCall,
        stack: &Stack,
        running: &DeployedState,
    ) -> bool {
        // After the deploy, the host must be a service on another network, or no known service. `Unseen` means that
        // something we don't see, such as another stack, may still have the name.
        let is_unanswered = match &call.resolution {
            HostResolution::Service(target) => target.shares_network == Some(false),
            other => matches!(other, HostResolution::Missing | HostResolution::Unseen),
        };
        if call.role != AddressRole::Connect || !is_unanswered {
            return false;
        }

        // The call can also write the name as `tasks.NAME` or `NAME.NETWORK`.
        let host = call.host.to_ascii_lowercase();
        let network = [JoinedNetwork::named(self.network)];
        if !DnsQuery::parse(&host, &network).name.eq_ignore_ascii_case(self.name) {
            return false;
        }

        let mut foreign_names = foreign(running, stack).flat_map(names);
        let other_stack_answers = foreign_names.any(|it| it == (self.network, self.name));
        // A caller that isn't on the network never reached the name.
        !other_stack_answers && self.network_has(&call.caller, stack, running)
    }

    /// Whether a service is on the network of this name, before or after the deploy.
    fn network_has(&self, service: &ServiceId, stack: &Stack, running: &DeployedState) -> bool {
        if let Some(old) = running.services.get(&service.full_name())
            && names(&old.spec).any(|(network, _)| network == self.network)
        {
            return true;
        }

        let own = stack.services.iter().map(|it| DnsMember::own(it, stack));
        own.chain(Dns::new(stack).in_stack(&service.stack))
            .filter(|member| member.id() == *service)
            .flat_map(|member| member.networks(None))
            .any(|network| network.name.as_deref() == Some(self.network))
    }
}

/// Returns the running services that do not belong to the stack.
fn foreign<'a>(
    running: &'a DeployedState,
    stack: &'a Stack,
) -> impl Iterator<Item = &'a ServiceSpec> {
    let own = running.services_of(&stack.context.stack_name);
    let own: BTreeSet<_> = own.map(|(name, _)| name).collect();
    running.services.values().map(|it| &it.spec).filter(move |it| !own.contains(it.name.as_str()))
}
