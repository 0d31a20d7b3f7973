//! The `updates` section of a plan, with a timeline for each service.

use std::io;

use swarm_plan_core::amount::time;
use swarm_plan_core::plan::{Plan, Track, Update};
use swarm_plan_core::rollout::Place;

use crate::output::escaped;
use crate::output::plan::PlanExtras;
use crate::output::plan::page::Page;
use crate::output::plan::words;
use crate::output::signs::Sign;
use crate::output::text::padded;

/// The maximum width of a timeline.
const DRAWN: usize = 50;

/// The maximum number of updates that get a timeline.
const MOST: usize = 6;

/// The maximum number of tasks in a timeline.
const TRACKS: usize = 6;

pub(super) fn write(plan: &Plan, extras: Option<PlanExtras>, page: &mut Page) -> io::Result<()> {
    super::axis::write(plan, page)?;
    for job in &plan.jobs {
        page.blank()?;
        page.title(&format!("{}: job, {}", plan.services[job.service].name, words::job(job)))?;
    }
    for (at, it) in plan.updates.iter().enumerate() {
        if at <= MOST {
            page.blank()?;
        }
        one(plan, extras, it, at < MOST, page)?;
    }
    if plan.updates.len() > MOST {
        page.line(0, "--format html draws all updates.")?;
    }
    if plan.updates.is_empty() && plan.jobs.is_empty() {
        return Ok(());
    }
    page.blank()?;
    page.line(0, &words::assumed(plan.assumptions))
}

fn one(
    plan: &Plan,
    extras: Option<PlanExtras>,
    it: &Update,
    is_drawn: bool,
    page: &mut Page,
) -> io::Result<()> {
    let service = &plan.services[it.service];
    let course = match it.course.done_at {
        _ if PlanExtras::broken(extras, service.name).is_some() => words::SEE_ERROR.to_owned(),
        Some(done) if !it.never_ends() => {
            format!("{}, takes ~{}", words::availability(plan, extras, it), time(done))
        }
        _ => "cannot finish".to_owned(),
    };
    page.title(&format!("{}: {}, {course}", service.name, words::pace(it)))?;
    if !is_drawn {
        return Ok(());
    }
    if let Some(change) = words::change(service).filter(|_| it.is_deploy) {
        page.entry(2, &format!("changes: {change}"))?;
    }
    if let Some(done) = it.course.done_at {
        draw(plan, it, done, page)?;
    }
    for (_, text) in words::dead_ends(plan, it).into_iter().filter(|it| !it.0) {
        page.marked(2, Sign::Risk, &text)?;
    }
    let notes = [words::delay(service.spec), words::health(service.spec, it, plan.assumptions)];
    for note in notes.into_iter().flatten() {
        page.line(2, &note)?;
    }
    match words::crash(it) {
        crash if crash.is_empty() => Ok(()),
        crash => page.line(2, &crash),
    }
}

/// Draws a line for each task, showing when the old task, no task and the new task run.
fn draw(plan: &Plan, update: &Update, done: u64, page: &mut Page) -> io::Result<()> {
    // Skip the tasks that are removed by scaling down, because nothing replaces them.
    let stays = |it: &&Track| it.runs.iter().any(|it| it.2 || it.1 >= done);
    let tracks: Vec<&Track> = update.tracks.iter().filter(stays).collect();
    let shown = &tracks[..tracks.len().min(TRACKS)];
    let names = shown.iter().map(|track| task_name(plan, update, track.place));
    let names: Vec<String> = names.map(|it| escaped(&it).into_owned()).collect();
    let width = names.iter().map(|it| it.chars().count()).max().unwrap_or_default();
    let room = page.width.saturating_sub(width + 4).clamp(10, DRAWN);
    let mut has_gap = false;
    for (track, name) in shown.iter().zip(&names) {
        let line = drawn(track, done, room);
        has_gap |= line.contains('·');
        writeln!(page.out, "  {}  {line}", padded(name, width))?;
    }
    if shown.is_empty() {
        return Ok(());
    }
    let until = time(done);
    let gap = " ".repeat(room.saturating_sub("0s".len() + until.len()));
    writeln!(page.out, "  {}  0s{gap}{until}", " ".repeat(width))?;
    if tracks.len() > shown.len() {
        page.line(2, &format!("and {} more tasks", tracks.len() - shown.len()))?;
    }
    let none = if has_gap { "  · no task" } else { "" };
    writeln!(page.out, "  ▒ old task{none}  █ new task")
}

/// Names a task, with the node that the plan gives it if there are several.
fn task_name(plan: &Plan, update: &Update, place: Place) -> String {
    let name = words::place(plan, update, place);
    let mut tasks = plan.services[update.service].tasks.iter();
    let node = tasks.find(|it| it.slot.map(Place::Slot) == Some(place)).and_then(|it| it.node);
    match node.filter(|_| plan.cluster.nodes.len() > 1) {
        Some(node) => format!("{name} on {}", plan.node(node)),
        None => name,
    }
}

fn drawn(track: &Track, done: u64, room: usize) -> String {
    let column = |column: usize| {
        let at = column as u64 * done.max(1) / room as u64;
        let runs = |new: bool| {
            track.runs.iter().any(|it| it.2 == new && it.0 <= at && (at < it.1 || it.1 >= done))
        };
        match (runs(false), runs(true)) {
            (_, true) => '█',
            (true, false) => '▒',
            (false, false) => '·',
        }
    };
    (0..room).map(column).collect()
}
