//! A maintenance as text for a terminal.

use std::io;

use swarm_plan_lint::analysis::outcome::DeployStatus;

use crate::output::plan::maintenance::step::{MaintenanceAction, ShownMaintenanceStep};
use crate::output::plan::maintenance::{SPREAD, SwarmMaintenance};
use crate::output::plan::page::TerminalPage;
use crate::output::status_symbols::StatusSymbol;

/// Writes the maintenance plan of one swarm for a terminal: the notes, a step for each node, the services that end up
/// on other nodes, and the commands that spread their tasks again.
pub(super) fn write(report: &SwarmMaintenance, page: &mut TerminalPage) -> io::Result<()> {
    page.blank()?;
    report.notes.iter().try_for_each(|it| page.line(0, it))?;

    for (index, step) in report.steps.iter().enumerate() {
        page.blank()?;
        page.title(&step.title(index))?;
        write_step(step, report.status, page)?;
    }

    if !report.moved.is_empty() {
        page.blank()?;
        page.table(&report.table())?;
    }
    if !report.spread.is_empty() {
        page.blank()?;
        page.line(0, SPREAD)?;
    }
    report.spread.iter().try_for_each(|it| page.command(2, it))?;
    report.spread_fallbacks.iter().try_for_each(|it| it.write(page))
}

/// Writes the maintenance of one node: what its drain and reboot do to the services and the quorum, and then the
/// commands to run and the states to wait for.
///
/// An uncertain plan lowers the `verdict` of the report to a risk, so each service's status is capped at it.
fn write_step(
    step: &ShownMaintenanceStep,
    verdict: DeployStatus,
    page: &mut TerminalPage,
) -> io::Result<()> {
    for effect in &step.services {
        let text = format!("{}: {}", effect.shown_name, effect.text);
        match effect.status().min(verdict) {
            DeployStatus::Works => page.hanging_line(2, &text)?,
            status => page.status_line(2, status.into(), &text)?,
        }
    }

    match &step.quorum {
        Some(text) if step.has_quorum => page.hanging_line(2, text)?,
        Some(text) => page.status_line(2, StatusSymbol::Risk, text)?,
        None => {}
    }

    if !step.services.is_empty() || step.quorum.is_some() {
        page.blank()?;
    }
    for action in &step.actions {
        match action {
            MaintenanceAction::Run(command) => {
                page.line(2, "- Run:")?;
                page.command(6, command)?;
            }
            MaintenanceAction::Wait(text) => page.hanging_line(2, &format!("- {text}"))?,
        }
    }
    Ok(())
}
