//! A maintenance as Markdown, with a list of actions to tick off.

use std::io::{self, Write};

use crate::analysis::outcome::DeployStatus;
use crate::output::markdown::{block, code, plain, with_code};
use crate::output::plan::maintenance::step::{MaintenanceAction, ShownMaintenanceStep};
use crate::output::plan::maintenance::{SPREAD, SwarmMaintenance};

/// Writes the notes, the steps, and the services that end up on other nodes.
pub(super) fn write(report: &SwarmMaintenance, out: &mut dyn Write) -> io::Result<()> {
    for note in &report.notes {
        writeln!(out, "\n{}", with_code(note))?;
    }

    for (index, step) in report.steps.iter().enumerate() {
        writeln!(out, "\n#### {}\n", plain(&step.title(index)))?;
        write_step(step, report.status, out)?;
    }

    if !report.moved.is_empty() {
        writeln!(out, "\n| service | before | at the end |\n|---|---|---|")?;
    }
    for row in report.table().rows {
        let cells: Vec<String> = row.iter().map(|it| plain(&it.text)).collect();
        writeln!(out, "| {} |", cells.join(" | "))?;
    }

    if report.spread.is_empty() {
        return Ok(());
    }
    write!(out, "\n{SPREAD}\n\n{}", block(&report.spread.join("\n")))
}

/// Writes a step, with no status that is worse than the `verdict` of the report.
fn write_step(
    step: &ShownMaintenanceStep,
    verdict: DeployStatus,
    out: &mut dyn Write,
) -> io::Result<()> {
    for effect in &step.services {
        let status = effect.status().min(verdict);
        writeln!(out, "- {}{}: {}", mark(status), code(effect.service), with_code(&effect.text))?;
    }
    if let Some(text) = &step.quorum {
        let status = DeployStatus::of_quorum(step.has_quorum);
        writeln!(out, "- {}{}", mark(status), plain(text))?;
    }

    step.actions.iter().try_for_each(|action| match action {
        MaintenanceAction::Run(command) => writeln!(out, "- [ ] {}", code(command)),
        MaintenanceAction::Wait(text) => writeln!(out, "- [ ] {}", with_code(text)),
    })
}

fn mark(status: DeployStatus) -> &'static str {
    match status {
        DeployStatus::Works => "",
        DeployStatus::Unknown | DeployStatus::Risk => "⚠️ ",
        DeployStatus::Fails => "❌ ",
    }
}
