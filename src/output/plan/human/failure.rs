//! The sections of a plan about node failures.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::io;
use std::mem::discriminant;
use std::slice;

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plan::{DisplacedTask, Failure, Lost, Outcome, Plan};
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use swarm_plan_lint::rules::advice::SuggestedAction;

use crate::output::plan::maintenance::fallback::SpreadFallback;
use crate::output::plan::page::TerminalPage;
use crate::output::plan::wording::{self, FailureRow};
use crate::output::table::{ColumnTable, PIPED_WIDTH, TableCell};
use crate::review::simulation::SwarmPlan;
use crate::review::text::{join_abbreviated, join_abbreviated_with_or};

/// The maximum number of failures and of services that are listed.
const MOST: usize = 40;

/// The maximum number of services that get their own command to spread their tasks.
const MAX_COMMANDS: usize = 3;

/// Writes what happens to each service if the nodes of `--down` or `--drain` are lost, unless none can be affected.
pub(super) fn write_asked(
    planned: &SwarmPlan,
    failure: &Failure,
    page: &mut TerminalPage,
) -> io::Result<()> {
    const MAX_NAME_WIDTH: usize = 30;

    let plan = planned.plan;
    let services = wording::FailureText::new(planned, failure).services();
    let omitted = services.len().saturating_sub(MOST);
    if services.is_empty() {
        return Ok(());
    }

    page.blank()?;
    page.title(&format!("If {}:", wording::lost(plan, &failure.lost)))?;
    let mut rows = Vec::new();
    for service in services.into_iter().take(MOST) {
        rows.push((service.name.to_owned(), service.text));
        rows.extend(service.sentences.into_iter().map(|it| (String::new(), it)));
    }
    page.items(2, &rows, MAX_NAME_WIDTH)?;
    if omitted > 0 {
        page.line(2, &format!("and {}", format_count(omitted, "more service")))?;
    }

    if plan.first_moved_port().is_some() {
        page.line(0, wording::KEEP_ADDRESS)?;
    }
    if let Some(text) = wording::chance(planned) {
        page.line(0, &text)?;
    }
    write_rebalance_advice(plan, planned.selection, &[failure], page)
}

/// Suggests `docker service update --force`, where it is harmless, for the services whose tasks move in these
/// `failures`, to spread them again after the node returns. It then warns about those that it may not spread.
fn write_rebalance_advice(
    plan: &Plan,
    swarm: &SwarmSelection,
    failures: &[&Failure],
    page: &mut TerminalPage,
) -> io::Result<()> {
    let task_moves = failures.iter().flat_map(|it| &it.moves);
    let relocated = task_moves.filter(|it| matches!(it.outcome, Outcome::To(_)));
    // Spreading restarts the service. Don't suggest that if it has a cost, such as leaving data behind on a node.
    let can_spread = |task: &DisplacedTask| {
        SuggestedAction::Spread(&plan.services[task.service], slice::from_ref(task))
            .if_harmless(task.service)
    };
    let services: BTreeSet<usize> = relocated.filter_map(can_spread).collect();
    if services.is_empty() {
        return Ok(());
    }

    page.line(0, "Swarm does not move tasks back when a node returns. To spread them again:")?;
    let names: Vec<&str> = services.iter().map(|it| plan.shown_name(*it)).collect();
    let (spelled_out, others) = names.split_at(names.len().min(MAX_COMMANDS));
    for name in spelled_out {
        page.command(2, &SuggestedCommand::restart_service(swarm, name).to_string())?;
    }
    if !others.is_empty() {
        page.line(0, &format!("Do the same for {}.", join_abbreviated(others)))?;
    }

    // A forced update can leave tasks on too few nodes, and scaling up and back down is the fallback. If several
    // failures affect a service, keep the advice with the most replicas.
    let forced: Vec<usize> = services.into_iter().collect();
    let updates = failures.iter().take(MOST).flat_map(|it| plan.uneven_updates_after(it, &forced));
    let mut updates: Vec<_> = updates.collect();
    updates.sort_by_key(|it| (it.service, Reverse(it.scale_up_to)));
    updates.dedup_by_key(|it| it.service);
    for update in updates.iter().take(MAX_COMMANDS) {
        SpreadFallback::new(plan, swarm, *update).write(page)?;
    }
    let others: Vec<&str> =
        updates.iter().skip(MAX_COMMANDS).map(|it| plan.shown_name(it.service)).collect();
    if !others.is_empty() {
        page.line(0, &format!("It may also not spread {}.", join_abbreviated(&others)))?;
    }
    Ok(())
}

