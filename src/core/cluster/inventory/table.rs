//! Reads the table that `docker node ls` prints. It has no labels, platforms, addresses or resources.
//!
//! Rows are read word by word, because copying a table often loses its alignment.

use crate::cluster::{Availability, Cluster, Kind, Node, NodeStatus, Problem, Reachability};
use crate::source::{Named, SourceId, Span, Spanned, ValueLocation};
use crate::value::constraint::Role;

/// The words of the header, without the `ENGINE VERSION` that old clients lack.
const HEADER: [&str; 6] = ["ID", "HOSTNAME", "STATUS", "AVAILABILITY", "MANAGER", "STATUS"];

/// Whether a text is the table of `docker node ls`, with its default columns.
pub fn is_node_table(text: &str) -> bool {
    // A copied table can begin with the prompt and the command.
    text.lines().filter(|it| has_content(it)).take(3).any(is_header)
}

fn has_content(line: &str) -> bool {
    !line.trim().is_empty() && !line.trim_start().starts_with('#')
}

/// Whether a line is the one with which `ssh -t` ends, such as `Connection to m1 closed.`
fn is_ssh_farewell(line: &str) -> bool {
    let line = line.trim();
    ["Connection to ", "Shared connection to "].iter().any(|it| line.starts_with(it))
        && line.contains(" closed")
}

fn is_header(line: &str) -> bool {
    line.trim_start_matches('\u{feff}').split_whitespace().take(HEADER.len()).eq(HEADER)
}

/// Reads the nodes from the table that `docker node ls` prints, and reports each row that does not describe one.
pub(super) fn read(source: SourceId, text: &str) -> (Cluster, Vec<Problem>) {
    // `part` is a slice of `text`, so the difference of their addresses is its offset.
    let span_of = |part: &str| {
        let start = part.as_ptr().addr() - text.as_ptr().addr();
        Span::new(source, start, start + part.len())
    };
    let is_prompt = |line: &str| line.trim_end().ends_with(['$', '#', '%', '>']);

    let mut cluster = Cluster::default();
    let mut problems = Vec::new();
    let rows = text.lines().skip_while(|it| !is_header(it)).skip(1);
    // A table that was copied from a terminal can end with the next prompt, or with `Connection to m1 closed.`
    for row in rows.filter(|it| has_content(it) && !is_prompt(it) && !is_ssh_farewell(it)) {
        // A star marks the node on which the command ran.
        let words = row.split_whitespace().filter(|it| *it != "*");
        let cells: Vec<_> =
            words.map(|it| Spanned::new(it.to_owned(), ValueLocation::at(span_of(it)))).collect();

        // The hostname is in cell 1. A node that has never connected has none, so its ID in cell 0 stands in.
        let node = node(&cells, 1).or_else(|| node(&cells, 0));
        if let Some(node) = node {
            cluster.nodes.push(Named { name: node.hostname.clone(), value: node });
        } else {
            let message =
                "expected a row of `docker node ls`, such as `ID m1 Ready Active Leader 28.2.2`";
            problems.push(Problem::new(Kind::Syntax, span_of(row)).with_message(message));
        }
    }
    (cluster, problems)
}

/// Reads the words of a row of `docker node ls`, such as `ID m1 Ready Active Leader 28.2.2`, given the index of its
/// hostname. Returns `None` if they do not describe a node.
fn node(cells: &[Spanned<String>], hostname_at: usize) -> Option<Node> {
    let [hostname, state, availability, rest @ ..] = cells.get(hostname_at..)? else { return None };
    // A worker has no manager status, and old clients print no Engine version. A version looks like `28.2.2`, or like
    // `dev` for a build from source.
    let is_version = |cell: &Spanned<String>| cell.contains('.') || cell.contains("dev");
    let (manager_status, engine) = match rest {
        [] => (None, None),
        [only] if is_version(only) => (None, Some(only)),
        [only] => (Some(only), None),
        [status, engine] => (Some(status), Some(engine)),
        _ => return None,
    };

    let mut node = Node {
        id: cells.first()?.clone(),
        hostname: hostname.clone(),
        role: Spanned::new(Role::Worker, hostname.place),
        state: Spanned::new(NodeStatus::read(&state.to_lowercase())?, state.place),
        availability: Spanned::new(
            Availability::read(&availability.to_lowercase())?,
            availability.place,
        ),
        engine: engine.cloned(),
        ..Node::default()
    };
    if let Some(status) = manager_status {
        node.role = Spanned::new(Role::Manager, status.place);
        match status.to_lowercase().as_str() {
            "leader" | "reachable" => node.set_reachability(Reachability::Reachable),
            "unreachable" | "unavailable" => node.set_reachability(Reachability::Unreachable),
            "unknown" => {}
            _ => return None,
        }
    }
    Some(node)
}
