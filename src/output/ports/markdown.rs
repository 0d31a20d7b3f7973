//! The output of `ports` as Markdown: the blocked ports, then a row for each required port.

use std::io::{self, Write};

use swarm_plan_core::ports::Matrix;

use crate::output::markdown::{plain, with_code};
use crate::output::plan::markdown_table;
use crate::output::ports::{PortsExtras, words};

/// Writes a heading, a list of the problems, the table of ports and the notes.
pub(super) fn write(matrix: &Matrix, extras: &PortsExtras, out: &mut dyn Write) -> io::Result<()> {
    let PortsExtras { assumed, problem, .. } = *extras;
    let what = extras.title(matrix);
    writeln!(out, "### Ports of {}\n", plain(what))?;
    if let Some(nodes) = assumed {
        writeln!(out, "Assumed {nodes}.\n")?;
    }

    let groups = words::groups(matrix);
    let mut blocked = problem.is_some();
    if let Some(problem) = problem {
        writeln!(out, "- ⛔ {}", plain(problem))?;
    }
    for group in &groups {
        let Some(problem) = words::blocked(matrix, group) else { continue };
        let sign = if group.purpose.is_inner() { "⛔" } else { "⚠️" };
        let what = plain(&problem.what.join(", "));
        writeln!(out, "- {sign} {what}. {} Fix: {}", problem.symptom, plain(&problem.fix))?;
        blocked = true;
    }
    if blocked {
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
