//! Finds the nodes that can run a service, and the first obstacle that keeps its tasks pending.
//!
//! One mistake often fails several placement checks. For example, a constraint that matches no node
//! also leaves no room for any replica. The placement rules therefore share [`first_obstacle`],
//! and a rule that asks for one obstacle is silent if an earlier one applies.

use swarm_plan_core::amount::{format_cpus_with_unit, memory_next_to};
use swarm_plan_core::cluster::{Amount, Cluster, Node};
use swarm_plan_core::scheduler::{Scheduled, TaskDisposition};
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::{FieldValue, known_start};
use swarm_plan_core::stack::model::{GenericResource, Resource};
use swarm_plan_core::swarm::spec::Mode;
use swarm_plan_core::value::constraint::{Key, Operator};

use crate::behavior::constraints::{ParsedConstraint, parsed_constraints};
use crate::behavior::message_format::backticked;
use crate::behavior::services::has_one_node;
use crate::rules::framework::rule::StackOnCluster;
use crate::rules::image::image_platform_unsupported::excludes_all_nodes;
use crate::rules::placement::constraint_unsatisfiable::has_static_error;
use crate::rules::placement::unknown::has_unknown_count;

/// A reason why tasks of a service cannot be placed, or why their placement cannot be checked.
///
/// The variants are in the order in which [`first_obstacle`] tests them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Obstacle {
    /// No node accepts new tasks.
    NoReadyNode,
    /// A constraint cannot be parsed or uses an unset variable, so the eligible nodes are unknown.
    UnparsedConstraint,
    /// A constraint tests something, such as an address, that the inventory does not record.
    IncompleteInventory,
    /// No node is eligible, and the constraints have an error that shows without an inventory.
    InvalidConstraint,
    /// No node is eligible, and a required label exists only in a different case.
    LabelCase,
    /// The constraints are valid, but no ready node matches all of them.
    UnmatchedConstraints,
    /// The image supports the platform of none of the eligible nodes.
    ImagePlatform,
    /// No eligible node has a generic resource that the service reserves.
    MissingGenericResource,
    /// A reservation is larger than the total capacity of every eligible node.
    OversizedReservation,
    /// `max_replicas_per_node` allows fewer tasks on the eligible nodes than there are replicas.
    ReplicaLimit,
}

/// Returns the first reason why tasks of a service can't be placed even on empty nodes, or why that can't be checked.
/// One mistake often fails several of these tests, so the placement rules use the first to decide which of them reports
/// it. The tests narrow the nodes down: by readiness, constraints, platform, and then capacity.
///
/// Other tasks are ignored. They can only take capacity away, so an obstacle holds in any order of scheduling.
/// Constraints with an unknown variable are ignored too, because they can only take nodes away. `None` does not mean
/// that the tasks fit: `unplaceable-task` checks that.
pub(super) fn first_obstacle(
    service: &Named<Service>,
    deployment: &StackOnCluster,
) -> Option<Obstacle> {
    let cluster = deployment.cluster;
    if ready_nodes(cluster).next().is_none() {
        return Some(Obstacle::NoReadyNode);
    }

    let constraints = parsed_constraints(service);
    // The spec omits a constraint with an unknown variable, for which `known_start` is `Some`. It keeps the others,
    // including one whose variable is certain to be unset. If one of those wasn't parsed, the nodes are unknown.
    let in_spec = service.constraints().iter().filter(|it| known_start(it).is_none());
    if constraints.len() < in_spec.count() {
        return Some(Obstacle::UnparsedConstraint);
    }
    // A constraint on a node's ID or address can't be tested if the inventory doesn't record that.
    let is_untestable = |key| {
        is_missing_from_inventory(key, cluster) || deployment.stack.context.inventory.omits(key)
    };
    if constraints.iter().any(|it| is_untestable(&it.constraint.key)) {
        return Some(Obstacle::IncompleteInventory);
    }

    let nodes = nodes_matching_constraints(service, cluster);
    if nodes.is_empty() {
        return Some(constraint_obstacle(&constraints, cluster));
    }
    if excludes_all_nodes(service, deployment) {
        return Some(Obstacle::ImagePlatform);
    }
    if !missing_generic_resources(service, &nodes).is_empty() {
        return Some(Obstacle::MissingGenericResource);
    }
    if oversized_reservation(service, deployment, &nodes).is_some() {
        return Some(Obstacle::OversizedReservation);
    }

    let ReplicaLimit { allowed, desired } = replica_limit(service, deployment, &nodes)?;
    (desired > allowed).then_some(Obstacle::ReplicaLimit)
}

