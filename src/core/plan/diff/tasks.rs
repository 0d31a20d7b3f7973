//! Counts the tasks that an update keeps, replaces, starts and stops. After an unfinished update, some
//! tasks are of an older version than their service.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;

use crate::cluster::running::{RunningTask, TaskActivity, Tasks, shortfall};
use crate::cluster::{Availability, Cluster, ListedTask, Node, NodeStatus};
use crate::plan::diff::normal;
use crate::plan::diff::services::ServicePair;
use crate::plan::diff::steps::DiffContext;
use crate::plan::existing;
use crate::rollout::{self, EffectOnTasks};
use crate::swarm::spec::{Mode, ServiceSpec, TaskSpec};
use crate::value::constraint::{self, Constraint};

/// An existing task that should be running, or a group of identical ones.
#[derive(Clone, Copy)]
struct CurrentTask<'a> {
    count: u64,
    slot: Option<u64>,
    node: Option<&'a Node>,
    is_up: bool,
    /// The task's template, if it differs from that of its service.
    template: Option<&'a TaskSpec>,
}

/// The cluster's tasks by service name, or `None` if the tasks are unknown.
pub(super) type TasksByService<'a> = Option<FxHashMap<&'a str, Vec<&'a ListedTask>>>;

/// Groups the tasks of some `services`, to avoid scanning all tasks for each of them.
pub(super) fn by_service<'a>(
    cluster: Option<&'a Cluster>,
    services: impl Iterator<Item = &'a str>,
) -> TasksByService<'a> {
    let tasks = cluster?.tasks.as_ref()?;
    let mut listed: FxHashMap<&str, Vec<&ListedTask>> =
        services.map(|it| (it, Vec::new())).collect();
    if !listed.is_empty() {
        for task in tasks {
            if let Some(group) = listed.get_mut(task.service.value.as_str()) {
                group.push(task);
            }
        }
    }
    Some(listed)
}

/// Returns the desired number of tasks, or `None` in the global modes.
pub(super) fn wanted(spec: &ServiceSpec) -> Option<u64> {
    match &spec.mode {
        Mode::Replicated(it) => Some(it.replicas.unwrap_or(1)),
        Mode::ReplicatedJob(it) => Some(it.total_completions.unwrap_or(1)),
        Mode::Global(_) | Mode::GlobalJob(_) => None,
    }
}

/// Returns the number of tasks of a running service, or `None` if it is unknown.
pub(super) fn count(pair: &ServicePair) -> Option<u64> {
    match current_tasks(pair) {
        Some(tasks) => Some(tasks.iter().map(|it| it.count).fold(0, u64::saturating_add)),
        None => wanted(&pair.old.spec),
    }
}

/// Returns the number of tasks that the cluster lists for a service, falling back to the desired
/// number.
pub(super) fn listed(spec: &ServiceSpec, context: &DiffContext) -> Option<u64> {
    let cluster = context.request.cluster;
    let listed = cluster.and_then(|it| in_cluster(&spec.name, it, &context.listed));
    let listed = listed.filter(|it| !it.is_empty());
    listed.map_or_else(|| wanted(spec), |groups| Some(groups.iter().map(|group| group.count).sum()))
}

/// Whether no node can match both the old and the new constraints, whatever the nodes are.
fn leaves_all_nodes(pair: &ServicePair) -> bool {
    let read = |all: &[String]| -> Vec<Constraint> {
        all.iter().filter_map(|it| constraint::read(it).ok()).collect()
    };
    let old = read(shortfall::constraints(&pair.old.spec));
    let new = read(&pair.constraints());
    old.iter().any(|old| new.iter().any(|new| old.contradicts(new)))
}

/// Whether the tasks are only simulated, and new constraints exclude some of the nodes that they can be on, but not all.
fn depends_on_guessed_nodes(pair: &ServicePair, constraints: &[String]) -> bool {
    let Some(cluster) = pair.cluster else { return false };
    let is_simulated =
        pair.old.tasks.is_none() && cluster.running.as_ref().is_some_and(|it| !it.is_real_swarm());
    // A global service has a task on each of its nodes.
    if !is_simulated || wanted(&pair.old.spec).is_none() {
        return false;
    }

    let old = shortfall::constraints(&pair.old.spec);
    let mut possible = cluster.nodes.iter().filter(|node| shortfall::takes_global_task(node, old));
    possible.clone().any(|node| shortfall::matches(node, constraints))
        && possible.any(|node| !shortfall::matches(node, constraints))
}

/// Whether all tasks are waiting for a node. A new placement only keeps a task whose node matches, so it replaces them.
pub(super) fn are_all_unplaced(pair: &ServicePair) -> bool {
    let mut wanted = pair.old.tasks.iter().flat_map(Tasks::wanted).peekable();
    wanted.peek().is_some() && wanted.all(|it| it.lacks_node() && it.node.is_empty())
}

