//! A row for each service of the stack.

use std::io;

use swarm_plan_core::plan::Plan;
use swarm_plan_core::plural::{abridged, count};

use crate::output::WIDTH;
use crate::output::plan::PlanExtras;
use crate::output::plan::page::{Cell, Page, Table};
use crate::output::plan::words::{self, Row, RowAfter};
use crate::output::signs::Sign;

/// With more services than this, only those with a problem get a row.
const MANY: usize = 30;

/// Like `MANY`, for narrow terminals, where each service takes several lines.
const BLOCKS: usize = 10;

/// The maximum number of node names in a row.
const NODES: usize = 3;

/// The heading of the last column.
const FAILURES: &str = "IF ONE NODE FAILS";

/// The columns of the table besides the name and the number of tasks.
#[derive(Clone, Copy)]
struct Columns {
    /// The heading of the update column.
    update: &'static str,
    has_nodes: bool,
    has_failures: bool,
}

impl Columns {
    /// With one node, each row would name the same node and the same failure, so both are left out.
    fn of(plan: &Plan, has_failures: bool) -> Self {
        let has_nodes = plan.cluster.nodes.len() != 1;
        let update = if words::replaces(plan) { "THIS UPDATE" } else { "NEXT UPDATE" };
        Self { update, has_nodes, has_failures: has_failures && has_nodes }
    }
}

/// Writes the table of services. With `whole`, no service is left out. `has_failures` adds the effect of a lost node.
/// Returns whether each service has got a row.
pub(super) fn write(
    plan: &Plan,
    extras: Option<PlanExtras>,
    whole: bool,
    has_failures: bool,
    page: &mut Page,
) -> io::Result<bool> {
    let columns = Columns::of(plan, has_failures);
    if let Some(failure) = &plan.what_if {
        // The list of the affected services has the answer.
        if whole {
            page.blank()?;
            page.table(&table_after(&words::rows_after(plan, extras, failure), columns))?;
        }
        return Ok(whole);
    }

    let mut rows = words::rows(plan, extras);
    let total = rows.len();
    if total == 0 {
        return Ok(true);
    }
    if total > MANY && !whole {
        rows.retain(|it| it.is_bad);
    }

    page.blank()?;
    if !rows.is_empty() {
        if let Some(table) = for_terminal(&rows, columns, page.width) {
            page.table(&table)?;
        } else {
            // No table fits the width. Blocks take more lines, so fewer services are shown.
            if !whole && rows.len() > BLOCKS {
                rows.retain(|it| it.is_bad);
            }
            blocks(&rows, columns, page)?;
        }
    }

    write_rest(rows.len(), total, page)?;
    Ok(rows.len() == total)
}

/// Counts the services that have no row.
fn write_rest(shown: usize, all: usize, page: &mut Page) -> io::Result<()> {
    match all - shown {
        0 => Ok(()),
        rest if shown == 0 => page.line(0, &format!("{rest} services without a problem")),
        rest => page.line(0, &format!("and {rest} more services without a problem")),
    }
}

/// Returns the table of all services, without a limit on its width.
pub(in crate::output::plan) fn services(plan: &Plan, extras: Option<PlanExtras>) -> Table {
    let columns = Columns::of(plan, !PlanExtras::has_assumed_nodes(extras));
    match &plan.what_if {
        Some(failure) => table_after(&words::rows_after(plan, extras, failure), columns),
        None => table(&words::rows(plan, extras), columns),
    }
}

fn table_after(rows: &[RowAfter], columns: Columns) -> Table {
    let mut heads = vec!["SERVICE", "BEFORE", "AFTER"];
    heads.extend(columns.has_nodes.then_some("NODES AFTER"));
    let mut table = Table::new(&heads, &[]);
    for RowAfter { name, before, after, nodes } in rows {
        let mut row = vec![Cell::from(name.as_str()), before.clone(), after.clone()];
        row.extend(columns.has_nodes.then(|| Cell::from(names(nodes, NODES))));
        table.rows.push(row);
    }
    table
}

fn table(rows: &[Row], columns: Columns) -> Table {
    let Columns { update, has_nodes, has_failures } = columns;
    let mut heads = vec!["SERVICE", "TASKS"];
    heads.extend(has_nodes.then_some("NODES"));
    heads.push(update);
    heads.extend(has_failures.then_some(FAILURES));

    let mut table = Table::new(&heads, &[]);
    for it in rows {
        let mut row = vec![Cell::from(it.name.as_str()), it.tasks.clone()];
        row.extend(has_nodes.then(|| Cell::from(names(&it.nodes, NODES))));
        row.push(it.update.clone());
        row.extend(has_failures.then(|| Cell::from(it.failure.as_deref().unwrap_or("-"))));
        table.rows.push(row);
    }
    table
}

/// Returns the table with its colors, unless it cannot be wrapped to `width`.
fn for_terminal(rows: &[Row], columns: Columns, width: usize) -> Option<Table> {
    if width < WIDTH {
        return None;
    }

    let mut table = table(rows, Columns { has_failures: false, ..columns });
    if columns.has_failures {
        table.heads.push(FAILURES.to_owned());
        for (cells, row) in table.rows.iter_mut().zip(rows) {
            cells.push(colored_failure(row));
        }
    }
    table.wrapped(width)
}

/// Returns the effect of a lost node, which stands out if it lasts. Other formats would take its sign for
/// a problem of the deploy.
fn colored_failure(row: &Row) -> Cell {
    match &row.failure {
        Some(effect) if row.is_lost_in_failure => Cell::signed(effect, Sign::Risk),
        Some(effect) => Cell::from(effect.as_str()),
        None => Cell::from("-"),
    }
}

/// Lists at most `most` nodes, such as `w1 ×2, w2, w3 and 4 more nodes`.
fn names(them: &[String], most: usize) -> String {
    if them.is_empty() {
        return "-".to_owned();
    }
    abridged(them, most, |rest| format!(" and {}", count(rest, "more node")))
        .unwrap_or_else(|| them.join(", "))
}

fn blocks(rows: &[Row], columns: Columns, page: &mut Page) -> io::Result<()> {
    let Columns { update, has_nodes, has_failures, .. } = columns;
    for service_row in rows {
        let nodes = match names(&service_row.nodes, NODES) {
            none if none == "-" || !has_nodes => String::new(),
            some => format!(" on {some}"),
        };
        page.entry(0, &format!("{}  {}{nodes}", service_row.name, service_row.tasks.text))?;
        if service_row.update.text != "-" {
            page.field(2, &update.to_lowercase(), &service_row.update)?;
        }
        if has_failures && service_row.failure.is_some() {
            page.field(2, &FAILURES.to_lowercase(), &colored_failure(service_row))?;
        }
    }
    Ok(())
}