/// Returns whether `obstacle` is the first obstacle for a service.
///
/// Use this only for obstacles that leave a task pending. If the scheduler has just placed every
/// task, no such obstacle can exist, so the nodes are not examined. Tasks that were already running
/// prove nothing, because they did not pass the scheduler's filters in this deploy.
pub(super) fn is_blocked_by(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    obstacle: Obstacle,
) -> bool {
    !deployment.scheduled(service).is_some_and(is_fully_placed)
        && first_obstacle(service, deployment) == Some(obstacle)
}

fn is_fully_placed(scheduled: &Scheduled) -> bool {
    scheduled.beyond == 0
        && !scheduled.tasks.is_empty()
        && scheduled.tasks.iter().all(|task| task.fate == TaskDisposition::Placed)
}

/// Returns the nodes that accept new tasks.
pub(super) fn ready_nodes(cluster: &Cluster) -> impl Iterator<Item = &Named<Node>> {
    cluster.nodes.iter().filter(|node| node.is_ready())
}

/// Returns the ready nodes that match every parsed constraint of a service.
pub fn nodes_matching_constraints<'a>(
    service: &Named<Service>,
    cluster: &'a Cluster,
) -> Vec<&'a Named<Node>> {
    let constraints = parsed_constraints(service);
    if constraints.is_empty() {
        return ready_nodes(cluster).collect();
    }
    let matches_all = |node: &&Named<Node>| {
        let facts = node.facts();
        constraints.iter().all(|it| it.constraint.matches(&facts))
    };
    ready_nodes(cluster).filter(matches_all).collect()
}

/// Returns whether the inventory omits the value of `key` for a ready node.
fn is_missing_from_inventory(key: &Key, cluster: &Cluster) -> bool {
    match key {
        Key::Ip => ready_nodes(cluster).any(|node| node.facts().address.is_empty()),
        // A node without an ID uses its name as the ID, so both have the same span.
        Key::Id => ready_nodes(cluster).any(|node| node.id.place.span == node.name.place.span),
        _ => false,
    }
}

/// Returns the most specific reason why no ready node matches the constraints.
fn constraint_obstacle(constraints: &[ParsedConstraint], cluster: &Cluster) -> Obstacle {
    // With `!=`, a misspelled label matches every node, so it cannot be the reason.
    let has_wrong_case = |parsed: &ParsedConstraint| {
        parsed.constraint.operator == Operator::Equal
            && key_label_in_other_case(&parsed.constraint.key, cluster).is_some()
    };
    if has_static_error(constraints) {
        Obstacle::InvalidConstraint
    } else if constraints.iter().any(has_wrong_case) {
        Obstacle::LabelCase
    } else {
        Obstacle::UnmatchedConstraints
    }
}

/// Like [`label_in_other_case`], for the label that the key of a constraint names.
pub(super) fn key_label_in_other_case(key: &Key, cluster: &Cluster) -> Option<String> {
    match key {
        Key::NodeLabel(name) => label_in_other_case(name, false, cluster),
        Key::EngineLabel(name) => label_in_other_case(name, true, cluster),
        _ => None,
    }
}

/// Returns a label of the cluster that differs from `name` only in case, or `None` if some node has
/// `name` itself. Searches engine labels if `is_engine` is set, and node labels otherwise.
pub(super) fn label_in_other_case(
    name: &str,
    is_engine: bool,
    cluster: &Cluster,
) -> Option<String> {
    let lowercase = name.to_lowercase();
    let mut similar = None;
    for node in &cluster.nodes {
        let labels = if is_engine { &node.engine_labels } else { &node.labels };
        for label in labels.keys() {
            if label == name {
                return None;
            }
            if label.to_lowercase() == lowercase {
                similar = Some(label);
            }
        }
    }
    similar.cloned()
}

/// Returns the `reservations` of a service as they appear in the stack file.
fn declared_reservations(service: &Service) -> Option<&Resource> {
    service.deploy.as_ref()?.resources.reservations.as_ref()
}

/// Returns the generic resources that a service reserves and none of `nodes` has.
pub(super) fn missing_generic_resources<'s>(
    service: &'s Named<Service>,
    nodes: &[&Named<Node>],
) -> Vec<&'s GenericResource> {
    let is_missing = |resource: &&GenericResource| {
        let (FieldValue::Known(kind), FieldValue::Known(amount)) =
            (FieldValue::of(&resource.kind), FieldValue::of(&resource.value))
        else {
            return false;
        };
        amount.value > 0 && !nodes.iter().any(|node| generic_capacity(node, kind) > 0)
    };
    let reserved = declared_reservations(service).into_iter().flat_map(|it| &it.generic);
    reserved.filter(is_missing).collect()
}

