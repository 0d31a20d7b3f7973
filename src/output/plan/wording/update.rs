//! The wording of rolling updates and jobs.

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plan::{
    Assumptions, Happens, Job, Plan, PlannedService, Update, unhealthy_release, usual,
};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::rollout::{DeadEnd, DeadEndKind, PATIENCE, SlotOrNode, UpdateState};
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec};
use swarm_plan_core::value::image;
use swarm_plan_lint::analysis::requests::InboundRoutes;

use crate::review::text::join_with_and;

/// Whether an update replaces tasks that are meant to keep running. A migration or a cron job is never down, so no
/// report draws its update or forecasts its crash.
pub(in crate::output::plan) fn updates_server(plan: &Plan, update: &Update) -> bool {
    plan.services[update.service].one_shot(&plan.services).is_none()
}

/// Names a task, such as `shop_api.2` or `shop_agent on w1`.
pub(in crate::output::plan) fn place(plan: &Plan, update: &Update, place: SlotOrNode) -> String {
    let name = plan.services[update.service].name;
    match place {
        SlotOrNode::Slot(slot) => format!("{name}.{slot}"),
        SlotOrNode::Node(node) => format!("{name} on {}", plan.node(node)),
    }
}

/// Describes the order and parallelism of an update, such as `start-first, 2 tasks at a time`.
pub(in crate::output::plan) fn pace(update: &Update) -> String {
    let order = if update.start_first { "start-first" } else { "stop-first" };
    if update.tracks.len() == 1 {
        return order.to_owned();
    }
    format!("{order}, {} at a time", format_count(update.at_once, "task"))
}

/// Swarm's default for `monitor`, in milliseconds.
const MONITOR: u64 = 5_000;

/// Explains the waits that the duration of an update includes, as far as they differ from Swarm's defaults.
pub(in crate::output::plan) fn waits(
    plan: &Plan,
    update: &Update,
    entrances: &InboundRoutes,
) -> impl Iterator<Item = String> {
    let spec = plan.services[update.service].spec;
    let has_health_check = entrances.of(spec).has_health_check == Some(true);
    let health = health(spec, update, plan.assumptions).filter(|_| has_health_check);
    delay(spec).into_iter().chain(health)
}

/// Describes `update_config.delay` and `update_config.monitor`. Returns `None` if both have their defaults.
fn delay(spec: &ServiceSpec) -> Option<String> {
    let config = spec.update_config.as_ref()?;
    let millis = |nanos: i64| u64::try_from(nanos).unwrap_or_default() / 1_000_000;
    let delay = millis(config.delay);
    let monitor = millis(config.monitor);
    let monitor = if monitor == 0 { MONITOR } else { monitor };
    // Swarm monitors a task for one second longer than the delay, if `monitor` does not outlast it.
    let watched = if delay >= monitor { delay.saturating_add(1_000) } else { monitor };

    (delay > 0 || monitor != MONITOR).then(|| {
        let wait = match delay {
            0 => String::new(),
            it => format!("Swarm waits {} after each task. ", format_duration(it)),
        };
        let watched = format_duration(watched);
        format!("{wait}A new task must keep running for {watched}, or its update fails.")
    })
}

/// Says how long a new task takes to pass its first health check. Returns `None` if that is unknown, or no different
/// from `assumptions.start`, the assumed time for any container to start.
fn health(spec: &ServiceSpec, update: &Update, assumptions: Assumptions) -> Option<String> {
    let check = spec.task_template.container_spec.healthcheck.as_ref();
    let start = if check.is_some_and(|it| !it.test.is_empty()) {
        usual(spec, assumptions).start
    } else {
        // `spec` does not show a health check that comes from the image, so measure the first new task that runs.
        // It can start once its image is pulled and, with `stop-first`, the old task in its place has stopped.
        let runs = update.steps.iter().find(|it| it.what == Happens::Runs)?;
        let before = update.steps.iter().filter(|it| it.place == runs.place && it.at < runs.at);
        let ready = before.filter_map(|step| match step.what {
            Happens::Made => Some(step.at + assumptions.pull),
            Happens::Stopped => Some(step.at),
            _ => None,
        });
        // The times are in milliseconds. A measured time within a second of the assumed one counts as the same.
        runs.at.checked_sub(ready.max()?).filter(|it| it.abs_diff(assumptions.start) >= 1000)?
    };

    let after = format_duration(start);
    (start != assumptions.start).then(|| {
        format!("A new task will be ready after {after}, when its first health check passes.")
    })
}