/// Returns the number of tasks on nodes that fail `constraints`, or `None` if that depends on unknown
/// nodes.
pub(super) fn moved(pair: &ServicePair, constraints: &[String]) -> Option<u64> {
    let (Some(tasks), Some(_)) = (current_tasks(pair), pair.cluster) else {
        return if leaves_all_nodes(pair) { count(pair) } else { None };
    };
    if depends_on_guessed_nodes(pair, constraints) {
        return None;
    }

    let moved = tasks.iter().filter(|it| !is_allowed(it.node, constraints));
    Some(moved.map(|it| it.count).fold(0, u64::saturating_add))
}

/// Returns how many tasks of a global service its new constraints start and stop, or `None` if the
/// nodes or tasks are unknown.
pub(super) fn started_and_stopped(pair: &ServicePair) -> Option<(u64, u64)> {
    let old = shortfall::constraints(&pair.old.spec);
    let new = pair.constraints();
    let occupied: BTreeSet<*const Node> =
        current_tasks(pair)?.iter().filter_map(|it| it.node.map(std::ptr::from_ref)).collect();
    let gains_task = |node: &&Node| {
        shortfall::takes_global_task(node, &new)
            && !shortfall::matches(node, old)
            && !occupied.contains(&std::ptr::from_ref(*node))
    };

    let started = pair.cluster?.nodes.iter().map(|it| &it.value).filter(gains_task).count();
    Some((started as u64, moved(pair, &new)?))
}

/// Returns how many tasks the update replaces, or `None` if that is unknown.
///
/// Each task is compared separately, because an unfinished update leaves tasks of several versions, and a new
/// constraint replaces only the tasks whose nodes don't meet it.
///
/// `tasks` has groups of tasks that share a node and a template. A template of `None` is the service's current one.
pub(super) fn replaced(pair: &ServicePair) -> Option<u64> {
    let after = normal::service(pair.new, pair.new);
    let effect_on_service = effect(pair, None, &after);
    let Some(tasks) = current_tasks(pair) else {
        // The tasks are not listed, so estimate from `replicas`.
        return replaced_by_replicas(pair, effect_on_service);
    };

    let constraints = pair.constraints();
    // With `KeepWhereAllowed`, only the tasks on nodes that no longer match are replaced. If their nodes come from a
    // simulation instead of a real swarm, that number would be a guess.
    if effect_on_service == EffectOnTasks::KeepWhereAllowed
        && depends_on_guessed_nodes(pair, &constraints)
    {
        return None;
    }

    // Cache the effects: comparing specs is slow, and many tasks share a template.
    let mut effects: Vec<(Option<&TaskSpec>, EffectOnTasks)> = vec![(None, effect_on_service)];
    let mut effect_on = |template| {
        if let Some((_, known)) = effects.iter().find(|(other, _)| *other == template) {
            return *known;
        }
        let effect = effect(pair, template, &after);
        effects.push((template, effect));
        effect
    };

    let mut replaced: u64 = 0;
    // Tasks that scaling down removes are not replaced.
    for task in after_scaling(tasks, wanted(pair.new)) {
        if is_replaced(pair, task.node, effect_on(task.template), &constraints)? {
            replaced = replaced.saturating_add(task.count);
        }
    }
    Some(replaced)
}

/// Whether an update with this effect replaces a task on `node`, or `None` if that depends on unknown nodes.
///
/// `KeepWhereAllowed` means that the task template differs only in its placement: a task stays if its node meets the
/// new `constraints`.
fn is_replaced(
    pair: &ServicePair,
    node: Option<&Node>,
    effect: EffectOnTasks,
    constraints: &[String],
) -> Option<bool> {
    let is_global = matches!(pair.new.mode, Mode::Global(_));
    match effect {
        EffectOnTasks::Keep => Some(false),
        // A task of a global service stops if its node no longer matches, and gets no successor.
        _ if is_global && !is_allowed(node, constraints) => Some(false),
        // Swarm does not update a global service on a paused node.
        _ if is_global && node.is_some_and(|it| it.availability.value == Availability::Pause) => {
            Some(false)
        }
        EffectOnTasks::Replace => Some(true),
        // A new placement never moves the task of a global service: it either stays or stops.
        EffectOnTasks::KeepWhereAllowed if is_global => Some(false),
        EffectOnTasks::KeepWhereAllowed if pair.cluster.is_some() => {
            Some(!is_allowed(node, constraints))
        }
        // The nodes are unknown, but the new constraints contradict the old ones, so no task can stay.
        EffectOnTasks::KeepWhereAllowed if leaves_all_nodes(pair) => Some(true),
        EffectOnTasks::KeepWhereAllowed => None,
    }
}

