//! Chooses values for constraints such as `node.hostname == ${DB_NODE}`, so that the scheduler can apply them.
//!
//! The services of one deploy that have the same constraint get the same value. The values are those with which the
//! most tasks fit, so a shortage in the simulation holds for every value.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use swarm_plan_core::cluster::{Cluster, Node, TaskState};
use swarm_plan_core::plan::{can_compete, node_local_storage};
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec};
use swarm_plan_core::swarm::unknown::ServiceUnknowns;
use swarm_plan_core::swarm::unknown::is_key_of_one_node;
use swarm_plan_core::value::constraint;

use crate::analysis::simulation::SimulatedStack;
use crate::analysis::swarm::SwarmMember;
use crate::behavior::constraints::constraints;

/// The most combinations of values that are tried.
const MAX_TRIALS: usize = 64;

/// The value that stands for any, if no node has the label.
const ANY_VALUE: &str = "VALUE";

/// One constraint with an unknown value, and the services of one deploy that have it.
struct OpenConstraint {
    /// The index of the deploy.
    stack: usize,
    service_keys: Vec<String>,
    /// The constraints that it can turn into, the most promising first.
    choices: Vec<String>,
}

/// Returns the `stacks` with values for constraints such as `node.hostname == ${DB_NODE}`, whose variable is unknown.
/// It chooses the values with which the tasks fit best, so that a shortage of room holds for any value.
///
/// `shortage` measures how badly some stacks fit. If there are too many combinations to find one that fits, the
/// constraints stay out of the specs.
pub(super) fn with_values<S: Ord>(
    stacks: Vec<SimulatedStack>,
    cluster: &Cluster,
    shortage: impl Fn(&[SimulatedStack]) -> S,
) -> Vec<SimulatedStack> {
    let open = open_constraints(&stacks, cluster);
    if open.is_empty() {
        return stacks;
    }

    let mut specs = stacks.iter().flat_map(|it| it.member.specs.services.values());
    let combinations = open.iter().fold(1, |all: usize, it| all.saturating_mul(it.choices.len()));
    // Trials are slow, and needless if there is no choice, or if only constraints decide where tasks can run.
    // Combination 0 has the most promising value of each constraint.
    if combinations == 1 || !specs.any(|it| can_compete(it) || has_other_needs(it)) {
        return with_combination(&stacks, &open, 0);
    }

    // No value can do better than no constraint at all.
    let unavoidable = shortage(&stacks);
    let mut tried = Vec::new();
    for number in 0..combinations.min(MAX_TRIALS) {
        let trial = with_combination(&stacks, &open, number);
        let result = shortage(&trial);
        if result <= unavoidable {
            return trial;
        }
        tried.push((result, number));
    }

    // The best trial is only known to be the best combination if all were tried.
    match tried.into_iter().min() {
        Some((_, best)) if combinations <= MAX_TRIALS => with_combination(&stacks, &open, best),
        _ => stacks,
    }
}

/// Whether a node can refuse the tasks of a service although it matches its constraints and has room.
fn has_other_needs(spec: &ServiceSpec) -> bool {
    let task = &spec.task_template;
    task.placement.as_ref().is_some_and(|it| it.max_replicas > 0 || !it.platforms.is_empty())
        || task.log_driver.is_some()
        || !task.container_spec.mounts.is_empty()
}

/// Returns a copy of `stacks` in which each `open` constraint, whose value is unknown, gets one of its choices.
///
/// `number` counts through all combinations like an odometer. With two constraints of three choices each, 0 takes the
/// first choice of both, 1 the second choice of the first constraint, and 3 the second choice of the second.
fn with_combination(
    stacks: &[SimulatedStack],
    open: &[OpenConstraint],
    mut number: usize,
) -> Vec<SimulatedStack> {
    let mut stacks = stacks.to_vec();
    for OpenConstraint { stack, service_keys, choices } in open {
        let choice = &choices[number % choices.len()];
        number /= choices.len();

        let member = Arc::make_mut(&mut stacks[*stack].member);
        for key in service_keys {
            let Some(spec) = member.specs.services.get_mut(key) else { continue };
            spec.task_template.placement.get_or_insert_default().constraints.push(choice.clone());
            member.specs.facts.entry(spec).assumed_constraints.push(choice.clone());
        }
    }
    stacks
}

