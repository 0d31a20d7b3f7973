//! A maintenance as Markdown, with a list of actions to tick off.

use std::io::{self, Write};

use crate::analysis::outcome::DeploySign;
use crate::output::markdown::{block, code, plain, with_code};
use crate::output::plan::maintenance::step::Action;
use crate::output::plan::maintenance::{MaintenanceReport, SPREAD};

pub(super) fn write(report: &MaintenanceReport, out: &mut dyn Write) -> io::Result<()> {
    let sign = if report.sign == DeploySign::Works { "✅ " } else { mark(report.sign) };
    writeln!(out, "### {sign}{}", with_code(&report.headline()))?;
    for note in &report.notes {
        writeln!(out, "\n{}", with_code(note))?;
    }
    for (index, step) in report.steps.iter().enumerate() {
        writeln!(out, "\n#### {}\n", plain(&step.title(index)))?;
        for it in &step.services {
            writeln!(
                out,
                "- {}{}: {}",
                mark(it.sign().min(report.sign)),
                code(it.service),
                with_code(&it.text)
            )?;
        }
        if let Some(text) = &step.quorum {
            let sign = DeploySign::of_quorum(step.has_quorum);
            writeln!(out, "- {}{}", mark(sign), plain(text))?;
        }
        for action in &step.actions {
            match action {
                Action::Run(command) => writeln!(out, "- [ ] {}", code(command))?,
                Action::Wait(text) => writeln!(out, "- [ ] {}", with_code(text))?,
            }
        }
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

fn mark(sign: DeploySign) -> &'static str {
    match sign {
        DeploySign::Works => "",
        DeploySign::Unknown | DeploySign::Risk => "⚠️ ",
        DeploySign::Fails => "⛔ ",
    }
}
