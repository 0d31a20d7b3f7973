//! The output of `ports` for a terminal: the verdict, the blocked ports, and a row for each
//! required port.

use std::io;

use swarm_plan_core::ports::Matrix;
use termcolor::WriteColor;

use crate::analysis::verdict::{PortFacts, PortsOutcome};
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

    let risks = risks(matrix, extras);
    let facts = PortFacts {
        has_problem: extras.problem.is_some() || !extras.errors.is_empty(),
        has_risks: !risks.is_empty(),
        has_gaps: extras.gaps.iter().next().is_some() || !extras.on_host_network.is_empty(),
    };
    let outcome = PortsOutcome::of(matrix, facts);
    let sign = Sign::from(outcome.status());

    let title = extras.title(matrix);
    if let Some((first, others)) = extras.errors.split_first() {
        first.write_as_verdict(sign, title, view.width, page.out)?;
        page.findings(others)?;
    } else {
        let text = verdict_text(outcome, &risks, view, extras);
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

/// Describes the ports that are open to too many, or closed on some nodes.
fn risks(matrix: &Matrix, extras: &PortsExtras) -> Vec<String> {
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
    risks
}

/// Puts the outcome into the words of the first line.
fn verdict_text(
    outcome: PortsOutcome,
    risks: &[String],
    view: &PortsView,
    extras: &PortsExtras,
) -> String {
    let inventory = &view.inventory;
    match outcome {
        PortsOutcome::Blocked => "a firewall blocks a required port".to_owned(),
        PortsOutcome::Unreliable => extras.problem.unwrap_or_default().to_owned(),
        PortsOutcome::AtRisk => risks.join("; "),
        PortsOutcome::NoPort => "no port is published".to_owned(),
        PortsOutcome::NoKnownPort => "no published port is known".to_owned(),
        PortsOutcome::Allowed => format!("no firewall in {inventory} blocks a required port"),
        PortsOutcome::Unconfirmed if extras.assumed.is_some() => {
            "make sure that your firewall allows the ports below".to_owned()
        }
        PortsOutcome::Unconfirmed => {
            format!("these ports must be open; {inventory} does not say whether they are")
        }
    }
}