/// Finds the constraints with an unknown value, such as `node.hostname == ${DB_NODE}`, and the values to try for each.
/// At most one counts for each service. The services of one stack that have the same constraint share an entry, because
/// they get the same value.
fn open_constraints(stacks: &[SimulatedStack], cluster: &Cluster) -> Vec<OpenConstraint> {
    let mut open: Vec<OpenConstraint> = Vec::new();
    for (stack, SimulatedStack { member, .. }) in stacks.iter().enumerate() {
        // The services that have each constraint, by its two sides as they are written.
        let mut users: BTreeMap<(&str, &str), Vec<String>> = BTreeMap::new();
        for (key, spec) in &member.specs.services {
            let unknown =
                member.specs.facts.of(spec).unknown.iter().flat_map(ServiceUnknowns::equalities);
            // Values can be tried for a hostname, an ID or a node label. The labels of made-up nodes prove nothing.
            let applicable = unknown.filter(|(it, _)| {
                is_key_of_one_node(it)
                    || (it.starts_with("node.labels.") && !member.has_assumed_nodes)
            });
            // Only one constraint of a service gets a value, because a second would have to fit the first. One that
            // selects a single node is preferred.
            if let Some(equality) = applicable.min_by_key(|(it, _)| !is_key_of_one_node(it)) {
                users.entry(equality).or_default().push(key.clone());
            } else if is_pinned_by_unknown_label(spec, member) {
                // A single task with local data needs a label, but the labels of the nodes are unknown. Assume that it
                // selects one node, so a hostname stands in for it. The service's key takes the place of the value, so
                // that each such service gets a choice of its own.
                users.entry(("node.hostname", key)).or_default().push(key.clone());
            }
        }

        for ((key, _), service_keys) in users {
            let specs: Vec<_> = service_keys.iter().map(|it| &member.specs.services[it]).collect();
            let has_data = specs
                .iter()
                .any(|it| !node_local_storage(it, &member.inventory.shared_paths).is_empty());
            let choices = choices(key, &specs, has_data, cluster, &open);
            open.push(OpenConstraint { stack, service_keys, choices });
        }
    }
    open
}

/// Whether a service has one task with local data, and needs a label that any node might have. Such a label is there to
/// select one node.
fn is_pinned_by_unknown_label(spec: &ServiceSpec, member: &SwarmMember) -> bool {
    member.specs.facts.of(spec).needs_unknown_label
        && matches!(&spec.mode, Mode::Replicated(it) if it.replicas.unwrap_or(1) == 1)
        && !node_local_storage(spec, &member.inventory.shared_paths).is_empty()
}

