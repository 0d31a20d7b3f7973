//! A ufw script that selects the rules by host name. It only adds rules.

use std::io::{self, Write};

use swarm_plan_core::ports::{Matrix, Row};

use crate::output::ports::{script, words};
use crate::review::port_peers::Peers;

/// Writes the script.
pub(super) fn write(matrix: &Matrix, peers: &Peers, out: &mut dyn Write) -> io::Result<()> {
    script::head(
        out,
        "ufw",
        "It only adds rules. If older rules open 2377, 7946 or the data path port to everyone, remove\n\
         # them yourself; `ufw status numbered` lists them.",
    )?;
    script::published(matrix, "ufw", out)?;

    let addresses: Vec<String> = peers.all().map(|it| it.to_string()).collect();
    writeln!(out, "\nnodes='{}'\n", addresses.join(" "))?;
    script::each_role(matrix, out, &allow_nodes)
}

/// Writes a loop that opens the ports of the `rows` to each address in `$nodes`.
fn allow_nodes(rows: &[&Row], indent: &str, out: &mut dyn Write) -> io::Result<()> {
    writeln!(out, "{indent}for node in $nodes; do")?;
    for row in rows {
        let comment = words::plain(&row.purpose);
        match words::transport(&row.ports) {
            Some(transport) => writeln!(
                out,
                "{indent}\tufw allow from \"$node\" to any port {} proto {transport} comment '{comment}'",
                words::numbers(&row.ports, ":")
            )?,
            // ESP, the protocol of encrypted overlay networks, has no ports.
            None => {
                writeln!(out, "{indent}\tufw allow proto esp from \"$node\" comment '{comment}'")?;
            }
        }
    }
    writeln!(out, "{indent}done")
}
