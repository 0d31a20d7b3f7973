//! Hetzner Cloud firewalls for Terraform: one for all nodes, one for managers, and one for each
//! host-mode port.

use std::io::{self, Write};

use swarm_plan_core::ports::{Matrix, Purpose, Row};

use crate::output::escape_control_chars;
use crate::output::ports::hcl::{arguments, clients_of, given_clients, list, text};
use crate::output::ports::words;
use crate::review::port_access::ClientAccess;
use crate::review::port_peers::Peers;

const HEAD: &str = "\
# Firewalls for the nodes of the swarm. Written by swarm-plan from the inventory.
# Add swarm_node to the `firewall_ids` of every node, and swarm_manager also to those of the managers.
# They close all other ports, also SSH: add a firewall of your own for it.
# They filter only the public network. If the nodes use a private network, filter it with
# `--as nftables`.
# The provider is `hetznercloud/hcloud`: add it to `required_providers`.

";

/// Writes Terraform for Hetzner Cloud firewalls: one for managers with the control port, one for all nodes, and one for
/// each port in host mode, which only the nodes with its tasks need.
///
/// The addresses of the nodes (`peers`) and of the `clients` become Terraform locals, which the rules refer to.
pub(super) fn write(
    matrix: &Matrix,
    peers: &Peers,
    clients: &ClientAccess,
    out: &mut dyn Write,
) -> io::Result<()> {
    write!(out, "{HEAD}")?;
    let nodes = peers.all().map(|it| format!("{it}/{}", if it.is_ipv4() { 32 } else { 128 }));

    writeln!(out, "locals {{")?;
    let lists = [("swarm_nodes", list(nodes)), ("swarm_clients", given_clients(clients))];
    arguments(out, "  ", &lists)?;
    writeln!(out, "}}")?;

    let rows_for = |is_wanted: fn(&Purpose) -> bool| {
        matrix.rows.iter().filter(move |row| is_wanted(&row.purpose))
    };
    firewall(out, "swarm_manager", clients, rows_for(|it| *it == Purpose::Control))?;
    firewall(
        out,
        "swarm_node",
        clients,
        rows_for(|it| !matches!(it, Purpose::Control | Purpose::Host(_))),
    )?;

    for row in rows_for(|it| matches!(it, Purpose::Host(_))) {
        let to = escape_control_chars(&words::to(matrix, row)).into_owned();
        let transport = words::transport(&row.ports).unwrap_or_default();
        writeln!(out, "\n# For the port in host mode. Its tasks now run on: {to}")?;
        let name = format!("swarm_{transport}_{}", words::numbers(&row.ports, "_"));
        write_firewall_resource(out, &name, clients, std::iter::once(row))?;
    }
    Ok(())
}

fn firewall<'r>(
    out: &mut dyn Write,
    name: &str,
    clients: &ClientAccess,
    rows: impl Iterator<Item = &'r Row<'r>>,
) -> io::Result<()> {
    writeln!(out)?;
    write_firewall_resource(out, name, clients, rows)
}

/// Writes an `hcloud_firewall` resource with a rule for each row, which is a port or a range of ports.
///
/// A port between nodes is open to the nodes, and a published one to the clients. A row without a transport protocol
/// stands for ESP, which encrypted overlay networks use, and which has no port numbers.
fn write_firewall_resource<'r>(
    out: &mut dyn Write,
    name: &str,
    clients: &ClientAccess,
    rows: impl Iterator<Item = &'r Row<'r>>,
) -> io::Result<()> {
    writeln!(out, "resource \"hcloud_firewall\" \"{name}\" {{")?;
    arguments(out, "  ", &[("name", text(&name.replace('_', "-")))])?;
    for row in rows {
        let transport = words::transport(&row.ports);
        if transport == Some("sctp") {
            writeln!(out, "\n  # {}: Hetzner's firewalls do not support SCTP.", row.ports)?;
            continue;
        }

        let mut rule =
            vec![("direction", text("in")), ("protocol", text(transport.unwrap_or("esp")))];
        if transport.is_some() {
            rule.push(("port", text(&words::numbers(&row.ports, "-"))));
        }
        let sources = if row.purpose.is_inner() {
            "local.swarm_nodes".to_owned()
        } else {
            clients_of(row, clients)
        };
        rule.push(("source_ips", sources));
        rule.push(("description", text(&words::plain(&row.purpose))));

        writeln!(out, "\n  rule {{")?;
        arguments(out, "    ", &rule)?;
        writeln!(out, "  }}")?;
    }
    writeln!(out, "}}")
}
