//! Rules that the DOCKER-USER chain leads to. It runs before Docker's own rules, and can therefore restrict
//! published ports. The script is the same for every node.

use std::io::{self, Write};

use swarm_plan_core::ports::{Matrix, Row};

use crate::output::escape_control_chars;
use crate::output::ports::words;
use crate::review::port_access::ClientAccess;

/// The chain for our rules. `DOCKER-USER` also holds those of administrators and other tools, which must stay.
const CHAIN: &str = "SWARM-PLAN";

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
         # iptables does not keep its rules. It replaces the rules of the chain {CHAIN}, and\n\
         # adds one jump to that chain to DOCKER-USER, whose other rules stay.\n\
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

    for (program, is_ipv6) in [("iptables", false), ("ip6tables", true)] {
        // Declaring a chain empties it, even with `--noflush`.
        writeln!(out, "\n{program}-restore --noflush <<'END'\n*filter\n:{CHAIN} - [0:0]")?;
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
        writeln!(out, "COMMIT\nEND")?;
        jump(program, out)?;
    }
    Ok(())
}

/// Writes the commands that add the jump to our chain, unless it is there.
///
/// The jump comes first, because a `RETURN` or an `ACCEPT` above it would skip our rules. A client that we admit
/// still has to pass the rules below it. Docker creates no `DOCKER-USER` for IPv6 if it doesn't manage those rules.
fn jump(program: &str, out: &mut dyn Write) -> io::Result<()> {
    writeln!(
        out,
        "{program} -w -S DOCKER-USER > /dev/null 2>&1 || {program} -w -N DOCKER-USER\n\
         {program} -w -C DOCKER-USER -j {CHAIN} 2> /dev/null || {program} -w -I DOCKER-USER -j {CHAIN}"
    )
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
        writeln!(out, "-A {CHAIN} -s {network} {what} -j RETURN")?;
    }
    writeln!(out, "-A {CHAIN} {what} -j DROP")
}
