//! An nftables table for all nodes. It restricts the swarm's ports to the nodes, and published
//! ports to the given clients.

use std::io::{self, Write};

use indexmap::IndexMap;
use swarm_plan_core::cluster::firewall::Ports;
use swarm_plan_core::ports::{Matrix, Row};

use crate::output::escape_control_chars;
use crate::output::ports::words;
use crate::review::port_access::ClientAccess;
use crate::review::port_peers::Peers;

const HEAD: &str = "\
#!/usr/sbin/nft -f
# Closes the ports between nodes to everyone else. Written by swarm-plan from the inventory.
# Use the same file on every node. Rules for other ports stay as they are.
# If another table drops packets by default, copy the `accept` lines of `input` into it: an `accept`
# in this table does not change what other tables do.
# If nodes have a --data-path-addr, add it to the sets of nodes.
# Do not run `nft flush ruleset`: it also removes Docker's rules.

table inet swarm_plan
delete table inet swarm_plan
table inet swarm_plan {
";

/// Published ports that only some clients may use.
struct LimitedRow<'a> {
    row: &'a Row<'a>,
    /// The name of the two sets of those clients, without the final `4` or `6`.
    sets_name: String,
}

/// Writes the table. It closes the `forbidden` ports to everyone.
///
/// The chain `input` limits the swarm's own ports to the nodes. Docker forwards published ports, so they need the
/// chain `forward`, which is only written if a port is forbidden or limited to the `clients`.
pub(super) fn write(
    matrix: &Matrix,
    forbidden: &[Row],
    peers: &Peers,
    clients: &ClientAccess,
    out: &mut dyn Write,
) -> io::Result<()> {
    write!(out, "{HEAD}")?;
    set(out, "nodes4", "ipv4_addr", &peers.v4.iter().map(ToString::to_string).collect::<Vec<_>>())?;
    set(out, "nodes6", "ipv6_addr", &peers.v6.iter().map(ToString::to_string).collect::<Vec<_>>())?;
    let (between_nodes, published_rows): (Vec<&Row>, Vec<&Row>) =
        matrix.rows.iter().partition(|it| it.purpose.is_inner());

    // The ports share the sets of `--clients`. A port that the inventory limits has its own.
    let mut sets = IndexMap::new();
    if !clients.given.is_everybody() {
        sets.insert("clients".to_owned(), clients.given);
    }
    let mut limited = Vec::new();
    for &row in published_rows.iter().filter(|it| clients.limit(it).is_some()) {
        let mut sets_name = "clients".to_owned();
        if let Some(own) = clients.own_limit(row) {
            let transport = words::transport(&row.ports).unwrap_or_default();
            sets_name = format!("{transport}_{}_clients", words::numbers(&row.ports, "_"));
            sets.insert(sets_name.clone(), own);
        }
        limited.push(LimitedRow { row, sets_name });
    }
    for (name, networks) in sets {
        set(out, &format!("{name}4"), "ipv4_addr; flags interval; auto-merge", &networks.v4)?;
        set(out, &format!("{name}6"), "ipv6_addr; flags interval; auto-merge", &networks.v6)?;
    }

    write_input_chain(&between_nodes, &limited, forbidden, out)?;
    if !limited.is_empty() || !forbidden.is_empty() {
        write_forward_chain(matrix, &limited, forbidden, out)?;
    }
    writeln!(out, "}}")?;

    if limited.len() < published_rows.len() {
        let other = if limited.is_empty() { "" } else { "other " };
        writeln!(
            out,
            "\n# Everyone can use the {other}published ports: Docker forwards them, so `input` does not see them.\n\
             # To limit them, add `--clients NETWORK`."
        )?;
    }
    Ok(())
}

