//! The parts that the firewall shell scripts share: a header, and a branch for each kind of node.

use std::io::{self, Write};

use indexmap::IndexMap;
use swarm_plan_core::ports::{Matrix, Row};
use swarm_plan_core::value::shell;

use crate::output::escape_control_chars;
use crate::output::ports::words;

/// Writes the shebang and the introductory comment.
pub(super) fn head(out: &mut dyn Write, tool: &str, what: &str) -> io::Result<()> {
    writeln!(
        out,
        "#!/bin/sh\n# Opens the ports between the nodes in {tool}. Written by swarm-plan from the inventory.\n\
         # Run it as root on every node: it finds the rules of a node by the host name. If nodes have a\n\
         # --data-path-addr, add it to the addresses.\n# {what}\nset -eu"
    )
}

/// Writes a comment that lists the published ports, which `tool` cannot block.
pub(super) fn published(matrix: &Matrix, tool: &str, out: &mut dyn Write) -> io::Result<()> {
    // The inner ports are those between the nodes. All others are published by a service.
    let outer: Vec<&Row> = matrix.rows.iter().filter(|it| !it.purpose.is_inner()).collect();
    if outer.is_empty() {
        return Ok(());
    }

    writeln!(
        out,
        "\n# These published ports have no rules here: Docker opens them, and {tool} cannot block them.\n\
         # To limit who can use them, use `--as docker-user --clients NETWORK`."
    )?;
    for row in outer {
        let to = words::to(matrix, row);
        let name = words::plain(&row.purpose);
        writeln!(out, "#   {}  {}  {name}", row.ports, escape_control_chars(&to))?;
    }
    Ok(())
}

/// Writes the commands that open some ports, with the given indentation.
type Part<'p> = dyn Fn(&[&Row], &str, &mut dyn Write) -> io::Result<()> + 'p;

/// Groups the nodes that need the same ports, such as all workers, so that they can share a branch of a shell `case`.
/// Each key has indexes into `rows`, and its value has the host names, quoted for the shell.
fn hosts_by_needs(matrix: &Matrix, rows: &[&Row]) -> IndexMap<Vec<usize>, Vec<String>> {
    let mut needs: Vec<Vec<usize>> = vec![Vec::new(); matrix.cluster.nodes.len()];
    for (index, row) in rows.iter().enumerate() {
        for &node in &row.to {
            if let Some(ports) = needs.get_mut(node as usize) {
                ports.push(index);
            }
        }
    }

    let mut groups: IndexMap<Vec<usize>, Vec<String>> = IndexMap::new();
    for (node, needs) in matrix.cluster.nodes.iter().zip(needs) {
        let host = &node.hostname.value;
        let host = if host.is_empty() { &node.name.value } else { host };
        groups.entry(needs).or_default().push(quoted(host));
    }
    groups
}

/// Writes a `case` statement on the host name, with one branch for all nodes that need the same
/// ports.
pub(super) fn each_role(matrix: &Matrix, out: &mut dyn Write, part: &Part) -> io::Result<()> {
    let inner: Vec<&Row> = matrix.rows.iter().filter(|it| it.purpose.is_inner()).collect();
    let mut groups = hosts_by_needs(matrix, &inner);
    // If two nodes share a host name, the branch with more ports must match first.
    groups.sort_by(|one, _, other, _| other.len().cmp(&one.len()));

    writeln!(out, "case \"$(hostname)\" in")?;
    for (needs, hosts) in &groups {
        writeln!(out, "{})", hosts.join(" | "))?;
        let rows: Vec<&Row> = needs.iter().map(|it| inner[*it]).collect();
        part(&rows, "\t", out)?;
        writeln!(out, "\t;;")?;
    }
    writeln!(out, "*)\n\techo \"the inventory has no node $(hostname)\" >&2\n\texit 1\n\t;;\nesac")
}

/// Quotes a string for the shell.
fn quoted(text: &str) -> String {
    shell::word(&escape_control_chars(text))
}

#[cfg(test)]
mod tests {
    use super::quoted;

    #[test]
    fn names_are_quoted_for_the_shell() {
        assert_eq!(quoted("node-1.lan"), "node-1.lan");
        assert_eq!(quoted("a'; reboot; '"), "'a'\\''; reboot; '\\'''");
        assert_eq!(quoted("a\nb"), "'a\\u{a}b'");
        assert_eq!(quoted(""), "''");
    }
}
