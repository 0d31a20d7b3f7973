//! The table of services for a swarm whose nodes are not known.

use std::cmp::Reverse;
use std::io;

use indexmap::IndexMap;
use swarm_plan_core::plural::count;

use crate::output::plan::SwarmPlan;
use crate::output::plan::page::{ColumnTable, TableCell, TerminalPage};
use crate::output::plan::words::{self, NeedsRow};

/// The maximum number of rows. With more services, those that differ only in their names share a row.
const MAX_ROWS: usize = 12;

/// Like `MAX_ROWS`, if no table fits the width and each service takes several lines.
const MAX_BLOCKS: usize = 6;

/// The width beyond which a row is hard to follow, also in a wide terminal.
const MAX_WIDTH: usize = 130;

/// A row of the table, and its first cell.
type NamedRow<'r> = (String, &'r NeedsRow<'r>);

/// Writes the table. With `whole`, each service gets its own row.
pub(super) fn write(planned: &SwarmPlan, whole: bool, page: &mut TerminalPage) -> io::Result<()> {
    let rows = words::needs_rows(planned);
    if rows.is_empty() {
        return Ok(());
    }
    let limited = |most| at_most(if whole { usize::MAX } else { most }, &rows);

    page.blank()?;
    let (shown, omitted) = limited(MAX_ROWS);
    let omitted = if let Some(fitting) = fitting_table(&shown, page.width) {
        page.columns(&fitting)?;
        omitted
    } else {
        let (shown, omitted) = limited(MAX_BLOCKS);
        page.table(&table(&shown, one_line))?;
        omitted
    };

    if omitted > 0 {
        page.line(0, &format!("and {} (-v lists them all)", count(omitted, "more service")))?;
    }
    Ok(())
}

/// Returns the table of all services, without a limit on its width.
pub(super) fn services(planned: &SwarmPlan) -> ColumnTable {
    table(&each(&words::needs_rows(planned)), one_line)
}

/// Returns the table with the fewest lines that fits in `width` columns.
fn fitting_table(rows: &[NamedRow], width: usize) -> Option<ColumnTable> {
    let wide = table(rows, one_line);
    if wide.width() <= width.min(MAX_WIDTH) {
        return Some(wide);
    }

    let mut narrow = table(rows, <[String]>::to_vec);
    narrow.wrap_last_column(width);
    (narrow.width() <= width).then_some(narrow)
}

fn one_line(needs: &[String]) -> Vec<String> {
    vec![needs.join(", ")]
}

fn each<'r>(rows: &'r [NeedsRow<'r>]) -> Vec<NamedRow<'r>> {
    rows.iter().map(|it| (it.name.to_owned(), it)).collect()
}

/// Shortens the rows by joining equal ones, and then by keeping those whose updates are the most disruptive. Also
/// returns the number of the services that are left out.
fn at_most<'r>(most: usize, rows: &'r [NeedsRow<'r>]) -> (Vec<NamedRow<'r>>, usize) {
    if rows.len() <= most {
        return (each(rows), 0);
    }

    let mut groups: IndexMap<_, Vec<&NeedsRow>> = IndexMap::new();
    for row in rows {
        groups.entry((&row.tasks, &row.needs, &row.update.text)).or_default().push(row);
    }
    let mut groups: Vec<_> = groups.into_values().collect();
    groups.sort_by_key(|group| Reverse((group[0].impact, group.len())));

    let omitted = groups.iter().skip(most).map(Vec::len).sum();
    let shown = groups.iter().take(most).map(|group| match group.len() - 1 {
        0 => (group[0].name.to_owned(), group[0]),
        more => (format!("{} and {more} more", group[0].name), group[0]),
    });
    (shown.collect(), omitted)
}

/// Builds the table. `lines` distributes the needs of a service over the lines of its row.
fn table(rows: &[NamedRow], lines: impl Fn(&[String]) -> Vec<String>) -> ColumnTable {
    let has_needs = rows.iter().any(|(_, row)| !row.needs.is_empty());
    let mut heads = vec!["SERVICE", "TASKS"];
    heads.extend(has_needs.then_some("NEEDS"));
    heads.push("DURING AN UPDATE");

    let mut table = ColumnTable::new(&heads, &[]);
    for (name, row) in rows {
        let lines = if row.needs.is_empty() { vec!["-".to_owned()] } else { lines(&row.needs) };
        let mut lines = lines.iter().map(String::as_str);

        let mut cells = vec![TableCell::from(name.as_str()), row.tasks.as_str().into()];
        cells.extend(lines.next().filter(|_| has_needs).map(TableCell::from));
        cells.push(row.update.clone());
        table.rows.push(cells);
        table.rows.extend(lines.map(|need| ["", "", need, ""].map(TableCell::from).to_vec()));
    }
    table
}
