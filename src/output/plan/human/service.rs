//! A row for each service of the stack.

use std::io;

use crate::output::WIDTH;
use crate::output::plan::page::{Cell, Page, Table};
use crate::output::plan::words::{self, Row, RowAfter};
use crate::plan::Plan;
use crate::plural::count;

/// With more services than this, only those with a problem get a row.
const MANY: usize = 30;

/// Like `MANY`, for narrow terminals, where each service takes several lines.
const BLOCKS: usize = 10;

/// The maximum number of node names in a row.
const NODES: usize = 3;

/// Writes the table of services. With `whole`, no service is left out. `has_failures` adds the effect of a lost node.
pub(super) fn write(
    plan: &Plan,
    whole: bool,
    has_failures: bool,
    page: &mut Page,
) -> io::Result<()> {
    if let Some(failure) = &plan.what_if {
        return write_after(words::rows_after(plan, failure), whole, page);
    }
    let mut rows = words::rows(plan);
    let all = rows.len();
    if all == 0 {
        return Ok(());
    }
    if all > MANY && !whole {
        rows.retain(|it| it.is_bad);
    }
    page.blank()?;
    if !rows.is_empty() {
        let update = column(plan);
        rows.iter_mut().filter(|_| !has_failures).for_each(|it| it.failure = None);
        let tables = (2..=NODES).rev().map(|nodes| table(&rows, update, nodes));
        let tables = tables.map(|it| {
            if has_failures {
                it
            } else {
                let [placement, _] = split(it);
                placement
            }
        });
        let fits = |it: &Table| page.width >= WIDTH && it.width() <= page.width;
        if let Some(table) = tables.into_iter().find(fits) {
            page.table(&table)?;
        } else if let Some([placement, failures]) = Some(split(table(&rows, update, NODES)))
            .filter(|it| has_failures && it.iter().all(fits))
        {
            page.table(&placement)?;
            page.blank()?;
            page.table(&failures)?;
        } else {
            if !whole && rows.len() > BLOCKS {
                rows.retain(|it| it.is_bad);
            }
            blocks(&rows, update, page)?;
        }
    }
    write_rest(rows.len(), all, page)
}

/// Writes the table for `--down` and `--drain`.
fn write_after(mut rows: Vec<RowAfter>, whole: bool, page: &mut Page) -> io::Result<()> {
    let all = rows.len();
    if all == 0 {
        return Ok(());
    }
    if all > MANY && !whole {
        rows.retain(|it| it.after.sign.is_some());
    }
    page.blank()?;
    if !rows.is_empty() {
        page.table(&table_after(&rows))?;
    }
    write_rest(rows.len(), all, page)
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
pub(in crate::output::plan) fn services(plan: &Plan) -> Table {
    match &plan.what_if {
        Some(failure) => table_after(&words::rows_after(plan, failure)),
        None => table(&words::rows(plan), column(plan), NODES),
    }
}

fn table_after(rows: &[RowAfter]) -> Table {
    let mut table = Table::new(&["SERVICE", "BEFORE", "AFTER", "NODES AFTER"], &[]);
    for RowAfter { name, before, after, nodes } in rows {
        let nodes = Cell::from(names(nodes, NODES));
        table.rows.push(vec![Cell::from(name.as_str()), before.clone(), after.clone(), nodes]);
    }
    table
}

/// Returns the heading of the update column.
fn column(plan: &Plan) -> &'static str {
    if words::replaces(plan) { "THIS UPDATE" } else { "NEXT UPDATE" }
}

/// The table with at most `nodes` names of nodes in a row.
fn table(rows: &[Row], update: &str, nodes: usize) -> Table {
    let heads = vec!["SERVICE", "TASKS", "NODES", update, "IF ONE NODE FAILS"];
    let mut table = Table::new(&heads, &[]);
    for service_row in rows {
        let mut row = vec![Cell::from(service_row.name.as_str()), service_row.tasks.clone()];
        row.push(Cell::from(names(&service_row.nodes, nodes)));
        row.extend([
            service_row.update.clone(),
            Cell::from(service_row.failure.as_deref().unwrap_or("-")),
        ]);
        table.rows.push(row);
    }
    table
}

/// Moves the last column to a second table, which makes room for the names of the nodes.
fn split(mut placement: Table) -> [Table; 2] {
    let mut failures = Table::new(&["SERVICE", "IF ONE NODE FAILS"], &[]);
    placement.heads.pop();
    for row in &mut placement.rows {
        let last = row.pop();
        failures.rows.push(row.first().cloned().into_iter().chain(last).collect());
    }
    [placement, failures]
}

/// Lists at most `most` nodes, such as `w1 ×2, w2, w3 and 4 more nodes`.
fn names(them: &[String], most: usize) -> String {
    match them.len().saturating_sub(most) {
        _ if them.is_empty() => "-".to_owned(),
        0 => them.join(", "),
        rest => format!("{} and {}", them[..most].join(", "), count(rest, "more node")),
    }
}

fn blocks(rows: &[Row], update: &str, page: &mut Page) -> io::Result<()> {
    for service_row in rows {
        let nodes = match names(&service_row.nodes, NODES) {
            none if none == "-" => String::new(),
            some => format!(" on {some}"),
        };
        page.entry(0, &format!("{}  {}{nodes}", service_row.name, service_row.tasks.text))?;
        if service_row.update.text != "-" {
            page.entry(2, &format!("{}: {}", update.to_lowercase(), service_row.update.text))?;
        }
        if let Some(effect) = &service_row.failure {
            page.entry(2, &format!("if one node fails: {effect}"))?;
        }
    }
    Ok(())
}
