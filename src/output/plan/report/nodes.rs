//! The table of nodes: how full each is, and what its failure does.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::cluster::{Availability, NodeStatus};
use swarm_plan_core::plan::{Failure, Hit, Load, Lost, Outcome, Share};
use swarm_plan_core::plural::format_count;

use crate::output::plan::{SwarmPlan, wording};
use crate::output::status_symbols::StatusSymbol;
use crate::output::table::{ColumnTable, TableCell};
use crate::output::text::{join_abbreviated, join_with_and};

/// If more nodes than this can fail without an outage, they share a row.
const MAX_HARMLESS: usize = 3;

/// The most nodes that get a row of their own. Those with the worst failures are kept.
const MAX_ROWS: usize = 24;

/// The reserved percentage from which a node is nearly full, and keeps its own row.
const NEARLY_FULL: i64 = 85;

/// A column of reservations: its heading, and its part of a node's load.
type Resource = (&'static str, fn(&Load) -> Share);
const RESOURCES: [Resource; 2] = [("CPU", |it| it.cpus), ("MEMORY", |it| it.memory)];

/// What the failure of a node does to one service, from the worst to the mildest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Outage {
    WithoutData,
    /// It leaves a directory behind, which might be on shared storage.
    WithoutHostPath,
    NotRestarted,
    UntilNodeReturns,
    PortMoves,
    /// Some tasks keep running, but the lost ones find no node.
    FewerTasks,
    /// No task runs until Swarm has replaced them.
    UntilReplaced,
}

/// What the failure of a node does to the swarm, from the worst to the mildest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum NodeFailure {
    AlreadyDown,
    NoQuorum,
    Causes(Outage),
    Harmless,
    /// The swarm is too large to simulate each failure.
    NotSimulated,
}

struct NodeRow<'a> {
    node: u32,
    load: &'a Load,
    failure: Option<&'a Failure>,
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
        cells.push(failure_cell(&rows, planned));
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
        let failure = failures.get(&node).copied();
        let worst = match failure {
            _ if plan.cluster.nodes[node as usize].state.value == NodeStatus::Down => {
                NodeFailure::AlreadyDown
            }
            // In a large swarm, not every failure is simulated.
            None => NodeFailure::NotSimulated,
            Some(failure) if !failure.has_quorum => NodeFailure::NoQuorum,
            // Outages are ordered from the worst to the mildest, so the minimum is the worst.
            Some(failure) => failure
                .hits
                .iter()
                .filter_map(|it| outage(failure, it, planned))
                .min()
                .map_or(NodeFailure::Harmless, NodeFailure::Causes),
        };
        NodeRow { node, load, failure, worst }
    });
    rows.collect()
}