/// Describes each distinct obstacle of an update. The flag is set if it keeps the update from
/// finishing.
pub(in crate::output::plan) fn dead_ends(plan: &Plan, update: &Update) -> Vec<(bool, String)> {
    let mut found: Vec<(bool, String)> = Vec::new();
    for obstacle in &update.dead_ends {
        let entry = (obstacle.kind != DeadEndKind::Overlap, dead_end(plan, update, obstacle));
        if !found.contains(&entry) {
            found.push(entry);
        }
    }
    found
}

/// Describes one obstacle of an update.
pub(in crate::output::plan) fn dead_end(
    plan: &Plan,
    update: &Update,
    dead_end: &DeadEnd,
) -> String {
    let why = match dead_end.kind {
        DeadEndKind::StartFirstHostPort => {
            "with `order: start-first`, the old and the new task need the same port of the node"
        }
        DeadEndKind::StartFirstMaxReplicas => {
            "with `order: start-first`, each node needs 1 task more than `max_replicas_per_node` \
             allows"
        }
        DeadEndKind::StartFirstNoRoom => {
            "with `order: start-first`, the new task needs room next to the old ones, and no node \
             has it"
        }
        DeadEndKind::Pending => "no node is suitable for the new task",
        DeadEndKind::Silent => "the new task neither starts nor fails",
        DeadEndKind::Overlap => return overlap(plan.services[update.service].spec, &update.shared),
    };
    format!("cannot finish: {why}. Swarm will wait forever and will not roll back")
}

/// Explains that old and new tasks overlap if `stop_grace_period` is longer than Swarm waits.
fn overlap(spec: &ServiceSpec, shared: &[String]) -> String {
    let grace = spec.task_template.container_spec.stop_grace_period.unwrap_or_default();
    let grace = u64::try_from(grace).unwrap_or_default() / 1_000_000;
    let volumes: Vec<String> = shared.iter().map(|it| format!("`{it}`")).collect();
    let both = if shared.is_empty() {
        "both can run".to_owned()
    } else {
        format!("both can write to {}", join_with_and(&volumes))
    };

    format!(
        "`stop_grace_period` is {}, but Swarm starts the new task after {}: for up to {}, {both}",
        format_duration(grace),
        format_duration(PATIENCE),
        format_duration(grace.saturating_sub(PATIENCE))
    )
}

/// States the assumed times for pulling, starting and stopping.
pub(in crate::output) fn assumed(assumptions: Assumptions) -> String {
    format!(
        "Times assume {} to pull an image, {} to start and {} to stop a container.",
        format_duration(assumptions.pull),
        format_duration(assumptions.start),
        format_duration(assumptions.stop)
    )
}

/// Describes how an update ends if its new tasks do not work. Returns an empty string if that is unknown.
pub(in crate::output::plan) fn crash(
    plan: &Plan,
    update: &Update,
    entrances: &InboundRoutes,
) -> String {
    let spec = plan.services[update.service].spec;
    let unhealthy = unhealthy_result(spec, update, entrances)
        .map(|it| format!("If the new version never becomes healthy, {it}."));
    // The simulated crash comes just after Swarm counts the task as running, which a health check delays.
    let moment = if entrances.of(spec).has_health_check == Some(true) {
        "passing its health check"
    } else {
        "it starts"
    };
    let crashed = crash_result(spec, update)
        .map(|it| format!("If the new version crashes just after {moment}, {it}."));
    unhealthy.into_iter().chain(crashed).collect::<Vec<_>>().join(" ")
}

/// Says what happens if no new task ever passes its health check. That differs from a crash only with `start-first`,
/// where Swarm stops an old task once its successor is healthy, or the update has completed.
pub(in crate::output::plan) fn unhealthy_result(
    spec: &ServiceSpec,
    update: &Update,
    entrances: &InboundRoutes,
) -> Option<String> {
    if !update.start_first
        || update.never_ends()
        || entrances.of(spec).has_health_check != Some(true)
    {
        return None;
    }

    let end = unhealthy_release(spec, update.course.initial_running);
    let action = match end.state {
        UpdateState::RollbackStarted
        | UpdateState::RollbackCompleted
        | UpdateState::RollbackPaused => "Swarm will roll back",
        UpdateState::Paused => "the update will pause",
        UpdateState::Completed
        | UpdateState::Updating
        | UpdateState::None
        | UpdateState::Unknown => "the update will continue",
    };
    let old_tasks = if end.old_running == 0 {
        "and the service will be down"
    } else if end.min_running == 0 {
        "and the service will be down meanwhile"
    } else if spec.mode.is_per_node() {
        // Any change to a node makes Swarm replace an outdated global task there at once, even in a paused update.
        "but other changes to a node can still stop its old task"
    } else {
        "and the old version will keep running"
    };
    Some(format!("{action}, {old_tasks}"))
}

