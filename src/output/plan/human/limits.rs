//! The sections of a plan about network addresses and spare capacity.

use std::io;

use swarm_plan_core::plan::{Plan, reserves};

use crate::output::plan::page::TerminalPage;
use crate::output::plan::wording;
use crate::output::status_symbols::StatusSymbol;
use crate::output::table::{ColumnTable, TableCell};

/// The percentage of used addresses above which a network is marked as nearly full.
const NEARLY: u64 = 75;

pub(super) fn write_addresses(
    plan: &Plan,
    fault: StatusSymbol,
    page: &mut TerminalPage,
) -> io::Result<()> {
    if plan.addresses.is_empty() {
        return Ok(());
    }
    page.blank()?;
    page.table(&addresses(plan, fault))
}

/// Returns the table of the addresses that each network uses. A shortage gets the status `fault`.
pub(in crate::output::plan) fn addresses(plan: &Plan, fault: StatusSymbol) -> ColumnTable {
    let mut table = ColumnTable::new(&["NETWORK", "ADDRESSES USED", "DURING AN UPDATE"], &[]);
    for network in &plan.addresses {
        table.rows.push(vec![
            TableCell::from(network.name.as_str()),
            usage_cell(network.used(), network.size, fault),
            usage_cell(network.used() + network.surge, network.size, fault),
        ]);
    }
    table
}

/// Returns a cell such as `250 of 254 ! nearly full`, or only the number if the `size` of the network is unknown.
fn usage_cell(used: u64, size: Option<u64>, fault: StatusSymbol) -> TableCell {
    let Some(size) = size else { return TableCell::from(used.to_string()) };

    let usage = format!("{used} of {size}");
    if used > size {
        TableCell::with_status(&format!("{usage} {}", fault.sign()), fault)
    } else if used * 100 > size * NEARLY {
        TableCell::with_status(&format!("{usage} ! nearly full"), StatusSymbol::Risk)
    } else {
        TableCell::from(usage)
    }
}

pub(super) fn write_capacities(plan: &Plan, page: &mut TerminalPage) -> io::Result<()> {
    if plan.capacities.is_empty() {
        return Ok(());
    }
    page.blank()?;
    page.table(&capacities(plan))
}

/// Returns the table of how many more tasks each replicated service can run.
pub(in crate::output::plan) fn capacities(plan: &Plan) -> ColumnTable {
    let mut table = ColumnTable::new(&["SERVICE", "MORE TASKS", "LIMIT"], &[]);
    for capacity in &plan.capacities {
        let more = capacity.more.map_or_else(|| "no limit".to_owned(), |it| it.to_string());
        let limits: Vec<String> = capacity.limits.iter().map(wording::limit).collect();
        let limits = if limits.is_empty() { "-".to_owned() } else { limits.join(", ") };
        let name = plan.shown_name(capacity.service);
        let limits = TableCell::from(limits);
        // Swarm only counts reservations. Without any, it would place tasks however much they use, so qualify the
        // number.
        let limits = if reserves(plan.services[capacity.service].spec) {
            limits
        } else {
            limits.with_detail("no CPU or memory is reserved")
        };
        table.rows.push(vec![TableCell::from(name), TableCell::from(more), limits]);
    }
    table
}
