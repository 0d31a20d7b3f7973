//! The updates of services and their tasks on one time axis.

use std::io;

use swarm_plan_core::amount::time;
use swarm_plan_core::plan::{Happens, Plan, Track, Update};
use swarm_plan_core::plural::count;
use swarm_plan_core::rollout::Place;

use crate::output::escaped;
use crate::output::plan::page::Page;
use crate::output::plan::words;
use crate::output::text::padded;

/// The maximum width of the axis.
const DRAWN: usize = 50;

/// The maximum number of services that get a line.
const MOST: usize = 60;

/// The maximum number of services whose tasks get lines too, and of such lines for each.
const WITH_TASKS: usize = 6;
const TASKS: usize = 6;

/// A line of a chart.
enum Line<'a> {
    Service(&'a Update),
    /// A task, and the millisecond at which the update of its service is done.
    Task(&'a Track, u64),
    /// Only a label.
    Remark,
}

/// Draws each service of this deploy with its tasks, or those of the next one if this one updates none.
pub(super) fn write(plan: &Plan, page: &mut Page) -> io::Result<()> {
    let is_deploy = words::replaces(plan);
    let updates: Vec<&Update> =
        plan.updates.iter().filter(|it| it.is_deploy == is_deploy).collect();
    let title = match updates[..] {
        [] => return Ok(()),
        [only] if only.course.done_at.is_none() => return Ok(()),
        [_] if is_deploy => "This update:",
        [_] => "The next update:",
        _ if is_deploy => "Swarm updates these services at the same time:",
        _ => "If all services change, Swarm updates them at the same time:",
    };

    page.blank()?;
    page.title(title)?;
    time_axis(plan, &updates, page.width).iter().try_for_each(|it| page.command(2, it))
}

/// The columns of a line that are left free besides its label and its bar.
const SPACING: usize = 4;

/// The fewest columns of a bar.
const MIN_BAR_WIDTH: usize = 10;

/// Draws a bar for each update and its tasks, the time axis and a legend. With an indent of 2, the lines fit in `columns`.
pub(in crate::output) fn time_axis(
    plan: &Plan,
    updates: &[&Update],
    columns: usize,
) -> Vec<String> {
    let shown = &updates[..updates.len().min(MOST)];
    let end_of =
        |update: &&Update| update.course.done_at.or(update.steps.last().map(|step| step.at));
    let end = shown.iter().filter_map(end_of).max().unwrap_or_default();

    let mut labeled = Vec::new();
    for (index, update) in shown.iter().enumerate() {
        let name = escaped(plan.services[update.service].name).into_owned();
        labeled.push((name, Line::Service(update)));
        if index < WITH_TASKS {
            labeled.extend(task_lines(plan, update));
        }
    }

    let width = labeled.iter().map(|(label, _)| label.chars().count()).max().unwrap_or_default();
    let room = columns.saturating_sub(width + SPACING).clamp(MIN_BAR_WIDTH, DRAWN);
    let mut lines = Vec::new();
    for (label, line) in labeled {
        let bar = match line {
            Line::Service(update) => drawn(update, end, room as u64),
            Line::Task(track, done) => drawn_task(track, done, end, room as u64),
            Line::Remark => String::new(),
        };
        lines.push(format!("{}  {bar}", padded(&label, width)).trim_end().to_owned());
    }

    lines.push(format!("{:width$}  0s{:>rest$}", "", time(end), rest = room - "0s".len()));
    if updates.len() > MOST {
        lines.push(format!("and {}", count(updates.len() - MOST, "more service")));
    }
    lines.push("▒ updating  · down  █ updated".to_owned());
    lines
}

/// Returns the lines of a service's tasks with their labels. A single task would only repeat its service.
fn task_lines<'a>(plan: &Plan, update: &'a Update) -> Vec<(String, Line<'a>)> {
    let Some(done) = update.course.done_at else { return Vec::new() };

    // Skip the tasks that are removed by scaling down, because nothing replaces them.
    let stays = |track: &&Track| track.runs.iter().any(|&(_, stop, is_new)| is_new || stop >= done);
    let tracks: Vec<&Track> = update.tracks.iter().filter(stays).collect();
    if tracks.len() < 2 {
        return Vec::new();
    }

    // A line that counts one task could as well show it.
    let shown = if tracks.len() > TASKS + 1 { TASKS } else { tracks.len() };
    let mut lines = Vec::new();
    for track in &tracks[..shown] {
        let name = task_name(plan, update, track.place);
        lines.push((format!("  {}", escaped(&name)), Line::Task(track, done)));
    }
    if shown < tracks.len() {
        lines.push((format!("  and {} more tasks", tracks.len() - shown), Line::Remark));
    }
    lines
}

/// Names a task, with the node that the plan gives it if there are several.
fn task_name(plan: &Plan, update: &Update, place: Place) -> String {
    let name = words::place(plan, update, place);
    let mut tasks = plan.services[update.service].tasks.iter();
    let node = tasks.find(|it| it.slot.map(Place::Slot) == Some(place)).and_then(|it| it.node);
    match node {
        Some(node) if plan.cluster.nodes.len() > 1 => format!("{name} on {}", plan.node(node)),
        _ => name,
    }
}

/// Whether a new task runs at a `time`, or only an old one. Returns `None` if neither does.
///
/// A task that runs until the update is `done` keeps running after it.
fn runs_new_task(track: &Track, done: u64, time: u64) -> Option<bool> {
    let started = track.runs.iter().filter(|&&(start, _, _)| start <= time);
    let running = started.filter(|&&(_, stop, _)| time < stop || stop >= done);
    running.map(|&(_, _, is_new)| is_new).max()
}

/// Draws the bar of a task in `room` columns, for the time up to `end`. Its update ends at `done`. Times are milliseconds.
fn drawn_task(track: &Track, done: u64, end: u64, room: u64) -> String {
    let mut bar = String::new();
    for column in 0..room {
        let from = end.saturating_mul(column) / room;
        let until = end.saturating_mul(column + 1) / room;
        let stops =
            track.runs.iter().map(|&(_, stop, _)| stop).filter(|it| (from..=until).contains(it));

        // Looking at each stop finds a gap that is shorter than a column too.
        let is_down = stops.chain([from]).any(|time| runs_new_task(track, done, time).is_none());
        if is_down {
            bar.push('·');
        } else if runs_new_task(track, done, until) == Some(true) {
            bar.push('█');
        } else {
            bar.push('▒');
        }
    }
    bar
}

/// Draws an update in `room` columns that span `end` milliseconds. Even a short outage gets a column.
fn drawn(update: &Update, end: u64, room: u64) -> String {
    let last_start = update.steps.iter().rfind(|it| it.what == Happens::Runs).map(|it| it.at);
    let mut steps = update.steps.iter().peekable();
    let mut running = update.course.initial_running;

    let column = |column: u64| {
        let until = end.saturating_mul(column) / room;
        let mut least = running;
        while let Some(step) = steps.next_if(|it| it.at <= until) {
            running = step.running;
            least = least.min(running);
        }
        match least {
            0 => '·',
            _ if !update.never_ends() && last_start.is_some_and(|it| it <= until) => '█',
            _ => '▒',
        }
    };
    (1..=room).map(column).collect()
}
