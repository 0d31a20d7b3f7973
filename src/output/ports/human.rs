//! The output of `ports` for a terminal: the verdict, the blocked ports, and a row for each
//! required port.

use std::io;

use swarm_plan_core::ports::Matrix;
use termcolor::WriteColor;

use crate::output::plan::TerminalPage;
use crate::output::ports::words::{self, ClosedPorts};
use crate::output::ports::{PortsExtras, PortsView};
use crate::output::status_symbols::Sign;
use crate::output::text::few;
use crate::rules;
use crate::rules::inventory::swarm_port_open_to_all::first_open_port;

/// Writes the report.
pub(super) fn write(
    matrix: &Matrix,
    view: &PortsView,
    extras: &PortsExtras,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let page = &mut TerminalPage { out, width: view.width };
    let groups = words::groups(matrix);
    let mut table = words::table(matrix, &groups, extras);

    let title = extras.title(matrix);
    if let Some((first, others)) = extras.errors.split_first() {
        first.write_as_verdict(Sign::Fails, title, view.width, page.out)?;
        page.findings(others)?;
    } else {
        let (sign, text) = verdict(matrix, view, extras);
        let prefix = title.map(|it| format!("{it}: ")).unwrap_or_default();
        page.verdict(sign, &format!("{prefix}{text}"))?;
    }

    page.findings(&words::blocked_findings(matrix, &groups))?;
    if !table.rows.is_empty() {
        page.blank()?;
        table.wrap_last_column(view.width);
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

    footer(view, extras, page)
}

/// Writes the assumed nodes, the command for firewall rules, and the option that shows the notes.
fn footer(view: &PortsView, extras: &PortsExtras, page: &mut TerminalPage) -> io::Result<()> {
    let mut lines = Vec::from_iter(words::assumed_nodes(extras));
    if let Some(command) = &view.next
        && extras.problem.is_none()
    {
        lines.push(format!("Run `{command}` to generate firewall rules."));
    }
    if !view.notes {
        lines.push("For more firewall advice, add --show notes".to_owned());
    }

    if !lines.is_empty() {
        page.blank()?;
    }
    lines.iter().try_for_each(|it| page.line(0, it))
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
    let exposed =
        matrix.rows.iter().filter_map(|it| Some((it.ports.to_string(), extras.objections.to(it)?)));
    let (ports, findings): (Vec<_>, Vec<_>) = exposed.unzip();
    let ports = few(&ports);
    match findings[..] {
        [] => {}
        [only] => {
            let reason = rules::find(only.rule).map_or(only.rule, |it| it.rule.summary);
            risks.push(format!("published port {ports} of {} is a security risk: {reason} (run `swarm-plan check` for the fix)", only.service));
        }
        _ => risks.push(format!(
            "published ports {ports} are a security risk (run `swarm-plan check` to see why)"
        )),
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
        (Sign::Risk, "make sure that your firewall allows the ports below".to_owned())
    } else {
        (Sign::Risk, format!("these ports must be open; {inventory} does not say whether they are"))
    }
}
