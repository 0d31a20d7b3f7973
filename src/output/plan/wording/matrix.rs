//! The table of how many tasks of each service run right after each failure, and after the
//! recovery.

use std::collections::BTreeSet;

use swarm_plan_core::plan::{Failure, Plan};

use crate::output::plan::wording::is_harmless;
use crate::output::plan::wording::loses_data;
use crate::output::status_symbols::StatusSymbol;

/// A table of failures and services.
pub(in crate::output::plan) struct Matrix {
    /// The indexes of the services that at least one failure affects.
    pub(in crate::output::plan) services: Vec<usize>,
    /// One row for each failure, in the order given.
    pub(in crate::output::plan) lines: Vec<FailureRow>,
}

/// The result of one failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::output::plan) struct FailureRow {
    /// One cell for each entry of `Matrix::services`.
    pub(in crate::output::plan) cells: Vec<FailureCell>,
    /// The number of managers that remain reachable, such as `2 of 3`.
    pub(in crate::output::plan) managers: FailureCell,
}

/// A count such as `2 → 4`. It has a status if tasks, data or the quorum are lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::output::plan) struct FailureCell {
    pub(in crate::output::plan) text: String,
    /// Whether the failure changes the count, at least for a while.
    pub(in crate::output::plan) is_affected: bool,
    pub(in crate::output::plan) status: Option<StatusSymbol>,
}

/// Builds the table, and marks each loss with the status `fault`.
pub(in crate::output::plan) fn matrix(
    plan: &Plan,
    failures: &[&Failure],
    fault: StatusSymbol,
) -> Matrix {
    let hit: BTreeSet<usize> =
        failures.iter().flat_map(|it| &it.hits).map(|it| it.service).collect();
    let services: Vec<usize> = hit.into_iter().collect();
    let all = plan.quorum.managers.len();

    let line = |failure: &&Failure| {
        let quorum =
            if failure.has_quorum { String::new() } else { format!(" {} no quorum", fault.sign()) };
        let managers = format!("{} of {all}{quorum}", failure.managers);
        FailureRow {
            cells: services.iter().map(|at| cell(plan, failure, *at, fault)).collect(),
            managers: FailureCell {
                text: managers,
                is_affected: failure.managers < all,
                status: (!failure.has_quorum).then_some(fault),
            },
        }
    };
    Matrix { lines: failures.iter().map(line).collect(), services }
}

/// Returns the cell for one service in the table of failures. `2 → 4` means that two tasks run right after the
/// `failure`, and four after the recovery. Lasting damage gets the sign `fault`.
fn cell(plan: &Plan, failure: &Failure, service: usize, fault: StatusSymbol) -> FailureCell {
    let Some(hit) = failure.hit_of(service) else {
        return FailureCell {
            text: plan.services[service].running().to_string(),
            is_affected: false,
            status: None,
        };
    };

    // The damage lasts if no task is left, or if one stays down or moves without its data.
    let is_bad = hit.after == 0 || !failure.moves_of(service).iter().all(is_harmless);
    let status = match (is_bad, loses_data(failure, service)) {
        (_, true) => format!(" {} without data", fault.sign()),
        (true, false) => format!(" {}", fault.sign()),
        (false, false) => String::new(),
    };
    let text = if hit.at_once == hit.after {
        format!("{}{status}", hit.after)
    } else {
        format!("{} → {}{status}", hit.at_once, hit.after)
    };
    FailureCell { text, is_affected: true, status: is_bad.then_some(fault) }
}
