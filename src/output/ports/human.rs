//! The output of `ports` for a terminal: the verdict, the blocked ports, and a row for each
//! required port.

use std::io;

use swarm_plan_core::ports::Matrix;
use termcolor::WriteColor;

use crate::output::plan::Page;
use crate::output::ports::words::{self, ClosedPorts, Group};
use crate::output::ports::{PortsExtras, PortsView};
use crate::output::signs::Sign;
use crate::rules::inventory::swarm_port_open_to_all::first_open_port;

/// Writes the report.
pub(super) fn write(
    matrix: &Matrix,
    view: &PortsView,
    extras: &PortsExtras,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let page = &mut Page { out, width: view.width };
    let groups = words::groups(matrix);
    let table = words::table(matrix, &groups, extras);

    let (sign, text) = verdict(matrix, view, extras);
    let assumed = extras.assumed.map(|it| format!("; assumed {it}")).unwrap_or_default();
    page.verdict(sign, &format!("{}: {text}{assumed}", extras.title(matrix)))?;

    blocked(matrix, &groups, page)?;
    if !table.rows.is_empty() {
        page.blank()?;
        page.table(&table)?;
    }

    page.blank()?;
    for warning in words::warnings(matrix) {
        page.marked(0, Sign::Risk, &warning)?;
    }
    if view.notes {
        page.blank()?;
        for note in words::notes(matrix) {
            page.entry(0, &note)?;
        }
    }

    footer(view, page)
}

/// Suggests the next command, and the option that shows the notes.
fn footer(view: &PortsView, page: &mut Page) -> io::Result<()> {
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

/// Returns the sign and the text of the first line. Only what fails the command gets a cross.
fn verdict(matrix: &Matrix, view: &PortsView, extras: &PortsExtras) -> (Sign, String) {
    if !matrix.is_open() {
        return (Sign::Fails, "a firewall blocks a required port".to_owned());
    }
    if let Some(problem) = extras.problem {
        return (Sign::Fails, problem.to_owned());
    }

    let mut risks = Vec::new();
    risks.extend(ClosedPorts::of(matrix).map(|it| it.clause));
    risks.extend(first_open_port(matrix.cluster).map(|it| format!("{it} is open to everyone")));
    if matrix.rows.iter().any(|it| extras.objections.to(it).is_some()) {
        risks.push("`check` objects to a published port".to_owned());
    }
    if !risks.is_empty() {
        return (Sign::Risk, risks.join("; "));
    }

    let needs_no_port = matrix.cluster.nodes.len() == 1
        && matrix.unforeseen.is_empty()
        && matrix.rows.iter().all(|it| it.purpose.is_inner());
    let is_complete = extras.gaps.iter().next().is_none() && extras.on_host_network.is_empty();
    let inventory = &view.inventory;

    if needs_no_port && is_complete {
        (Sign::Works, "no port is published".to_owned())
    } else if needs_no_port {
        (Sign::Risk, "no published port is known".to_owned())
    } else if matrix.cluster.nodes.iter().any(|it| it.firewall.is_some()) {
        (Sign::Works, format!("no firewall in {inventory} blocks a required port"))
    } else if extras.assumed.is_some() {
        (Sign::Risk, "these ports must be open".to_owned())
    } else {
        (Sign::Risk, format!("these ports must be open; {inventory} does not say whether they are"))
    }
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
