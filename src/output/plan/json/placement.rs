//! Services and their tasks in the JSON output of `plan`.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::output::plan::wording;
#[cfg(test)]
use crate::output::schema;
use swarm_plan_core::plan::{self, Plan, is_pending, is_running};
use swarm_plan_core::scheduler::TaskDisposition;
use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::swarm::spec::ServiceSpec;

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct TaskJson<'a> {
    /// The name of the service in the swarm, such as `shop_web`.
    service: &'a str,
    /// The number of a replicated task; null for tasks of global services.
    slot: Option<u64>,
    /// The node of the task. A pending task of a global service already has a node.
    node: Option<&'a str>,
    /// Docker's message for a pending task; otherwise null.
    #[cfg_attr(test, schemars(with = "Option<String>"))]
    message: Option<Sentence>,
    /// Whether the task already runs.
    existing: bool,
    /// The number of other nodes that Swarm could also choose.
    ties: u32,
    /// The named resources of the task: kinds and names.
    #[cfg_attr(test, schemars(with = "Vec<[String; 2]>"))]
    resources: &'a [(String, String)],
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct LeavingTaskJson<'a> {
    /// The name of the service in the swarm, such as `shop_web`.
    service: &'a str,
    /// The number of a replicated task; null for tasks of global services.
    slot: Option<u64>,
    node: Option<&'a str>,
    reason: StopReason,
}

/// `removed`: there are fewer replicas; `replaced`: a new task replaces it; `displaced`: its node is
/// down or does not match the constraints any more.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "lowercase")]
enum StopReason {
    Removed,
    Replaced,
    Displaced,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct ServiceJson<'a> {
    /// The name of the service in the swarm, such as `shop_web`.
    name: &'a str,
    /// The name in the stack file; null for services of other stacks.
    key: Option<&'a str>,
    #[cfg_attr(test, schemars(extend("enum" = ["replicated", "global", "replicated-job", "global-job"])))]
    mode: &'static str,
    wanted: u64,
    placed: usize,
    pending: usize,
    /// Whether Swarm could also choose other nodes.
    varies: bool,
    /// The reservations of each task.
    reservations: Reservations,
    /// The changes of the deploy; null for new services, and for other stacks.
    change: Option<SpecChange<'a>>,
    /// The running tasks, if the deploy does not change the service and not all of its tasks run now.
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    down: Option<Down<'a>>,
    /// Why Swarm chooses these nodes; null for other stacks, and in large swarms.
    why: Option<Why<'a>>,
    /// Docker's error if the nodes reject all tasks of the service; else null.
    rejected: Option<String>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Down<'a> {
    running: u64,
    tasks: u64,
    /// Docker's reason, if a task failed.
    error: Option<&'a str>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Why<'a> {
    /// These facts as text; null if none of the service's tasks has a node.
    text: Option<String>,
    /// The number of nodes that match, even if they do not have enough free resources.
    candidates: usize,
    /// The number of other nodes that match, but do not accept new tasks: drained, paused or down.
    closed: usize,
    /// Constraints that do not match some nodes, and the number of these nodes.
    constraints: Vec<UnmetConstraint<'a>>,
    /// Other requirements that some nodes do not meet, such as a plugin, and the number of these nodes.
    lacks: Vec<UnmetRequirement>,
    /// The labels over which Swarm spreads the tasks, with the number of tasks for each value. Nodes
    /// without the label have an empty value.
    spread: Vec<Spread<'a>>,
    /// Nodes that match and have fewer tasks of the service, but do not have enough free resources for
    /// 1 more.
    full: Vec<FullNodes<'a>>,
    /// Whether all of its tasks already run, and Swarm does not replace them.
    stays: bool,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct UnmetConstraint<'a> {
    constraint: &'a str,
    nodes: usize,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct UnmetRequirement {
    text: String,
    nodes: usize,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Spread<'a> {
    label: &'a str,
    tasks: &'a BTreeMap<String, usize>,
    /// Values whose nodes cannot run the service. Swarm also counts these values.
    idle: &'a [String],
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct FullNodes<'a> {
    nodes: Vec<&'a str>,
    lacks: String,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct SpecChange<'a> {
    /// The changed keys of the stack file.
    fields: &'a [&'static str],
    /// The number of replaced tasks.
    replaced: usize,
    /// Whether all settings of the running service are known. If not, tasks might also restart.
    #[cfg_attr(test, schemars(transform = schema::may_be_absent))]
    complete: bool,
    /// Docker's message, if Swarm refuses the change.
    refused: Option<&'static str>,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Reservations {
    nano_cpus: i64,
    memory_bytes: i64,
}

/// Lists the tasks that run or stay pending after the deploy, for `placement` in the JSON output.
pub(super) fn tasks<'p>(plan: &'p Plan) -> Vec<TaskJson<'p>> {
    let mut tasks = Vec::new();
    for service in &plan.services {
        for it in service.tasks.iter().filter(|it| is_running(it) || is_pending(it)) {
            tasks.push(TaskJson {
                service: service.name,
                slot: it.slot,
                node: it.node.map(|it| plan.node(it)),
                message: service.sentence_of(it),
                existing: it.fate == TaskDisposition::Kept,
                ties: it.ties,
                resources: &it.resources,
            });
        }
    }
    tasks
}

