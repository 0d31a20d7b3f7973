//! Simulated rolling updates in the JSON output of `plan`.

use serde::Serialize;
use swarm_plan_core::plan::{self, Happens, Plan};
use swarm_plan_core::rollout::{DeadEndKind, UpdateState};
use swarm_plan_core::sentence::Sentence;
use swarm_plan_lint::analysis::requests::{InboundRoutes, RequestPath};

use crate::output::plan::wording;
use crate::review::forecast::downtime_of;
use crate::review::simulation::SwarmPlan;

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct UpdateJson<'a> {
    /// The name of the service in the swarm, such as `shop_web`.
    service: &'a str,
    /// Whether this deploy updates the service. Otherwise, this is the next update.
    deploy: bool,
    order: UpdateOrder,
    at_once: u64,
    /// The number of running tasks before.
    running: u64,
    /// The lowest number of running tasks.
    min_running: u64,
    /// The maximum number of old and new tasks that use resources at the same time.
    max_alive: u64,
    /// Null if it never finishes.
    duration_ms: Option<u64>,
    /// The time with fewer running tasks than before.
    below_ms: u64,
    /// What requests see. Absent if no way to the service from the outside is known, or the update cannot finish.
    #[serde(skip_serializing_if = "Option::is_none")]
    requests: Option<Requests>,
    /// Swarm's name for the state, such as `COMPLETED`.
    state: String,
    dead_ends: Vec<DeadEnd>,
    steps: Vec<Step>,
    /// The result if the new version crashes after 1s.
    crash: Crash<'a>,
    /// Fixes, if the update cannot finish.
    remedies: Vec<String>,
    /// Whether the update waits for free resources, and a smaller reservation in the new version does
    /// not help.
    less_is_no_help: bool,
}

/// The requests that fail during an update, in the worst case.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Requests {
    /// Their way to the tasks: `virtual-address`, `host-port`, `traefik`, or a name that is `resolved-once`.
    way: &'static str,
    /// The time in which every request to an address fails. Null if that lasts beyond the update.
    all_fail_ms: Option<u64>,
    /// The same for at least some of the requests.
    some_fail_ms: Option<u64>,
    /// Whether a new task must pass a health check. Null if that is unknown; the times then assume one.
    health_check: Option<bool>,
    /// The outage as text, or null if there is none.
    text: Option<String>,
}

/// Describes how requests reach a service, and for how long they fail during its `update`. Returns `None` if the update
/// cannot finish, or if no way to the service from the outside is known.
fn requests(plan: &Plan, entrances: &InboundRoutes, update: &plan::Update) -> Option<Requests> {
    let entrance = entrances.of(plan.services[update.service].spec);
    let way = match entrance.way {
        _ if update.never_ends() => return None,
        RequestPath::None => return None,
        RequestPath::VirtualAddress => "virtual-address",
        RequestPath::HostPort => "host-port",
        RequestPath::Traefik { .. } => "traefik",
        RequestPath::ResolvedOnce(_) => "resolved-once",
    };

    let (all_fail_ms, some_fail_ms) =
        entrance.outage(update, plan.assumptions).map(|it| (it.all, it.some)).unzip();
    let text = downtime_of(entrances, plan, update).map(|it| it.to_string());
    Some(Requests { way, all_fail_ms, some_fail_ms, health_check: entrance.has_health_check, text })
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
enum UpdateOrder {
    StopFirst,
    StartFirst,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct DeadEnd {
    #[serde(with = "DeadEndName")]
    kind: DeadEndKind,
    /// Docker's message for the pending task, or an empty string.
    #[cfg_attr(test, schemars(with = "String"))]
    message: Sentence,
    text: String,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(remote = "DeadEndKind", rename_all = "kebab-case")]
enum DeadEndName {
    StartFirstHostPort,
    StartFirstMaxReplicas,
    StartFirstNoRoom,
    Pending,
    Silent,
    Overlap,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Step {
    at_ms: u64,
    task: String,
    #[serde(with = "StepName")]
    what: Happens,
    /// The number of running tasks after this step.
    running: u64,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(remote = "Happens", rename_all = "kebab-case")]
enum StepName {
    Stops,
    Stopped,
    Made,
    Runs,
    Fails,
}

#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Crash<'a> {
    /// The result as text.
    text: String,
    state: String,
    /// Docker's message.
    message: &'a str,
    min_running: u64,
    /// The number of tasks with the old version after that.
    old_running: u64,
}

/// Converts a simulated update to its JSON form.
pub(super) fn update<'p>(planned: &SwarmPlan<'p>, update: &'p plan::Update) -> UpdateJson<'p> {
    let SwarmPlan { plan, entrances, .. } = *planned;
    let step = |step: &plan::TaskEvent| Step {
        at_ms: step.at,
        task: wording::place(plan, update, step.place),
        what: step.what,
        running: step.running,
    };
    let state = update.course.update.as_ref().map_or_default(|it| it.state);

    UpdateJson {
        service: plan.services[update.service].name,
        deploy: update.is_deploy,
        order: if update.start_first { UpdateOrder::StartFirst } else { UpdateOrder::StopFirst },
        at_once: update.at_once,
        running: update.course.initial_running,
        min_running: update.course.min_running,
        max_alive: update.course.max_alive,
        duration_ms: update.course.done_at,
        below_ms: update.course.below_initial,
        requests: requests(plan, entrances, update),
        state: state.to_string(),
        dead_ends: (update.dead_ends.iter())
            .map(|dead_end| DeadEnd {
                kind: dead_end.kind,
                message: dead_end.sentence(),
                text: wording::dead_end(plan, update, dead_end),
            })
            .collect(),
        steps: update.steps.iter().map(step).collect(),
        crash: Crash {
            text: wording::crash(plan, update, entrances),
            state: UpdateState::to_string(&update.crash.state),
            message: update.crash.message(),
            min_running: update.crash.min_running,
            old_running: update.crash.old_running,
        },
        remedies: update
            .remedies
            .iter()
            .map(|it| planned.remedy_writer(update.service).line(it))
            .collect(),
        less_is_no_help: update.less_is_no_help,
    }
}
