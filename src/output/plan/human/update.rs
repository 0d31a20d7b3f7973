//! The `updates` section of a plan: one chart, and the details of each service.

use std::io;

use swarm_plan_core::amount::time;
use swarm_plan_core::plan::{Plan, Update};

use crate::output::plan::PlanExtras;
use crate::output::plan::page::Page;
use crate::output::plan::words;
use crate::output::signs::Sign;

/// The maximum number of updates that get more than a title.
const MOST: usize = 6;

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

/// Writes the title of one update. `has_details` adds what changes, its risks, and what a crash would lead to.
fn one(
    plan: &Plan,
    extras: Option<PlanExtras>,
    update: &Update,
    has_details: bool,
    page: &mut Page,
) -> io::Result<()> {
    let service = &plan.services[update.service];
    let course = match update.course.done_at {
        _ if PlanExtras::broken(extras, service.name).is_some() => words::SEE_ERROR.to_owned(),
        Some(done) if !update.never_ends() => {
            format!("{}, takes ~{}", words::availability(plan, extras, update), time(done))
        }
        _ => "cannot finish".to_owned(),
    };
    page.title(&format!("{}: {}, {course}", service.name, words::pace(update)))?;
    if !has_details {
        return Ok(());
    }

    if update.is_deploy
        && let Some(change) = words::change(service)
    {
        page.entry(2, &format!("changes: {change}"))?;
    }
    for (_, text) in words::dead_ends(plan, update).into_iter().filter(|(blocks, _)| !blocks) {
        page.marked(2, Sign::Risk, &text)?;
    }

    let notes = [words::delay(service.spec), words::health(service.spec, update, plan.assumptions)];
    for note in notes.into_iter().flatten() {
        page.line(2, &note)?;
    }
    match words::crash(update) {
        crash if crash.is_empty() => Ok(()),
        crash => page.line(2, &crash),
    }
}