/// Writes the chain that opens the `inner` ports, which the swarm itself uses, only to nodes. Its policy is `accept`,
/// so that it leaves other ports, such as that of SSH, alone.
///
/// Published ports are usually forwarded, and don't pass this chain. But over IPv6, a process of Docker on the node can
/// answer on them, so the chain guards those too: the `limited` ports are open only to the clients, and the `forbidden`
/// ones to nobody.
fn write_input_chain(
    inner: &[&Row],
    limited: &[LimitedRow],
    forbidden: &[Row],
    out: &mut dyn Write,
) -> io::Result<()> {
    writeln!(
        out,
        "\n\tchain input {{\n\t\ttype filter hook input priority filter - 5; policy accept;\n\t\tiif lo accept"
    )?;

    // Accept the swarm's own ports from the nodes, and then drop them for everyone else.
    for row in inner {
        let ports = matched(&row.ports, "dport");
        for (family, name) in [("ip", "nodes4"), ("ip6", "nodes6")] {
            writeln!(out, "\t\t{family} saddr @{name} {ports} accept")?;
        }
    }
    // ESP, the protocol of encrypted overlay networks, has no port number, and is not dropped.
    for row in inner.iter().filter(|it| it.ports != Ports::Esp) {
        writeln!(out, "\t\t{} counter drop", matched(&row.ports, "dport"))?;
    }

    if !limited.is_empty() || !forbidden.is_empty() {
        writeln!(out, "\t\t# Over IPv6, a process of Docker answers on published ports.")?;
    }
    // `ct direction original` spares the replies to the node's own connections, whose local port can be the same.
    for row in forbidden {
        writeln!(
            out,
            "\t\tmeta nfproto ipv6 ct direction original {} counter drop",
            matched(&row.ports, "dport")
        )?;
    }
    for LimitedRow { row, sets_name } in limited {
        writeln!(
            out,
            "\t\tip6 saddr != @{sets_name}6 ct direction original {} counter drop",
            matched(&row.ports, "dport")
        )?;
    }
    writeln!(out, "\t}}")
}

/// Writes the chain for published ports. It matches the original port from conntrack, because
/// Docker has already rewritten the destination.
///
/// It drops the `forbidden` ports for everyone, and the ports in `rows` for all but the clients. A row without a
/// transport protocol has no port to match, and is skipped.
fn write_forward_chain(
    matrix: &Matrix,
    rows: &[LimitedRow],
    forbidden: &[Row],
    out: &mut dyn Write,
) -> io::Result<()> {
    writeln!(
        out,
        "\n\tchain forward {{\n\t\ttype filter hook forward priority filter - 5; policy accept;"
    )?;
    for row in forbidden {
        let Some(transport) = words::transport(&row.ports) else { continue };
        let ports = words::numbers(&row.ports, "-");
        writeln!(
            out,
            "\t\tct status dnat ct direction original meta l4proto {transport} ct original proto-dst {ports} counter drop"
        )?;
    }

    for LimitedRow { row, sets_name } in rows {
        let Some(transport) = words::transport(&row.ports) else { continue };
        let ports = words::numbers(&row.ports, "-");
        let name = words::plain(&row.purpose);
        writeln!(
            out,
            "\t\t# {}: {name}, on {}",
            row.ports,
            escape_control_chars(&words::to(matrix, row))
        )?;
        for (family, version) in [("ip", 4), ("ip6", 6)] {
            writeln!(
                out,
                "\t\tct status dnat ct direction original meta l4proto {transport} ct original proto-dst {ports} {family} saddr != @{sets_name}{version} counter drop"
            )?;
        }
    }
    writeln!(out, "\t}}")
}

fn matched(ports: &Ports, field: &str) -> String {
    match words::transport(ports) {
        Some(transport) => format!("{transport} {field} {}", words::numbers(ports, "-")),
        None => "meta l4proto esp".to_owned(),
    }
}

fn set(out: &mut dyn Write, name: &str, kind: &str, elements: &[String]) -> io::Result<()> {
    writeln!(out, "\tset {name} {{\n\t\ttype {kind};")?;
    if !elements.is_empty() {
        writeln!(out, "\t\telements = {{ {} }}", elements.join(", "))?;
    }
    writeln!(out, "\t}}")
}