/// Lists the tasks that the deploy stops, each with its node and the reason, for `leaving` in the JSON output.
pub(super) fn leaving<'p>(plan: &'p Plan) -> Vec<LeavingTaskJson<'p>> {
    let mut leaving = Vec::new();
    for service in &plan.services {
        for it in &service.tasks {
            let reason = match it.fate {
                TaskDisposition::Removed => StopReason::Removed,
                TaskDisposition::Replaced => StopReason::Replaced,
                TaskDisposition::Leaving => StopReason::Displaced,
                _ => continue,
            };
            let node = it.node.map(|it| plan.node(it));
            leaving.push(LeavingTaskJson { service: service.name, slot: it.slot, node, reason });
        }
    }
    leaving
}

/// Converts the services of a plan to their JSON form.
pub(super) fn services<'p>(plan: &'p Plan) -> Vec<ServiceJson<'p>> {
    let service = |planned: &'p swarm_plan_core::plan::PlannedService| ServiceJson {
        name: planned.name,
        key: planned.key,
        mode: planned.mode(),
        wanted: planned.wanted(),
        placed: planned.running(),
        pending: planned.waiting(),
        varies: planned.varies,
        reservations: reservations(planned.spec),
        change: planned.change.as_ref().map(|it| SpecChange {
            fields: &it.fields,
            replaced: it.replaced,
            complete: !it.is_partly_known,
            refused: it.refused,
        }),
        down: planned.down.as_ref().map(|it| Down {
            running: it.running,
            tasks: it.tasks,
            error: it.error.as_deref(),
        }),
        why: planned.why.as_ref().map(|why| self::why(plan, planned, why)),
        rejected: planned.rejection_message(plan.facts),
    };
    plan.services.iter().map(service).collect()
}

/// Converts the reasons for the placement of a service to JSON: which nodes are eligible, what excludes the others, and
/// how preferences and full nodes divide its tasks.
fn why<'p>(plan: &'p Plan, service: &plan::PlannedService, why: &'p plan::Why) -> Why<'p> {
    let names = |them: &[u32]| them.iter().map(|it| plan.node(*it)).collect();
    Why {
        text: wording::why(plan, service),
        candidates: why.candidates.len(),
        closed: why.closed,
        constraints: (why.constraints.iter())
            .map(|(constraint, nodes)| UnmetConstraint { constraint, nodes: *nodes })
            .collect(),
        lacks: (why.lacks.iter())
            .map(|(lack, nodes)| UnmetRequirement { text: wording::lack(lack), nodes: *nodes })
            .collect(),
        spread: (why.spread.iter())
            .map(|it| Spread { label: &it.label, tasks: &it.values, idle: &it.idle })
            .collect(),
        full: (why.full.iter())
            .map(|it| FullNodes { nodes: names(&it.nodes), lacks: wording::lacks(plan, it) })
            .collect(),
        stays: why.stays,
    }
}

fn reservations(spec: &ServiceSpec) -> Reservations {
    let resources = spec.task_template.resources.as_ref();
    let reserved = resources.and_then(|it| it.reservations.as_ref());
    Reservations {
        nano_cpus: reserved.map_or(0, |it| it.nano_cpus),
        memory_bytes: reserved.map_or(0, |it| it.memory_bytes),
    }
}
