//! Rules for the DOCKER-USER chain, which runs before Docker's own rules and can therefore restrict
//! published ports. The script is the same for every node.

use std::io::{self, Write};

use swarm_plan_core::ports::{Matrix, Row};

use crate::output::escape_control_chars;
use crate::output::ports::access::ClientAccess;
use crate::output::ports::words;

/// Writes the script. It closes the `forbidden` ports to everyone.
///
/// Docker forwards published ports, so rules in the chain `INPUT` don't see them. `DOCKER-USER` runs before Docker's
/// own rules, and can limit them to the `clients`.
pub(super) fn write(
    matrix: &Matrix,
    forbidden: &[Row],
    clients: &ClientAccess,
    out: &mut dyn Write,
) -> io::Result<()> {
    writeln!(
        out,
        "#!/bin/sh\n\
         # Limits who can use published ports. Written by swarm-plan.\n\
         # Run it as root on every node while Docker runs, and again after each restart of the node:\n\
         # iptables does not keep its rules. It replaces all rules of the chain DOCKER-USER.\n\
         # The chain INPUT handles the ports between nodes, and IPv6 connections to networks without\n\
         # IPv6. Use ufw, firewalld or nftables for them. Since Docker 29.8, the routing mesh answers\n\
         # such connections too.\nset -eu"
    )?;

    let rows: Vec<&Row> = matrix.rows.iter().filter(|it| !it.purpose.is_inner()).collect();
    if clients.given.is_everybody() {
        let ports =
            if clients.limits.is_empty() { "these ports" } else { "the ports without rules" };
        writeln!(out, "\n# Everyone can use {ports}. To limit them, add `--clients NETWORK`.")?;
    }

    for (program, is_ipv6) in [("iptables-restore", false), ("ip6tables-restore", true)] {
        writeln!(out, "\n{program} --noflush <<'END'\n*filter\n:DOCKER-USER - [0:0]")?;
        for row in forbidden {
            // No network is allowed.
            rules(row, &[], out)?;
        }
        for row in &rows {
            let to = words::to(matrix, row);
            let name = words::plain(&row.purpose);
            writeln!(out, "# {}: {name}, on {}", row.ports, escape_control_chars(&to))?;
            if let Some(limit) = clients.limit(row) {
                rules(row, if is_ipv6 { &limit.v6 } else { &limit.v4 }, out)?;
            }
        }
        writeln!(out, "-A DOCKER-USER -j RETURN\nCOMMIT\nEND")?;
    }
    Ok(())
}

/// Writes the rules for one port. They match the original port from conntrack, because Docker has
/// already rewritten the destination.
fn rules(row: &Row, networks: &[String], out: &mut dyn Write) -> io::Result<()> {
    let Some(transport) = words::transport(&row.ports) else { return Ok(()) };
    let ports = words::numbers(&row.ports, ":");
    let what = format!(
        "-p {transport} -m conntrack --ctstate DNAT --ctorigdstport {ports} --ctdir ORIGINAL"
    );
    for network in networks {
        writeln!(out, "-A DOCKER-USER -s {network} {what} -j RETURN")?;
    }
    writeln!(out, "-A DOCKER-USER {what} -j DROP")
}
