//! The table of nodes: how full each is, and what its failure does.

use std::collections::BTreeMap;

use swarm_plan_core::cluster::{Availability, NodeStatus};
use swarm_plan_core::plan::failure_effect::Outage;
use swarm_plan_core::plan::{Failure, Load, Lost, Share};

use crate::output::plan::wording::FailureText;
use crate::output::plan::{SwarmPlan, wording};
use crate::output::status_symbols::StatusSymbol;
use crate::output::table::{ColumnTable, TableCell};
use crate::rules::advice::dependents::Dependents;

/// If more nodes than this can fail without an outage, they share a row.
const MAX_HARMLESS: usize = 3;

/// With up to this many nodes, each has its own row.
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
    fn of(FailureText { failure, effect, .. }: &FailureText) -> Self {
        match effect.outages.values().min() {
            _ if !failure.has_quorum => Self::NoQuorum,
            Some(worst) => Self::Causes(*worst),
            None if effect.possible.values().any(|it| it.is_at_risk()) => Self::MightCauseOutage,
            None if !effect.closed_ports.is_empty() => Self::ClosesPorts,
            None if effect.stops_unrelated => Self::StopsUnrelated,
            None => Self::Harmless,
        }
    }
}

struct NodeRow<'a> {
    node: u32,
    load: &'a Load,
    failure: Option<FailureText<'a>>,
    worst: NodeFailure,
}

/// Returns the table of nodes: their tasks, the reserved share of their CPUs and memory, and what their failure does.
///
/// A resource only gets a column if some task reserves it. Nodes that need no attention can share a row, whose cells
/// then have ranges such as `25-50%`.
pub(super) fn table(planned: &SwarmPlan) -> ColumnTable {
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

    let mut table = ColumnTable::new(&heads, &[]);
    let dependents = planned.dependents();
    for rows in grouped(node_rows(planned)) {
        let mut cells = vec![
            names(&rows, planned),
            range(rows.iter().map(|it| Some(i64::from(it.load.tasks))), "").into(),
        ];
        cells.extend(
            resources
                .iter()
                .map(|(_, share)| range(rows.iter().map(|it| percent(share(it.load))), "%").into()),
        );
        cells.push(failure_cell(&rows, &dependents, planned));
        table.rows.push(cells);
    }
    table
}

/// Returns each node with its load, the simulated failure of that node alone, and the worst result of that failure.
fn node_rows<'a>(planned: &SwarmPlan<'a>) -> Vec<NodeRow<'a>> {
    let plan = planned.plan;
    let of_one_node = |failure: &'a Failure| {
        if let Lost::Node(node) = failure.lost { Some((node, failure)) } else { None }
    };
    let failures: BTreeMap<_, _> = plan.failures.iter().filter_map(of_one_node).collect();

    let rows = (0..).zip(&plan.loads).map(|(node, load)| {
        let failure = failures.get(&node).map(|it| FailureText::new(planned, it));
        let worst = match &failure {
            _ if plan.cluster.nodes[node as usize].state.value == NodeStatus::Down => {
                NodeFailure::AlreadyDown
            }
            // In a large swarm, not every failure is simulated.
            None => NodeFailure::NotSimulated,
            Some(failure) => NodeFailure::of(failure),
        };
        NodeRow { node, load, failure, worst }
    });
    rows.collect()
}

/// Returns the nodes of each row of the table. Those that need no attention share a row, and so do any beyond [`MAX_ROWS`].
fn grouped(mut rows: Vec<NodeRow>) -> Vec<Vec<NodeRow>> {
    let is_unremarkable = |row: &NodeRow| {
        row.worst >= NodeFailure::StopsUnrelated
            && RESOURCES.iter().all(|(_, share)| percent(share(row.load)) < Some(NEARLY_FULL))
    };
    let mut sharing = Vec::new();
    if rows.len() > FEW_NODES && rows.iter().filter(|it| is_unremarkable(it)).count() > MAX_HARMLESS
    {
        (sharing, rows) = rows.into_iter().partition(is_unremarkable);
    }
    if rows.len() > MAX_ROWS {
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
    let plan = planned.plan;
    let cell = TableCell::from(wording::placement(plan, rows.iter().map(|it| it.node)));
    let [only] = rows else { return cell };
    match plan.cluster.nodes[only.node as usize].availability.value {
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
fn failure_cell(rows: &[NodeRow], dependents: &Dependents, planned: &SwarmPlan) -> TableCell {
    let first = &rows[0];
    if first.worst == NodeFailure::AlreadyDown {
        return TableCell::of_problem(StatusSymbol::Risk, "it is down now");
    }

    let mut summaries = rows.iter().flat_map(|it| &it.failure).map(|it| it.summary(dependents));
    let Some(mut text) = summaries.next() else { return "not simulated".into() };
    if summaries.any(|it| it != text) {
        text = format!("for example, without {}: {text}", planned.plan.node(first.node));
    }
    if first.worst == NodeFailure::Causes(Outage::WithoutData) {
        TableCell::with_status(&text, StatusSymbol::Risk)
    } else {
        text.into()
    }
}
