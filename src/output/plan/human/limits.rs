//! The sections of a plan about network addresses and spare capacity.

use std::io;

use swarm_plan_core::plan::Plan;

use crate::output::plan::page::{Cell, Page, Table};
use crate::output::plan::words;
use crate::output::signs::Sign;

/// The percentage of used addresses above which a network is marked as nearly full.
const NEARLY: u64 = 75;

pub(super) fn write_addresses(plan: &Plan, fault: Sign, page: &mut Page) -> io::Result<()> {
    if plan.addresses.is_empty() {
        return Ok(());
    }
    page.blank()?;
    page.table(&addresses(plan, fault))
}

/// Returns the table of the addresses that each network uses. A shortage gets the sign `fault`.
pub(in crate::output::plan) fn addresses(plan: &Plan, fault: Sign) -> Table {
    let mut table = Table::new(&["NETWORK", "ADDRESSES USED", "DURING AN UPDATE"], &[]);
    for network in &plan.addresses {
        let of = |used: u64| match network.size {
            Some(size) => format!("{used} of {size}"),
            None => used.to_string(),
        };
        let cell = |used: u64| match network.size {
            Some(size) if used > size => {
                Cell::signed(&format!("{} {}", of(used), fault.sign()), fault)
            }
            Some(size) if used * 100 > size * NEARLY => {
                Cell::signed(&format!("{} ! nearly full", of(used)), Sign::Risk)
            }
            _ => Cell::from(of(used)),
        };

        let row = vec![
            Cell::from(network.name.as_str()),
            cell(network.used()),
            cell(network.used() + network.surge),
        ];
        table.rows.push(row);
    }
    table
}

pub(super) fn write_capacities(plan: &Plan, page: &mut Page) -> io::Result<()> {
    if plan.capacities.is_empty() {
        return Ok(());
    }
    page.blank()?;
    page.table(&capacities(plan))
}

/// Returns the table of how many more tasks each replicated service can run.
pub(in crate::output::plan) fn capacities(plan: &Plan) -> Table {
    let mut table = Table::new(&["SERVICE", "MORE TASKS", "LIMIT"], &[]);
    for capacity in &plan.capacities {
        let more = capacity.more.map_or_else(|| "no limit".to_owned(), |it| it.to_string());
        let limits: Vec<String> = capacity.limits.iter().map(words::limit).collect();
        let limits = if limits.is_empty() { "-".to_owned() } else { limits.join(", ") };
        let name = plan.services[capacity.service].name;
        table.rows.push(vec![Cell::from(name), Cell::from(more), Cell::from(limits)]);
    }
    table
}
