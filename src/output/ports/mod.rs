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
mod peers;
mod script;
mod ufw;
mod words;

use std::io;

use swarm_plan_core::ports::Matrix;
use termcolor::WriteColor;

use crate::analysis::not_checked::NotChecked;
use crate::output::{WIDTH, not_checked};

pub use peers::{Clients, Peers};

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
        self.write_with(matrix, view, &NotChecked::default(), None, None, out)
    }

    /// Like [`Self::write_view`], but includes the gaps that can hide a port. `assumed` is the number
    /// of the nodes in words, if there is no inventory. `problem` is a clause about the stacks that fails the
    /// command, although no firewall is in the way.
    pub(crate) fn write_with(
        self,
        matrix: &Matrix,
        view: &PortsView,
        gaps: &NotChecked,
        assumed: Option<&str>,
        problem: Option<&str>,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        match self {
            Self::Human => {
                human::write(matrix, view, assumed, problem, gaps.iter().next().is_none(), out)?;
                not_checked::human(gaps, view.width, out)
            }
            Self::Json => json::write(matrix, gaps, assumed.is_some(), out),
            Self::Markdown => {
                markdown::write(matrix, assumed, problem, out)?;
                write!(out, "{}", not_checked::markdown(gaps))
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
        match self {
            Self::Ufw => ufw::write(matrix, peers, out),
            Self::Nftables => nftables::write(matrix, peers, clients, out),
            Self::Firewalld => firewalld::write(matrix, peers, out),
            Self::DockerUser => docker_user::write(matrix, clients, out),
            Self::TerraformAws => aws::write(matrix, clients, out),
            Self::TerraformHetzner => hetzner::write(matrix, peers, clients, out),
        }
    }

    /// Returns whether the rules contain the addresses of the nodes.
    pub fn needs_addresses(self) -> bool {
        !matches!(self, Self::DockerUser | Self::TerraformAws)
    }
}
