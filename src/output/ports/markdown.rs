//! The output of `ports` as Markdown: the blocked ports, then a row for each required port.

use std::io::{self, Write};

use swarm_plan_core::ports::Matrix;

use crate::output::links::WebLinks;
use crate::output::markdown::{plain, with_code};
use crate::output::plan::markdown_table;
use crate::output::ports::{PortsExtras, words};

/// Writes a heading, a list of the problems, the table of ports and the notes.
pub(super) fn write(matrix: &Matrix, extras: &PortsExtras, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "### Ports of {}\n", plain(extras.title(matrix).unwrap_or("the swarm")))?;
    if let Some(assumption) = words::assumed_nodes(extras) {
        writeln!(out, "{assumption}\n")?;
    }

    let groups = words::groups(matrix);
    let blocked = words::blocked_findings(matrix, &groups);
    if let Some(problem) = extras.problem
        && extras.errors.is_empty()
    {
        writeln!(out, "- ⛔ {}", plain(problem))?;
    }
    for finding in extras.errors.iter().chain(&blocked) {
        write!(out, "{}", finding.markdown_item(WebLinks::default()))?;
    }
    if extras.problem.is_some() || !blocked.is_empty() {
        writeln!(out)?;
    }

    let table = words::table(matrix, &groups, extras);
    if table.rows.is_empty() {
        writeln!(out, "No published port is known.")?;
    } else {
        markdown_table(&table, out)?;
    }

    writeln!(out)?;
    for note in words::warnings(matrix).into_iter().chain(words::notes(matrix)) {
        writeln!(out, "- {}", with_code(&note))?;
    }
    Ok(())
}
