//! The `nodes` section of a plan: the load of each node, the reasons for the placement, and
//! Docker's messages for pending tasks.

use std::collections::BTreeMap;
use std::io;

use swarm_plan_core::amount::{format_cpus, memory_next_to};
use swarm_plan_core::plan::{Failure, Load, Plan, Share};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::value::constraint::Role;

use crate::output::plan::page::TerminalPage;
use crate::output::plan::wording;
use crate::output::status_symbols::StatusSymbol;
use crate::output::table::{ColumnTable, TableCell};
use crate::review::text::join_abbreviated;

/// The maximum number of rows.
const SHOWN: usize = 60;

pub(super) fn write(plan: &Plan, page: &mut TerminalPage) -> io::Result<()> {
    if plan.cluster.nodes.is_empty() {
        return Ok(());
    }

    write_table(plan, page)?;
    write_limits(plan, page)?;
    write_busy_managers(plan, page)?;
    write_reasons(plan, page)?;
    write_messages(plan, page)
}

/// Writes the tasks that each node has after the `failure` of `--down` or `--drain`.
pub(super) fn write_after(
    plan: &Plan,
    failure: &Failure,
    page: &mut TerminalPage,
) -> io::Result<()> {
    let after = plan.after(failure);
    page.blank()?;
    page.title(&format!("The nodes after {}:", wording::lost(plan, &failure.lost)))?;
    write_table(&after, page)?;
    write_limits(&after, page)
}

fn write_table(plan: &Plan, page: &mut TerminalPage) -> io::Result<()> {
    let (table, more) = nodes(plan);
    page.blank()?;
    page.table(&table)?;
    if more > 0 {
        page.line(0, &format!("and {} (use --format json)", format_count(more, "more node")))?;
    }
    Ok(())
}

/// Returns the table that names the tasks on each node, and the number of nodes that it leaves out.
pub(in crate::output::plan) fn nodes(plan: &Plan) -> (ColumnTable, usize) {
    let mut tasks: BTreeMap<u32, BTreeMap<&str, usize>> = BTreeMap::new();
    for service in &plan.services {
        for node in wording::nodes_of(service, plan.facts).filter(|it| (*it as usize) < SHOWN) {
            *tasks
                .entry(node)
                .or_default()
                .entry(plan.facts.shown_name(service.name))
                .or_default() += 1;
        }
    }

    let mut table = ColumnTable::new(&["NODE", "ROLE", "RESERVED", "TASKS"], &[]);
    for ((index, node), load) in (0..).zip(&plan.cluster.nodes).zip(&plan.loads).take(SHOWN) {
        let role = if node.role.value == Role::Manager { "manager" } else { "worker" };
        let names = tasks
            .get(&index)
            .into_iter()
            .flatten()
            .map(|(name, tasks)| wording::times(name, *tasks));
        let names =
            names.reduce(|all, next| all + ", " + &next).unwrap_or_else(|| "none".to_owned());
        table.rows.push(
            [node.name.value.as_str(), role, &reserved(load), &names].map(TableCell::from).into(),
        );
    }
    (table, plan.cluster.nodes.len().saturating_sub(SHOWN))
}

/// Returns the reservations on a node, such as `1.5 of 4 CPUs, 2 of 8 GiB`.
fn reserved(load: &Load) -> String {
    let share = |it: Share, unit: fn(i64, i64) -> String| match it.total {
        Some(total) => part_of(&unit(it.reserved, total), &unit(total, it.reserved)),
        None => unit(it.reserved, it.reserved),
    };
    format!(
        "{} CPUs, {}",
        share(load.cpus, |it, _| format_cpus(it)),
        share(load.memory, memory_next_to)
    )
}

/// Formats a share such as `4 of 8 GiB`. Omits the unit of `part` if it is the same or if `part` is
/// zero.
fn part_of(part: &str, total: &str) -> String {
    let unit = |amount: &str| amount.split_once(' ').map(|(_, unit)| unit.to_owned());
    let number = part.split(' ').next().unwrap_or_default();
    let is_same = unit(part) == unit(total) || number == "0";
    format!("{} of {total}", if is_same { number } else { part })
}

/// Warns about each node in the table on which the CPU or memory limits of the tasks add up to more than the node has.
fn write_limits(plan: &Plan, page: &mut TerminalPage) -> io::Result<()> {
    for (node, load) in plan.cluster.nodes.iter().zip(&plan.loads).take(SHOWN) {
        // `amount` formats its first argument. For memory, it picks a unit small enough to tell that from the second.
        let over = |what: &str, share: Share, amount: fn(i64, i64) -> String| {
            let limit = share.limit;
            let total = share.total.filter(|total| *total > 0 && limit > *total)?;
            Some(format!("{}{what}, but it has {}", amount(limit, total), amount(total, limit)))
        };
        let parts = [
            over(" CPUs", load.cpus, |it, _| format_cpus(it)),
            over(" of memory", load.memory, memory_next_to),
        ];

        for excess in parts.into_iter().flatten() {
            let name = &node.name.value;
            page.status_line(
                0,
                StatusSymbol::Risk,
                &format!("The limits of the tasks on {name} allow {excess}."),
            )?;
        }
    }
    Ok(())
}

/// Warns about managers that run tasks, unless the swarm has no workers.
fn write_busy_managers(plan: &Plan, page: &mut TerminalPage) -> io::Result<()> {
    let managers = &plan.quorum.managers;
    let busy =
        |manager: &&u32| plan.loads.get(**manager as usize).is_some_and(|load| load.tasks > 0);
    let busy: Vec<&str> = managers.iter().filter(busy).map(|it| plan.node(*it)).collect();
    if busy.is_empty() || managers.len() == plan.cluster.nodes.len() {
        return Ok(());
    }

    let text = if busy.len() == 1 {
        format!("{} is a manager and runs tasks. Limit their memory, or drain it.", busy[0])
    } else {
        format!(
            "{} are managers and run tasks. Limit their memory, or drain them.",
            join_abbreviated(&busy)
        )
    };
    page.status_line(0, StatusSymbol::Risk, &text)
}

/// Explains the placement of each service.
fn write_reasons(plan: &Plan, page: &mut TerminalPage) -> io::Result<()> {
    const MAX_NAME_WIDTH: usize = 30;

    let mut rows = Vec::new();
    for service in &plan.services {
        let Some(why) = wording::why(plan, service) else { continue };
        rows.push((plan.facts.shown_name(service.name).to_owned(), why));
    }
    if rows.is_empty() {
        return Ok(());
    }

    page.blank()?;
    page.title("Reasons for the placement:")?;
    page.items(0, &rows, MAX_NAME_WIDTH)?;
    // Say how Swarm chooses among suitable nodes, unless there is only one node.
    if plan.cluster.nodes.len() > 1 { page.line(0, wording::RULE) } else { Ok(()) }
}

/// Writes the error that `docker service ps` shows for pending tasks, and the services that hold
/// the resources they need.
fn write_messages(plan: &Plan, page: &mut TerminalPage) -> io::Result<()> {
    for pending in &plan.pending {
        page.blank()?;
        let who = plan.shown_name(pending.service);
        for (message, _) in pending.messages() {
            page.hanging_line(0, &format!("Docker reports for {who}: {message}"))?;
        }
        for reason in &pending.reasons {
            for line in wording::holders(plan, reason) {
                page.hanging_line(2, &format!("{}: {line}", wording::nodes(plan, &reason.nodes)))?;
            }
        }
    }
    Ok(())
}
