//! The plan as a pull request comment: the verdict, the problems and a row for each service.
//! Details are collapsed, and include Mermaid diagrams, which GitHub and GitLab render.

use std::io::{self, Write};

use swarm_plan_core::plan::Failure;

use crate::output::markdown::escape_markdown;
use crate::output::plan::report::{PlanSummary, SwarmSummary, table_after};
use crate::output::plan::{ShownSections, human, mermaid, wording};
use crate::output::status_symbols::StatusSymbol;
use crate::output::table::ColumnTable;
use crate::review::simulation::SwarmPlan;

pub(super) fn write(
    summary: &PlanSummary,
    sections: ShownSections,
    out: &mut dyn Write,
) -> io::Result<()> {
    summary.swarms.write_markdown(&summary.conclusion, out, |swarm, out| {
        write_swarm(swarm, sections.shows_all_sections(), out)
    })
}

/// Writes the plan of one swarm as Markdown: the tables of services and nodes, and then the collapsed sections, such as
/// the updates. If the report `shows_all_sections`, a long table of services is not shortened.
pub(super) fn write_swarm(
    swarm: &SwarmSummary,
    shows_all_sections: bool,
    out: &mut dyn Write,
) -> io::Result<()> {
    let planned = &swarm.planned;
    let plan = planned.plan;
    // With `--down` or `--drain`, the effect of that failure comes first, and the services are collapsed.
    if let Some(failure) = &plan.what_if {
        what_if(planned, failure, out)?;
        let services = table_after(&swarm.services, failure);
        details(out, "Services", |out| table(&services, out))?;
    } else if !plan.services.is_empty() {
        let (services, omission) = swarm.services.layout(shows_all_sections);
        writeln!(out)?;
        table(&services, out)?;
        omission
            .iter()
            .chain(&swarm.service_notes)
            .try_for_each(|it| writeln!(out, "\n{}", rich(it)))?;
    }
    if let Some(nodes) = &swarm.nodes {
        writeln!(out)?;
        table(nodes, out)?;
        swarm.node_notes.iter().try_for_each(|it| writeln!(out, "\n{}", rich(it)))?;
    }

    // If the real nodes are unknown, the report hides the made-up ones unless the user has asked about them.
    let assumption = wording::assumed_nodes(planned).filter(|_| !planned.hides_nodes());
    assumption.iter().chain(&swarm.remarks).try_for_each(|it| writeln!(out, "\n{}", rich(it)))?;
    // With `--down` or `--drain`, updates are planned on the nodes that are left. The section lists only servers, so it
    // would be empty for a stack of migrations or cron jobs.
    if let Some(remaining) = planned.on_remaining_nodes()
        && remaining.plan.updates.iter().any(|it| wording::updates_server(plan, it))
    {
        details(out, "Updates", |out| write_updates(&remaining, out))?;
    }
    if planned.hides_nodes() { Ok(()) } else { node_sections(planned, out) }
}

/// Writes the effect of `--down` and `--drain` on each service.
fn what_if(planned: &SwarmPlan, failure: &Failure, out: &mut dyn Write) -> io::Result<()> {
    let plan = planned.plan;
    writeln!(out, "\nIf {}:\n", escape_markdown(&wording::lost(plan, &failure.lost)))?;
    for service in wording::FailureText::new(planned, failure).services() {
        let name = escape_markdown(service.name);
        writeln!(out, "- {name}: {}", rich(&service.text))?;
        for text in service.sentences {
            writeln!(out, "  - {}", escape_markdown(&text))?;
        }
    }

    if plan.first_moved_port().is_some() {
        writeln!(out, "\n{}", rich(wording::KEEP_ADDRESS))?;
    }
    if let Some(text) = wording::chance(planned) {
        writeln!(out, "\n{}", escape_markdown(&text))?;
    }
    Ok(())
}

