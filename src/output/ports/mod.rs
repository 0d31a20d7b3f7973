//! The output of `ports`, as a report or as firewall rules. Each format and firewall has its own
//! file.
//!
//! Start with `report`, which each format takes. The firewalls share `review::port_peers` for addresses, `script` for
//! shell scripts, and `hcl` for Terraform.

mod aws;
mod docker_user;
mod firewalld;
mod hcl;
mod hetzner;
mod human;
mod json;
mod markdown;
mod nftables;
mod objection;
mod report;
mod script;
mod ufw;
mod verdict;
mod words;

use std::io;

use clap::ValueEnum;
use swarm_plan_core::cluster::firewall::Ports;
use swarm_plan_core::ports::{Matrix, Row};
use termcolor::WriteColor;

use crate::output::escape_control_chars;
use crate::review::port_access::ClientAccess;
use crate::review::port_peers::{Clients, Peers};

pub(crate) use objection::PortFindings;
pub(crate) use report::{PortsNodes, PortsReport, SwarmPorts};

/// The format of a report on the required ports.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum PortsFormat {
    /// Text for a terminal
    Human,
    /// JSON, with the schema `ports`
    Json,
    /// Markdown, for a pull request or a wiki
    Markdown,
}

/// A firewall for which rules can be generated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum Firewall {
    /// A script for each node: the ports between nodes
    Ufw,
    /// A table for each node: the ports between nodes, and published ones
    Nftables,
    /// A script for each node: the ports between nodes
    Firewalld,
    /// A script for each node: published ports, which `ufw` and `firewalld` cannot block
    DockerUser,
    /// Security groups
    TerraformAws,
    /// Firewalls of Hetzner Cloud
    TerraformHetzner,
}

impl Firewall {
    /// Writes the rules of this firewall for the ports in `matrix`. `peers` are the addresses of the nodes, and
    /// `clients` the networks that may use the published ports. Without such networks, the inventory's limits on those
    /// ports apply. The rules for ufw and firewalld cannot enforce either.
    ///
    /// `objections` are the findings about published ports. A port with an error is forbidden, and the rules block it
    /// or leave it out if the firewall allows that. A comment at the end says what happens to each such port.
    pub(crate) fn write_with(
        self,
        matrix: &Matrix,
        objections: &PortFindings,
        peers: &Peers,
        clients: &Clients,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let mut allowed = matrix.clone();
        let forbidden: Vec<Row> =
            allowed.rows.extract_if(.., |it| objections.forbids(it)).collect();
        let clients = &ClientAccess::read(&mut allowed, clients);

        match self {
            // Published ports bypass these two firewalls, so they cannot close a forbidden one.
            Self::Ufw => ufw::write(matrix, peers, out),
            Self::Firewalld => firewalld::write(matrix, peers, out),
            // These two let every port through that they do not name, so they must block a forbidden one explicitly.
            Self::Nftables => nftables::write(&allowed, &forbidden, peers, clients, out),
            Self::DockerUser => docker_user::write(&allowed, &forbidden, clients, out),
            // These two close every port that they do not name.
            Self::TerraformAws => aws::write(&allowed, clients, out),
            Self::TerraformHetzner => hetzner::write(&allowed, peers, clients, out),
        }?;

        let mut remarks =
            self.remarks(matrix, objections).into_iter().chain(self.lost_limits(clients));
        remarks.try_for_each(|it| writeln!(out, "\n# {}", escape_control_chars(&it)))
    }

    /// Names each limit of the inventory that the rules do not keep.
    fn lost_limits(self, clients: &ClientAccess) -> Vec<String> {
        let remark = |(ports, limit): &(Ports, Clients)| {
            let sources = limit.all().collect::<Vec<_>>().join(", ");
            let sources = if sources.is_empty() { "nodes without an address" } else { &sources };
            let effect = match self {
                Self::Ufw | Self::Firewalld => "This firewall cannot keep that limit.",
                _ if !clients.given.is_everybody() => "`--clients` overrides that.",
                _ if limit.all().next().is_none() => "The rules open it to nobody.",
                _ => return None,
            };
            Some(format!("The inventory opens {ports} only to {sources}. {effect}"))
        };
        clients.limits.iter().filter_map(remark).collect()
    }

    /// Says what the rules do with each port that `check` objects to.
    pub(crate) fn remarks(self, matrix: &Matrix, objections: &PortFindings) -> Vec<String> {
        let remark = |row: &Row| {
            let finding = objections.to(row)?;
            let effect = match self {
                Self::Ufw | Self::Firewalld => "This firewall cannot block",
                _ if !objections.forbids(row) => "The rules open",
                Self::Nftables | Self::DockerUser => "The rules block",
                Self::TerraformAws | Self::TerraformHetzner => "The rules leave out",
            };
            Some(format!(
                "{effect} {} of {} ({}).",
                row.ports,
                finding.service,
                objection::label(finding)
            ))
        };
        matrix.rows.iter().filter_map(remark).collect()
    }

    /// Returns whether the rules contain the addresses of the nodes.
    pub(crate) fn needs_addresses(self) -> bool {
        !matches!(self, Self::DockerUser | Self::TerraformAws)
    }
}