/// Returns the number of running tasks that an update replaces.
fn updated_tasks(spec: &ServiceSpec, update: &Update) -> u64 {
    // The deploy can scale the service down, and a stuck update has an extra task.
    let replicas = if let Mode::Replicated(it) = &spec.mode { it.replicas } else { None };
    update.course.initial_running.min(replicas.unwrap_or(u64::MAX))
}

/// Says how many tasks run at the worst moment of an update, as in `2 of 3 tasks stay up`. `None` if none runs before.
pub(in crate::output::plan) fn staying_up(spec: &ServiceSpec, update: &Update) -> Option<String> {
    let all = updated_tasks(spec, update);
    Some(match update.course.min_running.min(all) {
        _ if all == 0 => return None,
        0 => "no task stays up".to_owned(),
        1 if all == 1 => "1 task stays up".to_owned(),
        1 => format!("1 of {all} tasks stays up"),
        least => format!("{least} of {all} tasks stay up"),
    })
}

/// Says how an update ends if each new task crashes one second after Swarm counts it as running.
///
/// The simulation has tried one timing. Where another could end differently (`is_race`), the text gives no number of
/// surviving tasks. Returns `None` if the crash has no result to report, as when the update is stuck even without it.
pub(in crate::output::plan) fn crash_result(spec: &ServiceSpec, update: &Update) -> Option<String> {
    let crash = &update.crash;
    let all = updated_tasks(spec, update);
    // Without a `delay`, Swarm goes on to the next batch before the first has crashed, so what is left depends on timing.
    // A global service also loses old tasks whenever their nodes change.
    let lacks_delay = spec.update_config.as_ref().is_none_or(|it| it.delay == 0);
    let is_race = spec.mode.is_per_node() || lacks_delay;
    // A `delay` only helps if there is a second batch to wait with.
    let cause =
        if lacks_delay && update.at_once < all { ", because there is no `delay`" } else { "" };
    let old_tasks = match crash.old_running.min(all) {
        // No old task is left. Timing cannot change that if one batch has all tasks, or if the update runs to its end.
        0 if !is_race || update.at_once >= all || crash.state == UpdateState::Completed => {
            "and the service will be down".to_owned()
        }
        _ if is_race => format!("but by then the service might be down{cause}"),
        left => format!("and {left} of {all} tasks will run the old version"),
    };

    Some(match crash.state {
        UpdateState::Paused => format!("the update will pause, {old_tasks}"),
        UpdateState::Completed => format!("the update will continue, {old_tasks}"),
        UpdateState::RollbackCompleted | UpdateState::RollbackStarted
            if is_race || crash.min_running == 0 =>
        {
            format!("Swarm will roll back, and the service might be down meanwhile{cause}")
        }
        UpdateState::RollbackCompleted | UpdateState::RollbackStarted => format!(
            "Swarm will roll back, with at least {} of {all} tasks running",
            crash.min_running.min(all)
        ),
        UpdateState::RollbackPaused => "the rollback will also fail, and will pause".to_owned(),
        UpdateState::Updating if !update.never_ends() => "the update will never finish".to_owned(),
        UpdateState::Updating | UpdateState::None | UpdateState::Unknown => return None,
    })
}

/// Lists the changes that replace the tasks of a running service, such as `image 1.4 → 1.5`.
pub(in crate::output::plan) fn change(service: &PlannedService) -> Option<String> {
    let change = service.change.as_ref()?;
    // A change of `replicas` replaces no task.
    let fields = change.fields.iter().filter(|it| **it != "replicas");
    let field = |it: &&str| match *it {
        "image" => versions(&change.image, &service.spec.task_template.container_spec.image),
        other => other.to_owned(),
    };
    let fields: Vec<String> = fields.map(field).collect();
    (!fields.is_empty()).then(|| join_with_and(&fields))
}

/// Returns `image 1.4 → 1.5` if the tag of the same image changes, and otherwise just `image`.
fn versions(old: &str, new: &str) -> String {
    let parts = |text: &str| {
        let image = image::read(text).ok()?;
        Some((image.name(), image.tag.as_ref()?.text.clone()))
    };
    match (parts(old), parts(new)) {
        (Some((before, old)), Some((after, new))) if before == after && old != new => {
            format!("image {old} → {new}")
        }
        _ => "image".to_owned(),
    }
}

/// Describes the run of a job, such as `3 tasks, 1 at a time, takes about 1m15s`.
pub(in crate::output::plan) fn job(job: &Job) -> String {
    let pace = if job.total > 1 { format!(", {} at a time", job.at_once) } else { String::new() };
    let tasks = format_count(job.total, "task");
    match job.done_at {
        Some(done) => format!("{tasks}{pace}, takes about {}", format_duration(done)),
        None => format!("{tasks}{pace}, only {} can finish", job.completed),
    }
}