/// Writes the collapsed sections that depend on the nodes.
fn node_sections(planned: &SwarmPlan, out: &mut dyn Write) -> io::Result<()> {
    let (plan, fault) = (planned.plan, planned.fault());
    if let Some(failures) = human::failures(planned) {
        details(out, "Failures", |out| table(&failures, out))?;
    }

    details(out, "Nodes", |out| {
        mermaid::nodes(plan, out)?;
        writeln!(out)?;
        let (nodes, _) = human::nodes(plan);
        table(&nodes, out)
    })?;

    if !plan.addresses.is_empty() {
        details(out, "Addresses", |out| table(&human::addresses(plan, fault), out))?;
    }
    // With `--down` or `--drain`, only the nodes that are left have room for more replicas.
    if let Some(remaining) = planned.on_remaining_nodes()
        && !remaining.plan.capacities.is_empty()
    {
        details(out, "Capacity", |out| table(&human::capacities(remaining.plan), out))?;
    }
    Ok(())
}

/// Writes the section "Updates": what happens to each service if its new version crashes, how long all updates take,
/// and a chart of them.
fn write_updates(planned: &SwarmPlan, out: &mut dyn Write) -> io::Result<()> {
    let plan = planned.plan;
    // A migration or a cron job is meant to exit, so only servers are listed.
    for update in plan.updates.iter().filter(|it| wording::updates_server(plan, it)) {
        let name = escape_markdown(plan.shown_name(update.service));
        writeln!(out, "- {name}: {}", rich(&wording::crash(plan, update, planned.entrances)))?;
        // Assume that the findings already cover an obstacle that `blocks` the update. With `--down` or `--drain`, it
        // may only arise from that loss, so list it.
        for (_, text) in wording::dead_ends(plan, update)
            .into_iter()
            .filter(|(blocks, _)| plan.what_if.is_some() || !blocks)
        {
            writeln!(out, "  - {} {}", StatusSymbol::Risk.emoji(), rich(&text))?;
        }
    }
    // The times come from the simulation, so they are left out if that ran on made-up nodes which the report hides.
    if planned.hides_nodes() {
        return Ok(());
    }
    // The total assumes that every update works, so it is left out if an error breaks a service.
    if let Some(total) = wording::total_duration(planned).filter(|_| planned.broken.is_empty()) {
        writeln!(out, "\n{total}")?;
    }
    mermaid::updates(plan, out)
}

/// Writes a table as Markdown, with its column headings in lower case.
///
/// The title of a group, such as the services of a stack, becomes a bold row. A group with an empty title, such as a
/// stack with one service, gets no such row.
pub(in crate::output) fn table(table: &ColumnTable, out: &mut dyn Write) -> io::Result<()> {
    let heads: Vec<String> =
        table.heads.iter().map(|it| escape_markdown(&it.to_lowercase())).collect();
    writeln!(out, "| {} |\n|{}", heads.join(" | "), "---|".repeat(heads.len()))?;
    let has_headings = table.groups.values().any(|it| !it.is_empty());
    for (index, row) in table.rows.iter().enumerate() {
        let group = table.groups.get(&index);
        if let Some(title) = group.filter(|it| !it.is_empty()) {
            writeln!(out, "| **{}** |{}", escape_markdown(title), " |".repeat(heads.len() - 1))?;
        }
        let cells = row.iter().map(|cell| {
            let lines: Vec<_> =
                cell.unwrapped_lines().iter().map(|it| escape_markdown(it)).collect();
            lines.join("<br>")
        });
        let mut cells: Vec<_> = cells.collect();
        // Markdown has no indentation, so make a row without a title bold, or it seems to belong to the group above.
        if has_headings && group.is_some_and(String::is_empty) {
            cells[0] = format!("**{}**", cells[0]);
        }
        writeln!(out, "| {} |", cells.join(" | "))?;
    }
    Ok(())
}

fn details(
    out: &mut dyn Write,
    title: &str,
    write: impl FnOnce(&mut dyn Write) -> io::Result<()>,
) -> io::Result<()> {
    writeln!(out, "\n<details><summary>{title}</summary>\n")?;
    write(out)?;
    writeln!(out, "\n</details>")
}

/// Escapes a message, and renders its parts between backticks as code.
fn rich(text: &str) -> String {
    let plain = escape_markdown(text);
    let parts: Vec<&str> = plain.split("\\`").collect();
    // The backticks are unbalanced if a name contains one.
    if parts.len().is_multiple_of(2) {
        return plain;
    }
    let part = |(at, it): (usize, &&str)| match at % 2 {
        0 => (*it).to_owned(),
        _ => format!("<code>{it}</code>"),
    };
    parts.iter().enumerate().map(part).collect()
}