/// Returns the effect of the update on a task with this template, or with the service's if it is
/// `None`.
fn effect(pair: &ServicePair, template: Option<&TaskSpec>, after: &ServiceSpec) -> EffectOnTasks {
    let effect = match template {
        _ if pair.restarts_for_any_value() => EffectOnTasks::Replace,
        None => rollout::effect(&pair.before(), after),
        Some(template) => existing::compare_template(pair.old, template, pair.new).effect,
    };
    if effect == EffectOnTasks::KeepWhereAllowed && are_all_unplaced(pair) {
        EffectOnTasks::Replace
    } else {
        effect
    }
}

/// Like [`replaced`], for a service whose tasks are not listed.
fn replaced_by_replicas(pair: &ServicePair, effect: EffectOnTasks) -> Option<u64> {
    let replicas = wanted(&pair.old.spec)?;
    match effect {
        EffectOnTasks::Keep => Some(0),
        EffectOnTasks::KeepWhereAllowed if !leaves_all_nodes(pair) => None,
        _ => Some(replicas.min(wanted(pair.new).unwrap_or(replicas))),
    }
}

/// Returns the tasks that remain after scaling to `replicas`. Swarm first removes extra tasks on
/// the same node, then tasks that are not running, then the highest slots.
fn after_scaling(mut tasks: Vec<CurrentTask>, replicas: Option<u64>) -> Vec<CurrentTask> {
    let Some(mut left) = replicas else { return tasks };
    tasks.sort_by_key(|it| (!it.is_up, it.slot));

    // Put the first task of every node first, then the second ones, and tasks without a node last.
    let mut seen_on_node: BTreeMap<*const Node, u64> = BTreeMap::new();
    let mut ranked: Vec<(u64, CurrentTask)> = Vec::new();
    for task in tasks {
        let rank = task.node.map_or(u64::MAX, |node| {
            let seen = seen_on_node.entry(std::ptr::from_ref(node)).or_default();
            *seen += 1;
            *seen
        });
        ranked.push((rank, task));
    }
    ranked.sort_by_key(|(rank, _)| *rank);

    let mut staying = Vec::new();
    for (_, task) in ranked {
        let count = task.count.min(left);
        left -= count;
        staying.push(CurrentTask { count, ..task });
    }
    staying
}

fn is_allowed(node: Option<&Node>, constraints: &[String]) -> bool {
    node.is_none_or(|node| shortfall::matches(node, constraints))
}

/// Returns the current tasks of a service, or `None` if they are unknown or have all ended.
fn current_tasks<'a>(pair: &ServicePair<'a>) -> Option<Vec<CurrentTask<'a>>> {
    let tasks = match &pair.old.tasks {
        Some(tasks) => {
            let is_half_updated = pair.old.is_half_updated();
            let task = |running: &'a RunningTask| CurrentTask {
                count: 1,
                slot: running.slot,
                node: pair.nodes.get(running.node.as_str()).copied(),
                is_up: running.is_up(),
                // After a finished update, a task can differ from its service only in placement.
                template: if is_half_updated { running.template.as_deref() } else { None },
            };
            tasks.wanted().map(task).collect()
        }
        // The service has no list of its own, as when it comes from an earlier stack file.
        None => in_cluster(&pair.old.spec.name, pair.cluster?, pair.listed)?,
    };

    // Without any task, `count` and `replaced` estimate from `replicas`. A global service has no such number, so its
    // empty list holds.
    let is_global = wanted(&pair.old.spec).is_none();
    (!tasks.is_empty() || is_global).then_some(tasks)
}

/// Returns the tasks of a `service` that should be running, from the `listed` tasks of the cluster. Returns `None` if
/// the cluster's tasks are unknown.
fn in_cluster<'a>(
    service: &str,
    cluster: &'a Cluster,
    listed: &TasksByService<'a>,
) -> Option<Vec<CurrentTask<'a>>> {
    let tasks = listed.as_ref()?.get(service).into_iter().flatten().copied();
    let present = |task: &'a ListedTask| {
        let node = task.node_index.and_then(|at| cluster.nodes.get(at)).map(|it| &it.value);
        let is_node_down = node.is_some_and(|it| it.state.value == NodeStatus::Down);
        let activity = TaskActivity::new(task.state, task.desired, is_node_down);
        // A stranded task is on a node that is down. Swarm still wants it to run, so it counts.
        (activity.is_active() || activity == TaskActivity::Stranded).then_some(CurrentTask {
            count: task.count,
            slot: task.slot,
            node,
            is_up: activity == TaskActivity::Running,
            template: None,
        })
    };
    Some(tasks.filter_map(present).collect())
}
