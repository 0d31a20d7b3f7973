//! The plan as a pull request comment: the verdict, the problems and a row for each service.
//! Details are collapsed, and include Mermaid diagrams, which GitHub and GitLab render.

use std::io::{self, Write};

use swarm_plan_core::plan::{Failure, Plan};

use crate::output::markdown::plain;
use crate::output::plan::page::ColumnTable;
use crate::output::plan::{PlanReport, SwarmPlan, human, mermaid, words};
use crate::output::status_symbols::Sign;

pub(super) fn write(report: &PlanReport, out: &mut dyn Write) -> io::Result<()> {
    report.swarms.write_markdown(&report.conclusion(), out, write_swarm)
}

/// Writes the table of services, the risks and the folded sections.
fn write_swarm(planned: &SwarmPlan, out: &mut dyn Write) -> io::Result<()> {
    let plan = planned.plan;
    if let Some(failure) = &plan.what_if {
        what_if(planned, failure, out)?;
        details(out, "Services", |out| table(&human::services(planned), out))?;
    } else if !plan.services.is_empty() {
        writeln!(out)?;
        table(&human::services(planned), out)?;
    }
    if let Some(advice) = words::suggested_order(planned, true) {
        writeln!(out, "\n{}", rich(&advice))?;
    }

    if planned.can_run() && planned.assumed_nodes.is_none() && plan.what_if.is_none() {
        risks(plan, out)?;
    }
    remarks(planned, out)?;
    if !plan.updates.is_empty() {
        details(out, "Updates", |out| updates(planned, out))?;
    }
    if planned.hides_nodes() { Ok(()) } else { node_sections(planned, out) }
}

/// Writes the effect of `--down` and `--drain` on each service.
fn what_if(planned: &SwarmPlan, failure: &Failure, out: &mut dyn Write) -> io::Result<()> {
    let plan = planned.plan;
    writeln!(out, "\nIf {}:\n", plain(&words::lost(plan, &failure.lost)))?;
    let dependents = planned.connections.dependents();
    for hit in &failure.hits {
        let name = plan.services[hit.service].name;
        let text = words::hit(plan, failure, hit);
        writeln!(out, "- {}: {}", plain(name), rich(&text))?;
        let address = words::dead_address(plan, failure.moves_of(hit.service));
        for text in address.into_iter().chain(words::affected(plan, hit, &dependents)) {
            writeln!(out, "  - {}", plain(&text))?;
        }
    }

    if plan.first_moved_port().is_some() {
        writeln!(out, "\n{}", rich(words::KEEP_ADDRESS))?;
    }
    if let Some(text) = words::chance(plan) {
        writeln!(out, "\n{}", plain(&text))?;
    }
    Ok(())
}

/// Lists the single failures from which a service does not recover.
fn risks(plan: &Plan, out: &mut dyn Write) -> io::Result<()> {
    let risks = words::unrecovered(plan, false);
    if !risks.is_empty() {
        writeln!(out)?;
    }
    risks.iter().try_for_each(|it| writeln!(out, "- {} {}", Sign::Risk.emoji(), rich(it)))
}

/// Writes the quorum and the limits of the simulation.
fn remarks(planned: &SwarmPlan, out: &mut dyn Write) -> io::Result<()> {
    let plan = planned.plan;
    if let Some(text) = words::about_nodes(planned) {
        writeln!(out, "\n{}", rich(&text))?;
    }
    let remarks = words::after_deploy(plan).into_iter().chain(words::resumed(plan));
    for text in remarks.chain(words::partly_known(plan)) {
        writeln!(out, "\n{}", rich(&text))?;
    }
    if let Some(text) = words::left_out(plan) {
        writeln!(out, "\n{}.", plain(&text))?;
    }
    Ok(())
}

/// Writes the collapsed sections that depend on the nodes.
fn node_sections(planned: &SwarmPlan, out: &mut dyn Write) -> io::Result<()> {
    let (plan, fault) = (planned.plan, planned.fault());
    if let Some(failures) = human::failures(plan, fault) {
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
    if plan.capacities.is_empty() {
        return Ok(());
    }
    details(out, "Capacity", |out| table(&human::capacities(plan), out))
}

fn updates(planned: &SwarmPlan, out: &mut dyn Write) -> io::Result<()> {
    let plan = planned.plan;
    for update in &plan.updates {
        let name = plain(plan.services[update.service].name);
        let crash = match words::crash(update) {
            none if none.is_empty() => String::new(),
            crash => format!(" {}", rich(&crash)),
        };
        writeln!(out, "- {name}: {}.{crash}", words::pace(update))?;
        for (_, text) in words::dead_ends(plan, update).into_iter().filter(|(blocks, _)| !blocks) {
            writeln!(out, "  - {} {}", Sign::Risk.emoji(), rich(&text))?;
        }
    }
    for action in planned.advice.unwrap_or_default().lines() {
        writeln!(out, "\nHelp: {}", rich(action))?;
    }
    if planned.hides_nodes() { Ok(()) } else { mermaid::updates(plan, out) }
}

/// Writes a table with its headings in lower case.
pub(in crate::output) fn table(table: &ColumnTable, out: &mut dyn Write) -> io::Result<()> {
    let heads: Vec<String> = table.heads.iter().map(|it| plain(&it.to_lowercase())).collect();
    writeln!(out, "| {} |\n|{}", heads.join(" | "), "---|".repeat(heads.len()))?;
    for row in &table.rows {
        let cells: Vec<String> = row.iter().map(|it| plain(&it.text)).collect();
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
    let plain = plain(text);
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
