//! The table of services for a swarm whose nodes are not known.

use std::cmp::Reverse;
use std::io;

use indexmap::IndexMap;
use swarm_plan_core::plural::count;

use crate::output::plan::SwarmPlan;
use crate::output::plan::page::{ColumnTable, TableCell, TerminalPage};
use crate::output::plan::words::{self, NeedsRow};

/// The maximum number of rows. With more services, those with the same constraints and updates share a row.
const MAX_ROWS: usize = 12;

/// Like `MAX_ROWS`, if no table fits the width and each service takes several lines.
const MAX_BLOCKS: usize = 6;

/// The width beyond which a row is hard to follow, also in a wide terminal.
const MAX_WIDTH: usize = 130;

/// A row of the table, which can stand for several services.
struct SharedRow<'r> {
    first: &'r NeedsRow<'r>,
    /// The number of the other services.
    more: usize,
    /// What all of them need, followed by a remark if some need more.
    needs: Vec<String>,
}

/// How the parts of a cell are arranged.
#[derive(Clone, Copy)]
enum CellLayout {
    OneLine,
    Stacked,
}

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
        page.table(&table(&shown, CellLayout::OneLine))?;
        omitted
    };

    if omitted > 0 {
        page.line(0, &format!("and {} (-v lists them all)", count(omitted, "more service")))?;
    }
    Ok(())
}

/// Returns the table of all services, without a limit on its width.
pub(super) fn services(planned: &SwarmPlan) -> ColumnTable {
    table(&each(&words::needs_rows(planned)), CellLayout::OneLine)
}

/// Returns the table with the fewest lines that fits in `width` columns.
fn fitting_table(rows: &[SharedRow], width: usize) -> Option<ColumnTable> {
    let wide = table(rows, CellLayout::OneLine);
    if wide.width() <= width.min(MAX_WIDTH) {
        return Some(wide);
    }

    let mut narrow = table(rows, CellLayout::Stacked);
    narrow.wrap_last_column(width);
    (narrow.width() <= width).then_some(narrow)
}

fn each<'r>(rows: &'r [NeedsRow<'r>]) -> Vec<SharedRow<'r>> {
    rows.iter().map(|first| SharedRow { first, more: 0, needs: first.needs.clone() }).collect()
}

/// Shortens the rows by joining similar ones, and then by keeping those whose updates are the most disruptive. Also
/// returns the number of the services that are left out.
fn at_most<'r>(most: usize, rows: &'r [NeedsRow<'r>]) -> (Vec<SharedRow<'r>>, usize) {
    if rows.len() <= most {
        return (each(rows), 0);
    }

    let mut groups: IndexMap<_, Vec<&NeedsRow>> = IndexMap::new();
    for row in rows {
        groups.entry((&row.tasks, row.constraints(), &row.update.text)).or_default().push(row);
    }
    let mut groups: Vec<_> = groups.into_values().collect();
    groups.sort_by_key(|group| Reverse((group[0].impact, group.len())));

    let omitted = groups.iter().skip(most).map(Vec::len).sum();
    let shown = groups.iter().take(most).map(|group| {
        let first = group[0];
        let have_same_needs = group.iter().all(|it| it.needs == first.needs);
        let needs = if have_same_needs {
            first.needs.clone()
        } else {
            [first.constraints(), &["varies (use -v)".to_owned()]].concat()
        };
        SharedRow { first, more: group.len() - 1, needs }
    });
    (shown.collect(), omitted)
}

fn table(rows: &[SharedRow], layout: CellLayout) -> ColumnTable {
    let has_needs = rows.iter().any(|it| !it.needs.is_empty());
    let mut heads = vec!["SERVICE", "TASKS"];
    heads.extend(has_needs.then_some("NEEDS"));
    heads.push("DURING AN UPDATE");

    let mut table = ColumnTable::new(&heads, &[]);
    for SharedRow { first, more, needs } in rows {
        let mut names = vec![first.name.to_owned()];
        names.extend((*more > 0).then(|| format!("and {more} more")));
        let names = layout.lines(&names, " ");
        let needs = if needs.is_empty() { vec!["-".to_owned()] } else { layout.lines(needs, ", ") };

        for line in 0..names.len().max(needs.len()) {
            let cell =
                |lines: &[String]| TableCell::from(lines.get(line).map_or("", String::as_str));
            let mut cells = vec![cell(&names), cell(std::slice::from_ref(&first.tasks))];
            cells.extend(has_needs.then(|| cell(&needs)));
            cells.push(if line == 0 { first.update.clone() } else { "".into() });
            table.rows.push(cells);
        }
    }
    table
}

impl CellLayout {
    /// Returns the lines of a cell with these `parts`.
    fn lines(self, parts: &[String], separator: &str) -> Vec<String> {
        match self {
            Self::OneLine => vec![parts.join(separator)],
            Self::Stacked => parts.to_vec(),
        }
    }
}
