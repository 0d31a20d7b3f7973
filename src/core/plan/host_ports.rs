//! Tells whether ports in host mode leave a node. Their clients use the address of that node.

use std::collections::BTreeSet;

use crate::cluster::running::shortfall::constraints;
use crate::cluster::running::{RunningService, Tasks};
use crate::cluster::{Cluster, TaskState};
use crate::plan::moved::{allowed_nodes, may_run_on, split_at_update};
use crate::swarm::spec::ServiceSpec;
use crate::value::constraint::{self, Key, Operator};
use crate::watch::WatchedTask;

/// Ports in host mode that close on some nodes, and open on others. No list is empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HostPortMove {
    pub ports: Vec<u32>,
    /// The host names of the nodes, or their ids if those are not known.
    pub from: Vec<String>,
    pub to: Vec<String>,
    /// Whether the nodes are alternatives, among which the scheduler chooses.
    pub is_choice: bool,
}

impl HostPortMove {
    /// Returns the ports in host mode that `new` constraints take to other nodes, as when `node.hostname == edge1`
    /// becomes `node.hostname == edge2`. Clients that use the address of the old node lose them.
    pub(crate) fn planned(
        running: &RunningService,
        new: &ServiceSpec,
        cluster: Option<&Cluster>,
    ) -> Option<Self> {
        let old = &running.spec;
        if constraints(old) == constraints(new) {
            return None;
        }
        let ports = kept_ports(old, new)?;
        // Without a list of nodes, a move is only recognized if both specs are pinned to a hostname.
        let Some(cluster) = cluster else {
            let (from, to) = pinned_host(old).zip(pinned_host(new))?;
            let is_move = !from.eq_ignore_ascii_case(&to);
            return is_move.then(|| Self {
                ports,
                from: vec![from],
                to: vec![to],
                is_choice: false,
            });
        };

        // The ports are on the nodes that have a task. If the tasks are unknown, they can be on any allowed node.
        let tasks = running.tasks.iter().flat_map(Tasks::wanted);
        let occupied = tasks.map(|it| it.node.as_str()).filter(|it| !it.is_empty());
        let before =
            if running.tasks.is_some() { occupied.collect() } else { allowed_nodes(old, cluster) };
        let mut after = allowed_nodes(new, cluster);
        // A paused node takes no new task, but keeps the one that it has.
        after.extend(before.iter().filter(|it| may_run_on(new, it, cluster)));

        // Without the tasks, a replica may be on a node that stays allowed.
        let is_global = new.mode.is_per_node();
        if running.tasks.is_none() && !is_global && !before.is_disjoint(&after) {
            return None;
        }
        let moved = Self::between(ports, &before, &after, cluster)?;
        // A global service runs on all the new nodes. For replicas, the scheduler chooses among them.
        Some(Self { is_choice: !is_global, ..moved })
    }

    /// Returns the move of an update that `started` at this timestamp. `tasks` includes the ended ones.
    pub fn observed(
        service: &RunningService,
        started: &str,
        tasks: &[WatchedTask],
        cluster: &Cluster,
    ) -> Option<Self> {
        let ports = kept_ports(service.previous.as_ref().unwrap_or(&service.spec), &service.spec)?;
        let (old_nodes, _) = split_at_update(service, started, tasks);
        let before = old_nodes.into_values().map(String::as_str).collect();
        let running =
            tasks.iter().filter(|it| it.service == service.id && it.state == TaskState::Running);
        Self::between(ports, &before, &running.map(|it| it.node.as_str()).collect(), cluster)
    }

    /// Compares the ids of the nodes that have the ports.
    fn between(
        ports: Vec<u32>,
        before: &BTreeSet<&str>,
        after: &BTreeSet<&str>,
        cluster: &Cluster,
    ) -> Option<Self> {
        let name = |id: &&str| {
            cluster.node(id).map_or(*id, |it| cluster.nodes[it].hostname.as_str()).to_owned()
        };
        let [from, to] = [before.difference(after), after.difference(before)]
            .map(|nodes| Vec::from_iter(nodes.map(name).collect::<BTreeSet<_>>()));
        (!from.is_empty() && !to.is_empty()).then_some(Self { ports, from, to, is_choice: false })
    }
}

/// Returns the ports that both specs publish in host mode, if there are any.
fn kept_ports(old: &ServiceSpec, new: &ServiceSpec) -> Option<Vec<u32>> {
    let [old, new] = [old, new].map(|spec| {
        let ports =
            spec.endpoint_spec.iter().flat_map(|it| &it.ports).filter(|it| !it.is_ingress());
        ports.map(|it| it.published_port).filter(|it| *it > 0).collect::<BTreeSet<_>>()
    });
    (!old.is_disjoint(&new)).then(|| old.intersection(&new).copied().collect())
}

/// Returns the node in a constraint such as `node.hostname == edge1`.
fn pinned_host(spec: &ServiceSpec) -> Option<String> {
    let mut all = constraints(spec).iter().filter_map(|it| constraint::read(it).ok());
    all.find(|it| it.operator == Operator::Equal && it.key == Key::Hostname).map(|it| it.value.text)
}
