//! Each failure against each service: how many tasks run after it, and after the recovery.

use std::collections::BTreeSet;

use crate::output::plan::words::is_harmless;
use crate::output::plan::words::row::loses_data;
use crate::plan::{Failure, Plan};

/// A table of failures and services.
pub(in crate::output::plan) struct Matrix {
    /// The services' places in the plan's list: those that any of the failures hits.
    pub(in crate::output::plan) services: Vec<usize>,
    /// In the order of the failures given.
    pub(in crate::output::plan) lines: Vec<Line>,
}

/// What is left after one failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::output::plan) struct Line {
    /// For each service of the table.
    pub(in crate::output::plan) cells: Vec<Cell>,
    /// Managers that hear each other, such as `2 of 3`.
    pub(in crate::output::plan) managers: Cell,
}

/// Such as `2 → 4`, and whether that is worse than a failure should be.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::output::plan) struct Cell {
    pub(in crate::output::plan) text: String,
    pub(in crate::output::plan) is_bad: bool,
}

pub(in crate::output::plan) fn matrix(plan: &Plan, failures: &[&Failure]) -> Matrix {
    let hit: BTreeSet<usize> =
        failures.iter().flat_map(|it| &it.hits).map(|it| it.service).collect();
    let services: Vec<usize> = hit.into_iter().collect();
    let all = plan.quorum.managers.len();
    let line = |it: &&Failure| {
        let quorum = if it.has_quorum { "" } else { " ✗ no quorum" };
        let managers = format!("{} of {all}{quorum}", it.managers);
        Line {
            cells: services.iter().map(|at| cell(plan, it, *at)).collect(),
            managers: Cell { text: managers, is_bad: !it.has_quorum },
        }
    };
    Matrix { lines: failures.iter().map(line).collect(), services }
}

fn cell(plan: &Plan, it: &Failure, service: usize) -> Cell {
    let Some(hit) = it.hit_of(service) else {
        return Cell { text: plan.services[service].running().to_string(), is_bad: false };
    };
    let is_bad = !it.moves_of(service).iter().all(is_harmless);
    let sign = match (is_bad, loses_data(it, service)) {
        (_, true) => " ✗ without data",
        (true, false) => " ✗",
        (false, false) => "",
    };
    let text = if hit.at_once == hit.after {
        format!("{}{sign}", hit.after)
    } else {
        format!("{} → {}{sign}", hit.at_once, hit.after)
    };
    Cell { text, is_bad }
}
