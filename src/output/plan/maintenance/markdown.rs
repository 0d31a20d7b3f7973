//! A maintenance as Markdown, with a list of actions to tick off.

use std::io::{self, Write};

use swarm_plan_lint::analysis::outcome::DeployStatus;

use crate::output::markdown::{code, escape_markdown, fenced_code_block, message_to_markdown};
use crate::output::plan::maintenance::step::{MaintenanceAction, ShownMaintenanceStep};
use crate::output::plan::maintenance::{SPREAD, SwarmMaintenance};

/// Writes the notes, the steps, and the services that end up on other nodes.
pub(super) fn write(report: &SwarmMaintenance, out: &mut dyn Write) -> io::Result<()> {
    for note in &report.notes {
        writeln!(out, "\n{}", message_to_markdown(note))?;
    }

    for (index, step) in report.steps.iter().enumerate() {
        writeln!(out, "\n#### {}\n", escape_markdown(&step.title(index)))?;
        write_step(step, report.status, out)?;
    }

    if !report.moved.is_empty() {
        writeln!(out, "\n| service | before | at the end |\n|---|---|---|")?;
    }
    for row in report.table().rows {
        let cells: Vec<String> = row.iter().map(|it| escape_markdown(&it.text)).collect();
        writeln!(out, "| {} |", cells.join(" | "))?;
    }

    if report.spread.is_empty() {
        return Ok(());
    }
    write!(out, "\n{SPREAD}\n\n{}", fenced_code_block(&report.spread.join("\n")))?;
    for fallback in &report.spread_fallbacks {
        writeln!(out, "\n{}", message_to_markdown(&fallback.text))?;
        if !fallback.commands.is_empty() {
            write!(out, "\n{}", fenced_code_block(&fallback.commands.join("\n")))?;
        }
    }
    Ok(())
}

/// Writes the maintenance of one node as a list: what its drain and reboot do to the services and the quorum, and then
/// a checkbox for each action.
///
/// An uncertain plan lowers the `verdict` of the report to a risk, so each service's status is capped at it.
fn write_step(
    step: &ShownMaintenanceStep,
    verdict: DeployStatus,
    out: &mut dyn Write,
) -> io::Result<()> {
    for effect in &step.services {
        let status = effect.status().min(verdict);
        writeln!(
            out,
            "- {}{}: {}",
            mark(status),
            code(effect.shown_name),
            message_to_markdown(&effect.text)
        )?;
    }
    if let Some(text) = &step.quorum {
        let status = DeployStatus::of_quorum(step.has_quorum);
        writeln!(out, "- {}{}", mark(status), escape_markdown(text))?;
    }

    step.actions.iter().try_for_each(|action| match action {
        MaintenanceAction::Run(command) => writeln!(out, "- [ ] {}", code(command)),
        MaintenanceAction::Wait(text) => writeln!(out, "- [ ] {}", message_to_markdown(text)),
    })
}

fn mark(status: DeployStatus) -> &'static str {
    match status {
        DeployStatus::Works => "",
        DeployStatus::Unknown | DeployStatus::Risk => "⚠️ ",
        DeployStatus::Fails => "❌ ",
    }
}
