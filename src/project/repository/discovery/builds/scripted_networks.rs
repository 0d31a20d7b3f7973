//! Finds the networks that a script creates on its way to a deploy.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::image::build::{ScriptedNetwork, may_equal};

use crate::repository::discovery::base::route::DeployRoute;
use crate::repository::discovery::builds::recreated_objects::{ObjectAction, ObjectCommand};

/// Returns the networks that the `commands` create before any of the `routes` of a stack.
pub(super) fn before(routes: &[DeployRoute], commands: &[ObjectCommand]) -> Vec<ScriptedNetwork> {
    let by_route: Vec<_> = routes.iter().map(|it| before_route(it, commands)).collect();
    let mut networks = BTreeMap::new();
    for (name, network) in by_route.iter().flatten() {
        let is_certain =
            network.is_certain && by_route.iter().all(|it| it.get(name) == Some(network));
        networks.entry(name).or_insert_with(|| ScriptedNetwork { is_certain, ..network.clone() });
    }
    networks.into_values().collect()
}

/// Returns, by name, the networks that the `commands` create on the way to one `deploy` command and don't remove again.
/// If a network is created several times, the first command counts.
fn before_route<'a>(
    deploy: &DeployRoute,
    commands: &'a [ObjectCommand],
) -> BTreeMap<&'a str, ScriptedNetwork> {
    let mut networks = BTreeMap::<&str, ScriptedNetwork>::new();
    // These are the networks that some command may create for the whole swarm, and not as a local one such as a bridge.
    let mut may_span_swarm = BTreeSet::new();
    for command in commands {
        match &command.action {
            // Skip a command that would add nothing. Each path through a script repeats the command, and comparing its
            // branches is slow.
            ObjectAction::CreateNetwork(network)
                if networks.contains_key(network.name.as_str())
                    && (network.is_local || may_span_swarm.contains(&network.name)) => {}
            ObjectAction::CreateNetwork(network) if command.prepares(deploy) => {
                // A command inside an `if` or a `case` is only sure to run if the deploy is in the same branch.
                let always_runs = command.branches.iter().all(|it| deploy.branches.contains(it));
                let is_certain = network.is_certain && always_runs;
                networks
                    .entry(&network.name)
                    .or_insert_with(|| ScriptedNetwork { is_certain, ..network.clone() });
                may_span_swarm.extend((!network.is_local).then_some(&network.name));
            }
            ObjectAction::RemoveNetworks(patterns) if command.prepares(deploy) => {
                networks.retain(|name, _| !patterns.iter().any(|it| may_equal(it, name)));
            }
            _ => {}
        }
    }

    // Drop a local network that is only one of the script's options. Assume that a script that can create either kind
    // chooses a bridge only for Compose, or as a last resort.
    networks.retain(|_, it| !it.is_local || it.is_certain || !may_span_swarm.contains(&it.name));
    networks
}
