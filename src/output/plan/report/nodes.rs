//! The table of nodes: how full each is, and what its failure does.

use std::collections::BTreeMap;

use swarm_plan_core::cluster::{Availability, NodeStatus};
use swarm_plan_core::plan::failure_effect::Outage;
use swarm_plan_core::plan::{Load, Share};

use crate::output::plan::report::risks::NodeRisks;
use crate::output::plan::wording;
use crate::output::plan::wording::FailureText;
use crate::output::status_symbols::StatusSymbol;
use crate::output::table::{ColumnTable, TableCell};
use crate::review::simulation::SwarmPlan;

/// If more nodes than this can fail without an outage, they share a row.
const MAX_HARMLESS: usize = 3;

/// With up to this many nodes, only equal ones with consecutive numbers share a row.
const FEW_NODES: usize = 8;

/// The most nodes that get a row of their own. Those with the worst failures are kept.
const MAX_ROWS: usize = 24;

/// The reserved percentage from which a node is nearly full, and keeps its own row.
const NEARLY_FULL: i64 = 85;

/// A column of reservations: its heading, and its part of a node's load.
type Resource = (&'static str, fn(&Load) -> Share);
const RESOURCES: [Resource; 2] = [("CPU", |it| it.cpus), ("MEMORY", |it| it.memory)];

/// What the failure of a node does to the swarm, from the worst to the mildest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum NodeFailure {
    AlreadyDown,
    NoQuorum,
    Causes(Outage),
    /// A service that would not recover might be on it.
    MightCauseOutage,
    ClosesPorts,
    StopsUnrelated,
    Harmless,
    /// The swarm is too large to simulate each failure.
    NotSimulated,
}

impl NodeFailure {
    fn of(FailureText { failure, effect, .. }: &FailureText, has_quorum_now: bool) -> Self {
        match effect.outages.values().min() {
            _ if has_quorum_now && !failure.has_quorum => Self::NoQuorum,
            Some(worst) => Self::Causes(*worst),
            None if effect.possible.values().any(|it| it.is_at_risk()) => Self::MightCauseOutage,
            None if !effect.closed_ports.is_empty() => Self::ClosesPorts,
            None if effect.stops_unrelated => Self::StopsUnrelated,
            None => Self::Harmless,
        }
    }
}

#[derive(Clone)]
struct NodeRow<'a> {
    node: u32,
    load: &'a Load,
    /// The cell under "IF IT FAILS".
    cost: TableCell,
    worst: NodeFailure,
}

/// Returns the table of nodes: their tasks, the reserved share of their CPUs and memory, and what their failure does.
///
/// A resource only gets a column if some task reserves it. Nodes that need no attention can share a row, whose cells
/// then have ranges such as `25-50%`. The second value has the sentences below the table.
pub(super) fn table(planned: &SwarmPlan, risks: &NodeRisks) -> (ColumnTable, Vec<String>) {
    let plan = planned.plan;
    let resources: Vec<_> = RESOURCES
        .into_iter()
        .filter(|(_, share)| plan.loads.iter().any(|it| share(it).reserved > 0))
        .collect();
    let heads: Vec<_> = ["NODE", "TASKS"]
        .into_iter()
        .chain(resources.iter().map(|(head, _)| *head))
        .chain(["IF IT FAILS"])
        .collect();

    let mut table = ColumnTable::new(&heads, &[]).with_wide_last_column();
    let mut shown = Vec::new();
    for rows in with_equal_rows_merged(&grouped(node_rows(planned, risks)), planned) {
        let unit = if rows.len() > 1 { " each" } else { "" };
        let mut cells = vec![
            names(&rows, planned),
            range(rows.iter().map(|it| Some(i64::from(it.load.tasks))), unit).into(),
        ];
        cells.extend(
            resources
                .iter()
                .map(|(_, share)| range(rows.iter().map(|it| percent(share(it.load))), "%").into()),
        );
        cells.push(failure_cell(&rows, planned));
        table.rows.push(cells);
        // A shared row only describes the failure of its first node, and of those whose failure does the same.
        shown.extend(rows.iter().filter(|it| it.cost == rows[0].cost).map(|it| it.node));
    }
    (table, risks.notes(&shown))
}

/// Returns each node with its load, and with what the failure of that node alone does.
fn node_rows<'a>(planned: &SwarmPlan<'a>, risks: &NodeRisks) -> Vec<NodeRow<'a>> {
    let plan = planned.plan;
    let rows = (0..).zip(&plan.loads).map(|(node, load)| {
        let (worst, cost) = match risks.failures.get(&node) {
            _ if plan.cluster.nodes[node as usize].state.value == NodeStatus::Down => (
                NodeFailure::AlreadyDown,
                TableCell::of_problem(StatusSymbol::Risk, "it is down now"),
            ),
            None => (NodeFailure::NotSimulated, "not simulated".into()),
            Some(failure) => (NodeFailure::of(failure, plan.quorum.is_kept()), risks.cell(failure)),
        };
        NodeRow { node, load, cost, worst }
    });
    rows.collect()
}