/// Writes the section of `--show failures`: a table of how many tasks of each service survive each simulated failure,
/// followed by a legend, the reasons and advice.
pub(super) fn write(planned: &SwarmPlan, page: &mut TerminalPage) -> io::Result<()> {
    let plan = planned.plan;
    let listed_failures = listed_failures(plan);
    if listed_failures.is_empty() || plan.services.is_empty() {
        return Ok(());
    }

    let matrix = wording::matrix(plan, &listed_failures, planned.fault());
    let rows = rows(plan, &listed_failures, &matrix.lines);
    let services = &matrix.services[..matrix.services.len().min(MOST)];
    let wide = wide_table(planned, &rows, services);
    page.blank()?;
    let width = if page.width == usize::MAX { PIPED_WIDTH } else { page.width };
    page.table(&if wide.width() <= width { wide } else { narrow_table(plan, &rows, services) })?;

    let omitted_services = matrix.services.len().saturating_sub(MOST);
    if omitted_services > 0 {
        page.line(
            0,
            &format!("and {} (use --format json)", format_count(omitted_services, "more service")),
        )?;
    }
    let omitted_failures = rows.len().saturating_sub(MOST) + plan.failures_left_out;
    if omitted_failures > 0 {
        page.line(
            0,
            &format!("and {} (use --format json)", format_count(omitted_failures, "more failure")),
        )?;
    }

    write_arrow_legend(&listed_failures, page)?;
    write_reasons(plan, &listed_failures, page)?;
    write_rebalance_advice(plan, planned.selection, &listed_failures, page)?;
    zone_hint(plan).map_or(Ok(()), |hint| page.line(0, &hint))
}

/// Says why a service does not recover from the failure of a single node, which no table has room for.
fn write_reasons(plan: &Plan, failures: &[&Failure], page: &mut TerminalPage) -> io::Result<()> {
    let mut explained = BTreeSet::new();
    for failure in failures.iter().filter(|it| matches!(it.lost, Lost::Node(_))) {
        for task in &failure.moves {
            if explained.len() < MOST
                && !explained.contains(&task.service)
                && let Some(reason) = wording::reason(plan, task)
            {
                explained.insert(task.service);
                let (name, event) =
                    (plan.shown_name(task.service), wording::lost(plan, &failure.lost));
                page.line(0, &format!("{name} will not recover if {event}: {reason}."))?;
            }
        }
    }
    Ok(())
}

/// Returns the table of failures for a narrow page. In place of a column for each service, it names the affected ones.
fn narrow_table(plan: &Plan, rows: &[(String, &FailureRow)], services: &[usize]) -> ColumnTable {
    let mut table =
        ColumnTable::new(&["IF THIS FAILS", "MANAGERS", "TASKS OF THE AFFECTED SERVICES"], &[]);
    for (name, line) in rows.iter().take(MOST) {
        let mut affected: Vec<_> =
            services.iter().zip(&line.cells).filter(|(_, it)| it.is_affected).collect();
        // A cell has a status if the service does not fully recover. Name those services first.
        affected.sort_by_key(|(_, it)| it.status.is_none());
        let items: Vec<_> = affected
            .iter()
            .map(|(it, cell)| format!("{} {}", plan.shown_name(**it), cell.text))
            .collect();
        let tasks = if items.is_empty() { "none".to_owned() } else { items.join("; ") };
        table.rows.push(vec![
            name.as_str().into(),
            line.managers.text.as_str().into(),
            tasks.into(),
        ]);
    }
    table
}

/// Returns a hint if a label looks like a zone, but no node has the `zone` key.
fn zone_hint(plan: &Plan) -> Option<String> {
    let nodes = &plan.cluster.nodes;
    if nodes.iter().any(|it| it.zone.is_some()) {
        return None;
    }

    let is_zone = |label: &str| {
        let last = label.rsplit(['.', '/', '_', '-']).next().unwrap_or_default();
        ["zone", "az", "datacenter", "dc"].iter().any(|it| last.eq_ignore_ascii_case(it))
    };
    let (label, value) =
        nodes.iter().flat_map(|it| it.labels.iter()).find(|(label, _)| is_zone(label))?;
    Some(format!(
        "To simulate the failure of a zone, add `--down {label}={value}`, or set the key `zone` on \
         each node in the inventory."
    ))
}

