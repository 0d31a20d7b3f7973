//! AWS security groups for Terraform: one for all nodes, one for managers, and one for each
//! host-mode port. Rules between nodes refer to the group instead of addresses.

use std::io::{self, Write};

use swarm_plan_core::cluster::firewall::Ports;
use swarm_plan_core::ports::{Matrix, Purpose, Row};

use crate::output::escape_control_chars;
use crate::output::ports::hcl::{arguments, clients_of, given_clients, text};
use crate::output::ports::words;
use crate::review::port_access::ClientAccess;

const HEAD: &str = "\
# Security groups for the nodes of the swarm. Written by swarm-plan from the inventory.
# Add swarm_node to every node, and swarm_manager also to the managers. They open only the ports that
# the swarm needs: use your own groups for SSH and the like. If you use network ACLs, also allow the
# replies there: ACLs do not track connections.

variable \"vpc_id\" {
  type = string
}
";

/// Writes Terraform for AWS security groups, with a rule for each port that the swarm needs. Ports between nodes
/// (`inner`) are open to the other nodes, and published ones (`outer`) to the `clients`.
///
/// Ports between nodes and those of the routing mesh go into `swarm_node`, except for the control port, which only
/// `swarm_manager` needs. A port in host mode gets its own group, because only the nodes with its tasks need it.
pub(super) fn write(
    matrix: &Matrix,
    clients: &ClientAccess,
    out: &mut dyn Write,
) -> io::Result<()> {
    write!(out, "{HEAD}")?;
    writeln!(out, "\nlocals {{\n  swarm_clients = {}\n}}", given_clients(clients))?;

    group(out, "swarm_node", "nodes of the swarm")?;
    group(out, "swarm_manager", "managers of the swarm")?;
    writeln!(
        out,
        "\n# Outgoing traffic: registries, DNS, time servers and the other nodes.\nresource \"aws_vpc_security_group_egress_rule\" \"swarm_node\" {{\n  \
         for_each          = toset([\"0.0.0.0/0\", \"::/0\"])\n  \
         security_group_id = aws_security_group.swarm_node.id\n  \
         cidr_ipv4         = strcontains(each.value, \":\") ? null : each.value\n  \
         cidr_ipv6         = strcontains(each.value, \":\") ? each.value : null\n  \
         ip_protocol       = \"-1\"\n}}"
    )?;

    for row in &matrix.rows {
        match &row.purpose {
            Purpose::Control => inner(row, "swarm_manager", out)?,
            Purpose::Ingress(_) => outer(row, "swarm_node", clients, out)?,
            Purpose::Host(_) => {
                let name = format!("swarm_{}", label(row));
                let nodes = escape_control_chars(&words::to(matrix, row)).into_owned();
                writeln!(out, "\n# For the port in host mode. Its tasks now run on: {nodes}")?;
                group_only(out, &name, &format!("host mode {}", words::plain(&row.purpose)))?;
                outer(row, &name, clients, out)?;
            }
            _ => inner(row, "swarm_node", out)?,
        }
    }
    Ok(())
}

/// Returns the suffix of a resource name, such as `tcp_8080`.
fn label(row: &Row) -> String {
    match words::transport(&row.ports) {
        Some(transport) => format!("{transport}_{}", words::numbers(&row.ports, "_")),
        None => "esp".to_owned(),
    }
}

fn group(out: &mut dyn Write, name: &str, what: &str) -> io::Result<()> {
    writeln!(out)?;
    group_only(out, name, what)
}

fn group_only(out: &mut dyn Write, name: &str, what: &str) -> io::Result<()> {
    writeln!(out, "resource \"aws_security_group\" \"{name}\" {{")?;
    arguments(
        out,
        "  ",
        &[
            ("name", text(&name.replace('_', "-"))),
            ("description", text(what)),
            ("vpc_id", "var.vpc_id".to_owned()),
        ],
    )?;
    writeln!(out, "}}")
}

fn inner(row: &Row, group: &str, out: &mut dyn Write) -> io::Result<()> {
    let name = format!("swarm_{}", label(row));
    writeln!(out, "\nresource \"aws_vpc_security_group_ingress_rule\" \"{name}\" {{")?;
    let mut them = vec![
        ("security_group_id", format!("aws_security_group.{group}.id")),
        ("referenced_security_group_id", "aws_security_group.swarm_node.id".to_owned()),
    ];
    them.extend(protocol(row));
    them.push(("description", text(&words::plain(&row.purpose))));
    arguments(out, "  ", &them)?;
    writeln!(out, "}}")
}

/// Writes the Terraform rule that opens a published port of a security `group`, once for each network of its `clients`.
fn outer(row: &Row, group: &str, clients: &ClientAccess, out: &mut dyn Write) -> io::Result<()> {
    let name = format!("published_{}", label(row));
    // The suffix keeps this resource apart from one for the same port number in the routing mesh.
    let name = if matches!(row.purpose, Purpose::Host(_)) { format!("{name}_host") } else { name };
    writeln!(out, "\nresource \"aws_vpc_security_group_ingress_rule\" \"{name}\" {{")?;

    // A rule takes either `cidr_ipv4` or `cidr_ipv6`. Only an IPv6 network has a colon.
    let if_ipv6 = |then: &str, otherwise: &str| {
        format!("strcontains(each.value, \":\") ? {then} : {otherwise}")
    };
    let mut fields = vec![
        ("for_each", format!("toset({})", clients_of(row, clients))),
        ("security_group_id", format!("aws_security_group.{group}.id")),
        ("cidr_ipv4", if_ipv6("null", "each.value")),
        ("cidr_ipv6", if_ipv6("each.value", "null")),
    ];
    fields.extend(protocol(row));
    fields.push(("description", text(&words::plain(&row.purpose))));

    arguments(out, "  ", &fields)?;
    writeln!(out, "}}")
}

/// Returns the protocol and port arguments. AWS takes ESP and SCTP only by protocol number, without
/// ports.
fn protocol(row: &Row) -> Vec<(&'static str, String)> {
    let (first, last) = match &row.ports {
        Ports::Of(_, it) => (it.start().to_string(), it.end().to_string()),
        Ports::Esp | Ports::All => return vec![("ip_protocol", text("50"))],
    };
    match words::transport(&row.ports) {
        Some(transport @ ("tcp" | "udp")) => {
            vec![("ip_protocol", text(transport)), ("from_port", first), ("to_port", last)]
        }
        _ => vec![("ip_protocol", text("132"))],
    }
}
