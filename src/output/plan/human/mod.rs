//! The plan for a terminal: the verdict, the problems with their fixes, and a row for each service.
//! Other sections are optional. Colors only repeat what the text says.

mod failure;
mod limits;
mod node;
mod service;
mod update;

pub(super) use failure::failures;
pub(super) use limits::{addresses, capacities};
pub(super) use node::nodes;
pub(super) use service::services;

use std::io;

use swarm_plan_core::plan::Plan;
use swarm_plan_core::plural::count;
use termcolor::WriteColor;

use crate::deploy_tools::command::SwarmSelection;
use crate::output::plan::PlanExtras;
use crate::output::plan::page::TerminalPage;
use crate::output::plan::view::{PlanSection, PlanView};
use crate::output::plan::words;
use crate::output::status_symbols::Sign;

/// Writes the verdict, the problems, the table of services, the risks, and the sections that the `view` asks for.
pub(super) fn write(
    plan: &Plan,
    swarm: &SwarmSelection,
    extras: Option<PlanExtras>,
    view: &PlanView,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let page = &mut TerminalPage { out, width: view.width };
    let verdict = words::verdict_with(plan, swarm, extras);
    let title = PlanExtras::title(extras, plan);
    let mut findings = PlanExtras::findings(extras, plan);
    if verdict.leads_with_finding {
        findings.remove(0).write_as_verdict(verdict.sign, Some(title), view.width, page.out)?;
    } else {
        page.verdict(verdict.sign, &format!("{title}: {}", verdict.text))?;
    }

    page.findings(&words::problems(plan, swarm, extras))?;
    page.findings(&findings)?;
    if !verdict.outlook.is_empty() {
        page.blank()?;
        page.line(0, &verdict.outlook.join(" "))?;
    }
    failure::write_asked(plan, swarm, &PlanExtras::dependents(extras), page)?;

    let has_failures = !PlanExtras::has_assumed_nodes(extras) || view.shows(PlanSection::Failures);
    let has_all_rows = service::write(plan, extras, view.is_whole(), has_failures, page)?;

    let has_risks = plan.what_if.is_none() || view.shows(PlanSection::Failures);
    let works = verdict.sign != Sign::Fails || PlanExtras::awaits_objects(extras, plan);
    if works && has_failures && has_risks {
        risks(plan, view, has_all_rows, page)?;
    }

    optional_sections(plan, swarm, extras, view, page)?;
    footer(plan, extras, view, works, page)
}

/// Writes the sections that the `view` asks for.
fn optional_sections(
    plan: &Plan,
    swarm: &SwarmSelection,
    extras: Option<PlanExtras>,
    view: &PlanView,
    page: &mut TerminalPage,
) -> io::Result<()> {
    let fault = PlanExtras::fault(extras);
    for section in PlanSection::ALL.into_iter().filter(|it| view.shows(*it)) {
        match section {
            PlanSection::Updates => update::write(plan, extras, page)?,
            PlanSection::Failures => failure::write(plan, swarm, fault, page)?,
            PlanSection::Nodes => node::write(plan, page)?,
            PlanSection::Addresses => limits::write_addresses(plan, fault, page)?,
            PlanSection::Capacity => limits::write_capacities(plan, page)?,
        }
    }

    Ok(())
}

/// The maximum number of risks that are listed without `--show failures`.
const RISKS: usize = 3;

/// Writes the single failures from which a service or the quorum does not recover. If the table
/// `has_all_rows`, it has named the services that are pinned to a node.
fn risks(
    plan: &Plan,
    view: &PlanView,
    has_all_rows: bool,
    page: &mut TerminalPage,
) -> io::Result<()> {
    let shared =
        words::shared(plan).into_iter().filter(|(decides, _)| *decides).map(|(_, text)| text);
    let mut risks: Vec<String> =
        words::unrecovered(plan, !has_all_rows || view.shows(PlanSection::Failures));
    risks.extend(shared.map(|it| format!("{}.", words::capitalized(&it))));

    let most = if view.shows(PlanSection::Failures) { risks.len() } else { RISKS };
    if !risks.is_empty() {
        page.blank()?;
    }
    for risk in risks.iter().take(most) {
        page.marked(0, Sign::Risk, risk)?;
    }
    if risks.len() > most {
        page.line(
            2,
            &format!("Use --show failures to see {}.", count(risks.len() - most, "more risk")),
        )?;
    }
    Ok(())
}

/// Writes the quorum, the limits of the simulation and the available sections. If the plan `works`,
/// also names the services that the inventory describes only in part.
fn footer(
    plan: &Plan,
    extras: Option<PlanExtras>,
    view: &PlanView,
    works: bool,
    page: &mut TerminalPage,
) -> io::Result<()> {
    let is_last = extras.is_none_or(|it| !it.is_followed);

    let mut lines = Vec::from_iter(PlanExtras::suggested_order(extras, plan));
    lines.extend(words::about_nodes(plan, extras));
    lines.extend(words::after_deploy(plan));
    lines.extend(words::resumed(plan));
    if works {
        lines.extend(words::partly_known(plan));
    }
    // The chart states its own assumptions.
    if works && is_last && !view.shows(PlanSection::Updates) {
        lines.extend(words::one_possibility(plan));
    }
    lines.extend(words::left_out(plan).map(|text| format!("{text}.")));

    let unshown = PlanSection::ALL.into_iter().filter(|section| !view.shows(*section));
    let unshown: Vec<&str> = unshown.map(PlanSection::word).collect();
    if is_last && !unshown.is_empty() {
        lines.push(format!("For more details, add --show {}", unshown.join(",")));
    }

    if !lines.is_empty() {
        page.blank()?;
    }
    lines.iter().try_for_each(|line| page.line(0, line))
}
