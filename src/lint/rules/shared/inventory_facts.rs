//! Inventory queries that several rules share.

use swarm_plan_core::cluster::subnet::Subnet;
use swarm_plan_core::cluster::{Cluster, Node};
use swarm_plan_core::plural;
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::model::Port;
use swarm_plan_core::stack::{Network, Service};
use swarm_plan_core::value::constraint::Role;

use crate::behavior::message_format::backticked_short_list;
use crate::rules::advice::{NodeChange, SuggestedAction};
use crate::rules::framework::rule::StackOnCluster;
use std::collections::BTreeMap;
use std::net::IpAddr;

/// The managers, in the order of the inventory.
pub(crate) fn managers(cluster: &Cluster) -> Vec<&Named<Node>> {
    cluster.nodes.iter().filter(|it| it.role.value == Role::Manager).collect()
}

/// The nodes that have an IP address, which is parsed once for all subnets.
pub(crate) struct NodeAddresses<'a>(Vec<(IpAddr, &'a Named<Node>)>);

impl<'a> NodeAddresses<'a> {
    /// Collects them in the order of the inventory.
    pub(crate) fn of(cluster: &'a Cluster) -> Self {
        let nodes = cluster.nodes.iter();
        Self(nodes.filter_map(|node| Some((node.address.value.parse().ok()?, node))).collect())
    }

    /// The first node with an address in the subnet.
    pub(crate) fn node_in(&self, subnet: Subnet) -> Option<&'a Named<Node>> {
        self.0.iter().find(|(address, _)| subnet.contains(*address)).map(|(_, node)| *node)
    }
}

/// The UDP port of the overlay networks.
pub(crate) fn data_path_port(cluster: &Cluster) -> u16 {
    cluster.settings.data_path_port.as_ref().map_or(4789, |it| it.value)
}

/// The name that a network has in the swarm.
pub(crate) fn real_name(network: &Named<Network>, deployment: &StackOnCluster) -> String {
    network.real_name(deployment.name)
}

/// Returns the locations of a service's published ports, keyed by number and protocol.
pub(crate) fn published_places(service: &Service) -> BTreeMap<(u32, &'static str), ValueLocation> {
    let place =
        |it: &Port| it.published.as_ref().map(|own| ((own.value, it.transport()), own.place));
    service.ports.iter().filter_map(place).collect()
}

/// Returns the help that gives a swarm `count` more managers. It names workers only if no service needs them as such.
pub(crate) fn more_managers(count: usize, deployment: &StackOnCluster) -> String {
    /// The number of choices that are tried.
    const MAX_CHOICES: usize = 8;
    let cluster = deployment.cluster;
    let workers = cluster
        .nodes
        .iter()
        .zip(0..)
        .filter(|(node, _)| node.role.value == Role::Worker && node.is_ready());
    let workers: Vec<u32> = workers.map(|(_, index)| index).collect();

    let running = cluster.services.iter().flatten().map(|it| &it.spec);
    let services: Vec<_> = deployment.all.services.values().chain(running).collect();
    // Only the running swarm shows the services of the other stacks. Without it, a promotion might stop tasks that we
    // don't see, so the help stays general.
    let knows_all = cluster.running.as_ref().is_some_and(|it| it.is_real_swarm());

    let promotion = workers.windows(count).take(MAX_CHOICES).find_map(|nodes| {
        let names =
            backticked_short_list(nodes.iter().map(|it| cluster.nodes[*it as usize].name.as_str()));
        SuggestedAction::ChangeNodes {
            change: NodeChange::Promote,
            nodes,
            cluster,
            services: services.clone(),
            shared_paths: &deployment.stack.context.inventory.shared_paths,
        }
        .if_harmless(format!("promote {names}"))
    });

    match promotion {
        Some(promotion) if knows_all => promotion,
        _ => format!(
            "add {}; a worker that becomes a manager will stop its tasks with `node.role == \
             worker`",
            plural::format_count(count, "new manager")
        ),
    }
}