/// Merges the rows of nodes such as `web-1`, `web-2` and `web-3`, if they differ only in their names.
fn with_equal_rows_merged<'a>(
    rows: &[Vec<NodeRow<'a>>],
    planned: &SwarmPlan,
) -> Vec<Vec<NodeRow<'a>>> {
    let plan = planned.plan;
    let state = |row: &NodeRow| {
        let shares = RESOURCES.map(|(_, share)| {
            let share = share(row.load);
            // Without reservations, a node is at 0% even if its size is unknown.
            if share.reserved == 0 { Some(0) } else { percent(share) }
        });
        (row.load.tasks, shares, availability(row, planned))
    };
    let runs = wording::runs(rows, |row, next| {
        // A row that already has several nodes is not merged any further.
        let ([row], [next]) = (&row[..], &next[..]) else { return false };
        wording::is_next_name(plan.node(row.node), plan.node(next.node))
            && state(row) == state(next)
            && row.cost == next.cost
    });
    runs.into_iter().map(<[_]>::concat).collect()
}

fn availability(row: &NodeRow, planned: &SwarmPlan) -> Availability {
    planned.plan.cluster.nodes[row.node as usize].availability.value
}

/// Groups the nodes into rows. Each node gets its own row here, with two exceptions that keep the table of a large
/// swarm short: the nodes that need no attention, and any beyond [`MAX_ROWS`]. These share one row for each kind of
/// failure.
fn grouped(mut rows: Vec<NodeRow>) -> Vec<Vec<NodeRow>> {
    let is_unremarkable = |row: &NodeRow| {
        // The kinds are ordered from the worst to the mildest. From this one on, no harm to the planned stacks is
        // known.
        let has_mild_failure = row.worst >= NodeFailure::StopsUnrelated;
        has_mild_failure
            && RESOURCES.iter().all(|(_, share)| percent(share(row.load)) < Some(NEARLY_FULL))
    };
    let mut sharing = Vec::new();
    // Sharing a row hides details, so it is only worth it if the table is long and gets much shorter.
    if rows.len() > FEW_NODES && rows.iter().filter(|it| is_unremarkable(it)).count() > MAX_HARMLESS
    {
        (sharing, rows) = rows.into_iter().partition(is_unremarkable);
    }
    if rows.len() > MAX_ROWS {
        // The nodes with the worst failures keep their own rows.
        rows.sort_by_key(|it| it.worst);
        sharing.extend(rows.split_off(MAX_ROWS));
    }

    let mut by_failure: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for row in sharing {
        by_failure.entry(row.worst).or_default().push(row);
    }
    rows.into_iter().map(|it| vec![it]).chain(by_failure.into_values()).collect()
}

fn names(rows: &[NodeRow], planned: &SwarmPlan) -> TableCell {
    let mut nodes: Vec<_> = rows.iter().map(|it| it.node).collect();
    nodes.sort_unstable();
    let cell = TableCell::from(wording::node_names(planned.plan, &nodes));
    let first = availability(&rows[0], planned);
    if rows.iter().any(|it| availability(it, planned) != first) {
        return cell;
    }
    match first {
        Availability::Active => cell,
        Availability::Drain => cell.with_detail("drained"),
        Availability::Pause => cell.with_detail("paused"),
    }
}

/// Returns the reserved share, rounded, or `None` if the size of the node is not known.
fn percent(share: Share) -> Option<i64> {
    let total = share.total.filter(|it| *it > 0)?;
    Some((share.reserved as f64 * 100.0 / total as f64).round() as i64)
}

/// Returns the value that some nodes have, or a range such as `25-50%`.
fn range(values: impl Iterator<Item = Option<i64>> + Clone, unit: &str) -> String {
    match (values.clone().min().flatten(), values.max().flatten()) {
        (Some(least), Some(most)) if least == most => format!("{most}{unit}"),
        (Some(least), Some(most)) => format!("{least}-{most}{unit}"),
        _ => "unknown".to_owned(),
    }
}

/// Returns the cell under "IF IT FAILS" for the nodes that share a row. They all have the same `worst` result, so the
/// first is an example for the others.
fn failure_cell(rows: &[NodeRow], planned: &SwarmPlan) -> TableCell {
    let first = &rows[0];
    if rows.iter().all(|it| it.cost == first.cost) {
        return first.cost.clone();
    }
    let heading = format!("for example, without {}:", planned.plan.node(first.node));
    TableCell { facts: first.cost.facts.clone(), ..TableCell::from(heading) }
}
