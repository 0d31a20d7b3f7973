//! Finds the calls that work before a deploy, and reach nothing after it.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::running::Running;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::models::calls::call::{Call, Resolution, Role};
use crate::models::calls::dns::{Dns, Joined, Member, Query};

/// A name that a service has on a network before a deploy, but not in the new stack file.
pub(crate) struct LostName<'a> {
    /// The full name of the service.
    pub service: &'a str,
    pub network: &'a str,
    pub name: &'a str,
}

/// Returns each name of a service with the network on which it has the name.
fn names(spec: &ServiceSpec) -> impl Iterator<Item = (&str, &str)> {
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
    /// Whether a call reached the service under this name, and nothing that we know answers it now.
    pub(crate) fn breaks(&self, call: &Call, stack: &Stack, running: &Running) -> bool {
        let is_unanswered = match &call.resolution {
            Resolution::Service(target) => target.shares_network == Some(false),
            other => matches!(other, Resolution::Missing | Resolution::Unseen),
        };
        if call.role != Role::Connect || !is_unanswered {
            return false;
        }
        let host = call.host.to_ascii_lowercase();
        let network = [Joined::named(self.network)];
        if !Query::parse(&host, &network).name.eq_ignore_ascii_case(self.name) {
            return false;
        }
        let is_on_it = |caller: Member| {
            caller.id() == call.caller
                && caller.networks(None).iter().any(|it| it.name.as_deref() == Some(self.network))
        };
        let was_on_it = running.services.get(&call.caller.full_name());
        let own = stack.services.iter().map(|it| Member::own(it, stack));
        let stays =
            foreign(running, stack).flat_map(names).any(|it| it == (self.network, self.name));
        !stays
            && (was_on_it.is_some_and(|it| names(&it.spec).any(|it| it.0 == self.network))
                || own.chain(Dns::new(stack).in_stack(&call.caller.stack)).any(is_on_it))
    }
}

/// Returns the running services that do not belong to the stack.
fn foreign<'a>(running: &'a Running, stack: &'a Stack) -> impl Iterator<Item = &'a ServiceSpec> {
    let own = running.services_of(&stack.surroundings.stack_name);
    let own: BTreeSet<_> = own.map(|it| it.0).collect();
    running.services.values().map(|it| &it.spec).filter(move |it| !own.contains(it.name.as_str()))
}
