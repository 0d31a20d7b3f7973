//! The plan for a terminal: a row for each service, the optional sections, the findings and the verdict. Colors only
//! repeat what the text says.

mod failure;
mod limits;
mod needs;
mod node;
mod service;
mod update;

pub(super) use failure::failures;
pub(super) use limits::{addresses, capacities};
pub(super) use node::nodes;

use std::io;

use swarm_plan_core::plan::Plan;
use swarm_plan_core::plural::count;
use termcolor::WriteColor;

use crate::output::plan::page::{ColumnTable, TerminalPage};
use crate::output::plan::{PlanReport, PlanSection, ShownSections, SwarmPlan, words};

/// The maximum number of risks that are listed without `--show failures`.
const RISKS: usize = 3;

pub(super) fn write(report: &PlanReport, out: &mut dyn WriteColor) -> io::Result<()> {
    report.swarms.write_text(&report.conclusion(), report.width, out, |planned, page| {
        write_swarm(planned, report.sections, page)
    })
}

/// Returns the table of all services, without a limit on its width.
pub(super) fn services(planned: &SwarmPlan) -> ColumnTable {
    if planned.hides_nodes() { needs::services(planned) } else { service::services(planned) }
}

/// Writes the services of a swarm, its risks, and the `sections` that the user has asked for.
pub(super) fn write_swarm(
    planned: &SwarmPlan,
    sections: ShownSections,
    page: &mut TerminalPage,
) -> io::Result<()> {
    if planned.assumed_nodes.is_some() && planned.plan.what_if.is_none() {
        needs::write(planned, sections.is_whole(), page)?;
    }
    let mut remarks =
        if planned.hides_nodes() { Vec::new() } else { placement(planned, sections, page)? };
    optional_sections(planned, sections, page)?;

    let plan = planned.plan;
    let shows_updates = sections.shows(PlanSection::Updates);
    if planned.assumed_nodes.is_none() {
        remarks.extend(words::about_nodes(planned));
    }
    remarks.extend(words::suggested_order(planned, shows_updates));
    // The chart has its own advice, and a finding matters more.
    if planned.hides_nodes() && !shows_updates && planned.has_no_findings() {
        remarks.extend(words::availability_advice(planned));
    }
    remarks.extend(words::after_deploy(plan));
    remarks.extend(words::resumed(plan));
    if planned.can_run() {
        remarks.extend(words::partly_known(plan));
    }
    if !planned.hides_nodes() {
        remarks.extend(words::left_out(plan).map(|text| format!("{text}.")));
    }

    page.blank()?;
    remarks.iter().try_for_each(|it| page.line(0, it))
}

/// Writes where the tasks will run, and what `--down` and `--drain` do to them. Returns the sentences about the risks.
fn placement(
    planned: &SwarmPlan,
    sections: ShownSections,
    page: &mut TerminalPage,
) -> io::Result<Vec<String>> {
    let plan = planned.plan;
    if let Some(assumption) = words::assumed_nodes(planned) {
        page.blank()?;
        page.title(&assumption)?;
    }
    failure::write_asked(plan, planned.selection, &planned.connections.dependents(), page)?;

    let shows_failures = sections.shows(PlanSection::Failures);
    let has_failures = planned.assumed_nodes.is_none() || shows_failures;
    let has_all_rows = service::write(planned, sections.is_whole(), has_failures, page)?;

    let has_risks = planned.can_run() && has_failures && (plan.what_if.is_none() || shows_failures);
    Ok(if has_risks { risks(plan, shows_failures, has_all_rows) } else { Vec::new() })
}

fn optional_sections(
    planned: &SwarmPlan,
    sections: ShownSections,
    page: &mut TerminalPage,
) -> io::Result<()> {
    let SwarmPlan { plan, selection, .. } = *planned;
    for section in PlanSection::ALL.into_iter().filter(|it| sections.shows(*it)) {
        match section {
            PlanSection::Updates => update::write(planned, page)?,
            PlanSection::Failures => failure::write(plan, selection, planned.fault(), page)?,
            PlanSection::Nodes => node::write(plan, page)?,
            PlanSection::Addresses => limits::write_addresses(plan, planned.fault(), page)?,
            PlanSection::Capacity => limits::write_capacities(plan, page)?,
        }
    }

    Ok(())
}

/// Describes the single failures from which a service or the quorum does not recover. If the table
/// `has_all_rows`, it has named the services that are pinned to a node.
fn risks(plan: &Plan, shows_all: bool, has_all_rows: bool) -> Vec<String> {
    let shared =
        words::shared(plan).into_iter().filter(|(decides, _)| *decides).map(|(_, text)| text);
    let mut risks = words::unrecovered(plan, !has_all_rows || shows_all);
    risks.extend(shared.map(|it| format!("{}.", words::capitalized(&it))));

    if !shows_all && risks.len() > RISKS {
        let omitted = risks.split_off(RISKS).len();
        risks.push(format!("Use --show failures to see {}.", count(omitted, "more risk")));
    }
    risks
}
