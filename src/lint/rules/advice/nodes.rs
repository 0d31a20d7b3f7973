//! Advice that changes nodes.

use swarm_plan_core::cluster::{Cluster, Node};
use swarm_plan_core::plan::failure_effect::FailureModel;
use swarm_plan_core::plan::{DisplacedTask, Hit, Plan};
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::value::constraint::Role;
use swarm_plan_core::value::shared_paths::SharedPaths;

use crate::behavior::constraints::constraints;
use crate::behavior::message_format::{backticked_path, closest_spelling};
use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::rules::advice::dependents::{AffectedDependents, Dependents};
use crate::rules::advice::workload::data_in_task;
use crate::rules::advice::{ActionCost, Workload};

/// A change of a node, after which Swarm stops the tasks whose constraints it no longer meets.
#[derive(Clone, Copy, Debug)]
pub enum NodeChange<'a> {
    /// Makes a worker a manager.
    Promote,
    /// Adds labels, or gives them other values.
    Labels(&'a [(String, String)]),
}

impl NodeChange<'_> {
    /// Returns the cost of making this change to the nodes with the indexes `nodes`, by trying it on copies of
    /// them.
    ///
    /// For example, promoting the only worker leaves no node for a service with `node.role == worker`. If every
    /// service keeps a node, the cost is the local data of the first one that may have to move.
    pub(super) fn loss(
        self,
        nodes: &[u32],
        cluster: &Cluster,
        services: &[&ServiceSpec],
        shared_paths: &SharedPaths,
    ) -> Option<ActionCost> {
        // Only nodes that accept tasks can be lost or kept as a place for a service.
        let ready = cluster.nodes.iter().zip(0..).filter(|(node, _)| node.is_ready());
        let (chosen, unchanged_nodes): (Vec<_>, Vec<_>) =
            ready.partition(|(_, index)| nodes.contains(index));
        let changed: Vec<_> =
            chosen.iter().map(|(node, _)| (&node.value, self.applied_to(node))).collect();

        let mut without_node = Vec::new();
        let mut data_left_behind = None;
        for spec in services {
            let constraints = constraints(spec);
            let fits = |node: &Node| constraints.iter().all(|it| it.matches(&node.facts()));
            let loses_node = changed.iter().any(|(before, after)| fits(before) && !fits(after));
            if !loses_node {
                continue;
            }

            let keeps_node = unchanged_nodes.iter().any(|(node, _)| fits(node))
                || changed.iter().any(|(_, after)| fits(after));
            if keeps_node {
                data_left_behind =
                    data_left_behind.or_else(|| Workload::of_spec(spec, shared_paths).local_data);
            } else if !without_node.contains(&spec.name) {
                without_node.push(spec.name.clone());
            }
        }

        if without_node.is_empty() {
            data_left_behind.map(ActionCost::DataOnNode)
        } else {
            Some(ActionCost::Tasks(without_node))
        }
    }

    fn applied_to(self, node: &Node) -> Node {
        let mut node = node.clone();
        match self {
            Self::Promote => node.role.value = Role::Manager,
            Self::Labels(labels) => node.labels.extend(labels.iter().cloned()),
        }
        node
    }
}

/// What the simulation of a drain shows for one service.
#[derive(Clone, Copy, Debug)]
pub struct Drain<'a> {
    pub plan: &'a Plan<'a>,
    pub failures: &'a FailureModel,
    pub hit: &'a Hit,
    pub moves: &'a [DisplacedTask],
    /// The number of its running tasks after the node is active again.
    pub restored: usize,
    pub dependents: &'a Dependents<'a>,
}

