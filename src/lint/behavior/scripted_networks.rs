//! The external networks of a stack that its deploy script creates.

use swarm_plan_core::image::build::ScriptedNetwork;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::is_true;
use swarm_plan_core::stack::{Network, Stack};

use crate::behavior::services::users;

/// Returns each external network that a service uses, with the command that creates it.
pub(crate) fn scripted_networks(
    stack: &Stack,
) -> impl Iterator<Item = (&Named<Network>, &ScriptedNetwork)> {
    stack.context.builds.networks.iter().filter_map(|created| {
        let mut external = stack.networks.iter().filter(|it| is_true(&it.external));
        let declared =
            external.find(|it| it.real_name(&stack.context.stack_name) == created.name)?;
        users(stack).contains_key(declared.name.as_str()).then_some((declared, created))
    })
}