/// Returns the nodes of each row of the table. Those that need no attention share a row, and so do any beyond [`MAX_ROWS`].
fn grouped(mut rows: Vec<NodeRow>) -> Vec<Vec<NodeRow>> {
    let is_unremarkable = |row: &NodeRow| {
        row.worst >= NodeFailure::Harmless
            && RESOURCES.iter().all(|(_, share)| percent(share(row.load)) < Some(NEARLY_FULL))
    };
    let mut sharing = Vec::new();
    if rows.iter().filter(|it| is_unremarkable(it)).count() > MAX_HARMLESS {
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

/// Returns what a failure does to a service, unless its clients hardly notice.
fn outage(failure: &Failure, hit: &Hit, planned: &SwarmPlan) -> Option<Outage> {
    let plan = planned.plan;
    let service = &plan.services[hit.service];
    // A job is not meant to keep running.
    if service.spec.mode.is_job() {
        return None;
    }

    // The simulation ignores a constraint with an unknown value, so it can put a task on a node without its label. The
    // real task cannot be there, so the failure of that node is no outage.
    let moves = failure.moves_of(hit.service);
    if let Some(unknown) = planned.unknown_placement.get(service.name)
        && !moves.iter().any(|it| unknown.may_allow(&plan.cluster.nodes[it.from as usize].labels))
    {
        return None;
    }

    let has_outcome = |outcome: Outcome| moves.iter().any(|it| it.outcome == outcome);
    // `after` counts the tasks that run once Swarm has replaced what it can, and `at_once` those right after the
    // failure. The worst outage that applies wins.
    Some(match hit.after {
        // A named volume is empty on the new node. What the next arm still catches is a bind mount, whose directory the
        // nodes might share.
        _ if moves.iter().any(wording::starts_with_empty_volume) => Outage::WithoutData,
        _ if wording::loses_data(failure, hit.service) => Outage::WithoutHostPath,
        0 if has_outcome(Outcome::NotRestarted) => Outage::NotRestarted,
        0 => Outage::UntilNodeReturns,
        _ if moves.iter().any(|it| !plan.moved_ports(it).is_empty()) => Outage::PortMoves,
        // Some lost tasks are not replaced. That is no news without a quorum, which the cell reports by itself, or for
        // a global service, which is expected to lose its task with the node (`Gone`).
        after if after < hit.before && failure.has_quorum && !has_outcome(Outcome::Gone) => {
            Outage::FewerTasks
        }
        _ if hit.at_once == 0 => Outage::UntilReplaced,
        _ => return None,
    })
}

/// Returns the cell under "IF IT FAILS" for the nodes that share a row: what the failure of any one of them does, the
/// worst first. They all have the same `worst` result, so the first can stand for them.
fn failure_cell(rows: &[NodeRow], planned: &SwarmPlan) -> TableCell {
    let mut clauses = Vec::new();
    match rows[0].worst {
        NodeFailure::AlreadyDown => {
            return TableCell::of_problem(StatusSymbol::Risk, "it is down now");
        }
        // There is no other node to move to, so the details would add nothing.
        _ if planned.plan.cluster.nodes.len() == 1 => return "every service is down".into(),
        NodeFailure::Harmless => return "no outage".into(),
        NodeFailure::NotSimulated => return "not simulated".into(),
        NodeFailure::NoQuorum => {
            clauses.push("no quorum: Swarm cannot replace tasks or deploy".to_owned());
        }
        NodeFailure::Causes(_) => {}
    }

    // Group the affected services by their kind of outage, without repeating a service within a kind.
    let mut outages: BTreeMap<Outage, BTreeMap<usize, &Hit>> = BTreeMap::new();
    for failure in rows.iter().filter_map(|it| it.failure) {
        for hit in &failure.hits {
            if let Some(outage) = outage(failure, hit, planned) {
                outages.entry(outage).or_default().insert(hit.service, hit);
            }
        }
    }
    // Beside lost data or a lasting outage, the short wait for a replacement task hardly matters.
    if outages.len() > 1 {
        outages.remove(&Outage::UntilReplaced);
    }
    clauses.extend(
        outages
            .into_iter()
            .map(|(outage, hits)| clause(outage, &hits.into_values().collect::<Vec<_>>(), planned)),
    );

    let text = clauses.join("; ");
    // Mark the cell as a risk if the worst result is a task that starts with an empty volume. Other outages are plain
    // text.
    if rows[0].worst == NodeFailure::Causes(Outage::WithoutData) {
        TableCell::with_status(&text, StatusSymbol::Risk)
    } else {
        text.into()
    }
}

/// Describes an outage of some services, such as `db is down until the node returns`.
fn clause(outage: Outage, hits: &[&Hit], planned: &SwarmPlan) -> String {
    let names = hits.iter().map(|hit| {
        let service = &planned.plan.services[hit.service];
        let name = planned.name_of(service);
        // With a constraint such as `node.hostname == ${HOST}`, the simulated node need not be the real one.
        let has_unknown_node = planned.constraints_in_place_of_nodes(service).is_some();
        if has_unknown_node { format!("{name} (if it runs here)") } else { name.to_owned() }
    });
    let names: Vec<_> = names.collect();
    let [is, s, its] = if names.len() == 1 { ["is", "s", "its"] } else { ["are", "", "their"] };

    // Lost data always gets all names. An outage that ends by itself needs none if there are many.
    let subject = match outage {
        Outage::WithoutData | Outage::WithoutHostPath => join_with_and(&names),
        Outage::UntilReplaced if names.len() > 2 => format_count(names.len(), "service"),
        _ => join_abbreviated(&names),
    };
    let predicate = match outage {
        Outage::WithoutData => format!("move{s} without {its} data"),
        Outage::WithoutHostPath => format!("move{s} without {its} data, unless the nodes share it"),
        Outage::NotRestarted => format!("{is} not restarted"),
        Outage::UntilNodeReturns => format!("{is} down until the node returns"),
        Outage::PortMoves => {
            let endpoints = hits
                .iter()
                .filter_map(|it| planned.plan.services[it.service].spec.endpoint_spec.as_ref());
            let on_host = endpoints
                .flat_map(|it| &it.ports)
                .filter(|it| !it.is_ingress() && it.published_port > 0);
            let ports: BTreeSet<_> =
                on_host.map(|it| format!("port {}", it.published_port)).collect();
            return format!(
                "{} will move away with {subject}",
                join_abbreviated(&Vec::from_iter(ports))
            );
        }
        Outage::FewerTasks => format!("run{s} fewer tasks"),
        Outage::UntilReplaced => format!(
            "{is} down for {}",
            format_duration(hits.iter().filter_map(|it| it.back_after).max().unwrap_or_default())
        ),
    };
    format!("{subject} {predicate}")
}
