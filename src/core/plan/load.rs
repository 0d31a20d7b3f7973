//! Sums the reservations and limits of the tasks on each node.

use crate::cluster::{Amount, Cluster, Node};
use crate::plan::service::{PlannedService, is_running};
use crate::scheduler::{Demand, Options};

/// The reservations and limits of the tasks on one node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Load {
    /// CPU, in billionths of a core.
    pub cpus: Share,
    /// Memory, in bytes.
    pub memory: Share,
    /// The generic resources by kind, in the order in which the node lists them.
    pub generic: Vec<(String, Share)>,
    /// The number of running tasks.
    pub tasks: u32,
    /// The number of running tasks without a memory limit.
    pub unlimited: u32,
}

/// The usage of one resource on a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Share {
    /// The node's capacity, or `None` if it is unknown.
    pub total: Option<i64>,
    pub reserved: i64,
    /// The sum of the tasks' limits.
    pub limit: i64,
}

impl Share {
    /// Returns the unreserved amount, which is negative if the node is overcommitted.
    pub fn free(&self) -> Option<i64> {
        Some(self.total?.saturating_sub(self.reserved))
    }
}

/// Returns for each node what its running tasks reserve, and the sum of their limits.
pub(super) fn loads(
    cluster: &Cluster,
    services: &[PlannedService],
    options: &Options,
) -> Vec<Load> {
    let mut loads: Vec<Load> = cluster.nodes.iter().map(|it| empty(it)).collect();
    for service in services {
        let demand = Demand::of(service.spec, &options.networks);
        let resources = service.spec.task_template.resources.as_ref();
        let limits = resources.and_then(|it| it.limits.as_ref());
        let (cpus, memory) = limits.map_or((0, 0), |it| (it.nano_cpus, it.memory_bytes));

        for task in service.tasks.iter().filter(|it| is_running(it)) {
            let Some(load) = task.node.and_then(|it| loads.get_mut(it as usize)) else { continue };
            load.tasks += 1;
            // A memory limit of 0 means that there is none.
            load.unlimited += u32::from(memory == 0);
            load.cpus.add(demand.nano_cpus, cpus);
            load.memory.add(demand.memory_bytes, memory);
            reserve_generic(load, &demand);
        }
    }
    loads
}

/// Adds the generic resources that one task reserves, such as GPUs, to the load of its node.
fn reserve_generic(load: &mut Load, demand: &Demand) {
    for resource in &demand.generic {
        let share = load.generic.iter_mut().find(|(kind, _)| kind == resource.kind);
        if let (Some((_, share)), Some(count)) = (share, resource.count) {
            share.add(count, 0);
        }
    }
}

/// Returns the load of a node without tasks, which has only its total CPUs, memory and generic resources, such as GPUs.
fn empty(node: &Node) -> Load {
    let total = |total| Share { total, ..Share::default() };
    let mut generic: Vec<(String, Share)> = Vec::new();
    for it in &node.generic_resources {
        let count = match &it.amount {
            Amount::Count(count) => *count,
            Amount::Named(names) => names.len() as i64,
        };
        // A node can list one kind of resource several times.
        match generic.iter_mut().find(|(kind, _)| *kind == it.kind) {
            Some((_, share)) => share.total = share.total.map(|it| it.saturating_add(count)),
            None => generic.push((it.kind.clone(), total(Some(count)))),
        }
    }

    Load {
        cpus: total(node.nano_cpus.as_ref().map(|it| it.value)),
        memory: total(node.memory_bytes.as_ref().map(|it| it.value)),
        generic,
        ..Load::default()
    }
}

impl Share {
    fn add(&mut self, reserved: i64, limit: i64) {
        self.reserved = self.reserved.saturating_add(reserved);
        self.limit = self.limit.saturating_add(limit);
    }
}
