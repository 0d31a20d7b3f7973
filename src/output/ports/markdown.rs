//! The output of `ports` as Markdown: the verdict, the blocked ports, and a row for each required port.

use std::io::{self, Write};

use crate::output::markdown::message_to_markdown;
use crate::output::plan::markdown_table;
use crate::output::ports::{PortsReport, words};

/// Writes the report of `ports` as Markdown: the verdict and the findings, a table of ports and the notes for each
/// swarm, and then the closing remarks.
pub(super) fn write(report: &PortsReport, out: &mut dyn Write) -> io::Result<()> {
    report.swarms.write_markdown(&report.conclusion(), out, |ports, out| {
        let table = words::table(ports);
        writeln!(out)?;
        if table.rows.is_empty() {
            writeln!(out, "{}", words::NO_PORTS)?;
        } else {
            markdown_table(&table, out)?;
        }

        writeln!(out)?;
        words::notes(&ports.matrix)
            .iter()
            .try_for_each(|it| writeln!(out, "- {}", message_to_markdown(it)))
    })
}