impl Drain<'_> {
    /// Returns what draining the nodes costs one service, so that the advice to drain them can warn about it.
    ///
    /// `moves` has the simulated fate of each task on those nodes. `hit` counts the service's running tasks `before`
    /// the drain and immediately after it (`at_once`), and `restored` counts them once the nodes are active again.
    pub(super) fn losses(self) -> Vec<ActionCost> {
        let Self { plan, failures, hit, moves, restored, dependents } = self;
        let mut losses = Vec::new();

        // A task that restarts on another node leaves its local volumes and directories behind.
        if let Some(task) = moves.iter().find(|it| it.leaves_data()) {
            let is_node_known = !failures.has_assumed_nodes(task.service);
            losses.push(ActionCost::DataOnDrained {
                node: is_node_known.then(|| plan.node(task.from).to_owned()),
                has_volume: plan.starts_with_empty_volume(task),
                places: task.left_behind.clone(),
            });
        }
        losses.extend(data_in_task(plan.services[hit.service].spec));

        // Fewer tasks run in the end than before the drain.
        if restored < hit.before {
            losses.push(ActionCost::TasksForGood(hit.before - restored));
        }
        // A port in host mode moves with its task, and so gets another IP address.
        losses.extend(moves.iter().flat_map(|it| plan.moved_ports(it)).map(ActionCost::Address));

        // Callers and routes notice only if no task is left until the replacements start.
        let goes_down = hit.at_once == 0;
        if goes_down {
            let AffectedDependents { callers, routes } =
                dependents.of(plan.services[hit.service].name);
            if !callers.is_empty() || !routes.is_empty() {
                losses.push(ActionCost::Dependents {
                    callers: callers
                        .into_iter()
                        .map(|it| plan.facts.shown_name(it).to_owned())
                        .collect(),
                    routes,
                });
            }
        }

        losses
    }
}

impl Workload {
    /// Describes the only node that may get a label for this service, if it has local data.
    pub fn node_with_data(&self) -> Option<String> {
        Some(format!(
            "the node that has the data in {}, if there is any yet",
            backticked_path(self.local_data.as_ref()?)
        ))
    }
}

/// Starts the command that gives labels to a node. The name of the node comes next.
pub(crate) fn label_command(
    swarm: &SwarmSelection,
    labels: &[(String, String)],
) -> SuggestedCommand {
    labels.iter().fold(SuggestedCommand::docker(swarm, "node update"), |it, (name, value)| {
        it.option("--label-add", &format!("{name}={value}"))
    })
}

/// Returns the name and the value of the node label that the constraint `node.labels.NAME == VALUE` probably means.
/// Returns `None` if a node already has that label, or if none is similar.
///
/// Either part can be the typo. If the nodes have `disk=ssd`, then `disk == sssd` gives `("disk", "ssd")`.
pub(crate) fn misspelled_label<'a>(
    name: &'a str,
    value: &'a str,
    cluster: &'a Cluster,
) -> Option<(&'a str, &'a str)> {
    // Words that differ only in digits, such as `db1` and `db2`, are usually not typos of each other.
    let without_digits =
        |word: &str| word.replace(|character: char| character.is_ascii_digit(), "");
    let values: Vec<&str> =
        cluster.nodes.iter().filter_map(|it| it.labels.get(name)).map(String::as_str).collect();
    if values.iter().any(|it| it.eq_ignore_ascii_case(value)) {
        return None;
    }

    if !values.is_empty() {
        // A value of one letter is too short for `closest_spelling`, but `aa` is still a typo of `a`.
        let is_doubled = |it: &&str| value == it.repeat(2);
        return closest_spelling(value, values.iter().copied())
            .or_else(|| values.iter().copied().find(is_doubled))
            .filter(|it| without_digits(it) != without_digits(value))
            .map(|it| (name, it));
    }

    // No node has a label of this name, so look for a similar name among the labels with this value.
    let labels = cluster.nodes.iter().flat_map(|it| &it.labels);
    let names =
        labels.filter(|(_, own)| own.eq_ignore_ascii_case(value)).map(|(name, _)| name.as_str());
    closest_spelling(name, names)
        .filter(|it| without_digits(it) != without_digits(name))
        .map(|it| (it, value))
}
