//! The updates of several services on one time axis.

use std::io;

use swarm_plan_core::amount::time;
use swarm_plan_core::plan::{Happens, Plan, Update};
use swarm_plan_core::plural::count;

use crate::output::escaped;
use crate::output::plan::page::Page;
use crate::output::plan::words;
use crate::output::text::padded;

/// The maximum width of the axis.
const DRAWN: usize = 50;

/// The maximum number of services that get a line.
const MOST: usize = 60;

/// Draws a line for each service of this deploy, or of the next one if this one updates none.
pub(super) fn write(plan: &Plan, page: &mut Page) -> io::Result<()> {
    let is_deploy = words::replaces(plan);
    let updates: Vec<&Update> =
        plan.updates.iter().filter(|it| it.is_deploy == is_deploy).collect();
    if updates.len() < 2 {
        return Ok(());
    }
    page.blank()?;
    page.title(if is_deploy {
        "Swarm updates these services at the same time:"
    } else {
        "If all services change, Swarm updates them at the same time:"
    })?;
    time_axis(plan, &updates, page.width).iter().try_for_each(|it| page.command(2, it))
}

/// Returns a line for each update, the axis and the legend. With an indent of 2, they fit in `columns`.
pub(in crate::output) fn time_axis(
    plan: &Plan,
    updates: &[&Update],
    columns: usize,
) -> Vec<String> {
    let shown = &updates[..updates.len().min(MOST)];
    let last = |it: &&Update| it.course.done_at.or(it.steps.last().map(|it| it.at));
    let end = shown.iter().filter_map(last).max().unwrap_or_default();
    let names: Vec<_> = shown.iter().map(|it| escaped(plan.services[it.service].name)).collect();
    let width = names.iter().map(|it| it.chars().count()).max().unwrap_or_default();
    let room = columns.saturating_sub(width + 4).clamp(10, DRAWN);
    let mut lines = Vec::new();
    for (update, name) in shown.iter().zip(&names) {
        lines.push(format!("{}  {}", padded(name, width), drawn(update, end, room as u64)));
    }
    lines.push(format!("{:width$}  0s{:>rest$}", "", time(end), rest = room - "0s".len()));
    if updates.len() > MOST {
        lines.push(format!("and {}", count(updates.len() - MOST, "more service")));
    }
    lines.push("▒ updating  · down  █ updated".to_owned());
    lines
}

/// Draws an update in `room` columns that span `end` milliseconds. Even a short outage gets a column.
fn drawn(update: &Update, end: u64, room: u64) -> String {
    let last_start = update.steps.iter().rfind(|it| it.what == Happens::Runs).map(|it| it.at);
    let (mut steps, mut running) = (update.steps.iter().peekable(), update.course.initial_running);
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
