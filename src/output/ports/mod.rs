//! The output of `ports`, as a report or as firewall rules. Each format and firewall has its own
//! file.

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
mod peers;
mod script;
mod ufw;
mod words;

use std::io;

use swarm_plan_core::ports::{Matrix, Row};
use termcolor::WriteColor;

use crate::analysis::not_checked::NotChecked;
use crate::output::finding::FindingBlock;
use crate::output::{WIDTH, escaped, not_checked};

pub(crate) use objection::PortFindings;
pub use peers::{Clients, Peers};
pub(crate) use words::ClosedPorts;

/// The format of a report on the required ports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PortsFormat {
    Human,
    Json,
    Markdown,
}

/// Display options for a report on the required ports.
#[derive(Clone, Debug)]
pub struct PortsView {
    /// The name of the source of the nodes, such as `nodes.yml`.
    pub inventory: String,
    /// A command to suggest for generating firewall rules.
    pub next: Option<String>,
    /// Whether to show the notes on published ports and outgoing connections.
    pub notes: bool,
    /// The maximum line width.
    pub width: usize,
}

impl Default for PortsView {
    fn default() -> Self {
        Self { inventory: "the inventory".to_owned(), next: None, notes: false, width: WIDTH }
    }
}

/// What the `ports` command adds to a [`Matrix`].
#[derive(Clone, Debug, Default)]
pub(crate) struct PortsExtras<'a> {
    /// The gaps that can hide a port.
    pub gaps: NotChecked,
    /// The number of the nodes in words, if there is no inventory.
    pub assumed: Option<&'a str>,
    /// A clause about the stacks that fails the command, although no firewall is in the way.
    pub problem: Option<&'a str>,
    /// The findings that explain the `problem`, if there are any.
    pub errors: &'a [FindingBlock],
    pub objections: PortFindings,
    /// The label of each deploy, if one differs from the name of its stack.
    pub labels: Vec<&'a str>,
    /// The services whose every port is open on their node, although they publish none.
    pub on_host_network: Vec<&'a str>,
}

impl<'a> PortsExtras<'a> {
    /// Returns the label of the stack, if the ports belong to only one.
    fn title(&self, matrix: &Matrix<'a>) -> Option<&'a str> {
        match self.labels[..] {
            [only] => Some(only),
            _ => matrix.stack,
        }
    }
}

impl PortsFormat {
    /// Writes the required ports with the default view.
    pub fn write(self, matrix: &Matrix, out: &mut dyn WriteColor) -> io::Result<()> {
        self.write_view(matrix, &PortsView::default(), out)
    }

    /// Writes the required ports. `view` affects only the terminal format.
    pub fn write_view(
        self,
        matrix: &Matrix,
        view: &PortsView,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        self.write_with(matrix, view, &PortsExtras::default(), out)
    }

    /// Like [`Self::write_view`], with the extras.
    pub(crate) fn write_with(
        self,
        matrix: &Matrix,
        view: &PortsView,
        extras: &PortsExtras,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        match self {
            Self::Human => {
                human::write(matrix, view, extras, out)?;
                not_checked::human(&extras.gaps, view.width, out)
            }
            Self::Json => json::write(matrix, extras, out),
            Self::Markdown => {
                markdown::write(matrix, extras, out)?;
                write!(out, "{}", not_checked::markdown(&extras.gaps))
            }
        }
    }
}

/// A firewall for which rules can be generated.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Firewall {
    Ufw,
    Nftables,
    Firewalld,
    DockerUser,
    TerraformAws,
    TerraformHetzner,
}

impl Firewall {
    /// Writes rules that allow the required traffic. If the firewall supports it, they close these
    /// ports to everyone else.
    pub fn write(
        self,
        matrix: &Matrix,
        peers: &Peers,
        clients: &Clients,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        self.write_with(matrix, &PortFindings::default(), peers, clients, out)
    }

    /// Like [`Self::write`], but the rules do not open a port that is an error, and a comment says so.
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

        match self {
            Self::Ufw => ufw::write(matrix, peers, out),
            Self::Firewalld => firewalld::write(matrix, peers, out),
            // These let every port through that they do not name.
            Self::Nftables => nftables::write(&allowed, &forbidden, peers, clients, out),
            Self::DockerUser => docker_user::write(&allowed, &forbidden, clients, out),
            Self::TerraformAws => aws::write(&allowed, clients, out),
            Self::TerraformHetzner => hetzner::write(&allowed, peers, clients, out),
        }?;

        self.remarks(matrix, objections)
            .iter()
            .try_for_each(|it| writeln!(out, "\n# {}", escaped(it)))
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
    pub fn needs_addresses(self) -> bool {
        !matches!(self, Self::DockerUser | Self::TerraformAws)
    }
}
