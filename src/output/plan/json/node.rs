//! Nodes and their reserved resources in the JSON output of `plan`.

use std::collections::BTreeMap;

use serde::Serialize;
use swarm_plan_core::plan::{Plan, Share};
use swarm_plan_core::value::constraint::Role;

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct NodeJson<'a> {
    /// The name of the node in the inventory.
    name: &'a str,
    #[cfg_attr(test, schemars(extend("enum" = [Role::Manager, Role::Worker].map(role))))]
    role: &'static str,
    #[cfg_attr(test, schemars(extend("enum" = swarm_plan_core::cluster::Availability::WORDS)))]
    availability: &'static str,
    #[cfg_attr(test, schemars(extend("enum" = swarm_plan_core::cluster::NodeStatus::WORDS)))]
    state: &'static str,
    zone: Option<&'a str>,
    tasks: u32,
    nano_cpus: Amount,
    memory_bytes: Amount,
    generic: BTreeMap<&'a str, Amount>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Amount {
    /// Null if unknown.
    total: Option<i64>,
    reserved: i64,
    /// The sum of the limits of all tasks.
    limit: i64,
}

impl From<Share> for Amount {
    fn from(it: Share) -> Self {
        Self { total: it.total, reserved: it.reserved, limit: it.limit }
    }
}

pub(super) fn nodes<'p>(plan: &'p Plan) -> Vec<NodeJson<'p>> {
    let nodes = plan.cluster.nodes.iter().zip(&plan.loads).map(|(own, load)| NodeJson {
        name: &own.name.value,
        role: role(own.role.value),
        availability: own.availability.value.as_str(),
        state: own.state.value.as_str(),
        zone: own.zone.as_ref().map(|it| it.value.as_str()),
        tasks: load.tasks,
        nano_cpus: load.cpus.into(),
        memory_bytes: load.memory.into(),
        generic: load.generic.iter().map(|(kind, it)| (kind.as_str(), (*it).into())).collect(),
    });
    nodes.collect()
}

fn role(role: Role) -> &'static str {
    match role {
        Role::Manager => "manager",
        Role::Worker => "worker",
    }
}
