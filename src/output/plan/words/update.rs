//! Updates in words.

use crate::output::plan::amount::time;
use crate::output::text::listed;
use crate::plan::{Assumptions, Job, Plan, Service, Update, usual};
use crate::plural::count;
use crate::rollout::{DeadEnd, DeadEndKind, PATIENCE, Place, UpdateState};
use crate::swarm::spec::ServiceSpec;
use crate::value::image;

/// Such as `shop_api.2`, or `shop_agent on w1`.
pub(in crate::output::plan) fn place(plan: &Plan, update: &Update, place: Place) -> String {
    let name = plan.services[update.service].name;
    match place {
        Place::Slot(slot) => format!("{name}.{slot}"),
        Place::Node(node) => format!("{name} on {}", plan.node(node)),
    }
}

/// Such as `start-first, 2 tasks at a time`.
pub(in crate::output::plan) fn pace(update: &Update) -> String {
    let order = if update.start_first { "start-first" } else { "stop-first" };
    format!("{order}, {} at a time", count(update.at_once, "task"))
}

/// How many tasks run in an update: `no downtime`, `3/4 run` or `down for 12s`.
pub(in crate::output::plan) fn availability(plan: &Plan, update: &Update) -> String {
    let (before, least) = (update.course.initial_running, update.course.min_running);
    // A deploy may want fewer tasks than there were.
    let wanted = plan.services.get(update.service).filter(|_| update.is_deploy);
    let before = wanted.map_or(before, |it| it.wanted().min(before));
    match (least, update.below(1)) {
        _ if least >= before => "no downtime".to_owned(),
        (0, Some(lasts)) => format!("down for {}", time(lasts)),
        (0, None) => "down".to_owned(),
        _ => format!("{least}/{before} run"),
    }
}

/// What Swarm does where no monitor is set, in milliseconds.
const MONITOR: u64 = 5_000;

/// How long Swarm waits between tasks, and how long it watches each: longer than the delay, always.
/// None where the settings are the usual ones.
pub(in crate::output::plan) fn delay(spec: &ServiceSpec) -> Option<String> {
    let config = spec.update_config.as_ref()?;
    let millis = |nanos: i64| u64::try_from(nanos).unwrap_or_default() / 1_000_000;
    let (delay, monitor) = (millis(config.delay), millis(config.monitor));
    let monitor = if monitor == 0 { MONITOR } else { monitor };
    let watched = if delay >= monitor { delay.saturating_add(1_000) } else { monitor };
    (delay > 0 || monitor != MONITOR).then(|| {
        let wait = match delay {
            0 => String::new(),
            it => format!("Swarm waits {} after each task. ", time(it)),
        };
        format!("{wait}A task that stops within {} counts as failed.", time(watched))
    })
}

/// From when on a new task counts, where a health check decides it.
pub(in crate::output::plan) fn health(
    spec: &ServiceSpec,
    assumptions: Assumptions,
) -> Option<String> {
    let start = usual(spec, assumptions).start;
    let after = time(start);
    (start != assumptions.start)
        .then(|| format!("A new task runs after its first health check, {after} after its start."))
}

/// Everything that an update runs into, each thing once.
pub(in crate::output::plan) fn dead_ends(plan: &Plan, update: &Update) -> Vec<(bool, String)> {
    let mut found: Vec<(bool, String)> = Vec::new();
    for it in &update.dead_ends {
        let it = (it.kind != DeadEndKind::Overlap, dead_end(plan, update, it));
        if !found.contains(&it) {
            found.push(it);
        }
    }
    found
}

/// What an update runs into, in one sentence.
pub(in crate::output::plan) fn dead_end(plan: &Plan, update: &Update, it: &DeadEnd) -> String {
    let why = match it.kind {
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
    format!("cannot finish: {why}. Swarm waits forever and does not roll back")
}

/// What a grace period does that is longer than Swarm's patience.
fn overlap(spec: &ServiceSpec, shared: &[String]) -> String {
    let grace = spec.task_template.container_spec.stop_grace_period.unwrap_or_default();
    let grace = u64::try_from(grace).unwrap_or_default() / 1_000_000;
    let volumes: Vec<String> = shared.iter().map(|it| format!("`{it}`")).collect();
    let both = if shared.is_empty() {
        "both can run".to_owned()
    } else {
        format!("both can write to {}", listed(&volumes))
    };
    format!(
        "`stop_grace_period` is {}, but Swarm starts the new task after {}: for up to {}, {both}",
        time(grace),
        time(PATIENCE),
        time(grace.saturating_sub(PATIENCE))
    )
}

/// What nobody knows before.
pub(in crate::output::plan) fn assumed(it: Assumptions) -> String {
    format!(
        "Times assume {} to pull an image, {} to start and {} to stop a container.",
        time(it.pull),
        time(it.start),
        time(it.stop)
    )
}

/// How an update ends whose tasks crash; empty where nobody knows.
pub(in crate::output::plan) fn crash(update: &Update) -> String {
    let it = &update.crash;
    let all = update.course.initial_running;
    let run = |tasks: u64| match tasks {
        0 => "the service is down".to_owned(),
        1 => format!("1 of {all} tasks runs the old version"),
        more => format!("{more} of {all} tasks run the old version"),
    };
    let end = match it.state {
        UpdateState::Paused => format!("the update pauses, and {}", run(it.old_running)),
        UpdateState::RollbackCompleted | UpdateState::RollbackStarted if it.min_running == 0 => {
            "Swarm rolls back, and the service can be down meanwhile".to_owned()
        }
        UpdateState::RollbackCompleted | UpdateState::RollbackStarted => {
            format!("Swarm rolls back, with at least {} of {all} tasks running", it.min_running)
        }
        UpdateState::RollbackPaused => "the rollback fails too, and pauses".to_owned(),
        UpdateState::Completed => format!("the update continues, and {}", run(it.old_running)),
        UpdateState::Updating if update.never_ends() => return String::new(),
        UpdateState::Updating => "the update never finishes".to_owned(),
        UpdateState::None => return String::new(),
    };
    format!("If the new version crashes, {end}.")
}

/// What a deploy changes of the tasks of a service that runs: such as `image 1.4 → 1.5`.
pub(in crate::output::plan) fn change(service: &Service) -> Option<String> {
    let change = service.change.as_ref()?;
    // How many there are replaces none.
    let fields = change.fields.iter().filter(|it| **it != "replicas");
    let field = |it: &&str| match *it {
        "image" => versions(&change.image, &service.spec.task_template.container_spec.image),
        other => other.to_owned(),
    };
    let fields: Vec<String> = fields.map(field).collect();
    (!fields.is_empty()).then(|| listed(&fields))
}

/// Such as `image 1.4 → 1.5`; without the versions where something else is different.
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

/// Such as `3 tasks, 1 at a time, ~1m15s`.
pub(in crate::output::plan) fn job(it: &Job) -> String {
    let pace = if it.total > 1 { format!(", {} at a time", it.at_once) } else { String::new() };
    let tasks = count(it.total, "task");
    match it.done_at {
        Some(done) => format!("{tasks}{pace}, takes ~{}", time(done)),
        None => format!("{tasks}{pace}, only {} can finish", it.completed),
    }
}
