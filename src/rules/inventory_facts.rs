//! Inventory queries that several rules share.

use swarm_plan_core::cluster::subnet::Subnet;
use swarm_plan_core::cluster::{Cluster, Node};
use swarm_plan_core::source::{Named, Place};
use swarm_plan_core::stack::model::Port;
use swarm_plan_core::stack::{Network, Service};
use swarm_plan_core::value::constraint::Role;

use crate::rules::framework::rule::Deployment;
use std::collections::BTreeMap;
use std::net::IpAddr;

/// The managers, in the order of the inventory.
pub(super) fn managers(cluster: &Cluster) -> Vec<&Named<Node>> {
    cluster.nodes.iter().filter(|it| it.role.value == Role::Manager).collect()
}

/// The first node with an address in the subnet.
pub(super) fn node_in(subnet: Subnet, cluster: &Cluster) -> Option<&Named<Node>> {
    let is_in =
        |it: &&Named<Node>| it.address.value.parse::<IpAddr>().is_ok_and(|it| subnet.contains(it));
    cluster.nodes.iter().find(is_in)
}

/// The UDP port of the overlay networks.
pub(super) fn data_path_port(cluster: &Cluster) -> u16 {
    cluster.settings.data_path_port.as_ref().map_or(4789, |it| it.value)
}

/// The name that a network has in the swarm.
pub(super) fn real_name(network: &Named<Network>, deployment: &Deployment) -> String {
    network.real_name(deployment.name)
}

/// Returns the locations of a service's published ports, keyed by number and protocol.
pub(super) fn published_places(service: &Service) -> BTreeMap<(u32, &'static str), Place> {
    let place =
        |it: &Port| it.published.as_ref().map(|own| ((own.value, it.transport()), own.place));
    service.ports.iter().filter_map(place).collect()
}
