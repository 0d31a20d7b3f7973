//! Helpers for writing HCL in the style of `terraform fmt`.

use std::io::{self, Write};

use swarm_plan_core::ports::Row;

use crate::review::port_access::ClientAccess;

/// Writes the arguments of a block with their equals signs aligned.
pub(super) fn arguments(
    out: &mut dyn Write,
    indent: &str,
    arguments: &[(&str, String)],
) -> io::Result<()> {
    let width = arguments.iter().map(|(name, _)| name.len()).max().unwrap_or_default();
    for (name, value) in arguments {
        writeln!(out, "{indent}{name:width$} = {value}")?;
    }
    Ok(())
}

/// Quotes a string, which must not contain characters that need escaping.
pub(super) fn text(value: &str) -> String {
    format!("\"{value}\"")
}

/// Formats a list of quoted strings.
pub(super) fn list(items: impl Iterator<Item = String>) -> String {
    format!("[{}]", items.map(|it| text(&it)).collect::<Vec<_>>().join(", "))
}

/// Returns the value of `local.swarm_clients`: the networks of `--clients`, or else everyone.
pub(super) fn given_clients(clients: &ClientAccess) -> String {
    if clients.given.is_everybody() {
        list(["0.0.0.0/0", "::/0"].into_iter().map(str::to_owned))
    } else {
        list(clients.given.all())
    }
}

/// Returns the expression for the networks that may use the published ports of a row.
pub(super) fn clients_of(row: &Row, clients: &ClientAccess) -> String {
    clients.own_limit(row).map_or_else(|| "local.swarm_clients".to_owned(), |it| list(it.all()))
}
