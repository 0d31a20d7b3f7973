//! The output of `ports` for a terminal: a row for each required port, the blocked ports, and the verdict.

use std::io;

use termcolor::WriteColor;

use crate::output::ports::{PortsReport, words};

/// Writes the report of `ports` for a terminal: a table of ports for each swarm, and then the findings and the verdict.
pub(super) fn write(report: &PortsReport, out: &mut dyn WriteColor) -> io::Result<()> {
    report.swarms.write_text(&report.conclusion(), report.width, out, |ports, page| {
        let table = words::table(ports);
        page.blank()?;
        if !table.rows.is_empty() {
            page.table(&table)?;
        } else if report.swarms.are_several() {
            // Each of several swarms has a heading, which needs something below it.
            page.line(0, words::NO_PORTS)?;
        }

        if report.shows_notes {
            page.blank()?;
            words::notes(&ports.matrix).iter().try_for_each(|it| page.hanging_line(0, it))?;
        }
        Ok(())
    })
}
