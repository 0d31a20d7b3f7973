//! The `nodes` section of a plan: the load of each node, the reasons for the placement, and
//! Docker's messages for pending tasks.

use std::io;

use swarm_plan_core::amount::{cpus, memory_next_to};
use swarm_plan_core::cluster::{Availability, Node, NodeStatus};
use swarm_plan_core::plan::{Load, Plan, Share};
use swarm_plan_core::plural::count;
use swarm_plan_core::value::constraint::Role;

use crate::output::plan::page::{ColumnTable, TableCell, TerminalPage};
use crate::output::plan::words;
use crate::output::status_symbols::Sign;
use crate::output::text::{column, few};

/// The maximum number of rows.
const SHOWN: usize = 60;

pub(super) fn write(plan: &Plan, page: &mut TerminalPage) -> io::Result<()> {
    if plan.cluster.nodes.is_empty() {
        return Ok(());
    }

    let (table, more) = nodes(plan);
    page.blank()?;
    page.table(&table)?;
    if more > 0 {
        page.line(0, &format!("and {} (use --format json)", count(more, "more node")))?;
    }

    write_limits(plan, page)?;
    write_busy_managers(plan, page)?;
    write_reasons(plan, page)?;
    write_messages(plan, page)
}

/// Returns the table of nodes, with equal nodes in one row, and the number of nodes left out.
pub(in crate::output::plan) fn nodes(plan: &Plan) -> (ColumnTable, usize) {
    let heads = ["NODE", "ROLE", "STATE", "TASKS", "CPUS RESERVED", "MEMORY RESERVED"];
    let mut table = ColumnTable::new(&heads, &[3]);
    let mut rows: Vec<(Vec<&str>, [String; 5])> = Vec::new();
    for (node, load) in plan.cluster.nodes.iter().zip(&plan.loads) {
        let cells = cells(node, load);
        match rows.iter_mut().find(|(_, known)| *known == cells) {
            Some((names, _)) => names.push(&node.name.value),
            None => rows.push((vec![&node.name.value], cells)),
        }
    }

    for (names, cells) in rows.iter().take(SHOWN) {
        table.rows.push(
            [column(names)].iter().chain(cells).map(|it| TableCell::from(it.as_str())).collect(),
        );
    }
    (table, rows.iter().skip(SHOWN).map(|(names, _)| names.len()).sum())
}

fn cells(node: &Node, load: &Load) -> [String; 5] {
    let share = |it: Share, unit: fn(i64, i64) -> String| match it.total {
        Some(total) => part_of(&unit(it.reserved, total), &unit(total, it.reserved)),
        None => unit(it.reserved, it.reserved),
    };
    let role = if node.role.value == Role::Manager { "manager" } else { "worker" };
    let state = match (node.state.value, node.availability.value) {
        (NodeStatus::Ready, Availability::Active) => "active",
        (NodeStatus::Ready, Availability::Drain) => "drained",
        (NodeStatus::Ready, Availability::Pause) => "paused",
        (state, _) => state.as_str(),
    };

    [
        role.to_owned(),
        state.to_owned(),
        load.tasks.to_string(),
        share(load.cpus, |it, _| cpus(it)),
        share(load.memory, memory_next_to),
    ]
}

/// Formats a share such as `4 of 8 GiB`. Omits the unit of `part` if it is the same or if `part` is
/// zero.
fn part_of(part: &str, total: &str) -> String {
    let unit = |amount: &str| amount.split_once(' ').map(|(_, unit)| unit.to_owned());
    let number = part.split(' ').next().unwrap_or_default();
    let is_same = unit(part) == unit(total) || number == "0";
    format!("{} of {total}", if is_same { number } else { part })
}

/// Warns about nodes whose tasks' limits exceed their resources.
fn write_limits(plan: &Plan, page: &mut TerminalPage) -> io::Result<()> {
    for (node, load) in plan.cluster.nodes.iter().zip(&plan.loads).take(SHOWN) {
        let over = |what: &str, it: Share, words: fn(i64, i64) -> String| {
            let total = it.total.filter(|total| *total > 0 && it.limit > *total)?;
            Some(format!("{}{what}, but it has {}", words(it.limit, total), words(total, it.limit)))
        };
        let parts = [
            over(" CPUs", load.cpus, |it, _| cpus(it)),
            over(" of memory", load.memory, memory_next_to),
        ];

        for excess in parts.into_iter().flatten() {
            let name = &node.name.value;
            page.marked(
                0,
                Sign::Risk,
                &format!("The limits of the tasks on {name} allow {excess}."),
            )?;
        }
    }
    Ok(())
}

/// Warns about managers that run tasks, unless the swarm has no workers.
fn write_busy_managers(plan: &Plan, page: &mut TerminalPage) -> io::Result<()> {
    let managers = &plan.quorum.managers;
    let busy = |it: &&u32| plan.loads.get(**it as usize).is_some_and(|it| it.tasks > 0);
    let busy: Vec<&str> = managers.iter().filter(busy).map(|it| plan.node(*it)).collect();
    if busy.is_empty() || managers.len() == plan.cluster.nodes.len() {
        return Ok(());
    }

    let text = if busy.len() == 1 {
        format!("{} is a manager and runs tasks. Limit their memory, or drain it.", busy[0])
    } else {
        format!("{} are managers and run tasks. Limit their memory, or drain them.", few(&busy))
    };
    page.marked(0, Sign::Risk, &text)
}

/// Explains the placement of each service.
fn write_reasons(plan: &Plan, page: &mut TerminalPage) -> io::Result<()> {
    let mut rows = Vec::new();
    for service in &plan.services {
        let Some(why) = words::why(plan, service) else { continue };
        rows.push((service.name.to_owned(), why));
    }
    if rows.is_empty() {
        return Ok(());
    }

    page.blank()?;
    page.title("Reasons for the placement:")?;
    page.items(0, &rows, 30)?;
    if plan.cluster.nodes.len() > 1 { page.line(0, words::RULE) } else { Ok(()) }
}

/// Writes the error that `docker service ps` shows for pending tasks, and the services that hold
/// the resources they need.
fn write_messages(plan: &Plan, page: &mut TerminalPage) -> io::Result<()> {
    for pending in &plan.pending {
        page.blank()?;
        let (tasks, ..) = words::waiting(plan, pending);
        let who = few(&tasks);
        for (message, _) in pending.messages() {
            page.entry(0, &format!("Docker reports for {who}: {message}"))?;
        }
        for reason in &pending.reasons {
            for line in words::holders(plan, reason) {
                page.entry(2, &format!("{}: {line}", words::nodes(plan, &reason.nodes)))?;
            }
        }
    }
    Ok(())
}
