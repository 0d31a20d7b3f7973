//! The updates of several services on one time axis.

use std::io;

use swarm_plan_core::plan::{Happens, Plan, Update};
use swarm_plan_core::plural::count;

use crate::output::escaped;
use crate::output::plan::amount::time;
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
    let shown = &updates[..updates.len().min(MOST)];
    let last = |it: &&Update| it.course.done_at.or(it.steps.last().map(|it| it.at));
    let end = shown.iter().filter_map(last).max().unwrap_or_default();
    let names: Vec<_> = shown.iter().map(|it| escaped(plan.services[it.service].name)).collect();
    let width = names.iter().map(|it| it.chars().count()).max().unwrap_or_default();
    let room = page.width.saturating_sub(width + 4).clamp(10, DRAWN);
    for (update, name) in shown.iter().zip(&names) {
        writeln!(page.out, "  {}  {}", padded(name, width), drawn(update, end, room as u64))?;
    }
    writeln!(page.out, "  {:width$}  0s{:>rest$}", "", time(end), rest = room - "0s".len())?;
    if updates.len() > MOST {
        page.line(2, &format!("and {}", count(updates.len() - MOST, "more service")))?;
    }
    writeln!(page.out, "  ▒ updating  · down  █ updated")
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
