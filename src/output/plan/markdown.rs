//! The plan as a pull request comment: the verdict, the problems and a row for each service.
//! Details are collapsed, and include Mermaid diagrams, which GitHub and GitLab render.

use std::io::{self, Write};

use swarm_plan_core::plan::{Failure, Plan};

use crate::deploy_tools::command::SwarmSelection;
use crate::output::escaped;
use crate::output::finding::FindingBlock;
use crate::output::links::WebLinks;
use crate::output::markdown::plain;
use crate::output::plan::page::ColumnTable;
use crate::output::plan::words;
use crate::output::plan::{PlanExtras, human, mermaid};
use crate::output::status_symbols::Sign;

/// Writes the verdict, the problems, the table of services, the risks and the folded sections.
pub(super) fn write(
    plan: &Plan,
    swarm: &SwarmSelection,
    extras: Option<PlanExtras>,
    out: &mut dyn Write,
) -> io::Result<()> {
    let verdict = words::verdict_with(plan, swarm, extras);
    let mut findings = PlanExtras::findings(extras, plan);
    let leading = verdict.leads_with_finding.then(|| findings.remove(0));
    let text = rich(&leading.as_ref().map_or(verdict.text, FindingBlock::title));
    writeln!(
        out,
        "### {} `{}`: {text}",
        sign(verdict.sign),
        code(PlanExtras::title(extras, plan))
    )?;

    if let Some(finding) = leading {
        writeln!(out, "\n{}", finding.markdown_details(WebLinks::default()).join("<br>"))?;
    }
    write_findings(&[words::problems(plan, swarm, extras), findings].concat(), out)?;
    if !verdict.outlook.is_empty() {
        writeln!(out, "\n{}", rich(&verdict.outlook.join(" ")))?;
    }

    if let Some(failure) = &plan.what_if {
        what_if(plan, extras, failure, out)?;
        details(out, "Services", |out| services(plan, extras, out))?;
    } else if !plan.services.is_empty() {
        writeln!(out)?;
        services(plan, extras, out)?;
    }
    if let Some(advice) = PlanExtras::suggested_order(extras, plan) {
        writeln!(out, "\n{}", rich(&advice))?;
    }

    let shows_risks = (verdict.sign != Sign::Fails || PlanExtras::awaits_objects(extras, plan))
        && !PlanExtras::has_assumed_nodes(extras)
        && plan.what_if.is_none();
    if shows_risks {
        risks(plan, out)?;
    }
    remarks(plan, extras, out)?;
    folded_sections(plan, extras, out)
}

/// Writes the effect of `--down` and `--drain` on each service.
fn what_if(
    plan: &Plan,
    extras: Option<PlanExtras>,
    failure: &Failure,
    out: &mut dyn Write,
) -> io::Result<()> {
    writeln!(out, "\nIf {}:\n", plain(&words::lost(plan, &failure.lost)))?;
    let dependents = PlanExtras::dependents(extras);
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
    risks.iter().try_for_each(|it| writeln!(out, "- {} {}", sign(Sign::Risk), rich(it)))
}

/// Writes the quorum and the limits of the simulation.
fn remarks(plan: &Plan, extras: Option<PlanExtras>, out: &mut dyn Write) -> io::Result<()> {
    if let Some(text) = words::about_nodes(plan, extras) {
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

/// Writes the collapsed sections.
fn folded_sections(plan: &Plan, extras: Option<PlanExtras>, out: &mut dyn Write) -> io::Result<()> {
    let fault = PlanExtras::fault(extras);
    if !plan.updates.is_empty() {
        details(out, "Updates", |out| updates(plan, extras, out))?;
    }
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

fn services(plan: &Plan, extras: Option<PlanExtras>, out: &mut dyn Write) -> io::Result<()> {
    table(&human::services(plan, extras), out)
}

fn sign(sign: Sign) -> &'static str {
    match sign {
        Sign::Works => "✅",
        Sign::Risk => "⚠️",
        _ => "⛔",
    }
}

fn write_findings(findings: &[FindingBlock], out: &mut dyn Write) -> io::Result<()> {
    if !findings.is_empty() {
        writeln!(out)?;
    }
    findings.iter().try_for_each(|it| write!(out, "{}", it.markdown_item(WebLinks::default())))
}

fn updates(plan: &Plan, extras: Option<PlanExtras>, out: &mut dyn Write) -> io::Result<()> {
    for update in &plan.updates {
        let name = plain(plan.services[update.service].name);
        let crash = match words::crash(update) {
            none if none.is_empty() => String::new(),
            crash => format!(" {}", rich(&crash)),
        };
        writeln!(out, "- {name}: {}.{crash}", words::pace(update))?;
        for (_, text) in words::dead_ends(plan, update).into_iter().filter(|(blocks, _)| !blocks) {
            writeln!(out, "  - {} {}", sign(Sign::Risk), rich(&text))?;
        }
    }
    for action in extras.and_then(|it| it.advice).unwrap_or_default().lines() {
        writeln!(out, "\nHelp: {}", rich(action))?;
    }
    mermaid::updates(plan, out)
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

/// Escapes text for use between backticks.
fn code(text: &str) -> String {
    escaped(text).replace('`', "'")
}

#[cfg(test)]
mod tests {
    use super::code;

    #[test]
    fn names_cannot_inject_markdown() {
        assert_eq!(code("a`b"), "a'b");
    }
}
