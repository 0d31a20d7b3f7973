//! The `updates` section of a plan: the chart, and what it does not show.

use std::io;

use swarm_plan_core::plan::Update;

use crate::output::plan::chart::update_title;
use crate::output::plan::page::TerminalPage;
use crate::output::plan::{UpdateChart, wording};
use crate::review::simulation::SwarmPlan;

/// Writes the section of `--show updates`: a chart of the rolling updates, and lists of what it doesn't show.
///
/// The chart has the updates that this deploy causes. If it causes none, it has a future update of every service.
pub(super) fn write(planned: &SwarmPlan, page: &mut TerminalPage) -> io::Result<()> {
    let plan = planned.plan;
    let name = |update: &Update| plan.shown_name(update.service);
    // The simulation assumes that new tasks work, so its timeline is wrong for a broken service.
    let (broken, working): (Vec<_>, Vec<_>) = plan
        .updates
        .iter()
        .partition(|it| planned.broken.contains_key(plan.services[it.service].name));
    // An update `is_deploy` if this deploy causes it. The others are hypothetical future ones.
    let draws_this_deploy = wording::replaces(plan);
    let (drawn, later): (Vec<_>, Vec<_>) =
        working.into_iter().partition(|it| it.is_deploy == draws_this_deploy);

    if let Some(chart) = UpdateChart::new(plan, planned.entrances, &drawn) {
        chart.write(page)?;
    }

    let changes = drawn.iter().filter(|it| it.is_deploy).filter_map(|update| {
        Some(format!("{}: {}", name(update), wording::change(&plan.services[update.service])?))
    });
    write_list("This deploy changes:", changes, page)?;
    write_list(
        "Not simulated, because of an error:",
        broken.iter().map(|it| name(it).to_owned()),
        page,
    )?;
    write_list("In a later update:", later.iter().map(|it| update_title(plan, it)), page)?;
    let jobs =
        plan.jobs.iter().map(|it| format!("{}: {}", plan.shown_name(it.service), wording::job(it)));
    write_list("Jobs:", jobs, page)?;
    // The total would include the wrong durations of the broken services.
    if let Some(total) = wording::total_duration(planned).filter(|_| broken.is_empty()) {
        page.blank()?;
        page.line(0, &total)?;
    }

    // List the obstacles that an update might run into. An example is a grace period so long that old and new tasks
    // overlap. Those that block it for certain have a finding, unless they need the loss of a node.
    let is_after_loss = plan.what_if.is_some();
    for update in &plan.updates {
        for (_, risk) in wording::dead_ends(plan, update)
            .into_iter()
            .filter(|(is_blocking, _)| is_after_loss || !is_blocking)
        {
            page.blank()?;
            page.hanging_line(0, &format!("{}: {risk}", name(update)))?;
        }
    }

    Ok(())
}

/// Writes indented `items` below a heading, or nothing if there are none.
fn write_list(
    heading: &str,
    items: impl Iterator<Item = String>,
    page: &mut TerminalPage,
) -> io::Result<()> {
    for (index, item) in items.enumerate() {
        if index == 0 {
            page.blank()?;
            page.line(0, heading)?;
        }
        page.hanging_line(2, &item)?;
    }
    Ok(())
}
