//! Prints the nodes of a valid inventory.

use std::io;

use swarm_plan_core::amount::{format_cpus, format_memory};
use swarm_plan_core::cluster::{Cluster, Node, NodeStatus};
use swarm_plan_core::plan::Quorum;
use swarm_plan_core::plural::format_count;
use swarm_plan_core::secret::{self, Context, Text};
use swarm_plan_core::value::constraint::Role;
use swarm_plan_lint::analysis::outcome::DeployStatus;
use termcolor::WriteColor;

use crate::output::plan::page::TerminalPage;
use crate::output::plan::wording;
use crate::output::status_symbols::StatusSymbol;
use crate::output::table::{ColumnTable, TableCell};
use crate::review::text::join_at_most;

/// The most nodes that have a row.
const MOST: usize = 100;

/// The most labels of a node that are shown.
const LABELS: usize = 3;

/// Writes that the inventory `name` has no problems, followed by its nodes and its quorum.
pub(crate) fn write_nodes(
    name: &str,
    cluster: &Cluster,
    width: usize,
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let page = &mut TerminalPage::new(out, width);
    let needs_attention = false;
    page.verdict(
        StatusSymbol::from(DeployStatus::of_survey(needs_attention)),
        &format!("{name}: no problems found"),
    )?;
    if cluster.nodes.is_empty() {
        return Ok(());
    }

    page.blank()?;
    page.table(&table(cluster))?;
    let more = cluster.nodes.len().saturating_sub(MOST);
    if more > 0 {
        page.line(0, &format!("and {}", format_count(more, "more node")))?;
    }

    let mut remarks = Vec::from_iter(wording::quorum(&Quorum::of(cluster)));
    // "No problems" must not suggest that the firewall is open enough, which depends on the stacks.
    if cluster.nodes.iter().any(|it| it.firewall.is_some()) {
        remarks.push("Not checked: the ports that stacks need (run `swarm-plan ports`)".to_owned());
    }
    if !remarks.is_empty() {
        page.blank()?;
    }
    remarks.iter().try_for_each(|it| page.line(0, it))
}

/// Returns the table of the first nodes of an inventory. It has a column for zones only if some node has one.
fn table(cluster: &Cluster) -> ColumnTable {
    let has_zones = cluster.nodes.iter().any(|it| it.zone.is_some());
    let mut heads = vec!["NODE", "ROLE", "AVAILABILITY"];
    heads.extend(has_zones.then_some("ZONE"));
    let cpus_at = heads.len();
    heads.extend(["CPUS", "MEMORY", "LABELS"]);

    // The number of CPUs is aligned to the right.
    let mut table = ColumnTable::new(&heads, &[cpus_at]);
    for node in cluster.nodes.iter().take(MOST) {
        let role = if node.role.value == Role::Manager { "manager" } else { "worker" };
        let mut cells = vec![node.name.value.clone(), role.to_owned(), availability(node)];
        let zone = node.zone.as_ref().map_or_default(|it| it.value.clone());
        cells.extend(has_zones.then_some(zone));
        cells.push(node.nano_cpus.as_ref().map_or_default(|it| format_cpus(it.value)));
        cells.push(node.memory_bytes.as_ref().map_or_default(|it| format_memory(it.value)));
        let labels = node.labels.iter().map(|(name, value)| label(name, value));
        cells.push(join_at_most(&labels.collect::<Vec<_>>(), LABELS, "and"));
        table.rows.push(cells.into_iter().map(TableCell::from).collect());
    }
    table
}

/// Formats a label as `name=value`, and masks the value if it looks like a secret.
fn label(name: &str, value: &str) -> String {
    let text = Text { name: Some(name), value, context: Context::Label };
    let is_secret = !secret::find(&text).is_empty()
        || secret::shapes(value).into_iter().next().is_some()
        || secret::in_variable(name, value).into_iter().next().is_some();
    format!("{name}={}", if is_secret { "***" } else { value })
}

/// Returns the availability as `docker node update` spells it, plus the state if the node is not
/// ready.
fn availability(node: &Node) -> String {
    let word = node.availability.value.as_str();
    match node.state.value {
        NodeStatus::Ready => word.to_owned(),
        state => format!("{word}, {}", state.as_str()),
    }
}