/// Returns the failures that deserve a row in the table.
fn listed_failures<'p>(plan: &'p Plan) -> Vec<&'p Failure> {
    plan.failures.iter().filter(|it| wording::is_worth_listing(plan, it)).collect()
}

/// Returns the failures as one table of unlimited width, or `None` if it would have no rows.
pub(in crate::output::plan) fn failures(planned: &SwarmPlan) -> Option<ColumnTable> {
    let plan = planned.plan;
    let listed_failures = listed_failures(plan);
    let matrix = wording::matrix(plan, &listed_failures, planned.fault());
    let rows = rows(plan, &listed_failures, &matrix.lines);
    let services = &matrix.services[..matrix.services.len().min(MOST)];
    (!rows.is_empty()).then(|| wide_table(planned, &rows, services))
}

/// Explains a cell such as `2 → 4` in the table of failures, using the first such cell as the example. Writes nothing
/// if there is none.
fn write_arrow_legend(listed_failures: &[&Failure], page: &mut TerminalPage) -> io::Result<()> {
    // A cell has an arrow if replacements raise the number of tasks. `back_after` is how long that takes.
    let mut hits =
        listed_failures.iter().flat_map(|it| &it.hits).filter(|it| it.at_once != it.after);
    let Some((hit, back)) = hits.find_map(|it| Some((it, it.back_after?))) else {
        return Ok(());
    };

    let now = hit.at_once;
    let after = hit.after;
    let text = format!(
        "{now} → {after} means that {} will run after the failure, and {after} after the recovery (about {}).",
        format_count(now, "task"),
        format_duration(back)
    );
    page.blank()?;
    page.line(0, &text)
}

/// Returns the rows of the table of failures, each with its label. `lines` has the result of each of the `failures`.
/// Those of the same kind and result share a row, with a label such as "w1 or w2".
fn rows<'l>(
    plan: &Plan,
    failures: &[&Failure],
    lines: &'l [FailureRow],
) -> Vec<(String, &'l FailureRow)> {
    let manager_pairs = failures.iter().filter(|it| matches!(it.lost, Lost::Managers(..))).count();
    // Each row has its first failure, the names of all its failures, and their common result.
    let mut rows: Vec<(&Lost, Vec<String>, &FailureRow)> = Vec::new();
    for (Failure { lost, .. }, line) in failures.iter().zip(lines) {
        let is_same_kind = |other: &Lost| discriminant(other) == discriminant(lost);
        let name = wording::lost_short(plan, lost);
        match rows.iter_mut().find(|(other, _, cells)| is_same_kind(other) && *cells == line) {
            Some((_, names, _)) => names.push(name),
            None => rows.push((lost, vec![name], line)),
        }
    }

    let named = |(lost, names, line): (&Lost, Vec<String>, &'l FailureRow)| {
        // A short label replaces the names if all listed pairs of managers share this row.
        let is_any =
            matches!(lost, Lost::Managers(..)) && names.len() > 1 && names.len() == manager_pairs;
        (if is_any { "any 2 managers".to_owned() } else { join_abbreviated_with_or(&names) }, line)
    };
    rows.into_iter().map(named).collect()
}

/// Returns the table of failures with a column for each of these `services`, which are indexes into the plan.
fn wide_table(
    planned: &SwarmPlan,
    rows: &[(String, &FailureRow)],
    services: &[usize],
) -> ColumnTable {
    let plan = planned.plan;
    let has_managers = !plan.quorum.managers.is_empty();
    let mut heads = vec!["IF THIS FAILS"];
    heads.extend(services.iter().map(|it| plan.shown_name(*it)));
    heads.extend(has_managers.then_some("MANAGERS"));
    let mut table = ColumnTable::new(&heads, &[]);

    for (name, line) in rows.iter().take(MOST) {
        let cell = |it: &wording::FailureCell| {
            it.status.map_or_else(
                || it.text.as_str().into(),
                |status| TableCell::with_status(&it.text, status),
            )
        };
        let mut row = vec![TableCell::from(name.as_str())];
        row.extend(line.cells[..services.len()].iter().map(cell));
        row.extend(has_managers.then(|| cell(&line.managers)));
        table.rows.push(row);
    }
    table
}
