//! The output of `ports` as Markdown: the blocked ports, then a row for each required port.

use std::io::{self, Write};

use crate::output::markdown::plain;
use crate::output::ports::words;
use crate::ports::Matrix;

pub(super) fn write(matrix: &Matrix, assumed: Option<&str>, out: &mut dyn Write) -> io::Result<()> {
    let what = matrix.stack.unwrap_or("the swarm");
    writeln!(out, "### Ports of {}\n", plain(what))?;
    if let Some(nodes) = assumed {
        writeln!(out, "Assumed {nodes}.\n")?;
    }
    let groups = words::groups(matrix);
    let mut blocked = false;
    for group in &groups {
        let Some(problem) = words::blocked(matrix, group) else { continue };
        let sign = if group.purpose.is_inner() { "⛔" } else { "⚠️" };
        let what = plain(&problem.what.join(", "));
        writeln!(out, "- {sign} {what}. {} Fix: {}", problem.symptom, plain(&problem.fix))?;
        blocked = true;
    }
    writeln!(
        out,
        "{}| from | to | port | used for |\n|---|---|---|---|",
        if blocked { "\n" } else { "" }
    )?;
    for group in &groups {
        let from = if group.purpose.is_inner() { "nodes" } else { "anyone" };
        let to = plain(&words::place(matrix, group));
        writeln!(
            out,
            "| {from} | {to} | {} | {} |",
            group.ports,
            plain(&words::purpose(group.purpose))
        )?;
    }
    writeln!(out)?;
    for note in words::warnings(matrix)
        .into_iter()
        .chain(words::second_node(matrix, assumed))
        .chain(words::notes(matrix))
    {
        writeln!(out, "- {}", plain(&note))?;
    }
    Ok(())
}
