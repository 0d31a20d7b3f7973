//! The output of `ports` for a terminal: the verdict, the blocked ports, and a row for each
//! required port.

use std::io;

use termcolor::WriteColor;

use crate::output::plan::{Cell, Page, Table};
use crate::output::ports::PortsView;
use crate::output::ports::words::{self, Group};
use crate::output::signs::Sign;
use crate::output::text::few;
use crate::ports::Matrix;

pub(super) fn write(
    matrix: &Matrix,
    view: &PortsView,
    assumed: Option<&str>,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let page = &mut Page { out, width: view.width };
    let what = matrix.stack.unwrap_or("the swarm");
    let has_firewall = matrix.cluster.nodes.iter().any(|it| it.firewall.is_some());
    let (sign, text) = match (matrix.is_open(), has_firewall) {
        (false, _) => (Sign::Fails, "a firewall blocks a required port".to_owned()),
        (true, true) => {
            (Sign::Works, format!("no firewall in {} blocks a required port", view.inventory))
        }
        (true, false) => {
            let doubt = assumed.map_or_else(
                || format!("{} does not say whether they are", view.inventory),
                |it| format!("assumed {it}"),
            );
            (Sign::Risk, format!("these ports must be open; {doubt}"))
        }
    };
    page.verdict(sign, &format!("{what}: {text}"))?;
    let groups = words::groups(matrix);
    blocked(matrix, &groups, page)?;
    page.blank()?;
    page.table(&table(matrix, &groups))?;
    page.blank()?;
    for warning in words::warnings(matrix).into_iter().chain(words::second_node(matrix, assumed)) {
        page.marked(0, Sign::Risk, &warning)?;
    }
    if view.notes {
        page.blank()?;
        for note in words::notes(matrix) {
            page.entry(0, &note)?;
        }
    }
    if view.next.is_some() || !view.notes {
        page.blank()?;
    }
    if let Some(next) = &view.next {
        if "Next: ".len() + next.chars().count() > page.width {
            page.line(0, "Next:")?;
            page.command(2, next)?;
        } else {
            page.command(0, &format!("Next: {next}"))?;
        }
    }
    if view.notes { Ok(()) } else { page.line(0, "More: --show notes") }
}

/// Writes each port that a firewall in the inventory blocks, with the symptom and the fix.
fn blocked(matrix: &Matrix, groups: &[Group], page: &mut Page) -> io::Result<()> {
    for group in groups {
        let Some(blocked) = words::blocked(matrix, group) else { continue };
        page.blank()?;
        let sign = if group.purpose.is_inner() { Sign::Fails } else { Sign::Risk };
        blocked.what.iter().try_for_each(|what| page.marked(0, sign, what))?;
        page.line(2, blocked.symptom)?;
        page.entry(2, &format!("Fix: {}", blocked.fix))?;
    }
    Ok(())
}

fn table(matrix: &Matrix, groups: &[Group]) -> Table {
    let mut table = Table::new(&["FROM", "TO", "PORT", "USED FOR"], &[]);
    for group in groups {
        let from = if group.purpose.is_inner() { "nodes" } else { "anyone" };
        let to = words::place(matrix, group);
        let cells = [from.to_owned(), to, group.ports.clone(), words::purpose(group.purpose)];
        table.rows.push(cells.into_iter().map(Cell::from).collect());
    }
    if !matrix.unforeseen.is_empty() {
        let names: Vec<&str> = matrix.unforeseen.iter().copied().collect();
        let used = format!("{}, in host mode", few(&names));
        let cells = ["anyone", "its node", "random", &used];
        table.rows.push(cells.into_iter().map(Cell::from).collect());
    }
    table
}
