//! The output of `ports` for a terminal: the verdict, the blocked ports, and a row for each
//! required port.

use std::io;

use swarm_plan_core::ports::Matrix;
use termcolor::WriteColor;

use crate::output::plan::Page;
use crate::output::ports::words::{self, Group};
use crate::output::ports::{PortsExtras, PortsView};
use crate::output::signs::Sign;

/// Writes the report.
pub(super) fn write(
    matrix: &Matrix,
    view: &PortsView,
    extras: &PortsExtras,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let PortsExtras { assumed, problem, .. } = *extras;
    let is_complete = extras.gaps.iter().next().is_none() && extras.on_host_network.is_empty();
    let page = &mut Page { out, width: view.width };
    let what = extras.title(matrix);
    let has_firewall = matrix.cluster.nodes.iter().any(|it| it.firewall.is_some());
    let groups = words::groups(matrix);
    let table = words::table(matrix, &groups, extras);
    let is_closed = matrix.cluster.nodes.len() == 1
        && matrix.unforeseen.is_empty()
        && matrix.rows.iter().all(|it| it.purpose.is_inner());
    let has_objection = matrix.rows.iter().any(|it| extras.objections.to(it).is_some());
    let (sign, text) = match problem {
        _ if !matrix.is_open() => (Sign::Fails, "a firewall blocks a required port".to_owned()),
        Some(problem) => (Sign::Fails, problem.to_owned()),
        None if has_objection => (Sign::Risk, "`check` objects to a published port".to_owned()),
        None if is_closed && is_complete => (Sign::Works, "no port is published".to_owned()),
        None if is_closed => (Sign::Risk, "no published port is known".to_owned()),
        None if has_firewall => {
            (Sign::Works, format!("no firewall in {} blocks a required port", view.inventory))
        }
        None if assumed.is_some() => (Sign::Risk, "these ports must be open".to_owned()),
        None => {
            let doubt = format!("{} does not say whether they are", view.inventory);
            (Sign::Risk, format!("these ports must be open; {doubt}"))
        }
    };
    let assumed = assumed.map(|it| format!("; assumed {it}")).unwrap_or_default();
    page.verdict(sign, &format!("{what}: {text}{assumed}"))?;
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