/// Returns the constraints to try in place of one such as `node.hostname == ${DB_NODE}`, the most promising first.
/// There is always at least one.
///
/// `key` is its left side, and `specs` are the services that have it. `has_data` says whether one of them keeps data on
/// its node. `earlier` are the constraints whose choices are already ranked.
fn choices(
    key: &str,
    specs: &[&ServiceSpec],
    has_data: bool,
    cluster: &Cluster,
    earlier: &[OpenConstraint],
) -> Vec<String> {
    let running = cluster.tasks.iter().flatten().filter(|it| it.state == TaskState::Running);
    let own_tasks = running.filter(|task| specs.iter().any(|it| it.name == task.service.value));
    let occupied: BTreeSet<_> = own_tasks.filter_map(|it| it.node_index).collect();
    let known_constraints: Vec<_> = specs.iter().map(|it| constraints(it)).collect();

    let mut ranked = Vec::new();
    for (choice, indexes) in nodes_by_constraint(key, cluster) {
        let ready: Vec<&Node> =
            indexes.iter().map(|it| &cluster.nodes[*it].value).filter(|it| it.is_ready()).collect();
        // The other constraints of some service rule out all ready nodes that have this value.
        let is_excluded = !known_constraints
            .iter()
            .all(|own| ready.iter().any(|node| own.iter().all(|it| it.matches(&node.facts()))));
        // A value that selects a single node also fails if that node can't hold all the tasks.
        let is_hopeless = is_excluded || matches!(ready[..], [only] if is_too_small(only, specs));
        // If the services already run, the real value probably selects their current nodes.
        let is_elsewhere = !indexes.iter().any(|it| occupied.contains(it));
        // Assume that a label on a service with data is there to select one node, so fewer nodes rank higher. For other
        // services, more nodes do.
        let breadth = if has_data { ready.len() } else { usize::MAX - ready.len() };
        // Different variables probably name different nodes.
        let rivals = earlier.iter().filter(|it| it.choices[0] == choice).count();
        let size =
            ready.iter().map(|it| (it.memory_bytes.as_deref(), it.nano_cpus.as_deref())).max();
        // The criteria are in order of importance, and lower is better. Among equals, the largest node wins.
        ranked.push((
            is_hopeless,
            (is_excluded, is_elsewhere, breadth, rivals, Reverse(size)),
            choice,
        ));
    }
    ranked.sort();

    // Drop the hopeless choices, but keep the best of them if there are no others.
    let promising = ranked.iter().take_while(|(is_hopeless, ..)| !is_hopeless).count();
    let choices: Vec<_> =
        ranked.into_iter().take(promising.max(1)).map(|(.., choice)| choice).collect();
    // If no node has the label, no value can match, so any will do.
    if choices.is_empty() { vec![format!("{key} == {ANY_VALUE}")] } else { choices }
}

/// Returns a constraint such as `node.labels.zone == a` for each value that `key` has on some node, with the indexes of
/// the nodes that have this value.
fn nodes_by_constraint(key: &str, cluster: &Cluster) -> BTreeMap<String, Vec<usize>> {
    let mut nodes_by_choice: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    for (index, node) in cluster.nodes.iter().enumerate() {
        let choice = value_of(key, node).map(|it| format!("{key} == {it}"));
        // Skip a value that the syntax of constraints does not allow.
        if let Some(choice) = choice.filter(|it| constraint::read(it).is_ok()) {
            nodes_by_choice.entry(choice).or_default().push(index);
        }
    }
    nodes_by_choice
}

fn value_of<'a>(key: &str, node: &'a Node) -> Option<&'a String> {
    match key.strip_prefix("node.labels.") {
        Some(label) => node.labels.get(label),
        None if key.eq_ignore_ascii_case("node.id") => Some(&node.id.value),
        None => Some(&node.hostname.value),
    }
}

/// Whether the services together reserve more CPUs or memory than `node` has, if all their tasks run on it. A size that
/// the inventory does not give counts as large enough.
fn is_too_small(node: &Node, specs: &[&ServiceSpec]) -> bool {
    let mut cpus = 0;
    let mut memory = 0;
    for spec in specs {
        let Some(reserved) =
            spec.task_template.resources.as_ref().and_then(|it| it.reservations.as_ref())
        else {
            continue;
        };
        let tasks = match &spec.mode {
            // The limit keeps the sums from overflowing.
            Mode::Replicated(it) => it.replicas.unwrap_or(1).min(u32::MAX.into()),
            Mode::Global(_) => 1,
            // The tasks of a job free their room when they finish.
            Mode::ReplicatedJob(_) | Mode::GlobalJob(_) => 0,
        };
        cpus += i128::from(reserved.nano_cpus) * i128::from(tasks);
        memory += i128::from(reserved.memory_bytes) * i128::from(tasks);
    }
    [(cpus, &node.nano_cpus), (memory, &node.memory_bytes)]
        .iter()
        .any(|(needed, size)| size.as_ref().is_some_and(|it| *needed > it.value.into()))
}
