//! Prints a plan in a terminal. The other files have the sections of `--show`. Colors only repeat what the text says.

mod failure;
mod limits;
mod node;
mod update;

pub(super) use failure::failures;
pub(super) use limits::{addresses, capacities};
pub(super) use node::nodes;

use std::io;

use termcolor::WriteColor;

use crate::output::plan::page::TerminalPage;
use crate::output::plan::report::{PlanSummary, SwarmSummary, table_after};
use crate::output::plan::{PlanSection, ShownSections, wording};
use crate::review::simulation::SwarmPlan;

pub(super) fn write(
    summary: &PlanSummary,
    sections: ShownSections,
    width: usize,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    summary.swarms.write_text(&summary.conclusion, width, out, |swarm, page| {
        write_swarm(swarm, sections, page)
    })
}

/// Writes all that the report says about one swarm alone.
pub(super) fn write_swarm(
    swarm: &SwarmSummary,
    sections: ShownSections,
    page: &mut TerminalPage,
) -> io::Result<()> {
    write_tables(swarm, sections.shows_all_sections(), page)?;
    optional_sections(&swarm.planned, sections, page)?;
    // The remarks continue the paragraph below the table of nodes, unless a section stands between them.
    if swarm.node_notes.is_empty() || !sections.0.is_empty() {
        page.blank()?;
    }
    swarm.remarks.iter().try_for_each(|it| page.hanging_line(0, it))
}

/// Writes the table of services and the table of nodes for one swarm. With `--down` or `--drain`, it writes the effect
/// of that failure instead.
///
/// If the report `shows_all_sections`, every service gets a row. Otherwise, a long table is shortened, and a failure
/// only lists the affected services.
fn write_tables(
    swarm: &SwarmSummary,
    shows_all_sections: bool,
    page: &mut TerminalPage,
) -> io::Result<()> {
    let planned = &swarm.planned;
    page.blank()?;
    // If the nodes are made up and the report shows them, say so first.
    if let Some(assumption) = wording::assumed_nodes(planned).filter(|_| !planned.hides_nodes()) {
        page.title(&assumption)?;
        page.blank()?;
    }

    if let Some(lost) = &planned.plan.what_if {
        failure::write_asked(planned, lost, page)?;
        page.blank()?;
        return if shows_all_sections {
            page.table(&table_after(&swarm.services, lost))
        } else {
            Ok(())
        };
    }

    let (services, omission) = swarm.services.layout(shows_all_sections);
    if services.rows.is_empty() {
        return Ok(());
    }
    page.table(&services)?;
    page.blank()?;
    omission.iter().chain(&swarm.service_notes).try_for_each(|it| page.hanging_line(0, it))?;
    page.blank()?;
    swarm.nodes.iter().try_for_each(|it| page.table(it))?;
    page.blank()?;
    swarm.node_notes.iter().try_for_each(|it| page.hanging_line(0, it))
}

/// Writes the sections of a plan that the user has asked for with `--show`, such as the updates or the failures.
///
/// After `--down` or `--drain`, updates and capacities apply to the remaining nodes. `on_remaining_nodes` returns
/// `None` if the managers have no quorum, so that nothing can be deployed.
fn optional_sections(
    planned: &SwarmPlan,
    sections: ShownSections,
    page: &mut TerminalPage,
) -> io::Result<()> {
    let plan = planned.plan;
    for section in PlanSection::ALL.into_iter().filter(|it| sections.shows(*it)) {
        match section {
            // The nodes are made up, and the report only has what the files prove, so skip a section that names nodes.
            _ if planned.hides_nodes() && ShownSections(&[section]).are_about_nodes() => {}
            PlanSection::Updates => match planned.on_remaining_nodes() {
                Some(remaining) => update::write(&remaining, page)?,
                None => page.line(0, "Without a quorum, no update can be deployed.")?,
            },
            PlanSection::Failures => failure::write(planned, page)?,
            PlanSection::Nodes => match &plan.what_if {
                Some(failure) => node::write_after(plan, failure, page)?,
                None => node::write(plan, page)?,
            },
            PlanSection::Addresses => limits::write_addresses(plan, planned.fault(), page)?,
            PlanSection::Capacity => match planned.on_remaining_nodes() {
                Some(remaining) => limits::write_capacities(remaining.plan, page)?,
                None => page.line(0, "Without a quorum, no more tasks can be deployed.")?,
            },
        }
    }

    Ok(())
}
