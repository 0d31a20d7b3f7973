//! A row for each service of the stack.

use std::io;

use indexmap::IndexSet;
use swarm_plan_core::plan::Plan;
use swarm_plan_core::plural::{abridged, count};

use crate::output::plan::SwarmPlan;
use crate::output::plan::page::{ColumnTable, TableCell, TerminalPage};
use crate::output::plan::words::{self, FlexibleCell, PlanServiceRow, RowAfter};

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
    /// The number of nodes in the swarm.
    node_count: usize,
}

/// How much a table is shortened. Each level includes the ones before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Shortening {
    None,
    /// A list of several nodes becomes a count.
    NodeLists,
    /// Details of the update move to footnotes.
    Updates,
    Failures,
    /// Even a single node is only counted.
    NodeNames,
}

impl Shortening {
    const LEVELS: [Self; 5] =
        [Self::None, Self::NodeLists, Self::Updates, Self::Failures, Self::NodeNames];
}

/// The table of services, and the sentences that its cells refer to as `[1]`, `[2]` and so on.
struct ServiceTable<'r> {
    table: ColumnTable,
    footnotes: IndexSet<&'r str>,
}

impl Columns {
    /// With one node, each row would name the same node and the same failure, so both are left out.
    fn of(plan: &Plan, has_failures: bool) -> Self {
        let has_nodes = plan.cluster.nodes.len() != 1;
        let update = if words::replaces(plan) { "DURING THIS UPDATE" } else { "DURING AN UPDATE" };
        Self {
            update,
            has_nodes,
            has_failures: has_failures && has_nodes,
            node_count: plan.cluster.nodes.len(),
        }
    }
}

/// Writes the table of services. With `whole`, no service is left out. `has_failures` adds the effect of a lost node.
/// Returns whether each service has got a row.
pub(super) fn write(
    planned: &SwarmPlan,
    whole: bool,
    has_failures: bool,
    page: &mut TerminalPage,
) -> io::Result<bool> {
    let plan = planned.plan;
    let columns = Columns::of(plan, has_failures);
    if let Some(failure) = &plan.what_if {
        // The list of the affected services has the answer.
        if whole {
            page.blank()?;
            page.table(&table_after(&words::rows_after(planned, failure), columns))?;
        }
        return Ok(whole);
    }

    let mut rows = words::rows(planned);
    let total = rows.len();
    if total == 0 {
        return Ok(true);
    }
    if total > MANY && !whole {
        rows.retain(|it| it.is_bad);
    }

    page.blank()?;
    if !rows.is_empty() {
        let mut tables = Shortening::LEVELS.iter().map(|it| table(&rows, columns, *it));
        if let Some(fitting) = tables.find(|it| it.table.width() <= page.width) {
            page.columns(&fitting.table)?;
            for (index, footnote) in fitting.footnotes.iter().enumerate() {
                page.entry(0, &format!("[{}] {footnote}", index + 1))?;
            }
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
fn write_rest(shown: usize, all: usize, page: &mut TerminalPage) -> io::Result<()> {
    match all - shown {
        0 => Ok(()),
        rest if shown == 0 => {
            page.line(0, &format!("{rest} services have no problems. Use --show all to list them."))
        }
        rest => page.line(
            0,
            &format!(
                "and {} without a problem (use --show all to list them)",
                count(rest, "more service")
            ),
        ),
    }
}

/// Returns the table of all services, without a limit on its width.
pub(super) fn services(planned: &SwarmPlan) -> ColumnTable {
    let plan = planned.plan;
    let columns = Columns::of(plan, planned.assumed_nodes.is_none());
    match &plan.what_if {
        Some(failure) => table_after(&words::rows_after(planned, failure), columns),
        None => table(&words::rows(planned), columns, Shortening::None).table,
    }
}

fn table_after(rows: &[RowAfter], columns: Columns) -> ColumnTable {
    let mut heads = vec!["SERVICE", "BEFORE", "AFTER"];
    heads.extend(columns.has_nodes.then_some("NODES AFTER"));
    let mut table = ColumnTable::new(&heads, &[]);
    for RowAfter { name, before, after, nodes } in rows {
        let mut row = vec![TableCell::from(name.as_str()), before.clone(), after.clone()];
        row.extend(columns.has_nodes.then(|| TableCell::from(names(nodes, NODES))));
        table.rows.push(row);
    }
    table
}

fn table(rows: &[PlanServiceRow], columns: Columns, shortening: Shortening) -> ServiceTable<'_> {
    let Columns { update, has_nodes, has_failures, node_count } = columns;
    let mut heads = vec!["SERVICE", "TASKS"];
    heads.extend(has_nodes.then_some("NODES"));
    heads.push(update);
    heads.extend(has_failures.then_some(FAILURES));

    let mut table = ColumnTable::new(&heads, &[]);
    let mut footnotes = IndexSet::new();
    for row in rows {
        let mut cells = vec![TableCell::from(row.name.as_str()), row.tasks.clone()];
        if has_nodes {
            cells.push(nodes_cell(row, node_count, shortening).into());
        }
        cells.push(choose_form(&row.update, shortening >= Shortening::Updates, &mut footnotes));
        if has_failures {
            cells.push(choose_form(
                &row.failure,
                shortening >= Shortening::Failures,
                &mut footnotes,
            ));
        }
        table.rows.push(cells);
    }
    ServiceTable { table, footnotes }
}

/// Returns the full or the short form of a cell, and adds the footnote that the short form needs.
fn choose_form<'r>(
    cell: &'r FlexibleCell,
    is_short: bool,
    footnotes: &mut IndexSet<&'r str>,
) -> TableCell {
    match &cell.footnote {
        _ if !is_short => cell.full.clone(),
        None => cell.short.clone(),
        Some(footnote) => {
            let (index, _) = footnotes.insert_full(footnote);
            TableCell {
                text: format!("{} [{}]", cell.short.text, index + 1),
                status: cell.short.status,
            }
        }
    }
}

/// Names or counts the nodes of a service, in a swarm of `node_count` nodes.
fn nodes_cell(row: &PlanServiceRow, node_count: usize, shortening: Shortening) -> String {
    let used = row.nodes.len();
    let is_counted = match used {
        0 => false,
        1 => shortening >= Shortening::NodeNames,
        _ => shortening >= Shortening::NodeLists,
    };

    if used == node_count && used > 2 && (is_counted || row.has_one_task_per_node) {
        format!("all {used}")
    } else if is_counted {
        count(used, "node")
    } else {
        names(&row.nodes, NODES)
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

fn blocks(rows: &[PlanServiceRow], columns: Columns, page: &mut TerminalPage) -> io::Result<()> {
    let Columns { update, has_nodes, has_failures, .. } = columns;
    for service_row in rows {
        let nodes = match names(&service_row.nodes, NODES) {
            none if none == "-" || !has_nodes => String::new(),
            some => format!(" on {some}"),
        };
        page.entry(0, &format!("{}  {}{nodes}", service_row.name, service_row.tasks.text))?;
        if service_row.update.full.text != "-" {
            page.field(2, &update.to_lowercase(), &service_row.update.full)?;
        }
        if has_failures && service_row.failure.full.text != "-" {
            page.field(2, &FAILURES.to_lowercase(), &service_row.failure.full)?;
        }
    }
    Ok(())
}