/// Returns the number of units of a generic resource on a node.
fn generic_capacity(node: &Node, kind: &str) -> i64 {
    let resources = node.generic_resources.iter().filter(|it| it.kind == kind);
    let counts = resources.map(|resource| match &resource.amount {
        Amount::Count(count) => *count,
        Amount::Named(names) => names.len() as i64,
    });
    counts.fold(0, i64::saturating_add)
}

/// A reservation that does not fit on the largest node, even if that node is empty.
pub(super) struct OversizedReservation<'a> {
    /// The location of the reservation in the stack file.
    pub place: Option<ValueLocation>,
    /// The reserved amount, formatted with its unit.
    pub reserved: String,
    /// The capacity of the largest node, formatted with its unit.
    pub capacity: String,
    /// The name of the largest node.
    pub node: &'a str,
}

/// Returns the first reservation that exceeds the total capacity of each of `nodes`. CPUs are
/// checked first, then memory, then generic resources.
pub(super) fn oversized_reservation<'a>(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    nodes: &[&'a Named<Node>],
) -> Option<OversizedReservation<'a>> {
    let task = &deployment.spec(service)?.task_template;
    let reserved = task.resources.as_ref()?.reservations.as_ref()?;
    let declared = declared_reservations(service);

    // A node of unknown size counts as unlimited, so that it never causes a false error.
    let cpu_capacity = |node: &Node| node.nano_cpus.as_ref().map_or(i64::MAX, |it| it.value);
    let memory_capacity = |node: &Node| node.memory_bytes.as_ref().map_or(i64::MAX, |it| it.value);

    if let Some((capacity, node)) = largest_if_too_small(nodes, reserved.nano_cpus, cpu_capacity) {
        return Some(OversizedReservation {
            place: declared.and_then(|it| it.cpus.as_ref()).map(|it| it.place),
            reserved: format_cpus_with_unit(reserved.nano_cpus),
            capacity: format_cpus_with_unit(capacity),
            node,
        });
    }

    if let Some((capacity, node)) =
        largest_if_too_small(nodes, reserved.memory_bytes, memory_capacity)
    {
        return Some(OversizedReservation {
            place: declared.and_then(|it| it.memory.as_ref()).map(|it| it.place),
            reserved: memory_next_to(reserved.memory_bytes, capacity),
            capacity: memory_next_to(capacity, reserved.memory_bytes),
            node,
        });
    }

    declared?.generic.iter().find_map(|resource| oversized_generic(resource, nodes))
}

/// Returns the reservation of a generic resource if none of `nodes` has that much of it.
fn oversized_generic<'a>(
    resource: &GenericResource,
    nodes: &[&'a Named<Node>],
) -> Option<OversizedReservation<'a>> {
    let FieldValue::Known(kind) = FieldValue::of(&resource.kind) else { return None };
    let FieldValue::Known(amount) = FieldValue::of(&resource.value) else { return None };
    let (capacity, node) =
        largest_if_too_small(nodes, amount.value, |node| generic_capacity(node, kind))?;
    let with_unit = |count: i64| format!("{count} of {}", backticked(&kind.value));
    Some(OversizedReservation {
        place: Some(amount.place),
        reserved: with_unit(amount.value),
        capacity: with_unit(capacity),
        node,
    })
}

/// Returns the capacity and name of the largest node, or `None` if some node has at least `needed`.
fn largest_if_too_small<'a>(
    nodes: &[&'a Named<Node>],
    needed: i64,
    capacity_of: impl Fn(&Node) -> i64,
) -> Option<(i64, &'a str)> {
    // The first node is usually large enough, so this rarely visits all of them.
    if nodes.iter().any(|node| capacity_of(node) >= needed) {
        return None;
    }
    let capacities = nodes.iter().map(|&node| (capacity_of(node), node.name.value.as_str()));
    capacities.max_by_key(|&(capacity, _)| capacity)
}

/// The effect of `max_replicas_per_node` on a replicated service.
pub(super) struct ReplicaLimit {
    /// The number of replicas that all the nodes together may run.
    pub allowed: u64,
    /// The number of replicas that the service specifies.
    pub desired: u64,
}

/// Returns the limit on `nodes`, or `None` if the service is not replicated or has no
/// `max_replicas_per_node`.
pub(super) fn replica_limit(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    nodes: &[&Named<Node>],
) -> Option<ReplicaLimit> {
    let spec = deployment.spec(service)?;
    let per_node = spec.task_template.placement.as_ref()?.max_replicas;
    let Mode::Replicated(mode) = &spec.mode else { return None };
    // `node.hostname == ${NODE}` leaves one of the nodes, whichever it is.
    let count = if has_one_node(service) { nodes.len().min(1) } else { nodes.len() };
    (per_node > 0 && !has_unknown_count(service)).then_some(ReplicaLimit {
        allowed: per_node.saturating_mul(count as u64),
        desired: mode.replicas.unwrap_or(1),
    })
}
